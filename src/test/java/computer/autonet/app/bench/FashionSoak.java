package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.testkit.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares 1, 4 and 16 solvers on Fashion-MNIST, with 32 rounds and equally many examples. One seed's accuracy has a standard
 * error of a point, so the gap between one and four solvers is checked as the mean of three seeds.
 */
@Tag("soak")
class FashionSoak {
    private static final int SEEDS = 3;
    private static final int ROUNDS = 32;
    private static final int STEPS_OF_ALL_SOLVERS = 64;

    /** Twice the default rate, which is better for one machine on the validation set. */
    private static final Hyperparameters TUNED = new Hyperparameters(ROUNDS, STEPS_OF_ALL_SOLVERS, 16, 4_000, 1);

    @Test
    void fourSolversComeWithinAPointOfOne() throws Exception {
        Campaign.run("fashion", FashionSoak::trial);
    }

    /** Trial 1 has seeds 1 to 3, trial 2 has seeds 4 to 6, and so on. */
    private static String trial(long number) throws IOException {
        Map<Long, Map<String, Double>> bySeed = new LinkedHashMap<>();
        double gap = 0;
        for (long seed = SEEDS * (number - 1) + 1; seed <= SEEDS * number; seed++) {
            Map<String, Double> accuracies = accuracies(seed);
            bySeed.put(seed, accuracies);
            gap += (Objects.requireNonNull(accuracies.get("1 tuned"))
                            - Objects.requireNonNull(accuracies.get("4 scaled")))
                    / SEEDS;
        }
        assertThat(gap).as("%s", bySeed).isLessThanOrEqualTo(0.01);
        return String.format(Locale.ROOT, "mean gap %.3f; by seed %s", gap, bySeed);
    }

    private static Map<String, Double> accuracies(long seed) throws IOException {
        var fashion = RecipeComparison.of("cnn", Path.of("fashion"), ReadOptions.DEFAULTS, Optional.empty(), seed);
        Map<String, Double> accuracies = new LinkedHashMap<>();
        accuracies.put("uninterrupted", fashion.uninterrupted(TUNED).accuracy());
        accuracies.put("1 tuned", accuracy(fashion, TUNED, 1));
        for (int solvers : List.of(4, 16)) {
            double plain = accuracy(fashion, fashion.plain(solvers), solvers);
            double scaled = accuracy(fashion, fashion.scaled(solvers), solvers);
            accuracies.put(solvers + " plain", plain);
            accuracies.put(solvers + " scaled", scaled);
            assertThat(scaled).as("%s", accuracies).isGreaterThan(plain);
        }
        return accuracies;
    }

    private static double accuracy(RecipeComparison fashion, Hyperparameters settings, int solvers) {
        var recipe = new Hyperparameters(
                ROUNDS,
                STEPS_OF_ALL_SOLVERS / solvers,
                settings.batch(),
                settings.learningRateMicros(),
                1,
                settings.optimization());
        return fashion.averaged(recipe, solvers).accuracy();
    }
}
