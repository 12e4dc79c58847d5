package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.device.OperatorSample.Size;
import computer.autonet.ml.device.OperatorSample.Values;
import computer.autonet.testkit.OpenClDriver;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The operator comparison admits exact drivers, and refuses inexact ones and typical mistakes in the kernels (KERNEL-14). */
@Tag("devices")
class DeviceOperatorsTest {
    private static final String PROBE = """
            KERNEL probe(int size, global float *a, global float *b) {
                EACH_ELEMENT;
                b[i] = quotient(a[i], b[i]);
                a[i] = inverse_root(a[i]);
            }
            """;

    /** A change to the kernels, and an operator in which it must show. */
    enum Fault {
        CONTRACT("FP_CONTRACT OFF", "FP_CONTRACT ON", "add"),
        DIVIDE(
                "float quotient(float a, float b) {",
                "float quotient(float a, float b) { return a * (1 / b);",
                "rmsNorm"),
        ROOT("float inverse_root(float x) {", "float inverse_root(float x) { return 1 / sqrt(x);", "rmsNorm"),
        FMAX("x < least ? least : x", "fmax(x, least)", "crossEntropy"),
        PADDING("LEFT_PADDING as_float(0x80000000)", "LEFT_PADDING 0.0f", "project");

        private final String right;
        private final String wrong;
        private final String operator;

        Fault(String right, String wrong, String operator) {
            this.right = right;
            this.wrong = wrong;
            this.operator = operator;
        }
    }

    private static Device changed(DeviceInfo info, String right, String wrong) {
        assertThat(KernelProgram.source()).contains(right);
        return new Device(info, KernelProgram.source().replace(right, wrong), "", Long.MAX_VALUE);
    }

    /** One operator's part of the comparison, which saves compiling the other kernels. */
    private static void assertRefused(Device device, String operator) {
        var result = OperatorComparison.run(
                device.backend(0, OperatorComparison.MAX_CHUNK),
                List.of(operator),
                OperatorComparison.SIZES,
                List.of(Values.values()));
        System.out.println(result);
        assertThat(result.exact()).isFalse();
        assertThat(result.failedOperators()).containsExactly(operator);
    }

    @ParameterizedTest
    @EnumSource(names = {"POCL", "INTEL"})
    void everyOperatorAndGradientHasTheBitsOfTheJavaKernels(OpenClDriver driver) throws Exception {
        DriverJvm.onDevice(driver, device -> {
            var result = OperatorComparison.run(device);
            var speed = ProductSpeed.measure(device, 1);
            System.out.println(device.info() + "\n" + result + "\n" + speed);

            assertThat(result.failedOperators()).isEmpty();
            assertThat(result.differences()).containsOnlyKeys(OperatorSample.OPERATORS);
            assertThat(result.values()).isGreaterThan(11_000_000);
            assertThat(speed.deviceGflops()).isPositive().isFinite();
            assertThat(speed.cpuGflops()).isPositive().isFinite();
        });
    }

