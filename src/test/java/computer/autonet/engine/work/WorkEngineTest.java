package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.solver.SolverRules;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.protocol.task.TaskState;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole projects over the real rules, with honest participants: how they join, follow the logs, work and leave. */
@Timeout(180)
class WorkEngineTest {
    private static double loss(Town town, Parameters parameters) {
        return town.network
                .result(town.trainer.measure(Town.MODEL, parameters.toArray(), Town.stripes(99, 200)))
                .loss();
    }

    @Test
    void work13AllWhoFollowALogShareOneWatchAndLetGoOfItWhenTheProjectIsComplete() {
        try (var town = new Town(1, 3, 3)) {
            var most = new AtomicInteger();
            town.network.onEntry(() -> most.accumulateAndGet(town.network.watches(), Math::max));
            WorkEngine engine = town.engine();
            town.staff(engine, 3, 3);
            town.await(state -> state.stage() instanceof Stage.Complete);
            // Eight with three each would be two dozen.
            assertThat(most.get()).isBetween(1, 5);
            // The committee's log stays: others need beacons, too.
            town.await(state -> town.network.watches() == 1);
        }
    }

    @Test
    void work13AnEngineThatIsClosedFollowsNothing() {
        try (var town = new Town(1, 3, 3)) {
            WorkEngine engine = town.engine();
            town.proposer(engine, 1, Behaviour.HONEST);
            town.aggregator(engine, 2);
            // The project's log, and, for the proposer, that of the network's committee.
            town.await(state -> state.roster().size() == 2 && town.network.watches() == 2);
            engine.close();
            town.await(state -> town.network.watches() == 0);
        }
    }

    @Test
    void work15WhoIsToldToStopDoesWhatItOwesAndIsDrawnNoMoreAndNobodyIsCharged() {
        try (var town = new Town(2, 2, 3)) {
            WorkEngine staying = town.engine();
            town.staff(staying, 2, 3);
            WorkEngine leaving = town.engine();
            Participant solver = town.solver(leaving, 6, Behaviour.HONEST);
            Participant coordinator = town.coordinator(leaving, 17, Behaviour.HONEST);
            town.await(state ->
                    state.stage() instanceof Stage.Running && state.roster().size() == 9);
            town.network.result(leaving.leave());
            assertThat(leaving.owed()).isEmpty();
            leaving.close();
            town.finishes();
            town.state()
                    .roster()
                    .forEach((key, member) ->
                            assertThat(member.charged()).as("%s", key).isEqualTo(Amount.ZERO));
            assertThat(town.state().roster())
                    .extractingByKeys(
                            new MemberKey(Role.SOLVER, solver.identity()),
                            new MemberKey(Role.COORDINATOR, coordinator.identity()))
                    .allMatch(Member::away);
        }
    }

    @Test
    void work15AProposerAndAnAggregatorThatStoppedHaveNoTurnUntilTheyAreStartedAgain() {
        try (var town = new Town(3, 2, 3)) {
            WorkEngine leaving = town.engine();
            town.proposer(leaving, 6, Behaviour.HONEST);
            town.aggregator(leaving, 7);
            town.await(state -> state.roster().size() == 2);
            town.network.result(leaving.leave());
            leaving.close();
            town.await(state -> state.roster().values().stream().allMatch(Member::away));
            town.staff(town.engine(), 2, 3);
            town.await(state -> state.models().size() == 1);
            WorkEngine again = town.engine();
            town.proposer(again, 6, Behaviour.HONEST);
            town.aggregator(again, 7);
            town.finishes();
            town.state().roster().forEach((key, member) -> {
                assertThat(member.charged()).as("%s", key).isEqualTo(Amount.ZERO);
                assertThat(member.away()).as("%s", key).isFalse();
            });
        }
    }

    @Test
    void work11WhoLeavesStaysAwayWhileItsParticipantRuns() {
        try (var town = new Town(1, 2, 3)) {
            WorkEngine engine = town.engine();
            Participant solver = town.solver(engine, 3, Behaviour.HONEST);
            var left = new MemberKey(Role.SOLVER, solver.identity());
            town.await(state -> state.roster().containsKey(left));
            town.network.runDue();
            Town.get(town.client.submit(Town.key(3), town.project, new ProjectCommand.Leave(Role.SOLVER)));
            Participant other = town.solver(engine, 4, Behaviour.HONEST);
            town.await(state -> state.roster().containsKey(new MemberKey(Role.SOLVER, other.identity())));
            town.awaitIdle();
            assertThat(town.state().roster()).doesNotContainKey(left);
            var account = (AccountState) town.network.state(town.owned(Kind.ACCOUNT, 3));
            assertThat(account.locks()).hasSize(1);
        }
    }

