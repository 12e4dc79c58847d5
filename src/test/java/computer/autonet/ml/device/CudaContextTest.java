package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls to NVIDIA's library, on a fake one: arguments, transfers, threads and errors. No PTX runs. */
@Tag("devices")
class CudaContextTest {
    private static final String CC = "/usr/bin/cc";

    @Test
    void aCardIsListedComputesOnAnyThreadAndReportsItsErrorsByName(@TempDir Path folder) throws Exception {
        assumeTrue(Files.exists(Path.of(CC)), "there is no C compiler");
        String library = folder.resolve("libcuda.so.1").toString();
        Subprocess.output(List.of(CC, "-shared", "-fPIC", "-o", library, "src/test/resources/fake-libcuda.c"));
        var jvm = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djna.library.path=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                CudaContextTest.class.getName());

        try (var child = Forked.of(jvm, folder.resolve("output"))) {
            assertThat(child.status(120)).as(child.text()).isZero();
        }
    }

    private static <T> float[] sum(Ops<T> ops, int size) {
        var random = new SplittableRandom(1);
        return ops.values(ops.add(
                ops.constant(FloatMatrix.uniform(1, size, 1, random)),
                ops.constant(FloatMatrix.uniform(1, size, 1, random)),
                0.3f));
    }

    private static <T> float[] relu(Ops<T> ops, int size) {
        return ops.values(ops.relu(ops.constant(FloatMatrix.zeros(1, size))));
    }

    public static void main(String[] arguments) {
        var card = new DeviceInfo(0, "CUDA", "Fake card", "Nvidia", "12.8", "GPU", 1 << 30, 1 << 30);
        assertThat(Device.list(false)).containsExactly(card);
        try (var device = Device.open(card)) {
            assertThat(device.usesTensorCores()).isTrue();
            assertThatThrownBy(() -> device.admit(new DeviceFootprint(1 << 30, 0, 0)))
                    .hasMessageContaining("Fake card offers 704");
            int size = Driver.STAGING_BYTES / Float.BYTES + 1_001;
            assertThat(CompletableFuture.supplyAsync(() -> device.infer(ops -> sum(ops, size)))
                            .join())
                    .isEqualTo(sum(CpuOps.scalar(), size));
            assertThatThrownBy(() -> device.infer(ops -> relu(ops, 17 << 20)))
                    .isInstanceOfSatisfying(
                            DeviceException.class,
                            e -> assertThat(e.kind()).isEqualTo(DeviceException.Kind.OUT_OF_MEMORY));
            assertThatThrownBy(() -> device.compare(Device.Use.INFERENCE))
                    .hasMessage("NVIDIA's driver could not run a kernel: CUDA_ERROR_LAUNCH_FAILED");
        }
    }
}
