package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The BERT encoder (Devlin et al., 2019) with pooling, and optionally LoRA (Hu et al., 2022) on its query and value
 * projections. Sequences are not padded, so an embedding does not depend on the rest of its batch.
 *
 * @param loraRank 0 for none
 */
record BertEncoder(EncoderShape shape, FrozenWeights frozen, int loraRank, Pooling pooling) {
    private static final String QUERY = "attention.self.query";
    private static final String VALUE = "attention.self.value";

    /** LoRA's alpha divided by its rank. */
    private static final float LORA_SCALE = 2;

    void addAdapters(ParameterLayout layout) {
        for (int i = 0; loraRank > 0 && i < shape.layers(); i++) {
            for (String projection : List.of(QUERY, VALUE)) {
                String name = EncoderShape.layer(i) + projection;
                layout.addUnpenalized(name + ".lora_A.weight", 1.0 / 3, loraRank, shape.width());
                layout.addUnpenalized(name + ".lora_B.weight", 0, shape.width(), loraRank);
            }
        }
    }

    /** One embedding per sequence of token ids. */
    <T> T encode(Ops<T> ops, Function<String, T> adapters, List<int[]> sequences) {
        int[] lengths = sequences.stream().mapToInt(ids -> ids.length).toArray();
        T x = normalize(
                ops,
                "embeddings",
                ops.constant(embed(sequences, Arrays.stream(lengths).sum())));
        FloatMatrix bias =
                shape.relativePositions() ? RelativePositions.byOffset(frozen.get(RelativePositions.TENSOR)) : null;
        for (int i = 0; i < shape.layers(); i++) {
            String layer = EncoderShape.layer(i);
            T queries = adapted(ops, adapters, layer + QUERY, x);
            T keys = linear(ops, layer + "attention.self.key", x);
            T values = adapted(ops, adapters, layer + VALUE, x);
            x = residual(
                    ops,
                    layer + "attention.output",
                    ops.attention(queries, keys, values, shape.heads(), lengths, bias),
                    x);
            x = residual(ops, layer + "output", ops.gelu(linear(ops, layer + "intermediate.dense", x)), x);
        }
        return pooling.apply(ops, x, lengths);
    }

    private FloatMatrix embed(List<int[]> sequences, int tokens) {
        int width = shape.width();
        float[] positions = frozen.get(EncoderShape.POSITIONS).values();
        float[] type = frozen.get(EncoderShape.TOKEN_TYPE).values();
        FloatMatrix rows = FloatMatrix.zeros(tokens, width);
        int next = 0;
        for (int[] ids : sequences) {
            for (int position = 0; position < ids.length; position++) {
                float[] words = frozen.get(EncoderShape.WORDS + "." + ids[position] / shape.wordsPerPart())
                        .values();
                int word = ids[position] % shape.wordsPerPart() * width;
                for (int j = 0; j < width; j++) {
                    rows.values()[next++] = words[word + j] + type[j] + positions[position * width + j];
                }
            }
        }
        return rows;
    }

    private <T> T adapted(Ops<T> ops, Function<String, T> adapters, String name, T x) {
        T base = linear(ops, name, x);
        if (loraRank == 0) {
            return base;
        }
        T reduced = ops.linear(x, adapters.apply(name + ".lora_A.weight"), null);
        return ops.add(base, ops.linear(reduced, adapters.apply(name + ".lora_B.weight"), null), LORA_SCALE);
    }

    private <T> T residual(Ops<T> ops, String block, T branch, T input) {
        return normalize(ops, block, ops.add(linear(ops, block + ".dense", branch), input, 1));
    }

    private <T> T linear(Ops<T> ops, String name, T x) {
        return NeuralNetwork.linear(ops, tensor -> ops.frozen(frozen.get(tensor)), name, x);
    }

    private <T> T normalize(Ops<T> ops, String block, T x) {
        return ops.layerNorm(
                x,
                ops.frozen(frozen.get(block + ".LayerNorm.weight")),
                ops.frozen(frozen.get(block + ".LayerNorm.bias")),
                shape.epsilon());
    }
}
