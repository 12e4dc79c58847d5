package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/** The layers of BERT (Devlin et al., 2019). */
record BertEncoder(EncoderWeights weights) implements TextBackbone.Layers {
    @Override
    public void addAdapters(ParameterLayout layout) {
        weights.addAdapters(layout);
    }

    @Override
    public <T> T states(Ops<T> ops, Function<String, T> adapters, PackedSequences batch) {
        float[] type = weights.frozen().get(EncoderShape.TOKEN_TYPE).values();
        return states(ops, adapters, batch, token -> type, UnaryOperator.identity());
    }

    /**
     * The states of some tokens.
     *
     * @param types the type embedding of each token in the batch
     * @param wanted selects rows after the last attention, from where no token affects another
     */
    <T> T states(
            Ops<T> ops,
            Function<String, T> adapters,
            PackedSequences batch,
            IntFunction<float[]> types,
            UnaryOperator<T> wanted) {
        EncoderShape shape = weights.shape();
        T x = normalize(ops, "embeddings", ops.constant(embed(batch, types)));
        FloatMatrix bias = shape.relativePositions()
                ? RelativePositions.byOffset(weights.frozen().get(RelativePositions.TENSOR))
                : null;
        for (int i = 0; i < shape.layers(); i++) {
            String layer = EncoderShape.layer(i);
            T queries = weights.adapted(ops, adapters, layer + EncoderWeights.QUERY, x);
            T keys = weights.linear(ops, layer + EncoderWeights.KEY, x);
            T values = weights.adapted(ops, adapters, layer + EncoderWeights.VALUE, x);
            T mixed = ops.attention(queries, keys, values, shape.heads(), batch.lengths(), bias);
            if (i == shape.layers() - 1) {
                mixed = wanted.apply(mixed);
                x = wanted.apply(x);
            }
            x = residual(ops, layer + "attention.output", mixed, x);
            x = residual(ops, layer + "output", ops.gelu(weights.linear(ops, layer + "intermediate.dense", x)), x);
        }
        return x;
    }

    private FloatMatrix embed(PackedSequences batch, IntFunction<float[]> types) {
        float[] positions = weights.frozen().get(EncoderShape.POSITIONS).values();
        FloatMatrix rows = weights.words(batch.tokens());
        float[] sums = rows.values();
        int next = 0;
        for (int token = 0; token < batch.tokens().length; token++) {
            float[] type = types.apply(token);
            int position = batch.positions()[token];
            for (int j = 0; j < type.length; j++, next++) {
                sums[next] = sums[next] + type[j] + positions[position * type.length + j];
            }
        }
        return rows;
    }

    private <T> T residual(Ops<T> ops, String block, T branch, T input) {
        return normalize(ops, block, ops.add(weights.linear(ops, block + ".dense", branch), input, 1));
    }

    private <T> T normalize(Ops<T> ops, String block, T x) {
        return ops.layerNorm(
                x,
                weights.tensor(ops, block + ".LayerNorm.weight"),
                weights.tensor(ops, block + ".LayerNorm.bias"),
                weights.shape().epsilon());
    }
}
