package computer.autonet.ml.model.bert;

import static computer.autonet.ml.model.bert.EncoderWeights.KEY;
import static computer.autonet.ml.model.bert.EncoderWeights.QUERY;
import static computer.autonet.ml.model.bert.EncoderWeights.VALUE;

import computer.autonet.ml.model.LocalAttention;
import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The layers of ModernBERT (Warner et al., 2024): normalization first, rotary positions, local attention, gated GELU and no biases. */
final class ModernBertEncoder implements EncoderWeights.Holder {
    static final String FREQUENCIES = "rotary_emb.inv_freq";
    static final String GATE = "mlp.gate";
    static final String UP = "mlp.up";

    private static final String DOWN = "mlp.Wo";
    private static final String OUTPUT = "attn.Wo";
    private static final String EMBEDDING_NORM = "embeddings.norm.weight";
    private static final String ATTENTION_NORM = "attn_norm.weight";
    private static final String FEED_FORWARD_NORM = "mlp_norm.weight";
    private static final String FINAL_NORM = "final_norm.weight";

    private final EncoderWeights weights;
    private final EncoderShape shape;
    private final LocalAttention local;
    private final FloatMatrix zeroBias;

    /** The attention bias of a local layer. Its outermost offsets stand for all tokens outside the window. */
    private final FloatMatrix windowMask;

    ModernBertEncoder(EncoderWeights weights, LocalAttention local) {
        this.weights = weights;
        this.shape = weights.shape();
        this.local = local;
        this.zeroBias = FloatMatrix.zeros(1, shape.width());
        int offsets = 2 * local.window() + 1;
        this.windowMask = FloatMatrix.filled(shape.heads(), offsets, Float.NEGATIVE_INFINITY);
        for (int head = 0; head < shape.heads(); head++) {
            Arrays.fill(windowMask.values(), head * offsets + 1, (head + 1) * offsets - 1, 0);
        }
    }

    /** Adds the shapes of all frozen tensors but the word embeddings. */
    static void addTensors(EncoderShape shape, Map<String, int[]> tensors) {
        int width = shape.width();
        tensors.put(FREQUENCIES, new int[] {width / shape.heads()});
        for (int i = 0; i < shape.layers(); i++) {
            String layer = EncoderShape.layer(i);
            tensors.put(i == 0 ? EMBEDDING_NORM : layer + ATTENTION_NORM, new int[] {width});
            for (String module : List.of(QUERY, KEY, VALUE, OUTPUT)) {
                tensors.put(layer + module + ".weight", new int[] {width, width});
            }
            tensors.put(layer + FEED_FORWARD_NORM, new int[] {width});
            for (String module : List.of(GATE, UP)) {
                tensors.put(layer + module + ".weight", new int[] {shape.intermediate(), width});
            }
            tensors.put(layer + DOWN + ".weight", new int[] {width, shape.intermediate()});
        }
        tensors.put(FINAL_NORM, new int[] {width});
    }

    @Override
    public EncoderWeights weights() {
        return weights;
    }

    @Override
    public <T> T states(Ops<T> ops, Function<String, T> adapters, PackedSequences batch) {
        var angles = local.angles(
                batch.positions(), weights.frozen().get(FREQUENCIES).values());
        T x = normalize(ops, EMBEDDING_NORM, ops.constant(weights.words(batch.tokens())));
        for (int i = 0; i < shape.layers(); i++) {
            String layer = EncoderShape.layer(i);
            T input = i == 0 ? x : normalize(ops, layer + ATTENTION_NORM, x);
            T queries = ops.decoder().rotate(weights.adapted(ops, adapters, layer + QUERY, input), angles.apply(i));
            T keys = ops.decoder().rotate(weights.linear(ops, layer + KEY, input), angles.apply(i));
            T values = weights.adapted(ops, adapters, layer + VALUE, input);
            T mixed = ops.attention(
                    queries, keys, values, shape.heads(), batch.lengths(), local.includes(i) ? windowMask : null);
            x = ops.add(x, weights.linear(ops, layer + OUTPUT, mixed), 1);
            x = ops.add(x, feedForward(ops, layer, normalize(ops, layer + FEED_FORWARD_NORM, x)), 1);
        }
        return normalize(ops, FINAL_NORM, x);
    }

    private <T> T feedForward(Ops<T> ops, String layer, T x) {
        T gate = ops.gelu(weights.linear(ops, layer + GATE, x));
        return weights.linear(ops, layer + DOWN, ops.decoder().multiply(gate, weights.linear(ops, layer + UP, x)));
    }

    private <T> T normalize(Ops<T> ops, String gain, T x) {
        return ops.layerNorm(x, weights.tensor(ops, gain), ops.frozen(zeroBias), shape.epsilon());
    }
}
