package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.table.CorpusFile;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Cuts documents and chats into next-token examples (LLAMA-06). An example's label is its number of unscored predictions. */
final class CorpusEncoder implements CorpusFile.Visitor {
    private final ChatTokenizer tokenizer;
    private final Preprocessing.CorpusInput input;
    private final Consumer<RawExample> sink;
    private final IntBuffer window;
    private final int startTokens;
    private long truncated;

    private CorpusEncoder(ChatTokenizer tokenizer, Preprocessing.CorpusInput input, Consumer<RawExample> sink) {
        this.tokenizer = tokenizer;
        this.input = input;
        this.sink = sink;
        int[] start = tokenizer.encode("", true);
        this.startTokens = Math.min(1, start.length);
        this.window =
                IntBuffer.allocate(Math.max(2, input.schema().maxLength())).put(start, 0, startTokens);
    }

    static ExampleSource source(
            CorpusFile file, Map<String, byte[]> files, Preprocessing.CorpusInput input, Consumer<String> progress) {
        return sink -> {
            try (var tokenizer = new ChatTokenizer(files, input.vocabulary())) {
                var encoder = new CorpusEncoder(tokenizer, input, sink);
                file.read(encoder);
                if (encoder.truncated > 0) {
                    progress.accept("note: " + encoder.truncated + " of the examples in " + file.name()
                            + " were cut to " + input.maxTokens() + " tokens; see --max-tokens");
                }
            }
        };
    }

    @Override
    public void text(String piece, boolean last) {
        for (int id : tokenizer.encode(piece, false)) {
            window.put(id);
            if (!window.hasRemaining()) {
                endWindow();
            }
        }
        if (last && window.position() > startTokens) {
            input.endTokens().stream().findFirst().ifPresent(window::put);
            endWindow();
        }
    }

    private void endWindow() {
        if (window.position() > 1) {
            emit(Arrays.copyOf(window.array(), window.position()), 1);
        }
        window.position(startTokens);
    }

    @Override
    public void chat(List<ChatTurn> turns, String place) {
        try {
            for (int i = 1; i < turns.size(); i++) {
                if (turns.get(i).role().equals("assistant")) {
                    reply(
                            tokenizer.encodeChat(turns.subList(0, i), true),
                            tokenizer.encodeChat(turns.subList(0, i + 1), false));
                }
            }
        } catch (GenerationException e) {
            throw new GenerationException(e.reason(), place + ": " + e.problem(), e.remedy());
        }
    }

    /** An example that is too long loses the start of its prompt, down to half the window, and then the end of its reply. */
    private void reply(int[] prompt, int[] whole) {
        int first = Arrays.mismatch(prompt, whole);
        if (first < 1 || first == whole.length) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "the model's chat template does not append the reply to its prompt",
                    "train on plain text");
        }
        int limit = window.capacity();
        int from = Math.max(0, Math.min(whole.length - limit, first - limit / 2));
        int[] kept = Arrays.copyOfRange(whole, from, Math.min(whole.length, from + limit));
        // Models rely on their start token, so it survives the cut.
        kept[0] = whole[0];
        truncated += whole.length > limit ? 1 : 0;
        emit(kept, first - from);
    }

    private void emit(int[] ids, int firstScored) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * ids.length);
        bytes.asIntBuffer().put(ids);
        sink.accept(new RawExample("", () -> "", Integer.toString(firstScored - 1), bytes.array()));
    }
}
