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
 * error of a point, so the gap between one and four solvers is checked as a mean, from the third seed on.
 */
@Tag("soak")
class FashionSoak {
    private static final int ROUNDS = 32;
    private static final int STEPS_OF_ALL_SOLVERS = 64;

    /** Twice the default rate, which is better for one machine on the validation set. */
    private static final Hyperparameters TUNED = new Hyperparameters(ROUNDS, STEPS_OF_ALL_SOLVERS, 16, 4_000, 1);

    @Test
    void fourSolversComeWithinAPointOfOne() throws Exception {
        Campaign.run("fashion", FashionSoak::trial);
    }

    private static String trial(long seed) throws IOException {
        var fashion = RecipeComparison.of("cnn", Path.of("fashion"), ReadOptions.DEFAULTS, Optional.empty(), seed);
        Map<String, Double> accuracies = new LinkedHashMap<>();
        accuracies.put("uninterrupted", fashion.uninterrupted(TUNED).accuracy());
        double one = accuracy(fashion, TUNED, 1);
        accuracies.put("1 tuned", one);
        for (int solvers : List.of(4, 16)) {
            double plain = accuracy(fashion, fashion.plain(solvers), solvers);
            double scaled = accuracy(fashion, fashion.scaled(solvers), solvers);
            accuracies.put(solvers + " plain", plain);
            accuracies.put(solvers + " scaled", scaled);
            assertThat(scaled).as("%s", accuracies).isGreaterThan(plain);
        }
        double gap = one - Objects.requireNonNull(accuracies.get("4 scaled"));
        Map<Long, Double> gaps = earlierGaps();
        gaps.put(seed, gap);
        if (gaps.size() >= 3) {
            double mean =
                    gaps.values().stream().mapToDouble(Double::doubleValue).sum() / gaps.size();
            assertThat(mean).as("gaps %s; this seed %s", gaps, accuracies).isLessThanOrEqualTo(0.01);
        }
        return String.format(Locale.ROOT, "seed %d gap %.3f %s", seed, gap, accuracies);
    }

    private static Map<Long, Double> earlierGaps() throws IOException {
        Map<Long, Double> gaps = new LinkedHashMap<>();
        for (String line : Campaign.passed("fashion")) {
            String[] words = line.split(" ", 5);
            if (words[0].equals("seed")) {
                gaps.put(Long.parseLong(words[1]), Double.parseDouble(words[3]));
            }
        }
        return gaps;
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
