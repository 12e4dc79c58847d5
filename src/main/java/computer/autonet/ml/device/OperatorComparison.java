package computer.autonet.ml.device;

import computer.autonet.ml.device.OperatorSample.Size;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CpuOps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The result of comparing a device's operators and gradients with the scalar Java kernels, bit for bit (KERNEL-14). All NaNs count as equal.
 * A comparison ends at the first difference.
 *
 * @param values how many were compared
 * @param differences for every compared operator, how many of its values differ
 */
public record OperatorComparison(long values, Map<String, Long> differences) {
    /** Small enough that the larger sizes take the paths of long sequences. */
    static final int MAX_CHUNK = 8_000;

    /** Few enough that 2 × 2 of the largest tiles fill the device. */
    static final int UNITS = 2;

    /** For gradients: below, at and beyond the edges of patches, tiles, work-groups and blocks of causal attention. */
    private static final List<Size> TRAINING_SIZES = List.of(
            new Size(2, 1, 1),
            new Size(3, 5, 2),
            new Size(17, 16, 15),
            // Several tiles, yet few enough attention weights that one launch covers all heads.
            new Size(41, 33, 4),
            new Size(65, 63, 193),
            new Size(64, 131, 128),
            new Size(131, 3, 67),
            new Size(267, 2, 33),
            new Size(7, 32, 1_031));

    /** The medium and the large tiles, in both directions. */
    private static final List<Size> WIDE_SIZES = List.of(new Size(41, 48, 80), new Size(131, 144, 144));

    private static final List<Size> INFERENCE_SIZES =
            List.of(new Size(3, 5, 2), new Size(70, 32, 33), new Size(37, 35, 12), new Size(2, 4, 4_203));

    /** One for each kernel of a format, and one without any alignment. The second has several rounds of groups. */
    private static final List<Size> PRODUCT_SIZES = List.of(
            new Size(1, 68, 256),
            new Size(10, 33, 1_100),
            new Size(42, 68, 384),
            new Size(129, 132, 144),
            new Size(35, 37, 131));

    private static final List<Size> PAGE_SIZES = List.of(new Size(70, 2, 36), new Size(290, 1, 3), new Size(7, 5, 8));
    private static final List<Size> LOGIT_SIZES = List.of(new Size(5, 1, 70), new Size(4, 1, 4_203));

    private static final Backend SCALAR = new Backend() {
        @Override
        public <R> R run(Function<Ops<?>, R> pass) {
            return pass.apply(CpuOps.scalar());
        }
    };

    /** An operator on operands of one size and kind. */
    record Case(String operator, Size size, SampleValues kind, boolean gradients) {
        List<float[]> results(Backend backend) {
            if (!OperatorSample.OPERATORS.contains(operator)) {
                return InferenceSample.results(backend, operator, size, kind);
            }
            Function<Ops<?>, List<float[]>> pass = ops -> OperatorSample.results(ops, operator, size, kind, gradients);
            return gradients ? backend.run(pass) : backend.infer(pass);
        }
    }

    public OperatorComparison {
        differences = Collections.unmodifiableMap(new LinkedHashMap<>(differences));
    }

    static List<Case> cases(Device.Use use) {
        List<Case> cases = new ArrayList<>();
        add(cases, OperatorSample.FORWARD_OPERATORS, INFERENCE_SIZES, false);
        add(cases, InferenceSample.PRODUCTS, PRODUCT_SIZES, false);
        add(cases, List.of(InferenceSample.CACHED_ATTENTION), PAGE_SIZES, false);
        add(cases, List.of(InferenceSample.NEXT_TOKENS), LOGIT_SIZES, false);
        if (use == Device.Use.TRAINING) {
            add(cases, OperatorSample.OPERATORS, TRAINING_SIZES, true);
            add(cases, List.of("linear", "project"), WIDE_SIZES, true);
        }
        return cases;
    }

    private static void add(List<Case> cases, List<String> operators, List<Size> sizes, boolean gradients) {
        for (String operator : operators) {
            for (Size size : sizes) {
                for (SampleValues kind : SampleValues.values()) {
                    cases.add(new Case(operator, size, kind, gradients));
                }
            }
        }
    }

    static OperatorComparison run(Backend device, Device.Use use) {
        return run(device, cases(use));
    }

    /** One operator at a time, so that an inexact driver compiles few kernels. Its cases run on all cores, for the scalar kernels. */
    static OperatorComparison run(Backend device, List<Case> cases) {
        var values = new AtomicLong();
        var differs = new AtomicBoolean();
        Map<String, Long> differences = Collections.synchronizedMap(new LinkedHashMap<>());
        for (List<Case> ofOperator : cases.stream()
                .collect(Collectors.groupingBy(Case::operator, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            ofOperator.parallelStream().forEach(sample -> {
                if (!differs.get()) {
                    OperatorComparison part = run(device, sample);
                    values.addAndGet(part.values);
                    part.differences.forEach((operator, count) -> differences.merge(operator, count, Long::sum));
                    differs.compareAndSet(false, !part.exact());
                }
            });
        }
        return new OperatorComparison(values.get(), differences);
    }

    private static OperatorComparison run(Backend device, Case sample) {
        List<float[]> expected = sample.results(SCALAR);
        List<float[]> actual = sample.results(device);
        long differences = IntStream.range(0, expected.size())
                .mapToLong(i -> countDifferences(expected.get(i), actual.get(i)))
                .sum();
        return new OperatorComparison(
                expected.stream().mapToLong(result -> result.length).sum(), Map.of(sample.operator(), differences));
    }

    private static long countDifferences(float[] expected, float[] actual) {
        return IntStream.range(0, expected.length)
                .filter(i -> Float.floatToIntBits(expected[i]) != Float.floatToIntBits(actual[i]))
                .count();
    }

    public boolean exact() {
        return failedOperators().isEmpty();
    }

    public List<String> failedOperators() {
        return differences.entrySet().stream()
                .filter(operator -> operator.getValue() > 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
