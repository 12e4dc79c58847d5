package computer.autonet.ml.tensor;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The frozen layers of a BERT encoder.
 *
 * @param attentionBias as in {@link Ops#attention}
 */
public record EncoderLayers(
        Norm embeddingNorm,
        List<Layer> layers,
        int heads,
        @Nullable FloatMatrix attentionBias) {
    /** Attention with its output projection, and a feed-forward network with GELU. Each is followed by a residual sum and a norm. */
    public record Layer(
            Linear query,
            Linear key,
            Linear value,
            Linear output,
            Norm attentionNorm,
            Linear up,
            Linear down,
            Norm outputNorm) {}

    /** Checks all shapes, because native code does not. */
    public EncoderLayers {
        int width = embeddingNorm.gain().length;
        require(width % heads == 0 && fits(embeddingNorm, width));
        require(attentionBias == null || (attentionBias.rows() == heads && attentionBias.columns() % 2 == 1));
        layers = List.copyOf(layers);
        require(!layers.isEmpty());
        for (Layer layer : layers) {
            for (Linear square : List.of(layer.query, layer.key, layer.value, layer.output)) {
                require(square.inputs() == width
                        && square.outputs() == width
                        && square.weight().format() == layer.query.weight().format());
            }
            require(layer.up.inputs() == width
                    && layer.down.inputs() == layer.up.outputs()
                    && layer.down.outputs() == width);
            require(fits(layer.attentionNorm, width) && fits(layer.outputNorm, width));
        }
    }

    private static boolean fits(Norm norm, int width) {
        float[] bias = norm.bias();
        return norm.gain().length == width && bias != null && bias.length == width;
    }

    private static void require(boolean consistent) {
        if (!consistent) {
            throw new IllegalArgumentException("the shapes of an encoder's tensors do not fit together");
        }
    }

    public int width() {
        return embeddingNorm.gain().length;
    }

    /** Throws unless the embeddings have one row for each token of these sequences. */
    public void requireInput(FloatMatrix embeddings, int[] lengths) {
        require(embeddings.columns() == width()
                && Arrays.stream(lengths).allMatch(length -> length > 0)
                && Arrays.stream(lengths).asLongStream().sum() == embeddings.rows());
    }
}
