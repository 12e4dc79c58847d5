package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.cpu.CachedAttention;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The steps in which transformers with frozen weights are written. Each default is the step's definition, in smaller operators or on
 * the host. A back end may override any of them with fewer launches and transfers and the same bits, and declines a case by calling
 * the default. In a pass with gradients, the order of the defaults' operators is part of the result.
 *
 * @param <T> the back end's tensor
 */
public interface TransformerOps<T> {
    /**
     * The attention heads of a layer.
     *
     * @param queries the number of heads of queries, and {@code keys} that of keys
     * @param queryNorm an RMS norm for each head, like {@code keyNorm}
     */
    record Heads(
            int size,
            int queries,
            int keys,
            @Nullable Norm queryNorm,
            @Nullable Norm keyNorm) {}

    /** The pass that these steps belong to. */
    Ops<T> ops();

    /**
     * Applies one layer. Afterwards the model reads neither {@code x} nor anything that the layer computed but its result, so a pass
     * without gradients can free them. Constants stay usable. Layers are not nested.
     */
    default T layer(T x, UnaryOperator<T> layer) {
        return layer.apply(x);
    }

    /** The first term times {@code scale}, plus each of the others in order. All have the same shape. */
    default T embed(List<TableLookup> terms, float scale) {
        return ops().constant(TableLookup.sum(terms, scale));
    }

    default T normalize(T x, Norm norm) {
        float[] bias = norm.bias();
        return bias == null
                ? ops().decoder().rmsNorm(x, norm.gain(), norm.epsilon())
                : ops().layerNorm(x, row(norm.gain()), row(bias), norm.epsilon());
    }

    /** Several projections of one input, which is normalized first if there is a norm. Their weights may differ in format. */
    default List<T> projectAll(T x, @Nullable Norm norm, List<Linear> linears) {
        T input = norm == null ? x : normalize(x, norm);
        return linears.stream().map(linear -> project(input, linear)).toList();
    }

    /** The activation of one such projection. */
    default T projectActivated(T x, @Nullable Norm norm, Linear linear, Activation activation) {
        return activation.apply(ops(), projectAll(x, norm, List.of(linear)).get(0));
    }

    /** {@link Activation#gate} of two such projections. */
    default T projectGated(T x, Norm norm, Linear gate, Linear up, Activation activation) {
        List<T> both = projectAll(x, norm, List.of(gate, up));
        return activation.gate(ops(), both.get(0), both.get(1));
    }

    /** Adds a finished projection to {@code residual}. */
    default T projectAdded(T x, Linear linear, T residual) {
        return ops().add(residual, project(x, linear), 1);
    }

    /** The same sum, normalized. */
    default T projectAddedNormalized(T x, Linear linear, T residual, Norm norm) {
        return normalize(ops().add(project(x, linear), residual, 1), norm);
    }

    /** The queries and the keys, with each head normalized and then rotated, as far as norms and angles are given. */
    default List<T> positionHeads(T queries, T keys, Heads heads, @Nullable RotaryAngles angles) {
        return List.of(
                position(queries, heads.size(), heads.queries(), heads.queryNorm(), angles),
                position(keys, heads.size(), heads.keys(), heads.keyNorm(), angles));
    }

    /**
     * Stores a layer's keys and values in the step's pages, and attends to those. Each row has the bits of {@link
     * DecoderOps#causalAttention} over its whole sequence (LLAMA-05). The default needs {@link HeapPages}.
     */
    default T cachedAttention(CacheStep step, int layer, int window, T queries, T keys, T values) {
        return ops().constant(new CachedAttention(step)
                .attend(layer, window, ops().values(queries), ops().values(keys), ops().values(values)));
    }

    /** Reads each row of logits: only its best token where {@code greedy} is set, and otherwise all of it. */
    default List<NextToken> nextTokens(T logits, boolean[] greedy) {
        return NextToken.of(ops().values(logits), greedy, ParallelLoop.SERIAL);
    }

    /**
     * All layers of a BERT encoder at once, without gradients; empty if the model should run them step by step.
     *
     * @param embeddings one row for each token, before their normalization; overwritten unless the result is empty
     * @param firstOnly whether only the state of each sequence's first token is wanted
     */
    default Optional<T> encoder(EncoderLayers layers, T embeddings, int[] lengths, boolean firstOnly) {
        return Optional.empty();
    }

    private T project(T x, Linear linear) {
        return ops().decoder().project(x, linear.weight(), linear.bias());
    }

    private T position(T x, int headSize, int heads, @Nullable Norm norm, @Nullable RotaryAngles angles) {
        T normalized = norm == null ? x : ops().reshape(normalize(ops().reshape(x, headSize), norm), heads * headSize);
        return angles == null ? normalized : ops().decoder().rotate(normalized, angles);
    }

    private T row(float[] values) {
        return ops().frozen(new FloatMatrix(1, values.length, values));
    }
}
