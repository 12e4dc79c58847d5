package computer.autonet.ml.training.djl;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.DaemonThreads;
import computer.autonet.testkit.Patience;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("faults")
class TorchLibraryTest {
    private static final int STATUS = 3;

    /** Exits the given number of milliseconds after the library is mapped, while its initialisers run. */
    static final class ExitDuringLoad {
        private ExitDuringLoad() {}

        public static void main(String[] arguments) throws Exception {
            var loading = CompletableFuture.supplyAsync(
                    () -> TorchLibrary.load(TorchLibrary.defaultCache(), 1), task -> DaemonThreads.start("load", task));
            while (!Files.readString(Path.of("/proc/self/maps")).contains("libtorch_cpu")) {
                if (loading.isCompletedExceptionally()) {
                    return;
                }
            }
            Thread.sleep(Long.parseLong(arguments[0]));
            System.exit(STATUS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "100"})
    void anExitWaitsUntilPyTorchHasLoaded(String millis, @TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dai.djl.offline=true",
                        "-XX:ErrorFile=" + folder.resolve("crash"),
                        "-Xlog:library",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ExitDuringLoad.class.getName(),
                        millis)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(child.waitFor(Patience.seconds(60), TimeUnit.SECONDS)).isTrue();
            assertThat(child.exitValue()).as(Files.readString(output)).isEqualTo(STATUS);
            assertThat(Files.readString(output))
                    .as("the last library")
                    .containsPattern("Loaded library .*libdjl_torch");
        } finally {
            child.destroyForcibly();
        }
    }
}
