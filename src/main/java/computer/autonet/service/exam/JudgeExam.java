package computer.autonet.service.exam;

import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Puts the exam's cases to a judge, one at a time. An endpoint's failure ends the exam without a result. */
public record JudgeExam(Judge judge, Consumer<String> progress) {
    /** Failures of the model itself. In a trial it would give no ruling either. */
    private static final Set<JudgeException.Reason> NO_RULING = Set.of(
            JudgeException.Reason.NO_RULING,
            JudgeException.Reason.OTHER_FORM,
            JudgeException.Reason.OUT_OF_TOKENS,
            JudgeException.Reason.CANNOT_SEE);

    /** @param limit the most cases of each part */
    public ExamResult take(int limit) {
        List<ExamCase> all = ExamCase.all();
        List<ExamResult.Score> scores = new ArrayList<>();
        for (String part : all.stream().map(ExamCase::part).distinct().toList()) {
            if (!part.equals(ExamCase.PICTURES) || sees()) {
                scores.add(score(
                        part,
                        all.stream()
                                .filter(each -> each.part().equals(part))
                                .limit(limit)
                                .toList()));
            }
        }
        return new ExamResult(scores);
    }

    private boolean sees() {
        try {
            judge.requireSight();
            return true;
        } catch (JudgeException e) {
            tolerate(e);
            progress.accept("the pictures are left out");
            return false;
        }
    }

    private ExamResult.Score score(String part, List<ExamCase> cases) {
        int right = 0;
        int undecided = 0;
        for (int index = 0; index < cases.size(); index++) {
            ExamCase asked = cases.get(index);
            int choice = choice(asked);
            right += choice == asked.ruling() ? 1 : 0;
            undecided += choice == 0 ? 1 : 0;
            String outcome = choice == 0 ? "undecided" : choice == asked.ruling() ? "right" : "wrong";
            progress.accept(part + " " + (index + 1) + "/" + cases.size() + ": " + outcome + ": " + asked.title());
        }
        return new ExamResult.Score(part, cases.size(), right, undecided);
    }

    private int choice(ExamCase asked) {
        try {
            return judge.judge(asked.brief(), asked.images()).choice();
        } catch (JudgeException e) {
            tolerate(e);
            return 0;
        }
    }

    private void tolerate(JudgeException failure) {
        if (!NO_RULING.contains(failure.reason())) {
            throw failure;
        }
        progress.accept("warning: " + failure.getMessage());
    }
}
