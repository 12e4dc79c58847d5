package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.quantized.Int4Matrix;
import computer.autonet.ml.tensor.quantized.QuantizedMatrix;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Runs every native operation on seeded values, and compares the bits with those of {@link ScalarKernels}. All NaNs count as equal. */
final class KernelComparison {
    /** Each kind shows a fault that the others would absorb. */
    enum Values {
        /** Another order or rounding. */
        ORDINARY,
        /** Flushing to zero. */
        SUBNORMAL,
        /** A chain that is padded with zeros, or does not start from its sum. */
        SIGNED_ZEROS,
        /** Another treatment of NaN, infinity or overflow. */
        EXTREME
    }

    /** The shape of the products; the other operations take their sizes from it. */
    record Trial(int rows, int depth, int columns, Values values, FrozenBlock.Format format, long seed) {}

    private static final float[] EXTREMES = {
        Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY, Float.MAX_VALUE, Float.MIN_VALUE, -0f, -60, 60
    };

    private final Trial trial;
    private final SplittableRandom random;
    private final FloatMatrix x;
    private final FloatMatrix y;
    private final FloatMatrix weight;
    private final FrozenMatrix frozen;
    private final FrozenMatrix int8;
    private final FrozenMatrix int4;
    private final float[] page;
    private final float[] factors;

    KernelComparison(Trial trial) {
        this.trial = trial;
        this.random = new SplittableRandom(trial.seed);
        this.x = new FloatMatrix(trial.rows, trial.depth, inputs(trial.rows * trial.depth));
        this.y = new FloatMatrix(trial.rows, trial.columns, inputs(trial.rows * trial.columns));
        float[] weights = weights(trial.columns * trial.depth);
        this.weight = new FloatMatrix(/* rows= */ trial.columns, /* columns= */ trial.depth, weights);
        FrozenMatrix.RowReader reader =
                (row, target, offset) -> System.arraycopy(weights, row * trial.depth, target, offset, trial.depth);
        this.frozen = new FrozenMatrix(weight.rows(), weight.columns(), reader);
        this.int8 = quantized(WeightFormat.INT8, reader);
        this.int4 = int4Weights();
        this.page = weights(trial.depth * PageKernel.COLUMNS);
        this.factors = weights(y.values().length);
    }

    private FrozenMatrix quantized(WeightFormat format, FrozenMatrix.RowReader reader) {
        ByteBuffer packed = ByteBuffer.allocateDirect((int) format.byteSize(trial.columns, trial.depth));
        format.quantize(trial.columns, trial.depth, reader, packed);
        return format.view(trial.columns, trial.depth, packed.flip());
    }

    /** Random codes and finite scales of both signs. The quantizer's tables would slow every start. */
    private FrozenMatrix int4Weights() {
        int[] words = new int[(int) WeightFormat.INT4.byteSize(trial.columns, trial.depth) / Integer.BYTES];
        for (int i = 0; i < words.length; i++) {
            boolean scales = i * Integer.BYTES % Int4Matrix.GROUP_BYTES < QuantizedMatrix.LINE;
            words[i] = scales ? (random.nextInt() & 0x81FF81FF) | 0x3C003C00 : random.nextInt();
        }
        ByteBuffer packed = ByteBuffer.allocateDirect(words.length * Integer.BYTES);
        packed.asIntBuffer().put(words);
        return WeightFormat.INT4.view(trial.columns, trial.depth, packed);
    }

    /** Small enough for the interpreter, with whole and partial tiles of each kind. */
    static Optional<String> atStart(Kernels kernels) {
        Trial[] trials = {
            new Trial(11, 17, 67, Values.ORDINARY, FrozenBlock.Format.BF16, 1),
            new Trial(2, 9, 24, Values.SUBNORMAL, FrozenBlock.Format.F16, 2),
            new Trial(1, 3, 129, Values.ORDINARY, FrozenBlock.Format.BF16, 3),
            new Trial(3, 1, 17, Values.SIGNED_ZEROS, FrozenBlock.Format.BF16, 4),
            new Trial(4, 2, 17, Values.EXTREME, FrozenBlock.Format.F32, 5),
            new Trial(1, 70, 2, Values.ORDINARY, FrozenBlock.Format.BF16, 6)
        };
        for (Trial trial : trials) {
            Optional<String> difference = new KernelComparison(trial).difference(kernels, ParallelLoop.SERIAL);
            if (difference.isPresent()) {
                return difference;
            }
        }
        return Optional.empty();
    }

    /** The name of the first operation whose results differ. */
    Optional<String> difference(Kernels kernels, ParallelLoop loop) {
        Map<String, float[]> actual = results(kernels, loop);
        for (var expected : results(ScalarKernels.INSTANCE, ParallelLoop.SERIAL).entrySet()) {
            if (!Arrays.equals(expected.getValue(), actual.get(expected.getKey()))) {
                return Optional.of(expected.getKey());
            }
        }
        return Optional.empty();
    }

