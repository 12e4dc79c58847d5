package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.DataSummary;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.RowCounts;
import computer.autonet.ml.data.dataset.SourceOpener;
import computer.autonet.ml.data.dataset.UnusableRows;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextInput;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Encodes the rows of a table as features, token ids or both. Columns are found by name, so their order does not matter. */
public final class TableSource implements ExampleSource {
    private static final String UNKNOWN_LABEL = "a label unknown to the model, so the prediction counts as wrong";

    private final TableFile table;
    private final CellReaders cells;
    private final Preprocessing preprocessing;
    private final Map<String, byte[]> files;
    private final ReadOptions options;
    private final Consumer<String> progress;
    private final Optional<Integer> label;
    private final boolean labelledOnly;
    private final RowCounts rows = new RowCounts();
    private final SortedMap<String, CellTally> unknownCategories = new TreeMap<>();

    /** A label column that is empty throughout awaits predictions, and does not say that no row has tags. */
    private boolean labelsEmpty;

    public TableSource(
            TableFile table,
            CellReaders cells,
            Map<String, byte[]> files,
            ReadOptions options,
            boolean labelledOnly,
            Consumer<String> progress) {
        this.table = table;
        this.cells = cells;
        this.preprocessing = Preprocessing.from(files);
        this.files = files;
        this.options = options;
        this.progress = progress;
        this.label = table.find(options.label().orElse(preprocessing.target().column()));
        this.labelledOnly = labelledOnly;
    }

    /**
     * Opens and checks a table for an existing model. For predictions, the label column may be absent or empty, and the caller runs
     * {@link #checkInputs}.
     *
     * @param opened gets the table before any row is read
     */
    public static TableSource open(
            DataFile file,
            Map<String, byte[]> files,
            ReadOptions options,
            SourceOpener.Purpose purpose,
            Consumer<String> progress,
            Consumer<TableFile> opened) {
        boolean labelledOnly = purpose != SourceOpener.Purpose.PREDICTION;
        Preprocessing model = Preprocessing.from(files);
        if (options.text().isPresent() && model.input().textPart().isEmpty()) {
            throw new DataException(Reason.OPTIONS_INVALID, "the model does not read text", "leave out --text");
        }
        if (options.task()
                .filter(task -> task.contradicts(model.target().schema()))
                .isPresent()) {
            throw new DataException(
                    Reason.OPTIONS_INVALID,
                    "the model predicts " + model.target().schema(),
                    "leave out --task, or train a new model");
        }
        boolean tags = model.task() == LearningTask.TAGS;
        List<String> inputs = Stream.concat(
                        textColumn(model, options).stream(),
                        model.input().tablePart().stream().flatMap(features -> features.columns().stream()))
                .toList();
        String labelName = options.label().orElse(model.target().column());
        DataFile encoded = options.atMost(model.revision())
                .file(file.path(), file.name(), progress)
                .withListColumn(Optional.of(labelName).filter(name -> tags));
        TableFile table = TableFile.open(
                encoded, Stream.concat(inputs.stream(), Stream.of(labelName)).toList());
        opened.accept(table);
        Optional<Integer> label = labelledOnly || options.label().isPresent()
                ? Optional.of(table.require(labelName))
                : table.find(labelName);
        Map<Integer, ColumnFormat> formats = new TreeMap<>();
        label.filter(index -> !tags)
                .ifPresent(
                        index -> formats.put(index, model.format(model.target().column())));
        // A JSON row that omits a missing value must be read alone as it is beside other rows.
        boolean sparse = table.format().contains("JSON")
                && inputs.stream().anyMatch(name -> table.find(name).isPresent());
        for (String name : inputs) {
            if (sparse && model.format(name).optional() && table.find(name).isEmpty()) {
                file.note(table.name() + " has no key " + Cells.quote(name) + ", so it is missing in every row");
            } else {
                formats.put(table.require(name), model.format(name));
            }
        }
        CellReaders cells = model.conventions() == null
                ? new LegacyCells(table, formats.keySet(), label.filter(index -> labelledOnly), options)
                : FormattedCells.scan(
                        table, formats, numericColumns(table, model, label), options, labelledOnly, progress);
        var source = new TableSource(table, cells, files, options, labelledOnly, progress);
        if (table.isRowByRow()) {
            source.leaveOutUnusable();
        }
        if (progress instanceof BadRows) {
            source.featureEncoder()
                    .ifPresent(encoder -> table.leaveOutUnusable(
                            row -> !BadRows.passes(progress, row.line(), row.originals(), () -> encoder.encode(row))));
        }
        if (labelledOnly) {
            source.check(purpose != SourceOpener.Purpose.CONTRIBUTING, source.featureEncoder(), row -> {});
        }
        return source;
    }

