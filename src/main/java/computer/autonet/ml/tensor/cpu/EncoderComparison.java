package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.EncoderStack.Layer;
import computer.autonet.ml.tensor.cpu.EncoderStack.Norm;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the bits of a seeded {@link EncoderStack} with those of its layers on the scalar kernels. All NaNs count as equal. */
final class EncoderComparison {
    /** The shape of an encoder and its input. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Trial(int layers, int heads, int headSize, int hidden, int[] lengths, boolean rounded, boolean biased) {}

    /** Runs when the native encoder is first needed. The trials are small enough for the interpreter. */
    private static final class AtFirstUse {
        static final boolean PASSED = agree(new Trial(1, 1, 11, 5, new int[] {9, 58}, false, false))
                && agree(new Trial(1, 2, 3, 11, new int[] {50, 3}, true, true));

        private static boolean agree(Trial trial) {
            var comparison = new EncoderComparison(trial, 1);
            try {
                return Arrays.equals(comparison.byOperators(CpuOps.scalar()), comparison.inBlocks(1, false));
            } catch (UnsatisfiedLinkError e) {
                return false;
            }
        }
    }

    private final Trial trial;
    private final SplittableRandom random;
    private final int width;
    private final Map<EncoderLinear, FloatMatrix> weights = new HashMap<>();
    private final EncoderStack stack;
    final FloatMatrix embeddings;

    EncoderComparison(Trial trial, long seed) {
        this.trial = trial;
        random = new SplittableRandom(seed);
        width = trial.heads * trial.headSize;
        stack = new EncoderStack(
                norm(),
                Stream.generate(this::layer).limit(trial.layers).toList(),
                trial.heads,
                1e-5f,
                trial.biased ? uniform(trial.heads, 9, 2) : null);
        embeddings = uniform(IntStream.of(trial.lengths).sum(), width, 1);
    }

    /** The native library must be loaded. */
    static boolean passed() {
        return AtFirstUse.PASSED;
    }

    private Layer layer() {
        return new Layer(
                linear(width, width),
                linear(width, width),
                linear(width, width),
                linear(width, width),
                norm(),
                linear(trial.hidden, width),
                linear(width, trial.hidden),
                norm());
    }

    private FloatMatrix uniform(int rows, int columns, double bound) {
        return FloatMatrix.uniform(rows, columns, bound, random);
    }

    private EncoderLinear linear(int outputs, int inputs) {
        FloatMatrix weight = uniform(outputs, inputs, 3 / Math.sqrt(inputs));
        float[] bias = uniform(1, outputs, 1).values();
        EncoderLinear layer = trial.rounded ? new RoundedLinear(weight, bias) : EncoderLinear.exact(weight, bias);
        weights.put(layer, weight);
        return layer;
    }

    private CpuTensor apply(CpuOps ops, EncoderLinear layer, CpuTensor x) {
        return layer instanceof RoundedLinear rounded
                ? rounded.apply(ops, x)
                : ops.linear(x, ops.frozen(Objects.requireNonNull(weights.get(layer))), row(ops, layer.bias));
    }

    private static CpuTensor row(CpuOps ops, float[] values) {
        return ops.constant(new FloatMatrix(1, values.length, values));
    }

    private Norm norm() {
        return new Norm(uniform(1, width, 2).values(), uniform(1, width, 1).values());
    }

    float[] inBlocks(int threads, boolean firstOnly) {
        var copy = new FloatMatrix(embeddings.rows(), width, embeddings.values().clone());
        return stack.states(new CpuOps(ScalarKernels.INSTANCE, threads), copy, trial.lengths, firstOnly)
                .values();
    }

    float[] byOperators(CpuOps ops) {
        CpuTensor x = normalize(ops, stack.embeddingNorm(), ops.constant(embeddings));
        for (Layer layer : stack.layers()) {
            CpuTensor mixed = ops.attention(
                    apply(ops, layer.query(), x),
                    apply(ops, layer.key(), x),
                    apply(ops, layer.value(), x),
                    trial.heads,
                    trial.lengths,
                    stack.attentionBias());
            x = normalize(ops, layer.attentionNorm(), ops.add(apply(ops, layer.output(), mixed), x, 1));
            CpuTensor hidden = ops.gelu(apply(ops, layer.up(), x));
            x = normalize(ops, layer.outputNorm(), ops.add(apply(ops, layer.down(), hidden), x, 1));
        }
        return x.values();
    }

    private CpuTensor normalize(CpuOps ops, Norm norm, CpuTensor x) {
        return ops.layerNorm(x, row(ops, norm.gain()), row(ops, norm.bias()), stack.epsilon());
    }
}