    private Map<String, float[]> results(Kernels kernels, ParallelLoop loop) {
        var results = new Results(new LinkedHashMap<>());
        products(kernels, loop, results);
        functions(kernels, results);
        return results.byName;
    }

    private record Results(Map<String, float[]> byName) {
        /** Adds a result, which starts as a copy of {@code initial}. */
        FloatMatrix add(String name, FloatMatrix initial) {
            var copy = new FloatMatrix(
                    initial.rows(), initial.columns(), initial.values().clone());
            byName.put(name, copy.values());
            return copy;
        }
    }

    private void products(Kernels kernels, ParallelLoop loop, Results results) {
        kernels.operand(weight.view().transpose())
                .multiplyAdd(x.view(), results.add("a product", y).view(), loop);
        var byColumn = new MatrixView(x.values(), 0, trial.rows, trial.depth, 1, trial.rows);
        kernels.operand(new FloatMatrix(trial.depth, trial.columns, weight.values()).view())
                .multiplyAdd(byColumn, results.add("a transposed product", y).view(), loop);
        kernels.forward(frozen)
                .multiplyAdd(x.view(), results.add("a frozen product", y).view(), loop);
        kernels.backward(frozen)
                .multiplyAdd(
                        y.view(), results.add("a frozen product's gradient", x).view(), loop);
        kernels.project(x, frozen, results.add("a projection", y), loop);
        int8.project(kernels, x, results.add("an 8-bit product", y), loop);
        int4.project(kernels, x, results.add("a 4-bit product", y), loop);
        int padded = Gemm.ceilDiv(trial.rows, PageKernel.ROWS) * PageKernel.ROWS;
        float[] sums = Arrays.copyOf(y.values(), padded * PageKernel.COLUMNS);
        kernels.pageKernel()
                .multiplyRows(
                        trial.rows,
                        trial.depth,
                        Arrays.copyOf(x.values(), padded * trial.depth),
                        0,
                        trial.depth,
                        page,
                        0,
                        sums,
                        0,
                        PageKernel.COLUMNS);
        results.byName.put("attention", Arrays.copyOf(sums, trial.rows * PageKernel.COLUMNS));
    }

    private void functions(Kernels kernels, Results results) {
        float[] input = y.values();
        int to = input.length;
        int from = trial.depth % 3 % to;
        kernels.exp(results.add("exp", y).values(), from, to);
        results.byName.put("max", new float[] {kernels.max(input, from, to)});
        kernels.shiftAndScale(results.add("scaling", y).values(), from, to, input[0], 0.3f);
        kernels.softmax(results.add("softmax", y).view(), false, 0.3f);
        kernels.softmax(results.add("causal softmax", y).view(), trial.rows <= trial.columns, 9);
        float[] rectified = results.add("ReLU", y).values();
        kernels.relu(rectified);
        kernels.reluGradient(rectified, results.add("ReLU's gradient", y).values());
        kernels.gelu(
                input,
                results.add("GELU", y).values(),
                results.add("GELU's slope", y).values(),
                from,
                to);
        // Inference passes one array for the values and the slopes.
        float[] shared = results.add("GELU without its slope", y).values();
        kernels.gelu(input, shared, shared, from, to);
        kernels.swiGlu(input, factors, results.add("SwiGLU", y).values(), from, to);
        kernels.swiGluGradient(
                factors,
                input,
                results.add("the gate's gradient", y).values(),
                results.add("SwiGLU's gradient", y).values(),
                from,
                to);
    }

    private float[] inputs(int count) {
        float[] values = new float[count];
        for (int i = 0; i < count; i++) {
            float value = random.nextInt() * 0x1p-29f;
            values[i] = switch (trial.values) {
                case ORDINARY -> value;
                case SUBNORMAL -> value * 0x1p-129f;
                case SIGNED_ZEROS -> value < 3 ? -0f : 0f;
                case EXTREME ->
                    random.nextInt(count) < EXTREMES.length ? EXTREMES[random.nextInt(EXTREMES.length)] : 20 * value;
            };
        }
        return values;
    }

    /** Values that the format holds exactly, F16's subnormal ones included. */
    private float[] weights(int count) {
        float[] values = new float[count];
        for (int i = 0; i < count; i++) {
            int bits = random.nextInt();
            values[i] = switch (trial.format) {
                case BF16 -> (bits >> 24) * 0x1p-7f;
                case F16 -> (bits >> 20) * (bits % 4 == 0 ? 0x1p-24f : 0x1p-11f);
                case F32 -> bits * 0x1p-31f;
            };
        }
        return values;
    }
}
