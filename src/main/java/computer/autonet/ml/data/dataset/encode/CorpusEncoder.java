package computer.autonet.ml.data.dataset.encode;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.CorpusProfile;
import computer.autonet.ml.data.dataset.LineTally;
import computer.autonet.ml.data.table.CorpusChat;
import computer.autonet.ml.data.table.CorpusFile;
import computer.autonet.ml.data.table.CorpusRecord;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Cuts documents, chats and preference pairs into the examples of {@link ExampleSchema.NextToken} (LLAMA-06). */
public final class CorpusEncoder implements CorpusFile.Visitor {

    private final ChatTokenizer tokenizer;
    private final Preprocessing.CorpusInput input;
    private final Consumer<RawExample> sink;
    private final IntBuffer window;
    private final int startTokens;
    private final Optional<TableFile> table;
    private final boolean legacy;
    private final CorpusProfile profile;
    private final Map<String, LineTally> omissions = new TreeMap<>();
    private final LineTally truncated = new LineTally();
    private boolean readPlainText;
    private IntConsumer chatLengths = length -> {};

    // The origin of the examples that are being cut.
    private long line;
    private Optional<TableRow> row = Optional.empty();
    private Optional<Hash> prompts = Optional.empty();

    private CorpusEncoder(
            ChatTokenizer tokenizer,
            Preprocessing.CorpusInput input,
            Optional<TableFile> table,
            boolean legacy,
            CorpusProfile profile,
            Consumer<RawExample> sink) {
        this.profile = profile;
        this.table = table;
        this.legacy = legacy;
        this.tokenizer = tokenizer;
        this.input = input;
        this.sink = sink;
        int[] start = tokenizer.encode("", true);
        this.startTokens = Math.min(1, start.length);
        this.window =
                IntBuffer.allocate(Math.max(2, input.schema().maxLength())).put(start, 0, startTokens);
    }

    /**
     * The examples of a file.
     *
     * @param table present if examples must carry their rows
     * @param legacy whether to accept every template that release aea9c0ea did, so that its runs can be finished
     */
    public record Source(
            CorpusFile file,
            Optional<TableFile> table,
            Map<String, byte[]> files,
            Preprocessing.CorpusInput input,
            boolean legacy,
            CorpusProfile profile,
            Consumer<String> progress)
            implements ExampleSource {
        /** The same file for a model with another length. */
        Source with(Map<String, byte[]> otherFiles, Preprocessing.CorpusInput otherInput) {
            return new Source(file, table, otherFiles, otherInput, legacy, profile, progress);
        }

        /** Gives the tokens of each example of a chat or a pair, before any cut. */
        void measureChats(IntConsumer lengths) {
            try (var tokenizer = new ChatTokenizer(files, input.vocabulary())) {
                var encoder = new CorpusEncoder(tokenizer, input, Optional.empty(), legacy, profile, example -> {});
                encoder.chatLengths = lengths;
                file.read(encoder);
            }
        }

        @Override
        public void forEach(Consumer<RawExample> sink) {
            try (var tokenizer = new ChatTokenizer(files, input.vocabulary())) {
                var encoder = new CorpusEncoder(tokenizer, input, table, legacy, profile, sink);
                file.read(encoder);
                if (encoder.readPlainText && tokenizer.ignoresStartTokenSetting()) {
                    progress.accept("note: plain text gets no start token, because tokenizer.json adds none;"
                            + " add_bos_token in tokenizer_config.json is ignored");
                }
                encoder.omissions.forEach((what, where) -> progress.accept("note: the model's chat template leaves out "
                        + what + " in " + file.name() + " (" + where.lines() + ")"));
                if (encoder.truncated.count() > 0) {
                    progress.accept("note: " + encoder.truncated.count() + " of the examples in " + file.name() + " ("
                            + encoder.truncated.lines() + ") were cut to " + input.maxTokens()
                            + " tokens; see --max-tokens");
                }
            }
        }
    }

