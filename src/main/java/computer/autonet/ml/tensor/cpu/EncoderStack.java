package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.kernel.NativeKernels;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The frozen layers of a BERT encoder, for inference on the native kernels. It gives the bits of the same layers in {@link Ops}, but
 * takes a block of tokens through half a layer while it is in the cache, and allocates only its result. Thread-safe.
 *
 * @param attentionBias as in {@link Ops#attention}
 */
public record EncoderStack(
        Norm embeddingNorm,
        List<Layer> layers,
        int heads,
        float epsilon,
        @Nullable FloatMatrix attentionBias) {
    /** The parameters of a layer normalization. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Norm(float[] gain, float[] bias) {}

    /** Attention with its output projection, and a feed-forward network with GELU. Each is followed by a residual sum and a norm. */
    public record Layer(
            EncoderLinear query,
            EncoderLinear key,
            EncoderLinear value,
            EncoderLinear output,
            Norm attentionNorm,
            EncoderLinear up,
            EncoderLinear down,
            Norm outputNorm) {}

    /** Checks all shapes, because the native code does not. */
    public EncoderStack {
        int width = embeddingNorm.gain.length;
        require(width % heads == 0 && fits(embeddingNorm, width));
        require(attentionBias == null || (attentionBias.rows() == heads && attentionBias.columns() % 2 == 1));
        layers = List.copyOf(layers);
        require(!layers.isEmpty());
        for (Layer layer : layers) {
            for (EncoderLinear square : List.of(layer.query, layer.key, layer.value, layer.output)) {
                require(square.inputs == width
                        && square.outputs == width
                        && square.getClass() == layer.query.getClass());
            }
            require(layer.up.inputs == width && layer.down.inputs == layer.up.outputs && layer.down.outputs == width);
            require(fits(layer.attentionNorm, width) && fits(layer.outputNorm, width));
        }
    }

    private static boolean fits(Norm norm, int width) {
        return norm.gain.length == width && norm.bias.length == width;
    }

    private static void require(boolean consistent) {
        if (!consistent) {
            throw new IllegalArgumentException("the shapes of an encoder's tensors do not fit together");
        }
    }

    /** Whether the pass is on the native kernels, and their encoder has given the bits of the scalar ones. */
    public static boolean runsOn(Ops<?> ops) {
        return ops instanceof CpuOps && tape(ops).kernels() instanceof NativeKernels && EncoderComparison.passed();
    }

    static Tape tape(Ops<?> ops) {
        return ((CpuDecoderOps) ((CpuOps) ops).decoder()).tape();
    }

    int width() {
        return embeddingNorm.gain.length;
    }

    /**
     * The states of all tokens, or of the first of each sequence. {@link #runsOn} must hold for the pass.
     *
     * @param embeddings one row for each token, before their normalization; they may be overwritten
     */
    public FloatMatrix states(Ops<?> ops, FloatMatrix embeddings, int[] lengths, boolean firstOnly) {
        require(embeddings.columns() == width()
                && Arrays.stream(lengths).allMatch(length -> length > 0)
                && Arrays.stream(lengths).asLongStream().sum() == embeddings.rows());
        try (var pass = new EncoderPass(this, lengths, tape(ops).loop())) {
            return pass.states(embeddings, firstOnly);
        }
    }
}
