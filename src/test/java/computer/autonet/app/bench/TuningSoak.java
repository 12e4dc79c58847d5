package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.testkit.Campaign;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats the grid search for the recipes of bench scale, on validation data; about four CPU minutes a seed. */
@Tag("soak")
class TuningSoak {
    /** Keeps tuning away from the seeds that the benchmark reports. */
    private static final long SEED_OFFSET = 100;

    /** Seeds differ by about this many nats. */
    private static final double NOISE = 0.03;

    /** Each relative epsilon with the middle one of its three learning rates, in millionths. */
    private static final Map<Integer, Integer> ALONE =
            Map.of(0, 7_000, 100_000, 8_000, 300_000, 10_000, 1_000_000, 16_000);

    private static final Map<Integer, Integer> AVERAGED =
            Map.of(3_000_000, 40_000, 6_000_000, 70_000, 12_000_000, 120_000);

    private final CharacterWorkload workload = CharacterWorkload.load();

    @Test
    void noRecipeInTheGridClearlyBeatsTheChosenOne() throws Exception {
        Campaign.run(
                "tuning",
                seed -> String.join(
                        "; ",
                        alone(SEED_OFFSET + seed),
                        averaged(8, 1_536, SEED_OFFSET + seed),
                        averaged(16, 1_152, SEED_OFFSET + seed)));
    }

    private String alone(long seed) {
        return compare(
                StepScaling.BASELINE,
                grid(StepScaling.BASELINE, ALONE, 8, 16, 32, 64),
                recipe -> workload.rounds().uninterrupted(recipe, seed));
    }

    private String averaged(int solvers, int serialSteps, long seed) {
        Hyperparameters chosen = new StepScaling(workload).recipe(solvers, serialSteps);
        return compare(
                chosen,
                grid(chosen, AVERAGED, StepScaling.BATCH),
                recipe -> workload.rounds().averaged(recipe, solvers, seed));
    }

    /** Recipes that see as many examples as {@code chosen}. */
    private static List<Hyperparameters> grid(Hyperparameters chosen, Map<Integer, Integer> rates, int... batches) {
        List<Hyperparameters> grid = new ArrayList<>();
        new TreeMap<>(rates).forEach((epsilon, rate) -> {
            var optimization = new Optimization(
                    chosen.optimization().momentumMicros(),
                    epsilon,
                    chosen.optimization().eightBit());
            for (int batch : batches) {
                int steps = chosen.steps() * chosen.batch() / batch;
                for (int percent : List.of(70, 100, 140)) {
                    grid.add(new Hyperparameters(
                            chosen.rounds(), steps, batch, rate * percent / 100, steps, optimization));
                }
            }
        });
        return grid;
    }

    private String compare(
            Hyperparameters chosen, List<Hyperparameters> grid, Function<Hyperparameters, float[]> train) {
        double best =
                grid.stream().mapToDouble(recipe -> loss(recipe, train)).min().orElseThrow();
        double own = loss(chosen, train);
        assertThat(own).as("%s", chosen).isLessThan(best + NOISE);
        return "chosen %.4f, best %.4f".formatted(own, best);
    }

    private double loss(Hyperparameters recipe, Function<Hyperparameters, float[]> train) {
        double loss = workload.model()
                .evaluate(train.apply(recipe), workload.validation())
                .loss();
        System.out.printf("%.4f %s%n", loss, recipe);
        return loss;
    }
}
