package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.List;
import java.util.function.Function;

/**
 * A backbone with its pooling (KERNEL-12). Sequences are not padded, so an embedding does not depend on the rest of its batch.
 *
 * @param loraRank 0 for none
 * @param gain scales a normalized embedding to {@link #LENGTH}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PooledEncoder(TextBackbone backbone, TextBackbone.Layers layers, int loraRank, Pooling pooling, float[] gain) {
    /** The head's learning rate and penalty suit embeddings of about this length. Those of newer backbones are several times as long. */
    static final float LENGTH = 8;

    private static final float EPSILON = 1e-12f;

    PooledEncoder(TextBackbone backbone, FrozenWeights frozen, int loraRank, Pooling pooling) {
        this(backbone, backbone.declare(frozen, loraRank), loraRank, pooling);
    }

    PooledEncoder(TextBackbone backbone, TextBackbone.Layers layers, int loraRank, Pooling pooling) {
        this(
                backbone,
                layers,
                loraRank,
                pooling,
                FloatMatrix.filled(1, backbone.width(), (float) (LENGTH / Math.sqrt(backbone.width())))
                        .values());
    }

    /** One embedding per sequence of token ids. */
    <T> T encode(Ops<T> ops, Function<String, T> adapters, List<int[]> sequences) {
        T pooled = pool(ops, adapters, sequences);
        return Backbones.isClassic(backbone) ? pooled : ops.decoder().rmsNorm(pooled, gain, EPSILON);
    }

    /** The same with the lengths that the backbone gives. */
    <T> T pool(Ops<T> ops, Function<String, T> adapters, List<int[]> sequences) {
        PackedSequences batch = PackedSequences.of(sequences);
        return pooling.apply(ops, layers.states(ops, adapters, batch), batch.lengths());
    }
}
