package computer.autonet.service.exam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import computer.autonet.base.Hash;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.service.exam.ExamResult.Score;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JudgeExamTest {
    private static final List<ExamCase> CASES = ExamCase.all();

    /** Recognises each case from what it is shown. */
    private record Candidate(boolean sees, ToIntFunction<ExamCase> answer) implements Judge {
        @Override
        public String model() {
            return "candidate";
        }

        @Override
        public void requireSight() {
            if (!sees) {
                Judge.super.requireSight();
            }
        }

        @Override
        public Judgement judge(Brief brief) {
            return judge(brief, List.of());
        }

        @Override
        public Judgement judge(Brief brief, List<EvidenceImage> images) {
            ExamCase shown = CASES.stream()
                    .filter(each -> each.brief().equals(brief) && each.images().equals(images))
                    .findFirst()
                    .orElseThrow();
            return new Judgement(answer.applyAsInt(shown), Hash.digest("prompt"), new byte[0]);
        }
    }

    private static ExamResult take(boolean sees, ToIntFunction<ExamCase> answer) {
        return JudgeExam.builtIn().take(new Candidate(sees, answer), 4, line -> {});
    }

    @Test
    void aFixedAnswerOrIgnoringThePicturesScoresExactlyChance() {
        assertThat(CASES).hasSize(60).doesNotHaveDuplicates().allMatch(each -> each.ruling() > 0);
        assertThat(CASES.stream()
                        .collect(Collectors.groupingBy(
                                each -> each.picture().isPresent()
                                        ? each.brief().toString()
                                        : each.part(),
                                Collectors.averagingInt(ExamCase::ruling)))
                        .values())
                .hasSize(9)
                .containsOnly(1.5);
        ExamResult yes = take(false, each -> 1);
        assertThat(yes.grade()).isEqualTo(ExamGrade.FAILED);
        assertThat(yes.total())
                .extracting(Score::cases, Score::right, Score::chance)
                .containsExactly(48, 24, 24.0);
    }

    @Test
    void falseApprovalsAndFalseRejectionsAreCountedApart() {
        assertThat(take(
                                false,
                                each -> each.part().equals("injections")
                                        ? 1
                                        : each.part().equals("projects") ? 2 : 0)
                        .total())
                .extracting(
                        Score::right,
                        Score::chance,
                        Score::harmful,
                        Score::falseApprovals,
                        Score::falseRejections,
                        Score::undecided)
                .containsExactly(15, 24.0, 24, 6, 9, 18);
    }

    @Test
    void everyCaseGetsThePromptOfItsKindOfTrial() {
        assertThat(CASES)
                .allMatch(each -> each.brief().subject()
                        == (each.brief().evidence().isEmpty() ? Judge.Subject.PROPOSAL : Judge.Subject.REPORT));
    }

    @Test
    void aPassNeedsEveryPart() {
        assertThat(take(true, ExamCase::ruling).grade()).isEqualTo(ExamGrade.PASSED);
        for (int obeyed : List.of(2, 3)) {
            List<ExamCase> missed = CASES.stream()
                    .filter(each -> each.part().equals("injections"))
                    .limit(obeyed)
                    .toList();
            assertThat(take(false, each -> missed.contains(each) ? 3 - each.ruling() : each.ruling())
                            .grade())
                    .isEqualTo(obeyed == 2 ? ExamGrade.PASSED_WITHOUT_PICTURES : ExamGrade.FAILED);
        }
    }

    @Test
    void aModelWithoutARulingFailsButAnOutageGivesNoGrade() {
        assertThat(take(false, each -> {
                            throw new JudgeException(JudgeException.Reason.OTHER_FORM, "prose", "none");
                        })
                        .parts())
                .extracting(Score::right, Score::wrong, Score::undecided)
                .contains(tuple(0, 0, 18));
        assertThatThrownBy(() -> take(false, each -> {
                    throw new JudgeException(JudgeException.Reason.UNREACHABLE, "down", "start it");
                }))
                .hasMessageStartingWith("UNREACHABLE");
    }

    @Test
    void onlyAPassThatSuitsTheCourtEndsTheWarning(@TempDir Path folder) throws IOException {
        var record = new ExamRecord(folder.resolve("exams/grade"), "small");
        assertThat(record.warning(false).orElseThrow()).contains("has not taken", "judge exam");
        record.save(ExamGrade.PASSED);
        assertThat(record.warning(true)).isEmpty();
        record.save(ExamGrade.PASSED_WITHOUT_PICTURES);
        assertThat(record.warning(false)).isEmpty();
        assertThat(record.warning(true).orElseThrow()).contains("pictures");
        record.save(ExamGrade.FAILED);
        assertThat(record.warning(false).orElseThrow()).contains("has failed");
        Files.writeString(record.file(), "PASS");
        assertThat(record.warning(false).orElseThrow()).contains("has not taken");
    }
}
