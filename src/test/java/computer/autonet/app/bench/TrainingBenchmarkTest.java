package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.training.cpu1.Pins;
import computer.autonet.testkit.PythonPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class TrainingBenchmarkTest {
    @TempDir
    Path folder;

    @Test
    void workloadsAlternateAndTheWarmUpDoesNotCount() throws IOException {
        var order = new StringBuilder();
        double[] means = TrainingBenchmark.alternate(
                30,
                () -> order.append('a').length() < 10 ? 100 : 1,
                () -> order.append('b').length() < 10 ? 100 : 2);
        assertThat(means).containsExactly(1, 2);
        assertThat(order).matches("(ab)+");
    }

    @Test
    void thePeerRunsWithoutTheSettingsThatSlowPyTorch() throws IOException {
        Path python = Files.writeString(
                folder.resolve("python"), "#!/bin/sh\necho $(env | cut -d= -f1)\nread -r name\necho 0.25\n");
        assertThat(python.toFile().setExecutable(true)).isTrue();
        try (PyTorchPeer peer = PyTorchPeer.start(python.toString(), folder)) {
            assertThat(peer.version().split(" ", -1))
                    .contains("PATH")
                    .doesNotContainAnyElementsOf(Pins.required().keySet());
            assertThat(peer.seconds("matmul")).isEqualTo(0.25);
        }
    }

    @Test
    void runsOfTheSmallJobShareABytecodeCache() throws IOException {
        TrainingBenchmark.TimedRun run = SmallJobBenchmark.command(
                folder, "sh", "-c", "echo ${PYTHONDONTWRITEBYTECODE:-cached} >>\"$PYTHONPYCACHEPREFIX\"");

        assertThat(TrainingBenchmark.meanTimes(2, 0, run)[0]).isPositive();
        assertThat(folder.resolve("bytecode")).hasContent("cached\ncached");
    }

    @Test
    void anUnknownPartIsRefused() {
        assertThatThrownBy(() -> new TrainingBenchmark(List.of("lm"))).hasMessageContainingAll("'lm'", "language");
    }

    @Test
    @Tag("models")
    @Timeout(1_800)
    void allFourRatiosAreMeasuredAndReplayIsPaidForByEveryCoordinator() throws IOException {
        PythonPeer.interpreter();
        Map<String, Object> figures = new TrainingBenchmark(List.of("encoder", "network")).measure(folder, 1);
        System.out.println(figures);
        assertThat(figures).containsKeys("kernels", "matmulSpeedRatio", "encoderStepRatio", "twoThreadSpeedup");
        assertThat(figures).containsEntry("networkReplayedSteps", 3L * 3 * 3 * 2);
        assertThat(figures)
                .hasEntrySatisfying(
                        "networkCostRatio", ratio -> assertThat((double) ratio).isGreaterThan(1 + 3 * 2 / 24.0));
    }
}