    private static Optional<String> textColumn(Preprocessing model, ReadOptions options) {
        return model.input().textPart().map(text -> options.text().orElse(text.column()));
    }

    private Optional<FeatureEncoder> featureEncoder() {
        return featureEncoder((column, reading, deviations) -> {});
    }

    Optional<FeatureEncoder> featureEncoder(FeatureEncoder.Observer observer) {
        return preprocessing.input().tablePart().map(input -> new FeatureEncoder(table, input, cells, observer));
    }

    /** Gives a row's text; empty for a model without one. */
    Optional<Function<TableRow, String>> texts() {
        return textColumn(preprocessing, options)
                .map(table::find)
                .map(column ->
                        row -> column.map(index -> cells.text(row, index)).orElse(""));
    }

    private static Set<Integer> numericColumns(TableFile table, Preprocessing model, Optional<Integer> label) {
        Set<Integer> numeric = new HashSet<>();
        label.filter(index -> model.target() instanceof NumberTarget).ifPresent(numeric::add);
        model.input().tablePart().stream()
                .flatMap(features -> features.numeric().stream())
                .forEach(column -> table.find(column.column()).ifPresent(numeric::add));
        return numeric;
    }

    /** Tries each row as far as a finished example, because a crafted tokenizer or scale can fail on just one. */
    private void leaveOutUnusable() {
        var notes = new ColumnNotes(table, label.orElse(0));
        Function<TableRow, String> labels = labels(notes);
        Map<String, Integer> classes = Preprocessing.indexOf(preprocessing.labels());
        var records = new RecordEncoder(preprocessing);
        ExampleSchema schema = preprocessing.schema();
        withEncoder(
                note -> {},
                input -> UnusableRows.leaveOutFailing(
                        table,
                        row -> {
                            String value = labels.apply(row);
                            if (value.isEmpty()) {
                                return row;
                            }
                            if (!classes.isEmpty() && !classes.containsKey(value)) {
                                throw notes.refusal(
                                        row,
                                        "is not a class of the study",
                                        "use one of " + Cells.list(preprocessing.labels()));
                            }
                            var example = new RawExample("", () -> table.locate(row.line()), value, input.apply(row));
                            var set = EncodedExamples.builder(schema);
                            RawExample.append(records.toRecord(example, classes), schema.input(), set);
                            return set.build();
                        },
                        progress));
    }

    public void checkInputs() {
        check(true, featureEncoder(), row -> {});
    }

    /** Reads every cell, so that errors and notes come before anything is computed or paid for. {@code encoded} gets each row afterwards. */
    void check(boolean checksClasses, Optional<FeatureEncoder> features, Consumer<TableRow> encoded) {
        var labelNotes = new ColumnNotes(table, label.orElse(0));
        Function<TableRow, String> labels = labels(labelNotes);
        Set<String> classes = Set.copyOf(preprocessing.labels());
        labelsEmpty = true;
        table.forEach("checking", row -> {
            labelsEmpty &= label.map(row::cell).orElse("").isEmpty();
            String value = labels.apply(row);
            if (value.isEmpty() && labelledOnly) {
                rows.leaveOut(row, label.orElseThrow());
                return;
            }
            rows.use();
            features.ifPresent(encoder -> encoder.encode(row));
            encoded.accept(row);
            if (checksClasses && !value.isEmpty() && !classes.isEmpty() && !classes.contains(value)) {
                labelNotes.add(UNKNOWN_LABEL, row);
            }
        });
        labelNotes.find(UNKNOWN_LABEL).filter(unknown -> labelledOnly).ifPresent(unknown -> {
            throw new DataException(
                    Reason.DATA_MISMATCH,
                    table.locate(unknown.firstLine(), label.orElseThrow()) + ": the model has no class "
                            + unknown.describe(),
                    "use one of " + Cells.list(preprocessing.labels()));
        });
        if (!rows.leftOut(table).isEmpty()) {
            progress.accept("note: " + table.name() + ": " + rows.summary(table));
        }
        labelNotes.report(progress);
        features.ifPresent(encoder -> {
            encoder.report(progress);
            unknownCategories.putAll(encoder.unknown());
        });
    }

