package computer.autonet.ml.device;

import computer.autonet.ml.device.OperatorSample.Size;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.cpu.CpuOps;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The result of comparing a device's operators and gradients with the scalar Java kernels, bit for bit (KERNEL-14). All NaNs count as equal.
 *
 * @param values how many were compared
 * @param differences for every operator, how many of its values differ
 */
public record OperatorComparison(long values, Map<String, Long> differences) {
    /** Below, at and beyond the edges of patches, tiles, work-groups and blocks of causal attention. */
    static final List<Size> SIZES = List.of(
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

    /** Small enough that the larger sizes take the paths of long sequences. */
    static final int MAX_CHUNK = 8_000;

    public OperatorComparison {
        differences = Collections.unmodifiableMap(new LinkedHashMap<>(differences));
    }

    public static OperatorComparison run(Backend device) {
        return run(
                device instanceof Device opened ? opened.backend(0, MAX_CHUNK) : device,
                OperatorSample.OPERATORS,
                SIZES,
                List.of(OperatorSample.Values.values()));
    }

    static OperatorComparison run(
            Backend device, List<String> operators, List<Size> sizes, List<OperatorSample.Values> kinds) {
        long values = 0;
        Map<String, Long> differences = new LinkedHashMap<>();
        for (String operator : operators) {
            for (Size size : sizes) {
                for (OperatorSample.Values kind : kinds) {
                    List<float[]> expected = OperatorSample.results(CpuOps.scalar(), operator, size, kind);
                    List<float[]> actual = device.run(ops -> OperatorSample.results(ops, operator, size, kind));
                    for (int i = 0; i < expected.size(); i++) {
                        values += expected.get(i).length;
                        differences.merge(operator, countDifferences(expected.get(i), actual.get(i)), Long::sum);
                    }
                }
            }
        }
        return new OperatorComparison(values, differences);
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
