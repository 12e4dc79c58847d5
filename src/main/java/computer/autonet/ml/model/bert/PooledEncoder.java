package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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
        return encode(ops, adapters, PackedSequences.of(sequences));
    }

    private <T> T encode(Ops<T> ops, Function<String, T> adapters, PackedSequences batch) {
        T pooled = pool(ops, adapters, batch);
        return Backbones.isClassic(backbone) ? pooled : ops.decoder().rmsNorm(pooled, gain, EPSILON);
    }

    private <T> T pool(Ops<T> ops, Function<String, T> adapters, PackedSequences batch) {
        return pooling.apply(ops, layers.states(ops, adapters, batch), batch.lengths());
    }

    /**
     * The embeddings of any number of sequences, in passes without gradients.
     *
     * @param scaled false for the lengths that the backbone gives
     * @param beforePass may throw to cancel the rest; like {@code finish}, which gets each embedding, it is called on any thread
     */
    List<float[]> embed(
            Backend backend,
            Function<String, FloatMatrix> adapters,
            List<int[]> sequences,
            boolean scaled,
            Runnable beforePass,
            UnaryOperator<float[]> finish) {
        int width = backbone.width();
        float[][] embeddings = new float[sequences.size()][];
        new SequencePasses(backend)
                .run(sequences.stream().mapToInt(ids -> ids.length).toArray(), (own, part) -> {
                    beforePass.run();
                    PackedSequences batch = PackedSequences.of(
                            Arrays.stream(part).mapToObj(sequences::get).toList());
                    float[] rows = own.infer(ops -> values(ops, adapters, batch, scaled));
                    for (int i = 0; i < part.length; i++) {
                        embeddings[part[i]] = finish.apply(Arrays.copyOfRange(rows, i * width, (i + 1) * width));
                    }
                });
        return List.of(embeddings);
    }

    private <T> float[] values(
            Ops<T> ops, Function<String, FloatMatrix> adapters, PackedSequences batch, boolean scaled) {
        Function<String, T> frozen = adapters.andThen(ops::frozen);
        return ops.values(scaled ? encode(ops, frozen, batch) : pool(ops, frozen, batch));
    }
}