    /** Every positive float is one from 1 to 4 times a power of four. */
    @ParameterizedTest
    @EnumSource(names = {"POCL", "INTEL"})
    void rootsAndDivisionByIntegersAreCorrectlyRounded(OpenClDriver driver) throws Exception {
        DriverJvm.run(driver, info -> {
            float[] edges = {
                0f, -0f, Float.MIN_VALUE, -Float.MIN_NORMAL, Float.MAX_VALUE, 1 / 0f, -1 / 0f, Float.NaN, 1, 2
            };
            var random = new SplittableRandom(1);
            float[] a = new float[17 << 20];
            float[] b = new float[a.length];
            for (int i = 0; i < a.length; i++) {
                a[i] = Float.intBitsToFloat(i < 1 << 24 ? 0x3F800000 + i : random.nextInt());
                b[i] = Float.intBitsToFloat(random.nextInt() & (i % 4 == 0 ? 0xFFC00000 : -1));
            }
            for (int i = 0; i < edges.length * edges.length; i++) {
                a[a.length - 1 - i] = edges[i / edges.length];
                b[a.length - 1 - i] = edges[i % edges.length];
            }
            try (var device =
                    new Device(info, "#undef EXACT_DIVIDE\n" + KernelProgram.source() + PROBE, "", Long.MAX_VALUE)) {
                List<float[]> results = device.withTape(0, tape -> {
                    List<DeviceBuffer> buffers = List.of(tape.upload(a), tape.upload(b));
                    tape.queue().forElements("probe", a.length, buffers);
                    return buffers.stream()
                            .map(buffer -> tape.queue().read(buffer, a.length))
                            .toList();
                });

                assertThat(IntStream.range(0, a.length)
                                .filter(i -> Float.compare(results.get(0)[i], (float) (1 / Math.sqrt(a[i]))) != 0
                                        || Float.compare(results.get(1)[i], a[i] / b[i]) != 0)
                                .mapToObj(i -> a[i] + " and " + b[i])
                                .limit(5))
                        .isEmpty();
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aFaultInTheArithmeticIsRefused(Fault fault) throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            try (var device = changed(info, fault.right, fault.wrong)) {
                assertRefused(device, fault.operator);
            }
        });
    }

    /** The changed index is wrong only if one launch covers several heads of a group and several tiles, as in a real model. */
    @Test
    void aFaultAcrossGroupedHeadsAndTilesIsRefused() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            try (var device = changed(info, "chained + i / stages", "chained + i % chained")) {
                assertRefused(device, "causalAttention");
            }
        });
    }

    @Test
    void aDeviceThatFlushesSubnormalsIsRefused() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            try (var device = Device.open(info, "-cl-denorms-are-zero", Long.MAX_VALUE)) {
                assertRefused(device, "add");
            }
        });
    }

    @Test
    void rusticlIsRefusedAlthoughItsProductsOfOrdinaryValuesAreExact() throws Exception {
        DriverJvm.onDevice(OpenClDriver.RUSTICL, device -> {
            List<Size> sizes = OperatorComparison.SIZES.subList(0, 3);
            List<Values> refused = Stream.of(Values.values())
                    .filter(kind -> !OperatorComparison.run(device, List.of("linear"), sizes, List.of(kind))
                            .exact())
                    .toList();
            System.out.println(refused);

            assertThat(refused).isNotEmpty().doesNotContain(Values.ORDINARY);
        });
    }

    @Test
    void aFailedCompilationIsReportedWithTheCompilersMessage() throws Exception {
        DriverJvm.run(
                OpenClDriver.POCL,
                info -> assertThatThrownBy(() -> changed(info, "copysign", "no_such_function"))
                        .isInstanceOf(DeviceException.class)
                        .hasMessageContainingAll("could not compile the kernels", "no_such_function"));
    }

    /** The second comparison takes the paths of long sequences. Buffers have their exact sizes, so that no overrun is hidden. */
    @Test
    void oclgrindFindsNoRaceAndNoInvalidAccess() throws Exception {
        String findings = DriverJvm.run(OpenClDriver.OCLGRIND, info -> {
            var unrounded = new DeviceInfo(info.index(), "", "", "", "", "", info.memoryBytes(), 0);
            try (var device = Device.open(unrounded)) {
                List<Values> ordinary = List.of(Values.ORDINARY);
                assertThat(OperatorComparison.run(
                                        device, OperatorSample.OPERATORS, List.of(new Size(5, 34, 67)), ordinary)
                                .failedOperators())
                        .isEmpty();
                assertThat(OperatorComparison.run(
                                        device.backend(0, 60),
                                        List.of("causalAttention", "tokenLosses"),
                                        List.of(new Size(35, 3, 2)),
                                        ordinary)
                                .failedOperators())
                        .isEmpty();
            }
        });

        assertThat(findings).isEmpty();
    }

    @Test
    void oclgrindNoticesARemovedBarrier() throws Exception {
        String findings = DriverJvm.run(OpenClDriver.OCLGRIND, info -> {
            try (var device = changed(info, "barrier(CLK_LOCAL_MEM_FENCE);\n    return sums;", "return sums;")) {
                OperatorComparison.run(
                        device, List.of("linear"), List.of(new Size(2, 2, 33)), List.of(Values.ORDINARY));
            }
        });

        assertThat(findings).contains("data race");
    }
}