    /** It has no time to see that it was a member: the log that would have told it is read after it has left. */
    @Test
    void work11WhoLeavesAtTheMomentOfJoiningStaysAwayToo() {
        try (var town = new Town(1, 2, 3)) {
            town.listener = (who, role, event) -> {
                if (event instanceof WorkEvent.Staked && who.equals(Town.key(3).identity())) {
                    Town.get(town.client.submit(Town.key(3), town.project, new ProjectCommand.Leave(Role.SOLVER)));
                }
            };
            WorkEngine engine = town.engine();
            town.solver(engine, 3, Behaviour.HONEST);
            town.await(state -> town.event("Staked").isPresent());
            town.awaitIdle();
            assertThat(town.state().roster()).isEmpty();
            var account = (AccountState) town.network.state(town.owned(Kind.ACCOUNT, 3));
            assertThat(account.locks())
                    .hasSize(1)
                    .allSatisfy((number, lock) -> assertThat(lock.released()).isTrue());
        }
    }

    /** Too many watch now; or the watch is refused for good. */
    @ParameterizedTest
    @EnumSource(
            value = Code.class,
            names = {"FULL", "NO_SUCH_PROCESS"})
    void work13WhoCannotWatchAsksInsteadAndFinishes(Code why) {
        try (var town = new Town(1, 2, 3)) {
            town.network.refuseWatches(Kind.TASK, why);
            town.staff(town.engine(), 2, 3);
            town.await(state -> state.stage() instanceof Stage.Complete);
            assertThat(town.state().models()).hasSize(1);
            town.await(state -> town.network.watches() <= 2);
        }
    }

    @Test
    void work05Work10HonestParticipantsFinishTwoRoundsAndAllEarnAndTheModelLearns() {
        try (var town = new Town(2, 3, 3)) {
            town.staff(town.engine(), 3, 3);
            town.finishes();

            assertThat(town.state().models()).hasSize(2).doesNotHaveDuplicates();
            assertThat(town.state().summaries()).hasSize(2).allSatisfy(round -> {
                assertThat(round.voided()).isEmpty();
                assertThat(round.accepted()).hasSize(3);
            });
            assertThat(town.event("Troubled")).isEmpty();
            Parameters last = Parameters.decode(
                    town.network.blob(town.state().models().get(1).hash()));
            Parameters first = Parameters.of(town.trainer.initial(Town.MODEL, 0));
            assertThat(loss(town, last)).isLessThan(loss(town, first) / 2);
            for (int person : new int[] {1, 2, 3, 4, 5, 13, 14, 15}) {
                var account = (AccountState) town.network.state(town.owned(Kind.ACCOUNT, person));
                assertThat(account.total()).as("person " + person).isGreaterThan(Amount.ofTokens(10_000));
            }
        }
    }

    @Test
    void work10AModelIsNamedWithoutAnUploadAndNobodyCanCopyItBeforeItIsSealed() {
        try (var town = new Town(2, 3, 3)) {
            var uploads = new ConcurrentHashMap<BlobId, Boolean>();
            town.network.onUpload(blob -> uploads.put(
                    new BlobId(blob),
                    ((AggregatorState) town.network.state(
                                    ProcessId.owned(Kind.AGGREGATOR, town.genesis.networkId(), town.project.hash())))
                            .job()
                            .filter(AggregatorState.Job::opening)
                            .isPresent()));
            town.staff(town.engine(), 3, 3);
            town.finishes();
            for (BlobId model : town.state().models()) {
                assertThat(uploads).as("uploaded after the seals were closed").containsEntry(model, true);
            }
        }
    }

    /** As after years of work: its list holds as many projects as may stand, of which none asks for it any more. */
    @Test
    void work11ADeclarationThatIsFullMakesRoomByWhatNobodyAsksForAnyMore() {
        try (var town = new Town(1, 2, 3)) {
            List<ProcessId> past = IntStream.range(0, SolverRules.MAX_PROJECTS)
                    .mapToObj(number -> new ProcessId(Kind.PROJECT, Hash.digest("past " + number)))
                    .toList();
            ProcessId solver = town.owned(Kind.SOLVER, 3);
            Town.get(town.client.submit(Town.key(3), solver, new SolverCommand.Declare(1, past)));
            town.staff(town.engine(), 2, 3);
            town.finishes();
            assertThat(((SolverState) town.network.state(solver)).projects()).containsExactly(town.project);
        }
    }

