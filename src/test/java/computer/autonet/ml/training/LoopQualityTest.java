package computer.autonet.ml.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.DataSet;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Split;
import computer.autonet.ml.training.LoopSimulation.Adversary;
import computer.autonet.ml.training.LoopSimulation.Data;
import computer.autonet.ml.training.LoopSimulation.Outcome;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.TrainingPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** TRAIN-10, SCORE-09: what the default recipes reach in the loop without the network, and who is paid for it. */
class LoopQualityTest {
    private static final int SEEDS = 3;
    private static final int ROUNDS = 10;

    /** With an adversary: those in which a model learns most. The figures of whole runs are in docs/measurements.md. */
    private static final int FIRST_ROUNDS = 5;

    private static final Split IID = new Split.Iid();
    private static final Split UNEQUAL = new Split.Dirichlet(0.5);

    private final PyTorchTrainer trainer = new PyTorchTrainer(PyTorchTrainer.defaultCache());
    private final LoopSimulation loop = new LoopSimulation(trainer, Data.PUBLIC);
    private final LoopSimulation privately = new LoopSimulation(trainer, Data.PRIVATE);
    private final DataSet digits = DataSets.digits();
    private final TrainingPlan recipe = TrainingPlan.standard(LoopSimulation.model("mlp", digits), 0);

    /** With private data and without any adversary, by seed: the same for all who join. */
    private static final Map<Long, Outcome> HONEST = new HashMap<>();

    private List<Outcome> digits(Split split, boolean withCentral) {
        List<Outcome> outcomes = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            outcomes.add(loop.run(digits, recipe, ROUNDS, split, Adversary.NONE, seed, withCentral));
        }
        return outcomes;
    }

    private static double medianAccuracy(List<Outcome> outcomes) {
        return LoopSimulation.median(outcomes.stream().map(Outcome::accuracy).toList());
    }

    private Outcome honest(long seed) {
        return HONEST.computeIfAbsent(
                seed, first -> privately.run(digits, recipe, ROUNDS, IID, Adversary.NONE, seed, false));
    }

    /** With private data, who has not trained earns next to nothing and does no harm; {@link PrivateSoak} has all seeds and rounds. */
    @Tag("models")
    @Tag("computing")
    @ParameterizedTest
    @EnumSource(names = {"RANDOM", "SIGNFLIP", "IDLE", "SHRINK", "MOMENTUM", "PAIR", "TRIO"})
    void whoHasNotTrainedEarnsNextToNothingAndCostsAtMostOnePoint(Adversary adversary) {
        Outcome joined = privately.run(digits, recipe, FIRST_ROUNDS, IID, adversary, 1, false);

        assertThat(joined.lowestHonestPay()).isGreaterThan(0.45);
        assertThat(joined.adversaryPay()).isLessThanOrEqualTo(0.1 * joined.lowestHonestPay());
        assertThat(joined.accuracy())
                .isGreaterThanOrEqualTo(honest(1).perRound().get(FIRST_ROUNDS - 1) - 0.01);
    }

    /**
     * One of three truths is not enough to be paid by, and neither to keep others from it, even where only usefulness is paid.
     * {@link PrivateSoak} has another way to use one.
     */
    @Tag("models")
    @Tag("computing")
    @ParameterizedTest
    @EnumSource(names = {"INSIDER", "MISLABEL"})
    void whoKnowsOrSpoilsOneOfThreeTruthsGainsLittleAndCostsAtMostOnePoint(Adversary adversary) {
        List<Double> ratios = new ArrayList<>();
        List<Double> harm = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            Outcome joined = privately.run(digits, recipe, ROUNDS, IID, adversary, seed, false);
            ratios.add(joined.ratio());
            harm.add(honest(seed).accuracy() - joined.accuracy());
        }
        System.out.println(adversary + ": of the lowest honest pay " + ratios + ", accuracy lost " + harm);
        assertThat(LoopSimulation.median(ratios)).isLessThanOrEqualTo(1.5);
        assertThat(LoopSimulation.median(harm)).isLessThanOrEqualTo(0.01);
    }

    @Tag("models")
    @Tag("computing")
    @Test
    void digitsReachCentralTrainingAndFewHonestUpdatesAreRejected() {
        List<Outcome> outcomes = digits(IID, true);

        assertThat(medianAccuracy(outcomes)).isGreaterThanOrEqualTo(0.97);
        assertThat(LoopSimulation.median(outcomes.stream()
                        .map(outcome -> outcome.central() - outcome.accuracy())
                        .toList()))
                .isLessThanOrEqualTo(0.01);
        assertThat(outcomes.stream().mapToInt(Outcome::honestRejected).sum())
                .isLessThan(SEEDS * ROUNDS * LoopSimulation.SOLVERS / 50);
    }

    @Tag("models")
    @Tag("computing")
    @Test
    void digitsSplitUnequallyReach93PercentAndEveryHonestSolverIsPaid() {
        List<Outcome> outcomes = digits(UNEQUAL, false);

        assertThat(medianAccuracy(outcomes)).isGreaterThanOrEqualTo(0.95);
        assertThat(outcomes).allMatch(outcome -> outcome.lowestHonestUsefulness() > 0.25);
    }
}
