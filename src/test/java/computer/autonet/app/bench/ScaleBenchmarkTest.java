package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.service.train.plan.LoraScaling;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ScaleBenchmarkTest {
    @Test
    void anUnusableChartIsRefusedBeforeAnythingIsMeasured(@TempDir Path folder) {
        assertThatThrownBy(() -> bench("settle", folder.resolve("a.svg")))
                .hasMessageContaining("--chart without scale");
        assertThatThrownBy(() -> bench("scale", folder)).hasMessageContaining("cannot be written");
        assertThatThrownBy(() -> bench("scale", folder.resolve("missing/a.svg")))
                .hasMessageContaining("cannot be written");
    }

    private static void bench(String name, Path chart) throws Exception {
        CommandLine.populateCommand(new Benchmarks(), name, "--chart", chart.toString())
                .call();
    }

    private static String chart(boolean reached) {
        return ScaleChart.svg(
                List.of(new ScalePoint(8, 21, 1, 250, 1.7, 1.8, reached, 2_000, 2, 3, 6.25, Map.of())), 1_000);
    }

    @Test
    void theChartPlacesAPointOnItsAxisAndNamesItsCost() {
        assertThat(chart(true))
                .contains(
                        "d='M50 186h420'",
                        "cy='186'",
                        ">2.00×<",
                        ">3.00×<",
                        ">4.00×<",
                        ">8 solvers<",
                        ">21 machines<",
                        ">6.3× CPU<",
                        "simulated");
    }

    @Test
    void aMissedLossIsDrawnAsABound() {
        assertThat(chart(false)).contains(">under 2.00×<").doesNotContain(">2.00×<");
    }

    @Test
    @Tag("models")
    void theSimulationPaysForTheSetupAndForDroppedUpdates() {
        ScalePoint smooth = simulate(List.of(4, 4));
        ScalePoint harmed = simulate(List.of(4, 3));

        assertThat(harmed.seconds() - smooth.seconds())
                .as("five more validations of 8 s: %s, %s", smooth, harmed)
                .isBetween(38.0, 44.0);
        assertThat(100 / smooth.speedupAfterSetup())
                .as("two trainings and a check of 24 s, and up to two validations")
                .isBetween(80.0, 105.0);
        assertThat(smooth.seconds() - 100 / smooth.speedupAfterSetup())
                .as("270 MB up and down")
                .isGreaterThan(108 + 21);
    }

    private static ScalePoint simulate(List<Integer> averaged) {
        var run = new LoraScaling.Run(4, 1, averaged);
        return ScalePoint.simulate(
                new LoraScaling(100, 1, List.of(run)),
                run,
                100,
                RoundTimingTest.costs(460_800),
                RoundTimingTest.fixed(250),
                1);
    }
}
