package computer.autonet.service.serve;

import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.inference.EmbeddingDefaults;
import computer.autonet.ml.inference.ModelFailover;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Embeds texts in this process. */
final class LocalEmbeddingModel implements EmbeddingModel {
    private final ModelFailover<SentenceEncoder> encoder;
    private final Object modelLock;
    private final SentenceTokenizer tokenizer;
    private final EmbeddingDefaults defaults;
    private final boolean normalizes;
    private final ServedTexts accepted;

    /** {@code modelLock} guards the encoder's weights, which a classifier may share. */
    LocalEmbeddingModel(
            ModelFailover<SentenceEncoder> encoder,
            Map<String, byte[]> preprocessing,
            Object modelLock,
            boolean normalizes,
            ServedTexts accepted) {
        this.normalizes = normalizes;
        this.accepted = accepted;
        this.encoder = encoder;
        this.modelLock = modelLock;
        this.tokenizer = new SentenceTokenizer(preprocessing, encoder.current().maxTokens());
        this.defaults = EmbeddingDefaults.from(preprocessing);
    }

    @Override
    public int width() {
        return encoder.current().width();
    }

    @Override
    public boolean normalizes() {
        return normalizes;
    }

    @Override
    public EmbeddingDefaults defaults() {
        return defaults;
    }

    @Override
    public Result embed(List<String> texts, Runnable beforeBatch) {
        List<int[]> sequences = accepted.encode(tokenizer, texts);
        if (!sequences.stream().allMatch(encoder.current()::reads)) {
            throw ApiError.invalid("input", "a text with at least one token, and none outside the model's vocabulary");
        }
        return new Result(
                vectors(sequences, beforeBatch),
                sequences.stream().mapToInt(ids -> ids.length).sum());
    }

    private List<float[]> vectors(List<int[]> sequences, Runnable beforeBatch) {
        synchronized (modelLock) {
            return encoder.apply(open -> open.embed(sequences, normalizes, beforeBatch));
        }
    }

    @Override
    public void requireWhole(List<String> texts) {
        var unused = accepted.encode(tokenizer, texts);
    }

    /** Answers a batch job's pieces of texts. */
    MarketModel rows() {
        return LoadedFunction.answering(
                row -> Optional.of(tokenizer.encode(Pieces.Row.of(row).text())).filter(encoder.current()::reads),
                (List<int[]> sequences, Runnable beforeBatch) -> {
                    List<float[]> vectors = vectors(sequences, beforeBatch);
                    return IntStream.range(0, vectors.size())
                            .mapToObj(i -> Optional.of(vectors.get(i))
                                    .filter(PieceRows::isFinite)
                                    .map(vector -> new PieceRows.Embedding(sequences.get(i).length, vector).toBytes()))
                            .toList();
                });
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
