package computer.autonet.ml.model.bert;

import static computer.autonet.ml.model.bert.EncoderWeights.KEY;
import static computer.autonet.ml.model.bert.EncoderWeights.QUERY;
import static computer.autonet.ml.model.bert.EncoderWeights.VALUE;

import computer.autonet.ml.model.LocalAttention;
import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.tensor.Activation;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RotaryAngles;
import computer.autonet.ml.tensor.TransformerOps;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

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
    private final float[] zeroBias;
    private @Nullable Function<int[], IntFunction<RotaryAngles>> rotation;

    /** The attention bias of a local layer. Its outermost offsets stand for all tokens outside the window. */
    private final FloatMatrix windowMask;

    ModernBertEncoder(EncoderWeights weights, LocalAttention local) {
        this.weights = weights;
        this.shape = weights.shape();
        this.local = local;
        this.zeroBias = new float[shape.width()];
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
        TransformerOps<T> steps = ops.transformer();
        IntFunction<RotaryAngles> angles = rotation().apply(batch.positions());
        T x = steps.normalize(steps.embed(List.of(weights.words(batch.tokens())), 1), norm(EMBEDDING_NORM));
        for (int i = 0; i < shape.layers(); i++) {
            int index = i;
            x = steps.layer(x, input -> layer(ops, adapters, index, angles.apply(index), batch.lengths(), input));
        }
        return steps.normalize(x, norm(FINAL_NORM));
    }

    private synchronized Function<int[], IntFunction<RotaryAngles>> rotation() {
        if (rotation == null) {
            rotation = local.rotation(weights.values(FREQUENCIES));
        }
        return rotation;
    }

    private <T> T layer(Ops<T> ops, Function<String, T> adapters, int index, RotaryAngles angles, int[] lengths, T x) {
        TransformerOps<T> steps = ops.transformer();
        String layer = EncoderShape.layer(index);
        List<T> parts = weights.project(
                ops, adapters, layer, x, index == 0 ? null : norm(layer + ATTENTION_NORM), QUERY, KEY, VALUE);
        var heads = new TransformerOps.Heads(shape.width() / shape.heads(), shape.heads(), shape.heads(), null, null);
        List<T> rotated = steps.positionHeads(parts.get(0), parts.get(1), heads, angles);
        T mixed = ops.attention(
                rotated.get(0),
                rotated.get(1),
                parts.get(2),
                shape.heads(),
                lengths,
                local.includes(index) ? windowMask : null);
        T attended = steps.projectAdded(mixed, weights.linear(layer + OUTPUT), x);
        T hidden = steps.projectGated(
                attended,
                norm(layer + FEED_FORWARD_NORM),
                weights.linear(layer + GATE),
                weights.linear(layer + UP),
                Activation.GELU);
        return steps.projectAdded(hidden, weights.linear(layer + DOWN), attended);
    }

    private Norm norm(String gain) {
        return new Norm(weights.values(gain), zeroBias, shape.epsilon());
    }
}
