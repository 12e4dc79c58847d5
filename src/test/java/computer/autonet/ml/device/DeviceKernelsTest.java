package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.OpenClDriver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate's part of the suite {@code devices}: the kernels that generate with 4-bit weights, on PoCL (KERNEL-20). */
@Tag("integration")
class DeviceKernelsTest {
    /** Ordinary operands would also compile the norms and activations, which takes longer than all the rest. */
    private static Predicate<OperatorComparison.Case> saturated(String operator, int maxRows) {
        return sample -> sample.operator().equals(operator)
                && sample.kind() == SampleValues.SATURATED
                && sample.size().rows() <= maxRows;
    }

    @Test
    void generationHasTheCpusBitsUntilOneIsFlipped(@TempDir Path folder) throws Exception {
        String fault = folder.resolve("fault").toString();
        DriverJvm.run(OpenClDriver.POCL, info -> {
            System.setProperty("autonet.device.wrong-bit", fault);
            var product = saturated("int4Product", 10);
            try (var portable = Device.open(info);
                    var emulated = TestDevices.emulatingMma(info)) {
                var result = TestDevices.compare(portable, product.or(saturated("cachedAttention", 70)));
                assertThat(result.differences())
                        .containsEntry("int4Product", 0L)
                        .containsEntry("cachedAttention", 0L);
                assertThat(TestDevices.compare(emulated, product).differences()).containsEntry("int4Product", 0L);

                Files.createFile(Path.of(fault));

                assertThat(TestDevices.compare(portable, product).failedOperators())
                        .containsExactly("int4Product");
            }
        });
    }
}
