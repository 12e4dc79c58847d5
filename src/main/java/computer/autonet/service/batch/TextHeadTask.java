package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.dataset.EncoderInputs;
import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.ml.inference.PretrainedHeads;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.service.serve.RerankRequest;
import computer.autonet.support.UserError;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Classifies, scores or tags each text of a file with a pretrained model's own head. Texts are tokenized on this machine (FUNC-07). */
final class TextHeadTask implements FileTask {
    private static final List<String> URLS = List.of("/v1/rerank");

    private final JobModel model;
    private final FileRequest request;
    private final Consumer<String> progress;
    private final InputCounts counts = new InputCounts();
    private final Map<String, byte[]> files;
    private final List<String> labels;
    private final ExampleSchema.Tokens limits;
    private final ExampleSchema.Target target;
    private final boolean tagsTokens;
    private final ResultTable table;
    private boolean batchLines;
    private boolean hasWindows;
    private BiConsumer<Optional<String>, String> watcher = (query, text) -> {};

    /** Open while entities are written. */
    private @Nullable InputTokenizer splitter;

    TextHeadTask(JobModel model, FileRequest request, Consumer<String> progress) {
        this.model = model;
        this.request = request;
        this.progress = progress;
        ExampleSchema schema = model.definition().schema();
        files = model.preprocessing().get();
        labels = PretrainedHeads.labels(schema, files);
        limits = (ExampleSchema.Tokens) schema.input();
        target = schema.target();
        tagsTokens = model.head().orElseThrow() == PretrainedHead.TOKEN;
        table = new ResultTable(request, layout());
    }

    private boolean scores() {
        return target instanceof ExampleSchema.Regression;
    }

    private InputTokenizer tokenizer() {
        return tagsTokens && !request.encoder().truncate()
                ? InputTokenizer.ofWholeTexts(files)
                : new InputTokenizer(files, limits.maxLength());
    }

    @Override
    public Optional<Earlier> earlier() {
        return hasWindows
                ? Optional.of(new Earlier(
                        model, request.withEncoder(request.encoder().withTruncate(true)), "with long texts cut"))
                : Optional.empty();
    }

    @Override
    public PieceFormat format() {
        return tagsTokens
                ? ModelFormats.tokenLabels(labels.size())
                : ModelFormats.predictions(model.definition(), true);
    }

    @Override
    public InputCounts counts() {
        return counts;
    }

    @Override
    public void read(RowSpool rows, InputLines lines) {
        InputTokenizer tokenizer = tokenizer();
        // An entity that is not found looks like none, so a tagger's cut rows are always marked.
        boolean marksCuts = tagsTokens || !request.encoder().truncate();
        try (var reader = new EncoderReader(request, Optional.of(tokenizer), marksCuts, counts, progress)) {
            Function<TokenRows.Input, List<TokenRows.Input>> parts =
                    tagsTokens ? tokenizer.windows(limits.maxLength())::split : List::of;
            reader.open(lines, file -> {
                batchLines = reader.hasBatchLines(file);
                if (batchLines) {
                    readBatchLines(reader, file, rows, lines);
                } else {
                    reader.readRows(
                            tagsTokens ? file.usedFor(FileOptions.Use.VERBATIM_INPUTS) : file,
                            limits.maxLength(),
                            lines,
                            pairs(),
                            "",
                            text -> parts.apply(text).forEach(this::requireReadable),
                            (row, tokens) -> add(row, tokens, parts, rows, lines));
                }
            });
        }
    }

    @Override
    public void watchTexts(BiConsumer<Optional<String>, String> texts) {
        watcher = texts;
    }

    private EncoderInputs.Pairs pairs() {
        if (tagsTokens || request.encoder().alone()) {
            return EncoderInputs.Pairs.NEVER;
        }
        return scores() ? EncoderInputs.Pairs.USUALLY : EncoderInputs.Pairs.IF_NAMED;
    }

    private void readBatchLines(EncoderReader reader, DataFile file, RowSpool rows, InputLines lines) {
        FileRequest.refuseIf(
                !scores(),
                "this model's head answers no batch lines",
                "give a table of texts, or add --embed for /v1/embeddings");
        BatchLines.read(file, request, URLS, rows, lines, line -> {
            RerankRequest asked = RerankRequest.ofBatchLine(line.body());
            EncoderReader.Tokens pairs = reader.tokenize(
                    line.line(), Optional.of(asked.query()), "", asked.documents(), this::requireReadable);
            return BatchLines.Rows.of(rows(pairs.inputs()), pairs.warnings());
        });
    }

    private void add(
            EncoderInputs.Row row,
            Supplier<EncoderReader.Tokens> tokens,
            Function<TokenRows.Input, List<TokenRows.Input>> parts,
            RowSpool rows,
            InputLines lines) {
        watcher.accept(row.query(), row.text());
        // The entities are cut out of the text when the result is written.
        var line = new InputLines.Line(
                Long.toString(row.line()), tagsTokens ? row.text() : "", row.kept(), 0, "", "", row.passage());
        EncoderReader.Tokens text;
        try {
            text = tokens.get();
        } catch (UserError e) {
            if (!request.keepGoing()) {
                throw FileInference.badRow(request, line.place(), e);
            }
            lines.add(line.withError(InputLines.message(e)));
            return;
        }
        List<BatchRow> encoded = rows(parts.apply(text.inputs().get(0)));
        hasWindows |= encoded.size() > 1;
        encoded.forEach(rows::add);
        lines.add(new InputLines.Line(
                line.origin(),
                line.truth(),
                row.kept(),
                encoded.size(),
                "",
                String.join("; ", text.warnings()),
                row.passage()));
    }

    private void requireReadable(TokenRows.Input input) {
        PretrainedHeads.requireReadable(input, limits);
    }

    private List<BatchRow> rows(List<TokenRows.Input> inputs) {
        return inputs.stream()
                .map(input -> new BatchRow(
                        input.toBytes(),
                        1,
                        tagsTokens ? TokenRows.BYTES_PER_LABEL * input.ids().length : Float.BYTES * labels.size(),
                        Bytes.EMPTY))
                .toList();
    }

    @Override
    public void requireDeliverable(InputLines lines) {
        if (!batchLines) {
            table.requireDeliverable(lines);
        }
    }

    @Override
    public JobOutput write(InputLines lines, Supplier<Iterator<RowResult>> results) {
        if (batchLines) {
            return ResultTable.writeJsonLines(
                    request,
                    lines,
                    results,
                    (line, outputs) -> BatchLines.response(
                            model,
                            line,
                            outputs,
                            (asked, body) -> RerankRequest.ofBatchLine(asked.body())
                                    .answer(
                                            body,
                                            outputs.stream()
                                                    .map(output -> PieceRows.floats(output)
                                                            .orElseThrow()[0])
                                                    .toList())));
        }
        try {
            return table.write(lines, results);
        } finally {
            Optional.ofNullable(splitter).ifPresent(InputTokenizer::close);
            splitter = null;
        }
    }

    private ResultLayout layout() {
        if (tagsTokens) {
            return new HeadLayouts.EntityList(labels, this::splitter, limits.maxLength());
        }
        boolean probabilities = request.output().probabilities();
        return scores()
                ? new HeadLayouts.Score(probabilities)
                : new HeadLayouts.Classes(labels, target instanceof ExampleSchema.Tags, probabilities);
    }

    private InputTokenizer splitter() {
        if (splitter == null) {
            splitter = tokenizer();
        }
        return splitter;
    }
}
