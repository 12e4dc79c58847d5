package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.device.OperatorComparison.Case;
import computer.autonet.ml.device.OperatorSample.Size;
import computer.autonet.testkit.OpenClDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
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
                EACH_ELEMENT {
                    b[i] = quotient(a[i], b[i]);
                    a[i] = inverse_root(a[i]);
                }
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
        PADDING("LEFT_PADDING as_float(0x80000000)", "LEFT_PADDING 0.0f", "project"),
        ACROSS_HEADS_AND_TILES("chained + i / stages", "chained + i % chained", "causalAttention"),
        UNSEEN_KEYS("if ((uint) (newest + i - p) < (uint) window)", "if (newest + i >= p)", "cachedAttention"),
        LAST_OF_A_TIE("other < token", "other > token", "nextTokens"),
        LOST_NAN("isnan(values[i]) ? INFINITY : values[i]", "isnan(values[i]) ? highest : values[i]", "int4Product");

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
        return TestDevices.changed(info, right, wrong, false);
    }

    /** With the unrolled loops of a GPU. Oclgrind cannot run what its compiler makes of the others. */
    private static Device unrolled(DeviceInfo info, UnaryOperator<String> edit) {
        return new Device(
                info, new DeviceSettings(source -> "#undef ROLLED\n" + edit.apply(source), "", Long.MAX_VALUE, false));
    }

    /** One operator's part of the comparison, which saves compiling the other kernels. */
    private static void assertRefused(Device device, String operator) {
        var result = TestDevices.compare(device, sample -> sample.operator().equals(operator));
        System.out.println(result);
        assertThat(result.exact()).isFalse();
        assertThat(result.failedOperators()).containsExactly(operator);
    }

    private static Case ordinary(String operator, int rows, int outputs, int inputs, boolean gradients) {
        return new Case(operator, new Size(rows, outputs, inputs), SampleValues.ORDINARY, gradients);
    }

    @Test
    void theKernelsForTensorCoresHaveThoseBitsWithEmulatedMma() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            try (var device = TestDevices.emulatingMma(info)) {
                var result =
                        TestDevices.compare(device, sample -> InferenceSample.PRODUCTS.contains(sample.operator()));
                assertThat(result.failedOperators()).isEmpty();
                assertThat(device.usesTensorCores()).isTrue();
            }
        });
    }

    /** Only the largest sums of 8-bit weights reach the bit that these tensor cores lose. */
    @Test
    void aCardWhoseTensorCoresDifferRunsThePortableKernels() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            String lossy = "#define DOT_VALUE(dot) (fabs(dot) > 16e6f ? as_float(as_uint(dot) & ~1u) : (dot))";
            try (var device = TestDevices.changed(info, "#define DOT_VALUE(dot) (dot)", lossy, true)) {
                assertThat(device.compare(Device.Use.INFERENCE).exact()).isTrue();
                assertThat(device.usesTensorCores()).isFalse();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"POCL", "INTEL"})
    void everyOperatorAndGradientHasTheBitsOfTheJavaKernels(OpenClDriver driver) throws Exception {
        DriverJvm.onDevice(driver, device -> {
            var result = device.compare(Device.Use.TRAINING);
            var speed = ProductSpeed.measure(device, 1);
            System.out.println(device.info() + "\n" + result + "\n" + speed);

            assertThat(result.failedOperators()).isEmpty();
            assertThat(result.differences().keySet())
                    .containsAll(OperatorSample.OPERATORS)
                    .containsAll(InferenceSample.PRODUCTS);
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
            var probing =
                    new DeviceSettings(source -> "#undef EXACT_DIVIDE\n" + source + PROBE, "", Long.MAX_VALUE, false);
            try (var device = new Device(info, probing)) {
                List<float[]> results = device.withTape(tape -> {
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

    @Test
    void aDeviceThatFlushesSubnormalsIsRefusedAfterOneOperator() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            try (var device = new Device(
                    info,
                    new DeviceSettings(UnaryOperator.identity(), "-cl-denorms-are-zero", Long.MAX_VALUE, false))) {
                var result = device.compare(Device.Use.TRAINING);
                assertThat(result.failedOperators()).containsExactly("linear");
                assertThat(result.differences()).containsOnlyKeys("linear");
            }
        });
    }

    @Test
    void rusticlIsRefusedAlthoughItsProductsOfOrdinaryValuesAreExact() throws Exception {
        DriverJvm.onDevice(OpenClDriver.RUSTICL, device -> {
            List<SampleValues> refused = Stream.of(SampleValues.values())
                    .filter(kind -> !OperatorComparison.run(
                                    device, List.of(new Case("linear", new Size(17, 16, 15), kind, true)))
                            .exact())
                    .toList();
            System.out.println(refused);

            assertThat(refused).isNotEmpty().doesNotContain(SampleValues.ORDINARY);
        });
    }

    @Test
    void aFailedCompilationIsReportedWithTheCompilersMessage() throws Exception {
        DriverJvm.run(
                OpenClDriver.POCL,
                info -> assertThatThrownBy(() -> assertRefused(changed(info, "copysign", "no_such_function"), "add"))
                        .isInstanceOf(DeviceException.class)
                        .hasMessageContainingAll("could not compile the kernels", "no_such_function"));
    }

    /** The last cases take the paths of long sequences. Buffers have their exact sizes, so that no overrun is hidden. */
    @Test
    void oclgrindFindsNoRaceAndNoInvalidAccess() throws Exception {
        String findings = DriverJvm.run(OpenClDriver.OCLGRIND, info -> {
            var unrounded = new DeviceInfo(info.index(), "", "", "", "", "", info.memoryBytes(), 0);
            try (var device = unrolled(unrounded, UnaryOperator.identity())) {
                List<Case> cases = new ArrayList<>();
                OperatorSample.OPERATORS.forEach(operator -> cases.add(ordinary(operator, 5, 34, 67, true)));
                InferenceSample.PRODUCTS.forEach(product -> cases.add(ordinary(product, 3, 5, 36, false)));
                cases.add(ordinary("linear", 33, 36, 32, false));
                cases.add(ordinary("attention", 35, 3, 2, false));
                cases.add(ordinary("cachedAttention", 35, 1, 3, false));
                cases.add(ordinary("nextTokens", 2, 1, 70, false));
                assertThat(OperatorComparison.run(device, cases).failedOperators())
                        .isEmpty();
                assertThat(OperatorComparison.run(
                                        device.backend(0, 60, 1),
                                        List.of(
                                                ordinary("causalAttention", 35, 3, 2, true),
                                                ordinary("tokenLosses", 35, 3, 2, true)))
                                .failedOperators())
                        .isEmpty();
            }
        });

        assertThat(findings.lines()).allMatch(line -> line.matches("\\d+ warnings? generated\\."));
    }

    @Test
    void oclgrindNoticesARemovedBarrier() throws Exception {
        String findings = DriverJvm.run(OpenClDriver.OCLGRIND, info -> {
            try (var device = unrolled(
                    info,
                    source -> source.replace("barrier(CLK_LOCAL_MEM_FENCE);\n    return sums;", "return sums;"))) {
                OperatorComparison.run(device, List.of(ordinary("linear", 2, 2, 33, true)));
            }
        });

        assertThat(findings).contains("data race");
    }
}
