package computer.autonet.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.TruthSeal;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a task's result is worth, as {@code task show} says it. */
class TaskCommandsTest {
    private static final Hash ANY = Hash.digest("any");
    private static final Identity SOLVER = new Identity(Hash.digest("solver"));

    private static String shown(int proposers, SortedMap<Identity, Hash> data, int samples, long weight) {
        var truths = new TreeMap<Identity, TruthSeal>();
        for (int i = 0; i < proposers; i++) {
            truths.put(new Identity(Hash.digest("proposer " + i)), new TruthSeal(ANY, new BlobId(ANY)));
        }
        var terms = new TaskTerms(
                new ProcessId(Kind.PROJECT, ANY),
                1,
                1,
                ANY,
                truths,
                1,
                new Recipe("mlp", 8, 8, 10, 7, 100, 16, 3_000, 32),
                new BlobId(ANY),
                Optional.empty(),
                List.of(SOLVER),
                data,
                samples,
                weight,
                3,
                PhaseTimes.each(1),
                Law.FIRST,
                Optional.empty(),
                Optional.empty());
        return TaskCommands.report(
                        new ProcessId(Kind.TASK, ANY), new TaskState.Void(terms, VoidReason.NO_TRUTH), Optional.empty())
                .text();
    }

    @Test
    void privateDataAndASingleTruthAreSaid() {
        assertThat(shown(1, Tables.empty(), 0, Law.WHOLE / 2))
                .contains("private, so nobody checks the training: it counts and earns 50")
                .contains("one party's held-out set judges");
    }

    @Test
    void whoIsSlashedForTheAverageStandsBesideThoseThatTheTaskConvicted() {
        var honest = new Identity(Hash.digest("honest"));
        var cheat = new Identity(Hash.digest("cheat"));
        var forger = new MemberKey(Role.SOLVER, SOLVER);
        var result = new TaskResult(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(forger),
                List.of(),
                Tables.empty(),
                Tables.empty(),
                new TreeMap<>(Map.of(honest, 1L, cheat, 1L)),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
        var ended = new RoundSummary(
                1,
                1,
                ANY,
                Optional.empty(),
                Optional.empty(),
                Optional.of(new BlobId(ANY)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(forger, new MemberKey(Role.COORDINATOR, cheat)),
                Amount.ZERO,
                Optional.empty());
        String shown = new Report()
                .with("participants", TaskCommands.participants(result, Optional.of(ended)))
                .text();
        assertThat(shown.lines().map(line -> line.strip().replaceAll(" +", " ")))
                .contains(
                        honest.brief() + " coordinator agreed",
                        cheat.brief() + " coordinator agreed; slashed: it signed a false average",
                        SOLVER.brief() + " solver slashed: its training does not repeat");
    }

    @Test
    void soAreRepeatedTrainingAndSeveralTruths() {
        assertThat(shown(3, Tables.with(Tables.empty(), SOLVER, ANY), 2, Law.WHOLE))
                .contains("public to committees, which repeat 2 segments of each training")
                .contains("held-out sets of 3 proposers judge");
    }
}
