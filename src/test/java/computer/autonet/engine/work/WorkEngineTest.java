package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.Witness;
import computer.autonet.engine.adversary.Behaviour;
import computer.autonet.port.Examples;
import computer.autonet.port.Trace;
import computer.autonet.port.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.coordinator.CoordinatorState;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.solver.SolverRules;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VoidReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole projects over the real rules, with every role and every behaviour. */
@Timeout(180)
class WorkEngineTest {
    static void staff(Town town, WorkEngine engine, int solvers, int coordinators) {
        town.proposer(engine, 1, Behaviour.HONEST);
        town.aggregator(engine, 2);
        for (int i = 0; i < solvers; i++) {
            town.solver(engine, 3 + i, Behaviour.HONEST);
        }
        for (int i = 0; i < coordinators; i++) {
            town.coordinator(engine, 13 + i, Behaviour.HONEST);
        }
    }

    static void finishes(Town town) {
        town.run();
        assertThat(town.state().stage()).as(String.join("\n", town.events)).isInstanceOf(Stage.Complete.class);
    }

    private static double loss(Town town, Parameters parameters) {
        return Town.get(town.trainer.measure(Town.MODEL, parameters.toArray(), Town.stripes(99, 200)))
                .loss();
    }

    private static ProcessId owned(Town town, Kind kind, int person) {
        return ProcessId.owned(
                kind, town.genesis.networkId(), Town.key(person).identity().address());
    }

