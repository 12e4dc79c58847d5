package computer.autonet.service.judge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.testkit.TinyJudge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalJudgeTest {
    private static final List<String> YES_OR_NO = List.of("yes", "no");

    @TempDir
    Path temp;

    private static Brief brief(Judge.Subject subject, String text, List<String> evidence) {
        return new Brief(
                "Is it so?",
                text,
                evidence,
                YES_OR_NO,
                evidence.stream().map(any -> 0).toList(),
                subject,
                "P1 be kind.");
    }

    private static JudgeTranscript written(Judge.Judgement judgement) {
        return JudgeTranscript.parse(judgement.transcript()).orElseThrow();
    }

    @Test
    void trial18AJudgeGivesItsReasonAndThenRulesOnEverySubject() throws IOException {
        try (LocalModel yes = TinyJudge.open(TinyJudge.approving(temp.resolve("yes")));
                LocalModel no = TinyJudge.open(TinyJudge.rejecting(temp.resolve("no")))) {
            for (Judge.Subject subject : Judge.Subject.values()) {
                Brief brief = brief(subject, "A text.", List.of());
                Judge.Judgement approval = yes.judge().judge(brief);
                assertThat(approval.choice()).as(subject.name()).isEqualTo(1);
                assertThat(written(approval).reason()).isEqualTo(TinyJudge.APPROVAL);
                assertThat(written(approval).asked().contains("P1 be kind.")).isEqualTo(subject.isConstitutional());
                assertThat(no.judge().judge(brief).choice()).as(subject.name()).isEqualTo(2);
            }
        }
    }
}
