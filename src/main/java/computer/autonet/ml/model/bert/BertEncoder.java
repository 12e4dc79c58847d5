package computer.autonet.ml.model.bert;

import static computer.autonet.ml.model.bert.EncoderWeights.KEY;
import static computer.autonet.ml.model.bert.EncoderWeights.QUERY;
import static computer.autonet.ml.model.bert.EncoderWeights.VALUE;

import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.tensor.Activation;
import computer.autonet.ml.tensor.EncoderLayers;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.TableLookup;
import computer.autonet.ml.tensor.TransformerOps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The layers of BERT (Devlin et al., 2019). */
record BertEncoder(EncoderWeights weights) implements EncoderWeights.Holder {
    @Override
    public <T> T states(Ops<T> ops, Function<String, T> adapters, PackedSequences batch) {
        return states(
                ops,
                adapters,
                batch,
                new TableLookup(weights.table(EncoderShape.TOKEN_TYPE), new int[batch.tokens().length]),
                false);
    }

    /**
     * The states of all tokens, or of the first of each sequence.
     *
     * @param types the type embedding of each token in the batch
     * @param firstOnly spares the last layer the work for other tokens, except for their keys and values
     */
    <T> T states(
            Ops<T> ops, Function<String, T> adapters, PackedSequences batch, TableLookup types, boolean firstOnly) {
        TransformerOps<T> steps = ops.transformer();
        EncoderLayers stack = layers();
        var positions = new TableLookup(weights.table(EncoderShape.POSITIONS), batch.positions());
        T embeddings = steps.embed(List.of(weights.words(batch.tokens()), types, positions), 1);
        Optional<T> fused = weights.loraRank() == 0
                ? steps.encoder(stack, embeddings, batch.lengths(), firstOnly)
                : Optional.empty();
        if (fused.isPresent()) {
            return fused.get();
        }
        T x = steps.normalize(embeddings, stack.embeddingNorm());
        for (int i = 0; i < stack.layers().size(); i++) {
            int index = i;
            boolean narrows = firstOnly && i == stack.layers().size() - 1;
            x = steps.layer(x, input -> layer(ops, adapters, stack, index, batch, input, narrows));
        }
        return x;
    }

    private <T> T layer(
            Ops<T> ops,
            Function<String, T> adapters,
            EncoderLayers stack,
            int index,
            PackedSequences batch,
            T x,
            boolean narrows) {
        String name = EncoderShape.layer(index);
        T wanted = narrows ? Pooling.CLS.apply(ops, x, batch.lengths()) : x;
        List<T> parts = new ArrayList<>();
        if (narrows) {
            parts.add(ops.selectRows(
                    weights.project(ops, adapters, name, wanted, null, QUERY).get(0), firstRows(batch)));
            parts.addAll(weights.project(ops, adapters, name, x, null, KEY, VALUE));
        } else {
            parts.addAll(weights.project(ops, adapters, name, x, null, QUERY, KEY, VALUE));
        }
        T mixed = ops.attention(
                parts.get(0), parts.get(1), parts.get(2), stack.heads(), batch.lengths(), stack.attentionBias());
        TransformerOps<T> steps = ops.transformer();
        EncoderLayers.Layer layer = stack.layers().get(index);
        T attended = steps.projectAddedNormalized(
                narrows ? Pooling.CLS.apply(ops, mixed, batch.lengths()) : mixed,
                layer.output(),
                wanted,
                layer.attentionNorm());
        T hidden = steps.projectActivated(attended, null, layer.up(), Activation.GELU);
        return steps.projectAddedNormalized(hidden, layer.down(), attended, layer.outputNorm());
    }

    private EncoderLayers layers() {
        EncoderShape shape = weights.shape();
        List<EncoderLayers.Layer> layers = IntStream.range(0, shape.layers())
                .mapToObj(EncoderShape::layer)
                .map(layer -> new EncoderLayers.Layer(
                        weights.linear(layer + QUERY),
                        weights.linear(layer + KEY),
                        weights.linear(layer + VALUE),
                        weights.linear(layer + "attention.output.dense"),
                        norm(layer + "attention.output"),
                        weights.linear(layer + "intermediate.dense"),
                        weights.linear(layer + "output.dense"),
                        norm(layer + "output")))
                .toList();
        FloatMatrix bias = shape.relativePositions()
                ? RelativePositions.byOffset(weights.frozen().get(RelativePositions.TENSOR))
                : null;
        return new EncoderLayers(norm("embeddings"), layers, shape.heads(), bias);
    }

    private Norm norm(String block) {
        return new Norm(
                weights.values(block + ".LayerNorm.weight"),
                weights.values(block + ".LayerNorm.bias"),
                weights.shape().epsilon());
    }

    /** The number of its sequence for each first token, and -1, which selects zeros, for the others. */
    private static int[] firstRows(PackedSequences batch) {
        int[] rows = new int[batch.positions().length];
        for (int token = 0, sequence = 0; token < rows.length; token++) {
            rows[token] = batch.positions()[token] == 0 ? sequence++ : -1;
        }
        return rows;
    }
}
