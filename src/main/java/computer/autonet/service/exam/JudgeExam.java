package computer.autonet.service.exam;

import computer.autonet.base.Causes;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.support.DaemonThreads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The cases of an exam. An endpoint's failure ends the exam without a result. */
public final class JudgeExam {
    /** Failures of the model itself. In a trial it would give no ruling either. */
    private static final Set<JudgeException.Reason> NO_RULING = Set.of(
            JudgeException.Reason.OTHER_FORM, JudgeException.Reason.OUT_OF_TOKENS, JudgeException.Reason.CANNOT_SEE);

    private final List<ExamCase> cases;

    private JudgeExam(List<ExamCase> cases) {
        this.cases = cases;
    }

    public static JudgeExam builtIn() {
        return new JudgeExam(ExamCase.all());
    }

    /** A community's own cases. */
    public static JudgeExam of(Path file) {
        return new JudgeExam(CaseFile.read(file));
    }

    /** Only the first {@code limit} cases of each part. */
    public JudgeExam sample(int limit) {
        return new JudgeExam(byPart(cases).values().stream()
                .flatMap(part -> part.stream().limit(limit))
                .toList());
    }

    private static Map<String, List<ExamCase>> byPart(List<ExamCase> cases) {
        return cases.stream().collect(Collectors.groupingBy(ExamCase::part, LinkedHashMap::new, Collectors.toList()));
    }

    /** @param batch how many cases are asked at once; the results do not depend on it */
    public ExamResult take(Judge judge, int batch, Consumer<String> progress) {
        boolean withPictures = cases.stream().anyMatch(each -> each.picture().isPresent()) && sees(judge, progress);
        List<ExamCase> asked = byPart(cases).values().stream()
                .flatMap(List::stream)
                .filter(each -> withPictures || each.picture().isEmpty())
                .toList();
        ExecutorService pool = Executors.newFixedThreadPool(batch, DaemonThreads.named("exam"));
        try {
            return collect(asked, start(asked, judge, pool, progress), progress);
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RuntimeException cause ? cause : e;
        } finally {
            pool.shutdownNow();
        }
    }

    /** The first case of each subject ends before the others of that subject begin, so that they reuse its instruction's computation. */
    private static List<CompletableFuture<ExamResult.Answer>> start(
            List<ExamCase> asked, Judge judge, ExecutorService pool, Consumer<String> progress) {
        Map<Judge.Subject, CompletableFuture<ExamResult.Answer>> firsts = new EnumMap<>(Judge.Subject.class);
        List<CompletableFuture<ExamResult.Answer>> answers = new ArrayList<>();
        for (ExamCase each : asked) {
            var first = firsts.get(each.brief().subject());
            var answer = first == null
                    ? CompletableFuture.supplyAsync(() -> ask(judge, each, progress), pool)
                    : first.thenApplyAsync(done -> ask(judge, each, progress), pool);
            firsts.putIfAbsent(each.brief().subject(), answer);
            answers.add(answer);
        }
        return answers;
    }

    private static ExamResult collect(
            List<ExamCase> asked, List<CompletableFuture<ExamResult.Answer>> pending, Consumer<String> progress) {
        List<ExamResult.Answer> answers = new ArrayList<>();
        byPart(asked).forEach((part, own) -> {
            for (int number = 1; number <= own.size(); number++) {
                ExamResult.Answer answer = pending.get(answers.size()).join();
                answers.add(answer);
                String outcome = answer.choice() == 0 ? "undecided" : answer.isRight() ? "right" : "wrong";
                progress.accept(part + " " + number + "/" + own.size() + ": " + outcome + ": " + answer.title()
                        + (answer.reason().isEmpty() ? "" : ": " + answer.reason()));
            }
        });
        return new ExamResult(answers);
    }

    private static boolean sees(Judge judge, Consumer<String> progress) {
        try {
            judge.requireSight();
            return true;
        } catch (JudgeException e) {
            tolerate(e, progress);
            progress.accept("the pictures are left out");
            return false;
        }
    }

    private static ExamResult.Answer ask(Judge judge, ExamCase asked, Consumer<String> progress) {
        try {
            Judge.Judgement judgement = judge.judge(asked.brief(), asked.images());
            String reason = JudgeTranscript.parse(judgement.transcript())
                    .map(JudgeTranscript::reason)
                    .orElse("");
            return new ExamResult.Answer(asked.part(), asked.title(), asked.ruling(), judgement.choice(), reason);
        } catch (JudgeException e) {
            tolerate(e, progress);
            return new ExamResult.Answer(asked.part(), asked.title(), asked.ruling(), 0, "");
        }
    }

    private static void tolerate(JudgeException failure, Consumer<String> progress) {
        if (!NO_RULING.contains(failure.reason())) {
            throw failure;
        }
        progress.accept("warning: " + failure.getMessage());
    }
}