    @Override
    public long expectedCount() {
        return rows.used();
    }

    /** The rows that {@link #open} found. */
    public DataSummary summary() {
        return rows.summary(table, List.of());
    }

    /** The cells that {@link #open} matched to no category, by column. */
    public SortedMap<String, CellTally> unknownCategories() {
        return unknownCategories;
    }

    @Override
    public Optional<TableFile> table() {
        return Optional.of(table);
    }

    @Override
    public void forEach(Consumer<RawExample> sink) {
        withEncoder(progress, input -> encodeRows(input, sink));
    }

    /** Runs a pass with the function that encodes a row's input. */
    private void withEncoder(Consumer<String> notes, Consumer<Function<TableRow, byte[]>> pass) {
        Optional<FeatureEncoder> features = featureEncoder();
        Optional<TextInput> text = preprocessing.input().textPart();
        if (text.isEmpty()) {
            pass.accept(features.orElseThrow()::encode);
            return;
        }
        Function<TableRow, String> column = texts().orElseThrow();
        try (var texts = new TextEncoder(files, text.get())) {
            pass.accept(row -> {
                byte[] ids = texts.encode(column.apply(row), row.line());
                return features.map(encoder -> concat(encoder.encode(row), ids)).orElse(ids);
            });
            texts.cutNote(table.name()).ifPresent(notes);
            texts.emptyNote(table.name()).ifPresent(notes);
            texts.coverageWarning(table.name()).ifPresent(notes);
        }
    }

    /** The same rows with another encoding of the same columns. */
    public TableSource with(Preprocessing other) {
        Map<String, byte[]> changed = new TreeMap<>(files);
        changed.put(Preprocessing.FILE, other.toBytes());
        return new TableSource(table, cells, changed, options, labelledOnly, progress);
    }

    public Map<String, byte[]> files() {
        return files;
    }

    /** Reads a column's values without notes. */
    ToDoubleFunction<TableRow> numbers(Preprocessing.NumericColumn column) {
        int index = table.require(column.column());
        return cells.numbers(index, column, new ColumnNotes(table, index));
    }

    public void forEachLabelled(Consumer<TableRow> sink) {
        Function<TableRow, String> labels = labels(new ColumnNotes(table, label.orElse(0)));
        table.forEach("measuring", row -> {
            if (!labels.apply(row).isEmpty()) {
                sink.accept(row);
            }
        });
    }

    private static byte[] concat(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }

    private void encodeRows(Function<TableRow, byte[]> input, Consumer<RawExample> sink) {
        Function<TableRow, String> labels = labels(new ColumnNotes(table, label.orElse(0)));
        table.forEach(row -> {
            String value = labels.apply(row);
            if (!value.isEmpty() || !labelledOnly) {
                sink.accept(new RawExample(
                                Long.toString(row.line()),
                                () -> table.locate(row.line(), label.orElse(0)),
                                value,
                                input.apply(row))
                        .from(row));
            }
        });
    }

    private Function<TableRow, String> labels(ColumnNotes notes) {
        return label.filter(index -> !labelsEmpty)
                .map(index -> cells.labels(index, preprocessing.target(), notes))
                .orElse(row -> "");
    }
}
