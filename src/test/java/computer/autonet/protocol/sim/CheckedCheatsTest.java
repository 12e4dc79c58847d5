package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.CheckedWorkshop.SLOTS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.COORDINATORS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SEGMENTS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.engine.work.training.replay.IndependentReplay;
import computer.autonet.engine.work.training.replay.RevealedWork;
import computer.autonet.engine.work.training.replay.TaskHistory;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.QuantizedDelta;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.task.TaskTerms;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Cheating solvers and checkers among eight solvers, with the real engines on virtual time. */
class CheckedCheatsTest {
    private static CheckedWorkshop oneRound(long seed, Duties cheat, int... cheaters) {
        var workshop = new CheckedWorkshop(seed, SLOTS);
        workshop.rounds = 1;
        Arrays.stream(cheaters).forEach(person -> workshop.duties.put(person, cheat));
        return workshop;
    }

    /** The pay for one training or one check, which is also the most that skipping one can save a worker that finds it worthwhile. */
    private static double price(CheckedWorkshop workshop) {
        return Double.parseDouble(
                workshop.state().terms().updatePay(workshop.world.genesis.law()).toString());
    }

    @Tag("faults")
    @Tag("computing")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "HIDDEN_SEGMENT")
    void work30AForgerLosesMoneyAndPaysForTheRepeatedRound(ShardCheat cheat) {
        CheckedWorkshop workshop = oneRound(1, cheat, 1);
        workshop.solverStake = least -> least;
        workshop.start();
        workshop.complete().assertChargedOnly(1);

        System.out.println(cheat + ": " + workshop.profit(1) + " ATN at a price of " + price(workshop));
        assertThat(workshop.state().isWithdrawn(1)).isTrue();
        assertThat(workshop.profit(1)).isLessThan(-4 * price(workshop));
        assertThat(workshop.state().summaries().stream()
                        .map(RoundSummary::earned)
                        .reduce(Amount.ZERO, Amount::plus))
                .isLessThanOrEqualTo(workshop.reward);
        workshop.assertLeavingReleasesEveryLock();
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource
    void work30ACheckerThatDoesNotReplayEarnsLessThanEveryHonestSolver(CheckerCheat cheat) {
        CheckedWorkshop workshop = oneRound(2, cheat, 1);
        workshop.start();
        workshop.complete();

        System.out.println(cheat + ": " + workshop.profit(1) + " ATN at a price of " + price(workshop));
        assertThat(workshop.state().nonFinal().withdrawn()).isEmpty();
        assertThat(workshop.profit(1)).isLessThan(cheat == CheckerCheat.ACCUSES ? 0 : 1.01 * price(workshop));
        assertThat(workshop.solvers.subList(1, SLOTS))
                .map(workshop::profit)
                .allMatch(pay -> pay > 1.99 * price(workshop));
        assertThat(COORDINATORS)
                .map(workshop::steps)
                .containsOnly(cheat == CheckerCheat.ACCUSES ? CheckedWorkshop.STEPS : 0);
        workshop.assertLeavingReleasesEveryLock();
    }

    @Tag("faults")
    @Tag("computing")
    @Test
    void work30AnOwnerOfHalfTheSolversSometimesGetsAForgerySettledButLosesMoney() {
        int projects = 12;
        int[] ring = {1, 2, 3, 8};
        int escaped = 0;
        double gain = 0;
        for (int seed = 0; seed < projects; seed++) {
            CheckedWorkshop workshop = oneRound(seed, new ForgeryRing(identity(1)), ring);
            workshop.runLocally(true);
            workshop.solverStake = least -> least;
            workshop.start();
            workshop.complete();
            escaped += workshop.rulings().isEmpty() ? 1 : 0;
            double honestPay = ring.length * 2 * price(workshop);
            double savedWork = 2 * price(workshop);
            gain += Arrays.stream(ring).mapToDouble(workshop::profit).sum() + savedWork - honestPay;
            workshop.assertLeavingReleasesEveryLock();
        }

        System.out.println(escaped + " of " + projects + " forgeries settled; gain over honesty " + gain + " ATN");
        assertThat(escaped).isStrictlyBetween(0, projects);
        assertThat(gain).isNegative();
    }

    @Tag("faults")
    @Tag("computing")
    @Test
    void work30NoneOfAHundredSingleSegmentForgeriesSettles() {
        forgeAndConvict(100);
    }

    @Tag("integration")
    @Test
    void work24AnOutsidersReplayAgreesWithTheChecks() {
        CheckedWorkshop workshop = forgeAndConvict(2);

        TaskHistory history = workshop.await(
                TaskHistory.read(workshop.client(), workshop.attempt(1).task().orElseThrow()));
        var replay = new IndependentReplay(workshop.client(), new SoftmaxTrainer(Runnable::run), Runnable::run);
        for (int person : List.of(3, 8)) {
            RevealedWork work = history.workOf(identity(person));
            IndependentReplay.Result result =
                    workshop.await(replay.onOwnerData(work, Optional.empty(), Trainer.Watcher.NONE));
            assertThat(work.terms().previous()).isPresent();
            assertThat(result.repeats()).isEqualTo(person == 8);
            assertThat(result.agreesWith(work)).contains(true);
        }
    }

    /** In each of the first rounds one solver skips one segment; solvers and segments take turns. */
    private static CheckedWorkshop forgeAndConvict(int forgeries) {
        var workshop = new CheckedWorkshop(3, SLOTS);
        workshop.runLocally(true);
        workshop.rounds = 2;
        workshop.solverStake = Stake.fixed(Amount.ofTokens(9_000));
        workshop.solvers.forEach(person -> workshop.duties.put(
                person,
                forgesIn(round -> round <= forgeries
                        && workshop.solvers.get(round % SLOTS).equals(person))));
        workshop.start();
        workshop.complete();

        assertThat(workshop.rulings())
                .hasSize(forgeries)
                .allMatch(ruling -> ruling.forged()
                        && ruling.solver().equals(identity(workshop.solvers.get(ruling.round() % SLOTS))));
        assertThat(IntStream.rangeClosed(1, forgeries)).allMatch(workshop.state()::isWithdrawn);
        workshop.assertLeavingReleasesEveryLock();
        return workshop;
    }

    private static Duties forgesIn(IntPredicate rounds) {
        return solver(context -> new ShardCheat.SkipsASegment(context) {
            @Override
            int skipped(TaskTerms terms) {
                return rounds.test(terms.round()) ? terms.round() % SEGMENTS : -1;
            }
        });
    }

    @Tag("integration")
    @Test
    void work29AMalformedUpdateCostsOnlyItsAuthor() {
        CheckedWorkshop workshop = oneRound(4, corrupts(bytes -> Arrays.copyOf(bytes, bytes.length - 1)), 1);
        workshop.duties.put(2, corrupts(bytes -> Arrays.copyOf(bytes, 4 * bytes.length)));
        // The first scale follows a header of 12 bytes; all bits set is a NaN.
        workshop.duties.put(
                3, corrupts(bytes -> ByteBuffer.wrap(bytes).putInt(12, -1).array()));
        workshop.duties.put(
                8,
                corrupts(bytes -> QuantizedDelta.between(Parameters.of(0), Parameters.of(1))
                        .encode()));
        workshop.start();
        workshop.complete().assertChargedOnly(1, 2, 3, 8);

        assertThat(workshop.state().summaries()).hasSize(1);
        assertThat(workshop.attempt(0).accepted()).hasSize(SLOTS - 4);
        assertThat(workshop.state().base())
                .isNotEqualTo(workshop.state().terms().initialModel());
        assertThat(COORDINATORS).map(workshop::steps).containsOnly(0);
    }

    private static Duties corrupts(UnaryOperator<byte[]> damage) {
        return solver(context -> new SolverDuty(context, Optional.empty()) {
            @Override
            protected byte[] encode(TaskTerms terms, Parameters start, Trainer.Trained trained) {
                return damage.apply(super.encode(terms, start, trained));
            }
        });
    }

    private static Duties solver(Function<ParticipantContext, Duty> maker) {
        return new Duties() {
            @Override
            public Duty solver(ParticipantContext context) {
                return maker.apply(context);
            }
        };
    }
}
