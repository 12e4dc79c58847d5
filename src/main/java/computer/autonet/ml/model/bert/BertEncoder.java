package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.EncoderStack;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The layers of BERT (Devlin et al., 2019). */
record BertEncoder(EncoderWeights weights) implements EncoderWeights.Holder {
    @Override
    public <T> T states(Ops<T> ops, Function<String, T> adapters, PackedSequences batch) {
        float[] type = weights.frozen().get(EncoderShape.TOKEN_TYPE).values();
        return states(ops, adapters, batch, token -> type, false);
    }

    /**
     * The states of all tokens, or of the first of each sequence.
     *
     * @param types the type embedding of each token in the batch
     * @param firstOnly spares the last layer the work for other tokens, except for their keys and values
     */
    <T> T states(
            Ops<T> ops,
            Function<String, T> adapters,
            PackedSequences batch,
            IntFunction<float[]> types,
            boolean firstOnly) {
        EncoderShape shape = weights.shape();
        FloatMatrix bias = shape.relativePositions()
                ? RelativePositions.byOffset(weights.frozen().get(RelativePositions.TENSOR))
                : null;
        if (weights.loraRank() == 0 && EncoderStack.runsOn(ops)) {
            return ops.constant(stack(bias).states(ops, embed(batch, types), batch.lengths(), firstOnly));
        }
        T x = normalize(ops, "embeddings", ops.constant(embed(batch, types)));
        for (int i = 0; i < shape.layers(); i++) {
            String layer = EncoderShape.layer(i);
            boolean narrows = firstOnly && i == shape.layers() - 1;
            T wanted = narrows ? Pooling.CLS.apply(ops, x, batch.lengths()) : x;
            T queries = weights.adapted(ops, adapters, layer + EncoderWeights.QUERY, wanted);
            T keys = weights.linear(ops, layer + EncoderWeights.KEY, x);
            T values = weights.adapted(ops, adapters, layer + EncoderWeights.VALUE, x);
            T mixed = ops.attention(
                    narrows ? ops.selectRows(queries, firstRows(batch)) : queries,
                    keys,
                    values,
                    shape.heads(),
                    batch.lengths(),
                    bias);
            x = residual(
                    ops,
                    layer + "attention.output",
                    narrows ? Pooling.CLS.apply(ops, mixed, batch.lengths()) : mixed,
                    wanted);
            x = residual(ops, layer + "output", ops.gelu(weights.linear(ops, layer + "intermediate.dense", x)), x);
        }
        return x;
    }

    /** The same layers for the native kernels. */
    private EncoderStack stack(@Nullable FloatMatrix bias) {
        EncoderShape shape = weights.shape();
        List<EncoderStack.Layer> layers = IntStream.range(0, shape.layers())
                .mapToObj(EncoderShape::layer)
                .map(layer -> new EncoderStack.Layer(
                        weights.module(layer + EncoderWeights.QUERY),
                        weights.module(layer + EncoderWeights.KEY),
                        weights.module(layer + EncoderWeights.VALUE),
                        weights.module(layer + "attention.output.dense"),
                        norm(layer + "attention.output"),
                        weights.module(layer + "intermediate.dense"),
                        weights.module(layer + "output.dense"),
                        norm(layer + "output")))
                .toList();
        return new EncoderStack(norm("embeddings"), layers, shape.heads(), shape.epsilon(), bias);
    }

    private EncoderStack.Norm norm(String block) {
        return new EncoderStack.Norm(
                weights.values(block + ".LayerNorm.weight"), weights.values(block + ".LayerNorm.bias"));
    }

    /** The number of its sequence for each first token, and -1, which selects zeros, for the others. */
    private static int[] firstRows(PackedSequences batch) {
        int[] rows = new int[batch.positions().length];
        for (int token = 0, sequence = 0; token < rows.length; token++) {
            rows[token] = batch.positions()[token] == 0 ? sequence++ : -1;
        }
        return rows;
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
