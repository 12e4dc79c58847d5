package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.coordinator.CoordinatorState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VoidReason;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole projects in which some do not do their work: how they are found, what they lose, and that the others are paid. */
@Timeout(180)
class CheatingTest {
    @Test
    void work18WhoDidNotDoTheWorkIsNamedSlashedAndPaidNothing() {
        var cheats = List.of(Behaviour.RANDOM, Behaviour.SIGNFLIP, Behaviour.IDLE, Behaviour.FORGE);
        try (var town = new Town(1, 6, 3)) {
            var engine = town.engine();
            town.staff(engine, 2, 3);
            for (int i = 0; i < cheats.size(); i++) {
                town.solver(engine, 8 + i, cheats.get(i));
            }
            town.finishes();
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
            town.staff(engine, 0, 3);
            var solvers = new ArrayList<>(List.of(new Mixing(1, 0)));
            solvers.addAll(cheats);
            for (int i = 0; i < solvers.size(); i++) {
                town.solver(engine, 3 + i, solvers.get(i));
            }
            town.finishes();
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
            town.finishes();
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
            town.staff(engine, 2, 3);
            for (int i = 0; i < cheats.size(); i++) {
                town.solver(engine, 8 + i, cheats.get(i));
            }
            town.finishes();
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

    /** Each seat on a machine of its own, which shares no outcome with another. */
    @Test
    void task18Work19ASeatRepeatsNoMoreOfTheTrainingThanTheSampledPart() {
        int samples = 2;
        int solvers = 3;
        try (var town = new Town(1, solvers, 3, false, 1, samples)) {
            town.staff(town.engine(), solvers, 0);
            var machines = Stream.generate(SoftmaxTrainer::new).limit(3).toList();
            for (int i = 0; i < machines.size(); i++) {
                town.coordinator(town.engine(new Town.Folder(), machines.get(i)), 13 + i, Behaviour.HONEST);
            }
            town.finishes();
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
            town.staff(engine, 2, 3);
            town.await(state -> state.roster()
                    .containsKey(new MemberKey(Role.SOLVER, Town.key(3).identity())));
            var copied = Town.stripes(3, 400).select(IntStream.range(0, 300).toArray());
            engine.solver(
                    Town.key(8),
                    town.project,
                    Town.STAKE,
                    GreyImages.union(List.of(copied, Town.stripes(8, 100))),
                    Behaviour.HONEST);
            town.finishes();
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
            town.staff(engine, 1, 3);
            Identity first = Town.key(3).identity();
            Identity later = Town.key(8).identity();
            town.await(state -> state.roster().containsKey(new MemberKey(Role.SOLVER, first)));
            var copied = Town.stripes(3, 400).select(IntStream.range(0, 196).toArray());
            engine.solver(
                    Town.key(8),
                    town.project,
                    Town.STAKE,
                    GreyImages.union(List.of(copied, Town.stripes(8, 204))),
                    Behaviour.HONEST);
            town.finishes();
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

    /** Nobody replays private training, and a random step can lower the loss by chance. So only the sum over seeds is bounded. */
    @Test
    void work08WhereDataIsPrivateRandomUpdatesEarnLittleAndNobodyIsAccused() {
        List<Amount> random = new ArrayList<>();
        Amount honest = Amount.ZERO;
        for (int seed = 1; seed <= 8; seed++) {
            try (var town = new Town("town " + seed, 1, 3, 3, true, 1, 0, ProjectTerms.USUAL_SHARE)) {
                var engine = town.engine();
                town.staff(engine, 2, 3);
                town.solver(engine, 8, Behaviour.RANDOM);
                town.finishes();
                assertThat(town.state().summaries().get(0).wrong())
                        .as("seed %s", seed)
                        .isEmpty();
                town.chargedNobody(Role.SOLVER);
                Amount earned = town.member(Role.SOLVER, 3).earned();
                assertThat(earned).as("seed %s", seed).isGreaterThan(Amount.ZERO);
                honest = honest.plus(earned);
                random.add(town.member(Role.SOLVER, 8).earned());
            }
        }
        assertThat(random.stream().reduce(Amount.ZERO, Amount::plus))
                .as("by seed: %s", random)
                .isLessThan(honest.share(1, 4));
    }

    @Test
    void silentSolversAndCopycatsAreChargedForSilence() {
        try (var town = new Town(1, 4, 3)) {
            var engine = town.engine();
            town.staff(engine, 2, 3);
            town.solver(engine, 8, Behaviour.SILENT);
            town.solver(engine, 9, Behaviour.COPYCAT);
            town.finishes();
            assertThat(town.event("repeats another's commitment")).isPresent();
            for (int person : new int[] {8, 9}) {
                Member member = town.member(Role.SOLVER, person);
                assertThat(member.earned()).isEqualTo(Amount.ZERO);
                assertThat(member.charged()).isGreaterThan(Amount.ZERO);
                var solver = (SolverState) town.network.state(town.owned(Kind.SOLVER, person));
                assertThat(solver.record().silent()).isEqualTo(1);
            }
            assertThat(town.member(Role.SOLVER, 3).earned()).isGreaterThan(Amount.ZERO);
        }
    }

    @Test
    void lazyAndLyingCoordinatorsEarnNoDividend() {
        try (var town = new Town(1, 2, 7)) {
            var engine = town.engine();
            town.staff(engine, 2, 5);
            town.coordinator(engine, 20, Behaviour.LAZY);
            town.coordinator(engine, 21, Behaviour.LIAR);
            town.finishes();
            for (int person : new int[] {20, 21}) {
                assertThat(town.member(Role.COORDINATOR, person).earned()).isEqualTo(Amount.ZERO);
                assertThat(town.member(Role.COORDINATOR, person).charged()).isEqualTo(Amount.ZERO);
                var coordinator = (CoordinatorState) town.network.state(town.owned(Kind.COORDINATOR, person));
                assertThat(coordinator.record().poor()).isEqualTo(1);
            }
            assertThat(town.member(Role.COORDINATOR, 13).earned()).isGreaterThan(Amount.ZERO);
        }
    }

    @Test
    void aCoordinatorThatCopiesASealCannotOpenItAndIsCharged() {
        try (var town = new Town(1, 2, 4)) {
            var engine = town.engine();
            town.staff(engine, 2, 3);
            town.coordinator(engine, 20, Behaviour.COPY);
            town.finishes();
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
            town.finishes();
            assertThat(town.state().models()).hasSize(2);
            assertThat(town.event("withholds the truth")).isPresent();
            assertThat(town.state().summaries())
                    .extracting(RoundSummary::voided)
                    .anySatisfy(reason -> assertThat(reason).hasValue(VoidReason.NO_TRUTH));
            assertThat(town.member(Role.PROPOSER, 10).charged()).isGreaterThan(Amount.ZERO);
        }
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
    void comm08Comm12ARoundGoesOnWithoutASilentValidatorWhichPaysNothingBeforeAPayout() {
        try (var town = new Town(1, 2, 3)) {
            SigningKey silent = Town.key(20);
            Identity who = silent.identity();
            ProcessId account = town.owned(Kind.ACCOUNT, 20);
            for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
                var register = AccountCommand.RegisterKey.derived(use, silent, town.genesis.networkId(), 0);
                Town.get(town.client.submit(silent, account, register));
            }
            ProcessId committee = ProcessId.committee(town.genesis.networkId());
            long now = Town.get(town.client.network()).nowMillis();
            Town.get(town.client.submit(
                    silent, account, CommitteeCommand.Enrol.stake(committee, Amount.ofTokens(500), now)));
            town.staff(town.engine(), 2, 3);
            town.finishes();
            var member = Tables.at(Town.get(town.client.committee()).state().members(), who);
            assertThat(member.stake()).isEqualTo(Amount.ofTokens(500));
            assertThat(member.present()).isFalse();
        }
    }
}
