package computer.autonet.service.serve;

import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.protocol.process.Result;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Embeds texts in this process. */
final class LocalEmbeddingModel implements EmbeddingModel {
    /** Far above any real text's average. A longer input is refused without being tokenized. */
    private static final int MAX_CHARS_PER_TOKEN = 64;

    private final SentenceEncoder encoder;
    private final Object modelLock;
    private final int maxTokens;
    private final TextTokenizer tokenizer;

    /** {@code modelLock} guards the encoder's weights, which a classifier may share. */
    LocalEmbeddingModel(SentenceEncoder encoder, byte[] tokenizerJson, Object modelLock) {
        this.encoder = encoder;
        this.modelLock = modelLock;
        this.maxTokens = Math.min(TextTokenizer.MAX_TOKENS, encoder.maxTokens());
        this.tokenizer = new TextTokenizer(tokenizerJson, maxTokens);
    }

    @Override
    public Result embed(List<String> texts, Runnable beforeBatch) {
        List<int[]> sequences = IntStream.range(0, texts.size())
                .mapToObj(i -> tokenize(texts.get(i), i))
                .toList();
        synchronized (modelLock) {
            return new Result(
                    encoder.embed(sequences, beforeBatch),
                    sequences.stream().mapToInt(ids -> ids.length).sum());
        }
    }

    private int[] tokenize(String input, int index) {
        return Optional.of(input)
                .filter(text -> text.length() <= MAX_CHARS_PER_TOKEN * maxTokens)
                .flatMap(tokenizer::encodeWhole)
                .orElseThrow(() -> ApiError.contextExceeded(
                        "input", "input " + index + " is longer than " + maxTokens + " tokens; split it"));
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
