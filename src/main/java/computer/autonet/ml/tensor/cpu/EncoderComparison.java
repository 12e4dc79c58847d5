package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.Activation;
import computer.autonet.ml.tensor.EncoderLayers;
import computer.autonet.ml.tensor.EncoderLayers.Layer;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.TransformerOps;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the bits of a seeded {@link EncoderPass} with those of its layers on the scalar kernels. All NaNs count as equal. */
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
    private final EncoderLayers stack;
    final FloatMatrix embeddings;

    EncoderComparison(Trial trial, long seed) {
        this.trial = trial;
        random = new SplittableRandom(seed);
        width = trial.heads * trial.headSize;
        stack = new EncoderLayers(
                norm(),
                Stream.generate(this::layer).limit(trial.layers).toList(),
                trial.heads,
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

    private Linear linear(int outputs, int inputs) {
        FloatMatrix weight = uniform(outputs, inputs, 3 / Math.sqrt(inputs));
        return new Linear(
                trial.rounded ? FrozenMatrix.rounded(weight) : FrozenMatrix.of(weight),
                uniform(1, outputs, 1).values());
    }

    private Norm norm() {
        return new Norm(uniform(1, width, 2).values(), uniform(1, width, 1).values(), 1e-5f);
    }

    float[] inBlocks(int threads, boolean firstOnly) {
        var copy = new FloatMatrix(embeddings.rows(), width, embeddings.values().clone());
        return EncoderPass.states(stack, copy, trial.lengths, firstOnly, new ParallelLoop(threads))
                .values();
    }

    float[] byOperators(CpuOps ops) {
        TransformerOps<CpuTensor> steps = ops.transformer();
        CpuTensor x = steps.normalize(ops.constant(embeddings), stack.embeddingNorm());
        for (Layer layer : stack.layers()) {
            List<CpuTensor> parts = steps.projectAll(x, null, List.of(layer.query(), layer.key(), layer.value()));
            CpuTensor mixed = ops.attention(
                    parts.get(0), parts.get(1), parts.get(2), trial.heads, trial.lengths, stack.attentionBias());
            x = steps.projectAddedNormalized(mixed, layer.output(), x, layer.attentionNorm());
            CpuTensor hidden = steps.projectActivated(x, null, layer.up(), Activation.GELU);
            x = steps.projectAddedNormalized(hidden, layer.down(), x, layer.outputNorm());
        }
        return x.values();
    }
}
