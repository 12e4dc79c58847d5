package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.service.train.plan.LoraScaling;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures the steps that solvers save with LoRA on SmolLM2-135M; 100 CPU minutes, and resumable. It always uses one seed and runs
 * to its end. Delete {@code ~/.cache/autonet/lora} to train again. {@code -Dautonet.soak.solvers=8} repeats only the recorded run
 * with that many solvers, without the search for recipes.
 */
@Tag("soak")
class LoraSoak {
    private static final String SOLVERS = "autonet.soak.solvers";
    private static final long SEED = 1;
    private static final int BASELINE_STEPS = 1_024;

    /** One machine lowers its rate this many times. */
    private static final int DECAYS = 32;

    private static final List<Hyperparameters> BASELINES = List.of(
            alone(BASELINE_STEPS, 1_200, 0),
            alone(BASELINE_STEPS, 2_000, 0),
            alone(BASELINE_STEPS, 1_600, 100_000),
            alone(BASELINE_STEPS, 2_200, 100_000),
            alone(BASELINE_STEPS, 5_000, 1_000_000));

    private static final Hyperparameters LONGER_BASELINE = alone(2 * BASELINE_STEPS, 1_200, 0);

    /** A window costs less in a larger batch. */
    private static final List<Hyperparameters> BATCHED =
            List.of(batched(512, 2, 3_100), batched(256, 4, 4_400), batched(256, 4, 3_100), batched(128, 8, 6_200));

    /** About two standard errors on the test set. A tie goes to the single machine. */
    private static final double SIMILAR_LOSS = 0.01;

    private static final int TUNED_SOLVERS = 8;
    private static final int TUNED_ROUNDS = 10;
    private static final List<Hyperparameters> RECIPES = List.of(
            averaged(4_000, 0, 0),
            averaged(10_000, 600_000, 3_000_000),
            averaged(5_000, 700_000, 300_000),
            averaged(7_000, 700_000, 300_000),
            averaged(11_000, 700_000, 300_000));

    /** The rounds by number of solvers. They were fixed before the test set was scored; do not lengthen a run that misses. */
    private static final Map<Integer, Integer> LENGTHS = new TreeMap<>(Map.of(4, 22, 8, 10, 16, 8));

    private static Hyperparameters batched(int steps, int batch, int rateMicros) {
        return new Hyperparameters(DECAYS, steps / DECAYS, batch, rateMicros, steps / DECAYS)
                .withOuterOptimizer(0, 100_000);
    }

    private static Hyperparameters alone(int steps, int rateMicros, int epsilonMicros) {
        return new Hyperparameters(DECAYS, steps / DECAYS, LoraScaling.BATCH, rateMicros, steps / DECAYS)
                .withOuterOptimizer(0, epsilonMicros);
    }

    private static Hyperparameters averaged(int rateMicros, int momentumMicros, int epsilonMicros) {
        return new Hyperparameters(
                        TUNED_ROUNDS, LoraScaling.ROUND_STEPS, LoraScaling.BATCH, rateMicros, LoraScaling.ROUND_STEPS)
                .withOuterOptimizer(momentumMicros, epsilonMicros)
                .withEightBitUpdates();
    }

    private static Hyperparameters defaults(LoraWorkload workload, int solvers, int rounds) {
        return SimulatedJob.defaults(workload.manifest(), solvers, rounds, LoraScaling.ROUND_STEPS, LoraScaling.BATCH);
    }

    @Test
    @DisabledIfSystemProperty(named = SOLVERS, matches = ".+", disabledReason = "only one recorded run is repeated")
    void theDefaultsAreTheBestRecipeAndTakeTheRecordedSteps() {
        var workload = new LoraWorkload(LoraScaling.WINDOW, SEED);
        Hyperparameters baseline = best(workload, 1, BASELINES);
        assertThat(tuningLoss(workload, 1, LONGER_BASELINE))
                .as("the baseline is still improving")
                .isLessThan(workload.tuningLoss(1, baseline) - 0.02);
        assertThat(LoraWorkload.name(TUNED_SOLVERS, defaults(workload, TUNED_SOLVERS, TUNED_ROUNDS)))
                .isEqualTo(LoraWorkload.name(TUNED_SOLVERS, best(workload, TUNED_SOLVERS, RECIPES)));

        EncodedExamples test = testSet(workload);
        double[] target = workload.testLosses(test, 1, baseline);
        List<LoraScaling.Run> runs = LENGTHS.entrySet().stream()
                .map(length -> run(workload, test, length.getKey(), length.getValue(), target))
                .toList();
        var measured = new LoraScaling(BASELINE_STEPS, roundedMean(target), runs);
        System.out.println("autonet.soak " + measured);
        assertThat(measured).isEqualTo(LoraScaling.MEASURED);
    }

