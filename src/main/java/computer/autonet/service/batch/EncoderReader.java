package computer.autonet.service.batch;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.dataset.EncoderInputs;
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
            TextInputs.open(request.input(), InputLines.sink(request.keepGoing(), progress, lines::add), reader);
        } catch (DataFileException e) {
            throw Predictor.inputError(e);
        }
        tokenizer
                .flatMap(InputTokenizer::problem)
                .ifPresent(problem -> progress.accept("warning: " + problem + "; use a model for this language"));
    }

    boolean hasBatchLines(DataFile file) {
        return request.input().text().isEmpty() && request.encoder().query().isEmpty() && BatchLines.areIn(file);
    }

    /** Passes on each row of a table or a text file, with a function that gives its tokens as {@link #tokenize} does. */
    void readRows(
            DataFile file,
            EncoderInputs.Pairs pairs,
            String prefix,
            Consumer<TokenRows.Input> check,
            BiConsumer<EncoderInputs.Row, Supplier<Tokens>> rows) {
        EncoderInputs.read(file, request.input(), pairs, request.encoder().query(), batch -> {
            List<InputTokenizer.Tokenized> all =
                    encode(batch.stream().map(row -> new InputTokenizer.Text(row.query(), prefix + row.text())));
            for (int i = 0; i < batch.size(); i++) {
                EncoderInputs.Row row = batch.get(i);
                List<InputTokenizer.Tokenized> own = all.isEmpty() ? all : all.subList(i, i + 1);
                rows.accept(row, () -> count(row.line(), row.query(), List.of(row.text()), own, check));
            }
        });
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
        return count(line, query, texts, tokenized, check);
    }

    private List<InputTokenizer.Tokenized> encode(Stream<InputTokenizer.Text> texts) {
        return tokenizer.map(known -> known.encodeAll(texts.toList())).orElse(List.of());
    }

    private Tokens count(
            long line,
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
        String origin = Long.toString(line);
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
                    "split long texts",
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
