package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.dataset.Preprocessing.TextInput;
import computer.autonet.ml.data.hub.ModelHub;
import computer.autonet.ml.data.text.TextTokenizer;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/** Tokenizes the texts of one file for an encoder, and counts those that are too long for it. */
final class TextEncoder implements AutoCloseable {
    private final TextTokenizer tokenizer;
    private final int maxTokens;
    private final LineTally cut = new LineTally();
    private long texts;

    TextEncoder(Map<String, byte[]> files, TextInput input) {
        this.maxTokens = input.maxTokens();
        this.tokenizer = new TextTokenizer(files.getOrDefault(ModelHub.TOKENIZER, new byte[0]), maxTokens);
    }

    /** The token ids as big-endian ints. */
    byte[] encode(String text, long line) {
        texts++;
        int[] ids = tokenizer.encode(text, () -> cut.add(line));
        byte[] bytes = new byte[Integer.BYTES * ids.length];
        ByteBuffer.wrap(bytes).asIntBuffer().put(ids);
        return bytes;
    }

    /** Empty if every text so far was read whole. */
    Optional<String> cutNote(String file) {
        return cut.count() == 0
                ? Optional.empty()
                : Optional.of("note: " + file + ": " + cut.outOf(texts, "texts") + " are cut to their first "
                        + maxTokens + " tokens; --max-tokens sets that length for a new model");
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