    @Test
    @DisabledIfSystemProperty(named = SOLVERS, matches = ".+", disabledReason = "only one recorded run is repeated")
    void theTimedBaselineHasTheLargestBatchWithASimilarLoss() {
        var workload = new LoraWorkload(LoraScaling.WINDOW, SEED);
        Hyperparameters baseline = best(workload, 1, BASELINES);
        Hyperparameters fastest = BATCHED.stream()
                .filter(recipe -> tuningLoss(workload, 1, recipe) <= workload.tuningLoss(1, baseline) + SIMILAR_LOSS)
                .max(Comparator.comparingInt(Hyperparameters::batch))
                .orElseThrow();
        EncodedExamples test = testSet(workload);
        double[] target = workload.testLosses(test, 1, baseline);

        assertThat(testLoss(workload, test, 1, fastest, target)).isLessThan(roundedMean(target) + SIMILAR_LOSS);
        assertThat(fastest.batch()).isEqualTo(LoraScaling.FASTEST_BATCH);
    }

    @Test
    @DisabledIfSystemProperty(named = SOLVERS, matches = ".+", disabledReason = "only one recorded run is repeated")
    void fourSolversNeedALowerRateThanEight() {
        var workload = new LoraWorkload(LoraScaling.WINDOW, SEED);

        assertThat(tuningLoss(workload, 4, defaults(workload, 4, 16)))
                .isLessThan(tuningLoss(workload, 4, defaults(workload, 8, 16)));
    }

    @Test
    @DisabledIfSystemProperty(named = SOLVERS, matches = ".+", disabledReason = "only one recorded run is repeated")
    void theSmallestRunWithMomentumAlsoGainsAtTheDefaultWindow() {
        var workload = new LoraWorkload(LoraCosts.DEFAULT_WINDOW, SEED);
        Hyperparameters chosen = SimulatedJob.defaults(workload.manifest(), 4, 6, 12, LoraCosts.DEFAULT_BATCH);
        Hyperparameters plain = new Hyperparameters(6, 12, LoraCosts.DEFAULT_BATCH, 4_000, 12).withEightBitUpdates();

        assertThat(tuningLoss(workload, 4, chosen)).isLessThan(tuningLoss(workload, 4, plain));
    }

    @Test
    @EnabledIfSystemProperty(named = SOLVERS, matches = ".+", disabledReason = "all recorded runs are repeated")
    void oneRecordedRunReachesTheSameLossAgain() {
        int solvers = Integer.parseInt(System.getProperty(SOLVERS));
        assertThat(solvers).as(SOLVERS).isIn(LENGTHS.keySet());
        int rounds = Objects.requireNonNull(LENGTHS.get(solvers));
        var workload = new LoraWorkload(LoraScaling.WINDOW, SEED);
        EncodedExamples test = testSet(workload);
        double[] target = workload.testLosses(test, 1, BATCHED.get(BATCHED.size() - 1));
        System.out.printf(Locale.ROOT, "autonet.soak the timed baseline: test loss %.4f%n", roundedMean(target));

        assertThat(run(workload, test, solvers, rounds, target)).isIn(LoraScaling.MEASURED.runs());
    }

    private static Hyperparameters best(LoraWorkload workload, int solvers, List<Hyperparameters> recipes) {
        List<Double> losses = recipes.stream()
                .map(recipe -> tuningLoss(workload, solvers, recipe))
                .toList();
        return recipes.get(losses.indexOf(Collections.min(losses)));
    }

    private static double tuningLoss(LoraWorkload workload, int solvers, Hyperparameters recipe) {
        double loss = workload.tuningLoss(solvers, recipe);
        System.out.printf(Locale.ROOT, "autonet.soak %s: tuning loss %.4f%n", LoraWorkload.name(solvers, recipe), loss);
        return loss;
    }

    private static EncodedExamples testSet(LoraWorkload workload) {
        Map<Integer, Hyperparameters> longest = new TreeMap<>(Map.of(1, LONGER_BASELINE));
        LENGTHS.forEach((solvers, rounds) -> longest.put(solvers, defaults(workload, solvers, rounds)));
        return workload.testSet(longest);
    }

    private static double testLoss(
            LoraWorkload workload, EncodedExamples test, int solvers, Hyperparameters recipe, double[] target) {
        double[] losses = workload.testLosses(test, solvers, recipe);
        System.out.printf(
                Locale.ROOT,
                "autonet.soak %s: test loss %.4f, standard error against the baseline %.4f%n",
                LoraWorkload.name(solvers, recipe),
                roundedMean(losses),
                pairedError(losses, target));
        return roundedMean(losses);
    }

    private static LoraScaling.Run run(
            LoraWorkload workload, EncodedExamples test, int solvers, int rounds, double[] target) {
        Hyperparameters recipe = defaults(workload, solvers, rounds);
        return new LoraScaling.Run(
                solvers,
                testLoss(workload, test, solvers, recipe, target),
                workload.rounds(solvers, recipe).stream()
                        .map(LocalRounds.Published::averaged)
                        .toList());
    }

    private static double roundedMean(double[] losses) {
        return Math.rint(1e4 * Arrays.stream(losses).average().orElseThrow()) / 1e4;
    }

    private static double pairedError(double[] first, double[] second) {
        double mean = roundedMean(first) - roundedMean(second);
        double squares = IntStream.range(0, first.length)
                .mapToDouble(i -> Math.pow(first[i] - second[i] - mean, 2))
                .sum();
        return Math.sqrt(squares / (first.length - 1) / first.length);
    }
}
