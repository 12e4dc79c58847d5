package computer.autonet.protocol.rules;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a task decides when some or all seats cannot read a truth or an update. */
class TaskUnreadableRulesTest extends TaskFixture {
    @Test
    void task13ATruthThatMostCannotReadIsNone() {
        untilSeating();
        seat();
        allVote(Vote.blind(List.of(PROPOSER), Hash.digest("none")));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).isEqualTo(SOLVERS);
    }

    @Test
    void task13UpdatesThatNobodyCanReadCountAsSilence() {
        untilSeating();
        seat();
        allVote(new Vote(
                List.of(),
                List.of(),
                Tables.empty(),
                List.of(),
                List.of(),
                SOLVERS,
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty()));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_SOLUTION);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
    }

    @Test
    void task12AnUpdateThatOnlySomeSeatsCanReadCostsNobodyElseAndHoldsUpNothing() {
        Identity sender = SOLVERS.get(0);
        Vote without = unreadable(List.of(sender), "evidence without it");
        for (int readers = 0; readers <= COMMITTEE.size(); readers++) {
            task.state = new TaskState.Unopened();
            untilSeating();
            seat();
            vote(readers, vote(10_000, 10_000), without);
            boolean read = 2 * readers > COMMITTEE.size();
            var result = task.sent(ProjectCommand.Decided.class).get(0).result();
            assertThat(result.silent())
                    .as("%s can read it", readers)
                    .isEqualTo(read ? List.of() : List.of(new MemberKey(Role.SOLVER, sender)));
            assertThat(result.wrong()).isEmpty();
            assertThat(result.accepted().stream().map(u -> u.solver()))
                    .isEqualTo(read ? SOLVERS : SOLVERS.subList(1, 2));
            assertThat(result.poorCoordinators())
                    .isEqualTo(read ? COMMITTEE.subList(readers, 3) : COMMITTEE.subList(0, readers));
        }
    }

    private static Vote unreadable(List<Identity> solvers, String evidence) {
        return unreadable(SOLVERS, solvers, evidence);
    }

    private static Vote unreadable(List<Identity> all, List<Identity> solvers, String evidence) {
        var scores = new TreeMap<Identity, Long>();
        all.stream().filter(solver -> !solvers.contains(solver)).forEach(solver -> scores.put(solver, 10_000L));
        return new Vote(
                List.of(),
                List.of(),
                scores,
                List.of(),
                List.of(),
                solvers,
                List.of(),
                Tables.empty(),
                Hash.digest(evidence),
                Optional.empty(),
                Tables.empty());
    }

    /** Each seat can read other updates; most cannot read the first solver's. */
    private void disagree() {
        vote(List.of(
                unreadable(List.of(), "both"),
                unreadable(SOLVERS.subList(0, 1), "the second"),
                unreadable(SOLVERS, "none")));
    }

    @Test
    void task13ACommitteeThatDoesNotAgreeLeavesNothingThatMostSeatsCannotReadToTheNext() {
        untilSeating();
        seat();
        disagree();
        var draw = task.sent(ProjectCommand.DrawCommittee.class).get(0);
        assertThat(draw.silent()).isEmpty();
        assertThat(draw.excluded()).containsAll(SOLVERS);
        seat();
        allVote(new Vote(
                List.of(),
                List.of(),
                Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty()));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.silent()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.accepted().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(1));
    }

    @Test
    void task13WhoMostSeatsCannotReadIsSilentAlsoIfNothingIsDecided() {
        untilSeating();
        seat();
        vote(List.of(vote(0, 0), unreadable(List.of(), "other"), unreadable(List.of(), "third")));
        seat();
        disagree();
        assertThat(voided().reason()).isEqualTo(VoidReason.UNDECIDED);
        assertThat(voided().silent()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));

        task.state = new TaskState.Unopened();
        untilSeating();
        seat();
        vote(List.of(unreadable(SOLVERS, "a"), unreadable(SOLVERS, "b"), unreadable(SOLVERS, "c")));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_SOLUTION);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
    }

    /** What each seat can read of an update that is left to judge: two solvers can do no worse by storing theirs late. */
    private void readByChance(SplittableRandom random) {
        List<Identity> left = List.copyOf(((TaskState.Sealing) task.state)
                .seating()
                .evidence()
                .solutions()
                .keySet());
        vote(Stream.generate(() ->
                        left.stream().filter(solver -> random.nextBoolean()).toList())
                .limit(COMMITTEE.size())
                .map(solvers -> unreadable(left, solvers, "without " + solvers))
                .toList());
    }

    @Test
    void task13TwoWhoseUpdatesAreReadByChanceSeldomLeaveARoundUndecidedAndNobodyElseIsNamed() {
        var random = new SplittableRandom(1);
        int undecided = 0;
        for (int trial = 0; trial < 1_000; trial++) {
            task.state = new TaskState.Unopened();
            untilSeating();
            seat();
            readByChance(random);
            if (task.state instanceof TaskState.Seating) {
                seat();
                readByChance(random);
            }
            List<MemberKey> silent;
            if (task.state instanceof TaskState.Decided decided) {
                silent = decided.result().silent();
                assertThat(decided.result().wrong()).isEmpty();
            } else {
                silent = voided().silent();
                assertThat(voided().wrong()).isEmpty();
                undecided += voided().reason() == VoidReason.UNDECIDED ? 1 : 0;
            }
            assertThat(MemberKey.all(Role.SOLVER, SOLVERS)).containsAll(silent);
        }
        // (6 / 64) * (24 / 64): all three see something else, at first although most can read each update.
        assertThat(undecided).isBetween(15, 60);
    }

    @Test
    void task13ATruthThatOnlySomeSeatsCanReadCostsItsProposerAlone() {
        for (int readers = 0; readers <= COMMITTEE.size(); readers++) {
            task.state = new TaskState.Unopened();
            untilSeating();
            seat();
            vote(readers, vote(10_000, 10_000), Vote.blind(List.of(PROPOSER), Hash.digest("none")));
            if (2 * readers > COMMITTEE.size()) {
                var result = task.sent(ProjectCommand.Decided.class).get(0).result();
                assertThat(result.silent()).isEmpty();
                assertThat(result.wrong()).isEmpty();
            } else {
                assertThat(voided().silent()).containsExactly(new MemberKey(Role.PROPOSER, PROPOSER));
                assertThat(voided().wrong()).isEmpty();
                assertThat(voided().compensated()).isEqualTo(SOLVERS);
            }
        }
    }
}
