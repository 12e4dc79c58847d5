package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares 1, 4 and 16 solvers on Fashion-MNIST, with 32 rounds and equally many examples; under a CPU minute a seed. */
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

    private static String trial(long seed) {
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
        assertThat(accuracies.get("4 scaled")).as("%s", accuracies).isGreaterThanOrEqualTo(one - 0.01);
        return accuracies.toString();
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