    @Override
    public void text(String piece, boolean last) {
        readPlainText = true;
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
            emit(Arrays.copyOf(window.array(), window.position()), 0);
        }
        window.position(startTokens);
    }

    @Override
    public void record(CorpusRecord record) {
        if (profile.leftOut().contains(record.rating())) {
            return;
        }
        List<ChatTurn> turns = record.chat();
        line = record.line();
        row = table.map(known -> record.asRow(known.columns()));
        prompts = turns.isEmpty() ? Optional.empty() : Optional.of(promptHash(turns));
        try {
            if (!record.alternatives().isEmpty()) {
                preference(
                        sequence(record, record.alternatives().get(0)),
                        sequence(record, record.alternatives().get(1)),
                        record.alternatives().get(0).chat());
            } else if (turns.isEmpty()) {
                text(record.text(), true);
            } else if (isCompletion(record, record.fullChat())) {
                reply(
                        tokenizer.encode(turns.get(0).content(), true),
                        completion(turns.get(0).content(), turns.get(1).content()));
            } else {
                chat(record.fullChat());
            }
        } catch (GenerationException e) {
            throw new GenerationException(e.reason(), record.place() + ": " + e.problem(), e.remedy());
        }
    }

    @Override
    public boolean prefersPairs() {
        return profile.prefersPairs();
    }

    private boolean isCompletion(CorpusRecord record, CorpusChat chat) {
        return record.isPair() && chat.size() == 2 && !tokenizer.hasTemplate();
    }

    /** The prompt is tokenized on its own, as it will be when the model generates. */
    private int[] completion(String prompt, String completion) {
        readPlainText = true;
        IntStream rest = IntStream.concat(
                Arrays.stream(tokenizer.encode(completion, false)),
                input.endTokens().stream().limit(1).mapToInt(Integer::intValue));
        return IntStream.concat(Arrays.stream(tokenizer.encode(prompt, true)), rest)
                .toArray();
    }

    private ChatFormatter formatter(CorpusChat chat) {
        return new ChatFormatter(tokenizer, chat, this::omit);
    }

    private void chat(CorpusChat chat) {
        ChatFormatter formatter = formatter(chat);
        for (int reply : chat.taughtReplies()) {
            if (!legacy) {
                formatter.requireWhole(reply);
            }
            reply(formatter.prompt(reply), formatter.through(reply));
        }
    }

    private int[] sequence(CorpusRecord record, CorpusRecord.Alternative side) {
        CorpusChat chat = side.chat();
        if (chat.size() == 0) {
            return completion("", side.text());
        }
        if (isCompletion(record, chat)) {
            return completion(chat.turns().get(0).content(), chat.turns().get(1).content());
        }
        ChatFormatter formatter = formatter(chat);
        int last = chat.replies().max().orElseThrow();
        formatter.requireWhole(last);
        return formatter.through(last);
    }

    /** LLAMA-20: both sequences lose the same start, and pairs with one prompt stay on one side of the split. */
    private void preference(int[] preferred, int[] rejected, CorpusChat chat) {
        int shared = Arrays.mismatch(preferred, rejected);
        if (shared < 0) {
            omit("all that tells a pair's replies apart");
            return;
        }
        prompts = Optional.of(
                chat.size() > 0
                        ? promptHash(chat.turns())
                        : Hash.digest(
                                Arrays.toString(shared > startTokens ? Arrays.copyOf(preferred, shared) : preferred)));
        int from = firstKept(Math.max(preferred.length, rejected.length), shared);
        int[] first = cut(preferred, from);
        int[] both = IntStream.concat(Arrays.stream(first), Arrays.stream(cut(rejected, from)))
                .toArray();
        emit(both, first.length - both.length / 2);
    }

    private void omit(String what) {
        omissions.computeIfAbsent(what, key -> new LineTally()).add(line);
    }

    private static Hash promptHash(List<ChatTurn> turns) {
        return Hash.digest(turns.stream()
                .filter(turn -> !turn.role().equals("assistant"))
                .map(ChatTurn::content)
                .collect(Collectors.joining("\0")));
    }

    private void reply(int[] prompt, int[] whole) {
        int first = Arrays.mismatch(prompt, whole);
        if (first < 1 || first == whole.length) {
            throw ChatFormatter.unsuitable("does not append the reply to its prompt");
        }
        int from = firstKept(whole.length, first);
        emit(cut(whole, from), first - from - 1);
    }

    /** An example that is too long loses the start of its prompt, down to half the window, and then the end of its reply. */
    private int firstKept(int length, int promptLength) {
        int limit = window.capacity();
        chatLengths.accept(length);
        if (length > limit) {
            truncated.add(line);
        }
        return Math.max(0, Math.min(length - limit, promptLength - limit / 2));
    }

    private int[] cut(int[] whole, int from) {
        int[] kept = Arrays.copyOfRange(whole, from, Math.min(whole.length, from + window.capacity()));
        // Models rely on their start token, so it survives the cut.
        kept[0] = whole[0];
        return kept;
    }

    private void emit(int[] ids, int label) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * ids.length);
        bytes.asIntBuffer().put(ids);
        var example =
                new RawExample(line == 0 ? "" : Long.toString(line), () -> "", Integer.toString(label), bytes.array());
        RawExample located = row.map(example::from).orElse(example);
        sink.accept(prompts.map(located::within).orElse(located));
    }
}