    @Test
    void work11AStakeIsLockedOnceHoweverOftenAParticipantStarts() {
        try (var town = new Town(1, 2, 3)) {
            for (int i = 0; i < 3; i++) {
                var engine = town.engine();
                long before = town.network.entries();
                town.staff(engine, 2, 3);
                town.await(state -> town.network.entries() > before
                        && town.event(Town.key(3).identity().brief(), "Staked").isPresent());
                engine.close();
            }
            town.staff(town.engine(), 2, 3);
            town.finishes();
            var account = (AccountState) town.network.state(town.owned(Kind.ACCOUNT, 3));
            assertThat(account.locks()).hasSize(1);
        }
    }

    @Test
    void work12NothingIsDoneWhileTheNetworkIsNotFresh() {
        try (var town = new Town(1, 2, 3)) {
            town.fresh.set(false);
            long before = town.network.entries();
            town.staff(town.engine(), 2, 3);
            town.network.elapse(700);
            assertThat(town.network.entries()).isEqualTo(before);
            town.fresh.set(true);
            town.finishes();
        }
    }

    @Test
    void work23SeatsOfOneEngineMeasureAsOftenAsASeatAloneAndAllArePaid() {
        try (var town = new Town(2, 2, 3)) {
            town.staff(town.engine(), 2, 0);
            var shared = new SoftmaxTrainer();
            WorkEngine ofTwo = town.engine(new Town.Folder(), shared);
            town.coordinator(ofTwo, 13, Behaviour.HONEST);
            town.coordinator(ofTwo, 14, Behaviour.HONEST);
            var alone = new SoftmaxTrainer();
            town.coordinator(town.engine(new Town.Folder(), alone), 15, Behaviour.HONEST);
            town.finishes();

            assertThat(shared.measurements.get()).isPositive().isEqualTo(alone.measurements.get());
            for (int seat : new int[] {13, 14, 15}) {
                assertThat(town.member(Role.COORDINATOR, seat).earned()).isGreaterThan(Amount.ZERO);
                assertThat(town.member(Role.COORDINATOR, seat).charged()).isEqualTo(Amount.ZERO);
            }
        }
    }

    @Test
    void learn07ThePublishedModelKeepsAsMuchOfAPrivateStepAsTheTermsSay() {
        try (var town = new Town(1, 1, 3, true, 1, 0, 250_000)) {
            town.staff(town.engine(), 1, 3);
            town.finishes();
            var round = town.state().summaries().get(0);
            var task = (TaskState.Decided) town.network.state(round.task().orElseThrow());
            var update = task.result().accepted().get(0);
            var opened = (Sealing.Opened.Plaintext)
                    Sealing.open(Salt.of(update.salt().toArray()), Town.get(town.client.getBlob(update.ciphertext())));
            var base = Parameters.of(town.trainer.initial(Town.MODEL, 0));
            var updates = Tables.with(
                    Tables.<Identity, Parameters>empty(), update.solver(), Parameters.decode(opened.bytes()));
            assertThat(round.model())
                    .contains(FedAvg.of(250_000).aggregate(base, updates).id());
        }
    }

    /** Honest work with other data than it joined with would count as forged, so it is not begun. */
    @Test
    void work17ASolverThatIsStartedWithOtherDataSaysSoAndIsAway() {
        try (var town = new Town(1, 2, 3)) {
            var engine = town.engine();
            Participant solver = town.solver(engine, 3, Behaviour.HONEST);
            town.await(state -> state.roster().size() == 1);
            solver.close();
            engine.solver(Town.key(3), town.project, Town.STAKE, Town.stripes(99, 400), Behaviour.HONEST);
            town.await(state -> state.roster().values().stream().allMatch(Member::away));
            engine.solver(Town.key(4), town.project, Town.STAKE, Town.stripes(3, 400), Behaviour.HONEST);
            town.awaitEvent("DATA_TAKEN");
        }
    }

    @Test
    void work16CoordinatorsSitOnTheNetworksCommitteeOnceEach() {
        try (var town = new Town(1, 1, 3);
                var engine = town.engine()) {
            for (int person = 13; person < 16; person++) {
                town.coordinator(engine, person, Behaviour.HONEST);
            }
            town.await(state -> state.roster().size() == 3);
            var members = Town.get(town.client.committee()).state().members();
            assertThat(members).hasSize(3);
            for (int person = 13; person < 16; person++) {
                Identity who = Town.key(person).identity();
                var account = Town.get(town.client.account(who.address())).state();
                assertThat(Tables.at(members, who).key())
                        .isEqualTo(account.keys(KeyUse.VRF).now().orElseThrow());
                assertThat(account.locks()).hasSize(2);
            }
        }
    }
}
