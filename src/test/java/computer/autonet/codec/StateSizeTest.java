package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.Escrow;
import computer.autonet.protocol.project.Invitation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckStep;
import computer.autonet.protocol.project.check.PanelVerdict;
import computer.autonet.protocol.project.check.RoundChecks;
import computer.autonet.protocol.project.check.UpdateCheck;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TruthSeal;
import computer.autonet.protocol.task.Update;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A state travels between nodes in one frame (cluster.conf): one that has outgrown it answers nobody elsewhere. */
class StateSizeTest {
    private static final int FRAME = 2 * 1024 * 1024;
    private static final BlobId BLOB = new BlobId(Hash.digest("blob"));
    private static final ProcessId TASK = new ProcessId(Kind.TASK, Hash.digest("task"));

    private static List<Identity> parties(String name, int count) {
        List<Identity> parties = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            parties.add(new Identity(Hash.digest(name + i)));
        }
        return parties.stream().sorted().toList();
    }

    @Test
    void proj03AProjectOfTheMostPartiesCanAlwaysBeAsked() {
        List<Identity> solvers = parties("solver", Law.FIRST.count(Parameter.SOLVERS));
        List<Identity> coordinators = parties("coordinator", Law.FIRST.count(Parameter.COORDINATORS));
        var recipe = new Recipe("mlp", 64, 64, 256, 1, 100, 32, 1_000, 32);
        var phases = PhaseTimes.each(1_000);
        var terms = new ProjectTerms(
                "p".repeat(ProjectTerms.MAX_NAME),
                recipe,
                BLOB,
                ProjectTerms.MAX_ROUNDS,
                Amount.ofTokens(100),
                solvers.size(),
                coordinators.size(),
                ProjectTerms.MAX_TRUTHS,
                parties("proposer", ProjectTerms.MAX_NAMED),
                ProjectTerms.MAX_ATTEMPTS,
                phases,
                false);
        SortedMap<Identity, Integer> bonds = new TreeMap<>();
        SortedMap<Identity, Long> shares = new TreeMap<>();
        solvers.forEach(solver -> bonds.put(solver, 65_535));
        solvers.forEach(solver -> shares.put(solver, 1L << 31));
        List<Seat> seats =
                coordinators.stream().map(who -> new Seat(who, bonds)).toList();
        List<Update> updates = solvers.stream()
                .map(who -> new Update(who, BLOB, BLOB, Hash.digest("salt")))
                .toList();
        var truths = new TreeMap<Identity, TruthSeal>();
        parties("proposer", ProjectTerms.MAX_TRUTHS)
                .forEach(who -> truths.put(who, new TruthSeal(Hash.digest("t"), BLOB)));
        var proposal = new Proposal(1, 1, Hash.digest("r"), solvers.get(0), truths, recipe, Law.FIRST);
        var seated =
                new Invitation(Hash.digest("seats"), parties("candidate", 512), seats.size(), seats.size(), seats, 0);
        var running = new Stage.Running(
                proposal,
                TASK,
                solvers,
                1,
                Hash.digest("beacon"),
                Optional.empty(),
                Optional.empty(),
                Optional.of(seated),
                parties("aggregator", 64));
        var result = new TaskResult(
                List.copyOf(truths.keySet()),
                updates,
                solvers,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                shares,
                shares,
                shares,
                seats,
                seats,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
        // A solver stands twice in a summary at most: accepted, and not averaged.
        ProjectState state = new ProjectState.Founded(
                solvers.get(0),
                terms,
                new Escrow(Amount.ZERO, 1, 0),
                Tables.empty(),
                Tables.empty(),
                List.of(),
                1,
                0,
                0,
                new Stage.Averaging(running, result),
                List.of(),
                List.of(),
                Collections.nCopies(ProjectState.Founded.MAX_TRUTHS, BLOB),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
        for (int round = 1; round <= ProjectTerms.MAX_ROUNDS; round++) {
            var summary = new RoundSummary(
                    round,
                    1,
                    Hash.digest("r" + round),
                    Optional.of(TASK),
                    Optional.empty(),
                    Optional.of(BLOB),
                    solvers,
                    solvers,
                    List.of(),
                    coordinators,
                    List.of(),
                    Amount.ofTokens(100),
                    Optional.empty());
            state = new ProjectEvent.AttemptEnded(summary, List.of()).evolve(state);
        }
        var founded = (ProjectState.Founded) state;
        assertThat(founded.models()).hasSize(ProjectTerms.MAX_ROUNDS);
        assertThat(founded.summaries().get(founded.summaries().size() - 1).round())
                .isEqualTo(ProjectTerms.MAX_ROUNDS);
        int size = KindCodec.of(Kind.PROJECT).stateToProto(state).toByteArray().length;
        assertThat(size).as("bytes, a third left for its members").isLessThan(FRAME * 2 / 3);
    }

    @Test
    void check11DisputesOfEveryPendingUpdateFitAQuarterOfAFrame() {
        List<Identity> seats = parties("seat", UpdateCheck.MAX_SEATS);
        var seals = new TreeMap<Identity, Hash>();
        seats.forEach(seat -> seals.put(seat, BLOB.hash()));
        List<MemberKey> checkers = MemberKey.all(Role.SOLVER, parties("checker", 6));
        var check = new UpdateCheck(
                new Update(seats.get(0), BLOB, BLOB, BLOB.hash()),
                BLOB.hash(),
                checkers.subList(0, 1),
                checkers,
                Optional.of(checkers.get(0)),
                2,
                Optional.of(new PanelVerdict(true, seats, seats, seats.size())),
                new CheckStep.Voting(seats, seals, true, seats, List.of(), Long.MAX_VALUE, Long.MAX_VALUE));
        int size = KindCodec.of(Kind.PROJECT)
                .anyEvent(new ProjectEvent.CheckChanged(TASK, check))
                .getSerializedSize();
        assertThat(size * RoundChecks.MAX_PENDING * Law.FIRST.count(Parameter.SOLVERS))
                .isLessThan(FRAME / 4);
    }
}
