package computer.autonet.service.batch;

import computer.autonet.base.Passage;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.dataset.EncoderInputs;
import computer.autonet.ml.data.dataset.PassageInputs;
import computer.autonet.ml.data.dataset.TextInputs;
import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.DataFileException;
import computer.autonet.service.predict.Predictor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the input of a job for a text encoder, and counts and marks the texts that it will not see whole (BATCH-11). */
final class EncoderReader implements AutoCloseable {
    /**
     * The texts of one input.
     *
     * @param inputs none without a tokenizer
     * @param warnings what the model will not see of them
     */
    record Tokens(List<TokenRows.Input> inputs, List<String> warnings) {}

    private final FileRequest request;
    private final InputCounts counts;
    private final Consumer<String> progress;
    private final boolean marksCuts;

    /** Empty if the model's files are not at hand. */
    private final Optional<InputTokenizer> tokenizer;

    /** Known once the input is open. */
    private Optional<PassageInputs> passages = Optional.empty();

    EncoderReader(
            FileRequest request,
            Optional<InputTokenizer> tokenizer,
            boolean marksCuts,
            InputCounts counts,
            Consumer<String> progress) {
        this.request = request;
        this.tokenizer = tokenizer;
        this.marksCuts = marksCuts;
        this.counts = counts;
        this.progress = progress;
    }

    /** Opens the input. With --keep-going, a row that cannot be parsed becomes a line with an error. */
    void open(InputLines lines, Consumer<DataFile> reader) {
        try {
            TextInputs.open(request.input(), InputLines.sink(request.keepGoing(), progress, lines::add), file -> {
                passages = request.passages(file);
                reader.accept(file);
            });
        } catch (DataFileException e) {
            throw Predictor.inputError(e);
        }
        tokenizer
                .flatMap(InputTokenizer::problem)
                .ifPresent(problem -> progress.accept("warning: " + problem + "; use a model for this language"));
    }

    boolean hasBatchLines(DataFile file) {
        return passages.isEmpty()
                && request.input().text().isEmpty()
                && request.encoder().query().isEmpty()
                && BatchLines.areIn(file);
    }

    /**
     * Passes on each row of a table or a text file, or each passage, with a function that gives its tokens as {@link #tokenize} does.
     *
     * @param positions the most tokens that the model reads at once
     * @param lines gets the documents and cells that cannot be read
     */
    void readRows(
            DataFile file,
            int positions,
            InputLines lines,
            EncoderInputs.Pairs pairs,
            String prefix,
            Consumer<TokenRows.Input> check,
            BiConsumer<EncoderInputs.Row, Supplier<Tokens>> rows) {
        Consumer<List<EncoderInputs.Row>> batches = batch -> {
            List<InputTokenizer.Tokenized> all =
                    encode(batch.stream().map(row -> new InputTokenizer.Text(row.query(), prefix + row.text())));
            for (int i = 0; i < batch.size(); i++) {
                EncoderInputs.Row row = batch.get(i);
                List<InputTokenizer.Tokenized> own = all.isEmpty() ? all : all.subList(i, i + 1);
                String origin = Passage.locate(row.passage(), row.line());
                rows.accept(row, () -> count(origin, row.query(), List.of(row.text()), own, check));
            }
        };
        Optional<String> query = request.encoder().query();
        if (passages.isEmpty()) {
            EncoderInputs.read(file, request.input(), pairs, query, batches);
            return;
        }
        FileRequest.refuseIf(
                tokenizer.isEmpty(),
                "texts cannot be split without the model's tokenizer",
                "give a table of short texts");
        InputTokenizer known = tokenizer.orElseThrow();
        passages.get()
                .read(
                        pairs,
                        query,
                        file.options().verbatim(),
                        (context, text) ->
                                known.readsWhole(new InputTokenizer.Text(context.query(), prefix + text), positions)
                                        && request.encoder().split().allows(() -> known.ownTokens(text)),
                        new PassageInputs.Sink(batches, lines::addRejected));
    }

    /**
     * Tokenizes the texts of one input, and counts the input once for each kind of loss.
     *
     * @param prefix for each text
     * @param check may refuse the input, which is then not counted here
     */
    Tokens tokenize(
            long line, Optional<String> query, String prefix, List<String> texts, Consumer<TokenRows.Input> check) {
        List<InputTokenizer.Tokenized> tokenized =
                encode(texts.stream().map(text -> new InputTokenizer.Text(query, prefix + text)));
        return count(Long.toString(line), query, texts, tokenized, check);
    }

    private List<InputTokenizer.Tokenized> encode(Stream<InputTokenizer.Text> texts) {
        return tokenizer.map(known -> known.encodeAll(texts.toList())).orElse(List.of());
    }

    private Tokens count(
            String origin,
            Optional<String> query,
            List<String> texts,
            List<InputTokenizer.Tokenized> tokenized,
            Consumer<TokenRows.Input> check) {
        List<TokenRows.Input> inputs = new ArrayList<>(tokenized.size());
        boolean cut = false;
        boolean unreadable = false;
        for (InputTokenizer.Tokenized each : tokenized) {
            check.accept(each.input());
            inputs.add(each.input());
            cut |= each.cut();
            unreadable |= each.unreadable();
        }
        boolean blank = query.filter(String::isBlank).isPresent();
        for (String text : texts) {
            blank |= text.isBlank();
        }

        List<String> warnings = new ArrayList<>();
        if (blank) {
            counts.mark(
                    InputCounts.Kind.EMPTY,
                    origin,
                    (query.isPresent() || texts.size() > 1 ? "a" : "the")
                            + " text is empty, missing, or a list or object",
                    "remove such rows, or check the column",
                    warnings);
        }
        if (cut) {
            counts.mark(
                    InputCounts.Kind.CUT,
                    origin,
                    (texts.size() > 1 ? "a " : "the ") + (query.isPresent() ? "pair" : "text")
                            + " is cut to the model's "
                            + tokenizer.orElseThrow().maxTokens() + " tokens",
                    passages.isEmpty() ? "split long texts with --split" : "shorten the query or the prefix",
                    marksCuts ? warnings : new ArrayList<>());
        }
        if (unreadable) {
            counts.mark(
                    InputCounts.Kind.UNREADABLE,
                    origin,
                    "most words are unknown to the model",
                    "check the language and the encoding",
                    warnings);
        }
        return new Tokens(inputs, warnings);
    }

    @Override
    public void close() {
        tokenizer.ifPresent(InputTokenizer::close);
    }
}
