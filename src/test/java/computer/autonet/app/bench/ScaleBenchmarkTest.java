package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.port.training.ModelFamily;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ScaleBenchmarkTest {
    @Test
    void anUnusableChartIsRefusedBeforeAnythingIsMeasured(@TempDir Path folder) {
        assertThatThrownBy(() -> bench("yuma", folder.resolve("a.svg"))).hasMessageContaining("--chart without scale");
        assertThatThrownBy(() -> bench("scale", folder)).hasMessageContaining("cannot be written");
        assertThatThrownBy(() -> bench("scale", folder.resolve("missing/a.svg")))
                .hasMessageContaining("cannot be written");
    }

    private static void bench(String name, Path chart) throws Exception {
        CommandLine.populateCommand(new BenchCommand(), name, "--chart", chart.toString())
                .call();
    }

    @Test
    void theChartPlacesAPointOnItsAxisAndNamesItsCost() {
        String svg = ScaleChart.svg(List.of(new ScalePoint(8, 21, 1, 1_536, 1.7, 1.8, 2_000, 2, 6.25, Map.of())));

        assertThat(svg)
                .contains(
                        "d='M50 93h420'",
                        "cy='93'",
                        ">2.00×<",
                        ">8 solvers<",
                        ">21 machines<",
                        ">6.3× CPU<",
                        "simulated");
    }

    @Test
    @Tag("models")
    void theCharacterModelLearnsAsMuchThroughTheEnginesAsWithoutThem() {
        CharacterWorkload workload = CharacterWorkload.load();
        ModelFamily.Hyperparameters tuned = new StepScaling(workload).recipe(4, 1_024);
        var recipe = new ModelFamily.Hyperparameters(
                4, 32, tuned.batch(), tuned.learningRateMicros(), 32, tuned.optimization());
        var proxy = new ProxyModel.Characters(workload, workload.shards(4), recipe.batch(), 1);
        var network = SimulatedTraining.start(
                SimulatedJob.of(RoundTimingTest.costs(460_800), new MemoizedProxy(proxy), recipe, 4),
                RoundTimingTest.fixed(16),
                1);

        assertThat(proxy.heldOutLoss(network.finish()))
                .isCloseTo(workload.heldOutLoss(workload.rounds().averaged(recipe, 4, 1)), Offset.offset(0.03));
    }
}