    @Test
    void work13AllWhoFollowALogShareOneWatchAndLetGoOfItWhenTheProjectIsComplete() {
        try (var town = new Town(1, 3, 3)) {
            var most = new AtomicInteger();
            town.network.onEntry(() -> most.accumulateAndGet(town.network.watches(), Math::max));
            WorkEngine engine = town.engine();
            staff(town, engine, 3, 3);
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
    void work09ANodeThatHasNoRoomToSendAnUpdateDoesNotMakeItUnreadable() {
        try (var town = new Town(1, 2, 3)) {
            Hash initial = town.state().terms().initialModel().hash();
            town.network.fullFor(blob -> !blob.equals(initial));
            staff(town, town.engine(), 2, 3);
            town.await(state -> town.event("coordinator", "Troubled", "FULL").isPresent());
            town.network.fullFor(blob -> false);
            finishes(town);
            assertThat(town.state().summaries())
                    .hasSize(1)
                    .allSatisfy(round -> assertThat(round.accepted()).hasSize(2));
        }
    }

    /** Attack: an owner keeps the initial model back, so that whoever is drawn can only be silent. */
    @Test
    void work21NobodyStakesForAModelThatItCannotFetch() {
        try (var town = new Town(1, 2, 3)) {
            Hash initial = town.state().terms().initialModel().hash();
            byte[] model = town.network.blob(initial);
            town.network.forget(initial);
            staff(town, town.engine(), 2, 3);
            town.await(state -> Stream.of(Role.values())
                    .allMatch(role ->
                            town.event(role.label(), "Troubled", "NO_SUCH_BLOB").isPresent()));
            assertThat(town.state().roster()).isEmpty();
            Town.get(town.client.putBlob(Town.key(0), model));
            finishes(town);
        }
    }

    /** Attack: a model that takes the memory of whoever wants to join. */
    @Test
    void work21AModelLargerThanItsTermsAskForIsNotFetchedAndNobodyStakes() {
        int parameters = 500_000;
        try (var town = new Town(1, 2, 3)) {
            ProcessId other = town.found(Parameters.of(new float[parameters]), 1, 2, 3, false, 1, 0);
            town.engine().solver(Town.key(3), other, Town.STAKE, Town.stripes(3, 400), Duties.OWED);
            town.await(state -> town.event("Troubled", "TOO_LARGE").isPresent());
            assertThat(town.network.sent()).isLessThan(parameters);
            assertThat(((ProjectState.Founded) town.network.state(other)).roster())
                    .isEmpty();
        }
    }

    @Test
    void work15WhoIsToldToStopDoesWhatItOwesAndIsDrawnNoMoreAndNobodyIsCharged() {
        try (var town = new Town(2, 2, 3)) {
            WorkEngine staying = town.engine();
            staff(town, staying, 2, 3);
            WorkEngine leaving = town.engine();
            Participant solver = town.solver(leaving, 6, Behaviour.HONEST);
            Participant coordinator = town.coordinator(leaving, 17, Behaviour.HONEST);
            town.await(state ->
                    state.stage() instanceof Stage.Running && state.roster().size() == 9);
            Town.get(leaving.leave());
            assertThat(leaving.owed()).isEmpty();
            leaving.close();
            finishes(town);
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
            Town.get(leaving.leave());
            leaving.close();
            town.await(state -> state.roster().values().stream().allMatch(Member::away));
            staff(town, town.engine(), 2, 3);
            town.await(state -> state.models().size() == 1);
            WorkEngine again = town.engine();
            town.proposer(again, 6, Behaviour.HONEST);
            town.aggregator(again, 7);
            finishes(town);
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
            town.await(state -> state.roster().containsKey(left) && solver.idle());
            Town.get(town.client.submit(Town.key(3), town.project, new ProjectCommand.Leave(Role.SOLVER)));
            Participant other = town.solver(engine, 4, Behaviour.HONEST);
            town.await(state -> state.roster().containsKey(new MemberKey(Role.SOLVER, other.identity()))
                    && town.network.allCaughtUp()
                    && solver.idle()
                    && other.idle());
            assertThat(town.state().roster()).doesNotContainKey(left);
            var account = (AccountState) town.network.state(owned(town, Kind.ACCOUNT, 3));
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
            Participant solver = town.solver(engine, 3, Behaviour.HONEST);
            town.await(state -> town.event("Staked").isPresent() && town.network.allCaughtUp() && solver.idle());
            assertThat(town.state().roster()).isEmpty();
            var account = (AccountState) town.network.state(owned(town, Kind.ACCOUNT, 3));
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
            staff(town, town.engine(), 2, 3);
            town.await(state -> state.stage() instanceof Stage.Complete);
            assertThat(town.state().models()).hasSize(1);
            town.await(state -> town.network.watches() <= 2);
        }
    }

    @Test
    void work05Work10HonestParticipantsFinishTwoRoundsAndAllEarnAndTheModelLearns() {
        try (var town = new Town(2, 3, 3)) {
            staff(town, town.engine(), 3, 3);
            finishes(town);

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
                var account = (AccountState) town.network.state(owned(town, Kind.ACCOUNT, person));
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
            staff(town, town.engine(), 3, 3);
            finishes(town);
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
            ProcessId solver = owned(town, Kind.SOLVER, 3);
            Town.get(town.client.submit(Town.key(3), solver, new SolverCommand.Declare(1, past)));
            staff(town, town.engine(), 2, 3);
            finishes(town);
            assertThat(((SolverState) town.network.state(solver)).projects()).containsExactly(town.project);
        }
    }

    @Test
    void work11AStakeIsLockedOnceHoweverOftenAParticipantStarts() {
        try (var town = new Town(1, 2, 3)) {
            for (int i = 0; i < 3; i++) {
                var engine = town.engine();
                staff(town, engine, 2, 3);
                engine.close();
            }
            staff(town, town.engine(), 2, 3);
            finishes(town);
            var account = (AccountState) town.network.state(owned(town, Kind.ACCOUNT, 3));
            assertThat(account.locks()).hasSize(1);
        }
    }

    @Test
    void work12NothingIsDoneWhileTheNetworkIsNotFresh() {
        try (var town = new Town(1, 2, 3)) {
            town.fresh.set(false);
            long before = town.network.entries();
            staff(town, town.engine(), 2, 3);
            var looked = CompletableFuture.supplyAsync(
                    town.network::entries, CompletableFuture.delayedExecutor(700, TimeUnit.MILLISECONDS));
            assertThat(looked.join()).isEqualTo(before);
            town.fresh.set(true);
            finishes(town);
        }
    }

    @Test
    void work18WhoDidNotDoTheWorkIsNamedSlashedAndPaidNothing() {
        var cheats = List.of(Behaviour.RANDOM, Behaviour.SIGNFLIP, Behaviour.IDLE, Behaviour.FORGE);
        try (var town = new Town(1, 6, 3)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            for (int i = 0; i < cheats.size(); i++) {
                town.solver(engine, 8 + i, cheats.get(i));
            }
            finishes(town);
            for (int i = 0; i < cheats.size(); i++) {
                Member member = town.member(Role.SOLVER, 8 + i);
                assertThat(member.earned()).as("%s", cheats.get(i)).isEqualTo(Amount.ZERO);
                assertThat(member.charged())
                        .as("%s", cheats.get(i))
                        .isEqualTo(Law.FIRST.share(
                                Parameter.FORGERY_SLASH, member.stake().plus(member.charged())));
                assertThat(town.state().summaries().get(0).wrong())
                        .contains(new MemberKey(Role.SOLVER, Town.key(8 + i).identity()));
            }
            for (int honest : new int[] {3, 4}) {
                assertThat(town.member(Role.SOLVER, honest).earned()).isGreaterThan(Amount.ZERO);
                assertThat(town.member(Role.SOLVER, honest).charged()).isEqualTo(Amount.ZERO);
            }
        }
    }

    /** Trains and keeps its true trace; hands in {@code scale} times its step, and {@code shared} times one that all partners know. */
    private record Mixing(float scale, float shared) implements Duties {
        @Override
        public Duty solver(ParticipantContext context, Examples data) {
            return new SolverDuty(context, data) {
                @Override
                protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
                    return super.train(task, terms, base).thenApply(trained -> {
                        var random = new SplittableRandom(1);
                        float[] values = trained.parameters().clone();
                        for (int i = 0; i < values.length; i++) {
                            values[i] +=
                                    (scale - 1) * (values[i] - base.at(i)) + shared * random.nextFloat(-0.05f, 0.05f);
                        }
                        return new Trainer.Trained(values, trained.trace());
                    });
                }

                @Override
                protected boolean appeals() {
                    return false;
                }
            };
        }
    }

    /** Neighbours of the attacks: other scales, a group of four that cancels out, and a pair that hides in real training. */
    @Test
    void work18NoOtherScaleOrMixtureOfATrainingRepeats() {
        var cheats = List.of(
                new Mixing(0.5f, 0),
                new Mixing(1.0001f, 0),
                new Mixing(100, 0),
                new Mixing(0, 3),
                new Mixing(0, -1),
                new Mixing(0, -1),
                new Mixing(0, -1),
                new Mixing(1, 0.001f),
                new Mixing(1, -0.001f));
        try (var town = new Town(1, 1 + cheats.size(), 3)) {
            var engine = town.engine();
            staff(town, engine, 0, 3);
            var solvers = new ArrayList<>(List.of(new Mixing(1, 0)));
            solvers.addAll(cheats);
            for (int i = 0; i < solvers.size(); i++) {
                town.solver(engine, 3 + i, solvers.get(i));
            }
            finishes(town);
            assertThat(town.state().summaries().get(0).wrong()).hasSameSizeAs(cheats);
            for (int i = 0; i < cheats.size(); i++) {
                Member member = town.member(Role.SOLVER, 4 + i);
                assertThat(member.earned()).as("%s", cheats.get(i)).isEqualTo(Amount.ZERO);
                assertThat(member.charged()).as("%s", cheats.get(i)).isGreaterThan(Amount.ZERO);
            }
            Member unchanged = town.member(Role.SOLVER, 3);
            assertThat(unchanged.earned()).isGreaterThan(Amount.ZERO);
            assertThat(unchanged.charged()).isEqualTo(Amount.ZERO);
        }
    }

    /** One whose machine gives other bits is as sure of itself as everybody else. */
    @Test
    void work20WhoIsConvictedAppealsAndPaysTwiceIfAnotherCommitteeSaysTheSame() {
        try (var town = new Town(1, 3, 3)) {
            WorkEngine engine = town.engine();
            town.aggregator(engine, 2);
            town.solver(engine, 3, Behaviour.HONEST);
            town.solver(engine, 4, Behaviour.HONEST);
            town.solver(town.engine(new Town.Folder(), new SoftmaxTrainer(0.001f)), 8, Behaviour.HONEST);
            for (int coordinator = 13; coordinator < 19; coordinator++) {
                town.coordinator(engine, coordinator, Behaviour.HONEST);
            }
            // The round begins when all are there: who comes later is not drawn in it.
            town.await(state -> state.roster().size() == 10);
            town.proposer(engine, 1, Behaviour.HONEST);
            finishes(town);
            Member member = town.member(Role.SOLVER, 8);
            Amount before = member.stake().plus(member.charged());
            Amount once = Law.FIRST.share(Parameter.FORGERY_SLASH, before);
            assertThat(member.charged())
                    .isEqualTo(once.plus(Law.FIRST.share(Parameter.FORGERY_SLASH, before.minus(once))));
            assertThat(town.state().summaries().get(0).wrong())
                    .containsExactly(new MemberKey(Role.SOLVER, Town.key(8).identity()));
            for (int coordinator = 13; coordinator < 19; coordinator++) {
                assertThat(town.member(Role.COORDINATOR, coordinator).charged()).isEqualTo(Amount.ZERO);
            }
        }
    }

    /** With two of ten segments whoever trained only the first is found, and nobody repeats a whole training. */
    @Test
    void task18Work19Train12ACommitteeThatRepeatsSamplesFindsWhoLeftOutMostOfTheWork() {
        var cheats = List.of(Behaviour.LAZY, Behaviour.IDLE, Behaviour.FORGE);
        try (var town = new Town(1, 5, 3, false, 1, 2)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            for (int i = 0; i < cheats.size(); i++) {
                town.solver(engine, 8 + i, cheats.get(i));
            }
            finishes(town);
            assertThat(town.state().summaries().get(0).wrong())
                    .containsExactly(new MemberKey(Role.SOLVER, Town.key(8).identity()));
            // What does not fit its commitment it cannot show.
            assertThat(town.state().summaries().get(0).silent())
                    .contains(Town.key(9).identity(), Town.key(10).identity());
            for (int honest : new int[] {3, 4}) {
                assertThat(town.member(Role.SOLVER, honest).earned()).isGreaterThan(Amount.ZERO);
                assertThat(town.member(Role.SOLVER, honest).charged()).isEqualTo(Amount.ZERO);
            }
            assertThat(town.trainer.trainings.get())
                    .as("each solver's own, but for those who do without")
                    .isLessThanOrEqualTo(5);
        }
    }

    @Test
    void work23SeatsOfOneEngineMeasureAsOftenAsASeatAloneAndAllArePaid() {
        try (var town = new Town(2, 2, 3)) {
            staff(town, town.engine(), 2, 0);
            var shared = new SoftmaxTrainer();
            WorkEngine ofTwo = town.engine(new Town.Folder(), shared);
            town.coordinator(ofTwo, 13, Behaviour.HONEST);
            town.coordinator(ofTwo, 14, Behaviour.HONEST);
            var alone = new SoftmaxTrainer();
            town.coordinator(town.engine(new Town.Folder(), alone), 15, Behaviour.HONEST);
            finishes(town);

            assertThat(shared.measurements.get()).isPositive().isEqualTo(alone.measurements.get());
            for (int seat : new int[] {13, 14, 15}) {
                assertThat(town.member(Role.COORDINATOR, seat).earned()).isGreaterThan(Amount.ZERO);
                assertThat(town.member(Role.COORDINATOR, seat).charged()).isEqualTo(Amount.ZERO);
            }
        }
    }

    /** Each seat on a machine of its own, which shares no outcome with another. */
    @Test
    void task18Work19ASeatRepeatsNoMoreOfTheTrainingThanTheSampledPart() {
        int samples = 2;
        int solvers = 3;
        try (var town = new Town(1, solvers, 3, false, 1, samples)) {
            staff(town, town.engine(), solvers, 0);
            var machines = Stream.generate(SoftmaxTrainer::new).limit(3).toList();
            for (int i = 0; i < machines.size(); i++) {
                town.coordinator(town.engine(new Town.Folder(), machines.get(i)), 13 + i, Behaviour.HONEST);
            }
            finishes(town);
            assertThat(town.state().summaries().get(0).accepted()).isNotEmpty();
            Recipe recipe = town.state().terms().recipe();
            double part = (double) samples / recipe.segments();
            assertThat(machines)
                    .extracting(machine -> (double) machine.steps.get() / (solvers * recipe.steps()))
                    .allSatisfy(repeated -> assertThat(repeated).isPositive().isLessThanOrEqualTo(1.05 * part));
            assertThat(town.trainer.steps.get())
                    .as("solvers show what they kept, and do not train again")
                    .isEqualTo(solvers * recipe.steps());
        }
    }

    /** Attack: one data set is paid several times, each time with some other images. */
    @Test
    void task20OfTwoWithMuchTheSameImagesOnlyTheFirstIsPaid() {
        try (var town = new Town(1, 3, 3)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            town.await(state -> state.roster()
                    .containsKey(new MemberKey(Role.SOLVER, Town.key(3).identity())));
            var copied = Town.stripes(3, 400).select(IntStream.range(0, 300).toArray());
            engine.solver(
                    Town.key(8),
                    town.project,
                    Town.STAKE,
                    Examples.union(List.of(copied, Town.stripes(8, 100))),
                    Behaviour.HONEST);
            finishes(town);
            assertThat(town.state().summaries().get(0).rejected())
                    .containsExactly(Town.key(8).identity());
            assertThat(town.member(Role.SOLVER, 8).earned()).isEqualTo(Amount.ZERO);
            assertThat(town.member(Role.SOLVER, 8).charged()).isEqualTo(Amount.ZERO);
            assertThat(town.member(Role.SOLVER, 3).earned()).isGreaterThan(Amount.ZERO);
        }
    }

    /** Attack: two solvers share just less than half of their images, and both are paid for them. */
    @Test
    void task21WhoJoinedLaterEarnsNothingForTheImagesThatItShares() {
        try (var town = new Town(1, 2, 3)) {
            var engine = town.engine();
            staff(town, engine, 1, 3);
            Identity first = Town.key(3).identity();
            Identity later = Town.key(8).identity();
            town.await(state -> state.roster().containsKey(new MemberKey(Role.SOLVER, first)));
            var copied = Town.stripes(3, 400).select(IntStream.range(0, 196).toArray());
            engine.solver(
                    Town.key(8),
                    town.project,
                    Town.STAKE,
                    Examples.union(List.of(copied, Town.stripes(8, 204))),
                    Behaviour.HONEST);
            finishes(town);
            var task = (TaskState.Decided)
                    town.network.state(town.state().summaries().get(0).task().orElseThrow());
            assertThat(task.result().copied()).isEqualTo(Tables.with(Tables.<Identity, Long>empty(), later, 490_000L));
            // Each can earn 30 ATN, half of it for work.
            assertThat(town.member(Role.SOLVER, 8).earned())
                    .isBetween(Amount.parseTokens("7.64"), Amount.parseTokens("15.3"));
            assertThat(town.member(Role.SOLVER, 8).charged()).isEqualTo(Amount.ZERO);
            assertThat(town.member(Role.SOLVER, 3).earned()).isGreaterThan(Amount.ofTokens(25));
        }
    }

    @Test
    void learn07ThePublishedModelKeepsAsMuchOfAPrivateStepAsTheTermsSay() {
        try (var town = new Town(1, 1, 3, true, 1, 0, 250_000)) {
            staff(town, town.engine(), 1, 3);
            finishes(town);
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

    @Test
    void work08WhereDataIsPrivateRandomUpdatesAreRejectedAndNobodyIsAccused() {
        try (var town = new Town(1, 3, 3, true)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            town.solver(engine, 8, Behaviour.RANDOM);
            finishes(town);
            Member member = town.member(Role.SOLVER, 8);
            assertThat(member.earned()).isEqualTo(Amount.ZERO);
            assertThat(member.charged()).isEqualTo(Amount.ZERO);
            assertThat(town.state().summaries().get(0).rejected())
                    .containsExactly(Town.key(8).identity());
            assertThat(town.member(Role.SOLVER, 3).earned()).isGreaterThan(Amount.ZERO);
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
    void silentSolversAndCopycatsAreChargedForSilence() {
        try (var town = new Town(1, 4, 3)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            town.solver(engine, 8, Behaviour.SILENT);
            town.solver(engine, 9, Behaviour.COPYCAT);
            finishes(town);
            assertThat(town.event("repeats another's commitment")).isPresent();
            for (int person : new int[] {8, 9}) {
                Member member = town.member(Role.SOLVER, person);
                assertThat(member.earned()).isEqualTo(Amount.ZERO);
                assertThat(member.charged()).isGreaterThan(Amount.ZERO);
                var solver = (SolverState) town.network.state(owned(town, Kind.SOLVER, person));
                assertThat(solver.record().silent()).isEqualTo(1);
            }
            assertThat(town.member(Role.SOLVER, 3).earned()).isGreaterThan(Amount.ZERO);
        }
    }

    @Test
    void lazyAndLyingCoordinatorsEarnNoDividend() {
        try (var town = new Town(1, 2, 7)) {
            var engine = town.engine();
            staff(town, engine, 2, 5);
            town.coordinator(engine, 20, Behaviour.LAZY);
            town.coordinator(engine, 21, Behaviour.LIAR);
            finishes(town);
            for (int person : new int[] {20, 21}) {
                assertThat(town.member(Role.COORDINATOR, person).earned()).isEqualTo(Amount.ZERO);
                assertThat(town.member(Role.COORDINATOR, person).charged()).isEqualTo(Amount.ZERO);
                var coordinator = (CoordinatorState) town.network.state(owned(town, Kind.COORDINATOR, person));
                assertThat(coordinator.record().poor()).isEqualTo(1);
            }
            assertThat(town.member(Role.COORDINATOR, 13).earned()).isGreaterThan(Amount.ZERO);
        }
    }

    @Test
    void aCoordinatorThatCopiesASealCannotOpenItAndIsCharged() {
        try (var town = new Town(1, 2, 4)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            town.coordinator(engine, 20, Behaviour.COPY);
            finishes(town);
            assertThat(town.member(Role.COORDINATOR, 20).earned()).isEqualTo(Amount.ZERO);
            assertThat(town.member(Role.COORDINATOR, 20).charged()).isGreaterThan(Amount.ZERO);
        }
    }

    @Test
    void aWithheldTruthVoidsTheAttemptAndTheNextProposerRepeatsTheRound() {
        try (var town = new Town(2, 2, 3)) {
            var engine = town.engine();
            town.proposer(engine, 10, Behaviour.WITHHOLD);
            town.aggregator(engine, 2);
            for (int i = 0; i < 2; i++) {
                town.solver(engine, 3 + i, Behaviour.HONEST);
            }
            for (int i = 13; i < 16; i++) {
                town.coordinator(engine, i, Behaviour.HONEST);
            }
            // The only proposer has the first turn; the honest one comes after it.
            town.run(state -> state.stage() instanceof Stage.Running);
            town.proposer(engine, 1, Behaviour.HONEST);
            finishes(town);
            assertThat(town.state().models()).hasSize(2);
            assertThat(town.event("withholds the truth")).isPresent();
            assertThat(town.state().summaries())
                    .extracting(RoundSummary::voided)
                    .anySatisfy(reason -> assertThat(reason).hasValue(VoidReason.NO_TRUTH));
            assertThat(town.member(Role.PROPOSER, 10).charged()).isGreaterThan(Amount.ZERO);
        }
    }

    @Test
    void work09ATruthThatNobodyCanFetchIsVotedUnreadable() {
        try (var town = new Town(1, 2, 3)) {
            town.listener = (who, role, event) -> {
                // Its proposer reveals it later, so that nobody can have fetched it.
                if (event instanceof WorkEvent.Proposed proposed && proposed.attempt() == 1) {
                    proposal(town.state().stage())
                            .truths()
                            .values()
                            .forEach(truth ->
                                    town.network.forget(truth.ciphertext().hash()));
                }
            };
            staff(town, town.engine(), 2, 3);
            finishes(town);
            assertThat(town.state().summaries().get(0).voided()).hasValue(VoidReason.NO_TRUTH);
            assertThat(town.state().models()).hasSize(1);
        }
    }

    /** Attack: a node that is a member of the cluster answers nobody who asks for its solver's update. */
    @Test
    void work09AnUpdateThatANodeKeepsBackCostsItsSolverAlone() {
        try (var town = new Town(1, 3, 3)) {
            var folder = new Town.Folder();
            town.listener = (who, role, event) -> {
                if (event instanceof WorkEvent.Committed
                        && who.equals(Town.key(8).identity())) {
                    ProcessId task = ((Stage.Running) town.state().stage()).task();
                    folder.files
                            .values()
                            .forEach(file -> town.network.keepBack(SealedUpdate.decode(task, file)
                                    .ciphertextId()
                                    .hash()));
                }
            };
            staff(town, town.engine(), 2, 0);
            town.solver(town.engine(folder), 8, Behaviour.HONEST);
            WorkEngine hasty = town.engine(new NetworkClient(
                    new NodeGateway(town.network, town.materializer), Witness.NONE, new FastTimer(10)));
            for (int i = 13; i < 16; i++) {
                town.coordinator(hasty, i, Behaviour.HONEST);
            }
            finishes(town);
            RoundSummary round = town.state().summaries().get(0);
            assertThat(round.accepted())
                    .containsExactlyInAnyOrder(
                            Town.key(3).identity(), Town.key(4).identity());
            assertThat(round.silent()).containsExactly(Town.key(8).identity());
            uncharged(town, Role.COORDINATOR);
            uncharged(town, Role.PROPOSER);
        }
    }

    @Test
    void work09ATruthThatIsTooLargeIsNotFetchedAndItsProposerPays() {
        try (var town = new Town(1, 2, 3)) {
            var engine = town.engine();
            town.proposer(engine, 10, Behaviour.HUGE);
            town.aggregator(engine, 2);
            for (int i = 0; i < 2; i++) {
                town.solver(engine, 3 + i, Behaviour.HONEST);
            }
            for (int i = 13; i < 16; i++) {
                town.coordinator(engine, i, Behaviour.HONEST);
            }
            town.run(state -> state.stage() instanceof Stage.Running);
            town.proposer(engine, 1, Behaviour.HONEST);
            finishes(town);
            assertThat(town.state().summaries().get(0).voided()).hasValue(VoidReason.NO_TRUTH);
            assertThat(town.member(Role.PROPOSER, 10).charged()).isGreaterThan(Amount.ZERO);
            assertThat(town.state().models()).hasSize(1);
            uncharged(town, Role.COORDINATOR);
        }
    }

    static void uncharged(Town town, Role role) {
        assertThat(town.state().roster().entrySet())
                .filteredOn(member -> member.getKey().role() == role)
                .isNotEmpty()
                .allSatisfy(member -> assertThat(member.getValue().charged()).isEqualTo(Amount.ZERO));
    }

    /** Attack: an update that takes the memory of whoever reads it. */
    @Test
    void work09AnUpdateLargerThanTheModelIsNotFetchedAndNobodyElsePays() {
        int parameters = 500_000;
        Duties bloating = new Duties() {
            @Override
            public Duty solver(ParticipantContext context, Examples data) {
                return new SolverDuty(context, data) {
                    @Override
                    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
                        return CompletableFuture.completedFuture(
                                new Trainer.Trained(new float[parameters], new Trace(List.of(task.hash()))));
                    }
                };
            }
        };
        try (var town = new Town(1, 3, 3)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            engine.solver(Town.key(10), town.project, Town.STAKE, Town.stripes(10, 400), bloating);
            finishes(town);
            assertThat(town.network.sent()).isLessThan(parameters);
            assertThat(town.state().summaries())
                    .singleElement()
                    .satisfies(round -> assertThat(round.accepted())
                            .containsExactlyInAnyOrder(
                                    Town.key(3).identity(), Town.key(4).identity()));
            uncharged(town, Role.COORDINATOR);
            uncharged(town, Role.AGGREGATOR);
        }
    }

    /** Attack: the same with the data that a committee is to train with again. */
    @Test
    void work09DataLargerThanAnySetIsNotFetchedAndNobodyElsePays() {
        int images = 4_000;
        Examples large = Examples.of(64, 64, 2, 1, new byte[images], new byte[images * 64 * 64]);
        Duties bloating = new Duties() {
            @Override
            public Duty solver(ParticipantContext context, Examples data) {
                return new SolverDuty(context, data) {
                    @Override
                    protected CompletionStage<Void> share(ProcessId task, TaskState.Evidence evidence) {
                        return Duty.done(new SharedData(context)
                                .store(large, evidence, Optional.empty())
                                .thenCompose(share -> context.submit(task, new TaskCommand.ShareData(share))));
                    }
                };
            }
        };
        try (var town = new Town(1, 3, 3)) {
            var engine = town.engine();
            staff(town, engine, 2, 3);
            engine.solver(Town.key(10), town.project, Town.STAKE, Town.stripes(10, 400), bloating);
            finishes(town);
            assertThat(town.network.sent()).isLessThan(Examples.size(Examples.most(4, 4), 4, 4));
            assertThat(town.member(Role.SOLVER, 10).charged()).isGreaterThan(Amount.ZERO);
            assertThat(town.member(Role.SOLVER, 10).earned()).isEqualTo(Amount.ZERO);
            uncharged(town, Role.COORDINATOR);
        }
    }

    /** What is drawn for, or worked on. */
    private static Proposal proposal(Stage stage) {
        if (stage instanceof Stage.Funding funding) {
            return funding.proposal();
        }
        if (stage instanceof Stage.Seeding seeding) {
            return seeding.proposal();
        }
        if (stage instanceof Stage.Drawing drawing) {
            return drawing.proposal();
        }
        return ((Stage.Running) stage).proposal();
    }

    @Test
    void aBehaviourOfAnotherRoleIsRefused() {
        try (var town = new Town(1, 2, 3)) {
            var engine = town.engine();
            assertThatThrownBy(() -> town.solver(engine, 3, Behaviour.LIAR))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("choose one of");
            assertThat(Behaviour.ofLabel("solver:signflip")).isEqualTo(Behaviour.SIGNFLIP);
            assertThat(Behaviour.ofLabel("aggregator:honest")).isEqualTo(Behaviour.HONEST);
            assertThatThrownBy(() -> Behaviour.ofLabel("proposer:liar")).hasMessageContaining("such as solver:random");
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

    @Test
    void comm08ARoundGoesOnWithoutAMemberThatWithholdsWhichIsChargedOnce() {
        try (var town = new Town(1, 2, 3)) {
            SigningKey silent = Town.key(20);
            Identity who = silent.identity();
            ProcessId account = owned(town, Kind.ACCOUNT, 20);
            for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
                var register = AccountCommand.RegisterKey.derived(use, silent, town.genesis.networkId(), 0);
                Town.get(town.client.submit(silent, account, register));
            }
            ProcessId committee = ProcessId.owned(Kind.COMMITTEE, town.genesis.networkId(), town.genesis.networkId());
            long now = Town.get(town.client.network()).nowMillis();
            Town.get(town.client.submit(
                    silent, account, CommitteeCommand.Enrol.stake(committee, Amount.ofTokens(500), now)));
            staff(town, town.engine(), 2, 3);
            finishes(town);
            var member = Tables.at(Town.get(town.client.committee()).state().members(), who);
            assertThat(member.stake()).isEqualTo(Amount.ofTokens(495));
            assertThat(member.present()).isFalse();
        }
    }
}
