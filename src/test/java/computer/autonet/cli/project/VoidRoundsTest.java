package computer.autonet.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A round that came to nothing: people read why, and programs find the reason's name alone. */
public class VoidRoundsTest {
    private static final ProcessId PROJECT = new ProcessId(Kind.PROJECT, Hash.digest("project"));
    private static final ProcessId TASK = new ProcessId(Kind.TASK, Hash.digest("task"));
    private static final String NAMED = "\"void\":\"NO_TRUTH\"";
    private static final String SAID = "void (NO_TRUTH): too few proposers revealed a readable held-out set";

    private static RoundSummary round(Optional<VoidReason> reason) {
        return new RoundSummary(
                1,
                1,
                Hash.digest("reference"),
                Optional.of(TASK),
                reason,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Amount.ZERO,
                Optional.empty());
    }

    public static TaskState voidTask() {
        var terms = new TaskTerms(
                PROJECT,
                1,
                1,
                Hash.digest("reference"),
                Tables.empty(),
                1,
                new Recipe("mlp", 8, 8, 10, 7, 10, 16, 3_000, 32),
                new BlobId(Hash.digest("base")),
                Optional.empty(),
                List.of(),
                Tables.empty(),
                0,
                Law.WHOLE,
                3,
                PhaseTimes.each(1),
                Law.FIRST,
                Optional.empty(),
                Optional.empty());
        return new TaskState.Void(terms, VoidReason.NO_TRUTH);
    }

    @Test
    void projectShowNamesTheReasonOfARound() {
        Report ended = ProjectReport.round(round(Optional.of(VoidReason.NO_TRUTH)));
        assertThat(ended.json()).contains("\"result\":\"" + SAID + "\"", NAMED);
        assertThat(ended.text()).contains(SAID).doesNotContain("void  ");
        assertThat(ProjectReport.round(round(Optional.empty())).json())
                .contains("\"result\":\"published\"")
                .doesNotContain("void");
    }

    @Test
    void taskShowNamesTheReasonOfItsEnd() {
        Report ended = TaskCommands.report(TASK, voidTask(), Optional.empty());
        assertThat(ended.json()).contains("\"phase\":\"" + SAID + "\"", NAMED);
        assertThat(ended.text()).contains(SAID).doesNotContain("void  ");
    }
}
