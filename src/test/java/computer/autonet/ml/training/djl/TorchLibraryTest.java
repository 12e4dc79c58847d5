package computer.autonet.ml.training.djl;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.DaemonThreads;
import computer.autonet.testkit.Patience;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class TorchLibraryTest {
    private static final int STATUS = 3;

    /** Exits as soon as the first library begins to load. */
    public static final class ExitDuringLoad {
        private ExitDuringLoad() {}

        /** DJL calls this for each library. The pause stands for a slow disk. */
        public static void load(String library) throws InterruptedException {
            DaemonThreads.start("exit", () -> System.exit(STATUS));
            Thread.sleep(300);
            System.load(library);
        }

        public static void main(String[] arguments) throws InterruptedException {
            System.setProperty("ai.djl.pytorch.native_helper", ExitDuringLoad.class.getName());
            TorchLibrary.load(TorchLibrary.defaultCache(), 1);
            Thread.currentThread().join();
        }
    }

    @Test
    void anExitWaitsUntilPyTorchHasLoaded(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dai.djl.offline=true",
                        "-XX:ErrorFile=" + folder.resolve("crash"),
                        "-Xlog:library",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ExitDuringLoad.class.getName())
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
