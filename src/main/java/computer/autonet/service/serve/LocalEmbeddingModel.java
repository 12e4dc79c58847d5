package computer.autonet.service.serve;

import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.inference.EmbeddingDefaults;
import computer.autonet.ml.inference.ModelFailover;
import computer.autonet.ml.model.bert.SentenceEncoder;
import java.util.List;
import java.util.Map;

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
        synchronized (modelLock) {
            return new Result(
                    encoder.apply(open -> open.embed(sequences, normalizes, beforeBatch)),
                    sequences.stream().mapToInt(ids -> ids.length).sum());
        }
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
