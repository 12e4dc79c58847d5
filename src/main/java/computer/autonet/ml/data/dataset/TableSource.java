package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.dataset.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.Preprocessing.TextInput;
import computer.autonet.ml.data.hub.ModelHub;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.ml.data.text.TextTokenizer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Encodes the rows of a table as features or token ids. Columns are found by name, so their order does not matter. */
final class TableSource implements ExampleSource {
    /** A standardized value beyond this could overflow inside a model. Training data cannot reach it. */
    private static final double MAX_DEVIATIONS = 1e12;

    private final TableProfile profile;
    private final TableFile table;
    private final Preprocessing preprocessing;
    private final Map<String, byte[]> files;
    private final ReadOptions options;
    private final Optional<Integer> label;
    private final boolean labelledOnly;

    TableSource(TableProfile profile, Map<String, byte[]> files, ReadOptions options, boolean labelledOnly) {
        this.profile = profile;
        this.table = profile.table();
        this.preprocessing = Preprocessing.from(files);
        this.files = files;
        this.options = options;
        this.label = table.find(options.label().orElse(preprocessing.target().column()));
        this.labelledOnly = labelledOnly;
    }

    /** Opens a table for an existing model. Unless {@code labelledOnly}, the label column may be absent or empty. */
    static TableSource open(
            Path file,
            String name,
            Map<String, byte[]> files,
            ReadOptions options,
            boolean labelledOnly,
            Consumer<String> progress) {
        Preprocessing preprocessing = Preprocessing.from(files);
        if (options.text().isPresent() && !(preprocessing.input() instanceof TextInput)) {
            throw new DataException(Reason.OPTIONS_INVALID, "the model does not read text", "leave out --text");
        }
        List<String> inputs =
                options.text().map(List::of).orElse(preprocessing.input().columns());
        String labelName = options.label().orElse(preprocessing.target().column());
        TableFile table = TableFile.open(
                file, name, Stream.concat(inputs.stream(), Stream.of(labelName)).toList());
        Optional<Integer> label = labelledOnly || options.label().isPresent()
                ? Optional.of(table.require(labelName))
                : table.find(labelName);
        List<Integer> wanted = Stream.concat(inputs.stream().map(table::require), label.stream())
                .toList();
        var profile = new TableProfile(table, wanted, label.filter(index -> labelledOnly), options, progress);
        return new TableSource(profile, files, options, labelledOnly);
    }

    String summary() {
        return profile.summary();
    }

    /** One line for each column with values that the model has no category for. */
    List<String> unknownCategories() {
        List<String> notes = new ArrayList<>();
        if (preprocessing.input() instanceof TableInput features) {
            for (CategoricalColumn column : features.categorical()) {
                int index = table.require(column.column());
                Set<String> known = Set.copyOf(column.categories());
                var unknown = profile.column(index).values().stream()
                        .filter(each -> !known.contains(each.value))
                        .toList();
                if (!unknown.isEmpty()) {
                    notes.add("note: " + table.locate(unknown.get(0).line, index)
                            + ": unknown to the model, and read as missing: "
                            + DataSummary.firstFew(
                                    unknown.stream().map(each -> each.value).toList()));
                }
            }
        }
        return notes;
    }

    @Override
    public void forEach(Consumer<RawExample> sink) {
        if (preprocessing.input() instanceof TextInput text) {
            int index = table.require(options.text().orElse(text.column()));
            try (var tokenizer =
                    new TextTokenizer(files.getOrDefault(ModelHub.TOKENIZER, new byte[0]), text.maxTokens())) {
                encodeRows(row -> tokens(tokenizer, row.cell(index)), sink);
            }
        } else {
            encodeRows(featureEncoder((TableInput) preprocessing.input()), sink);
        }
    }

    private void encodeRows(Function<TableRow, byte[]> input, Consumer<RawExample> sink) {
        Function<TableRow, String> labels = label.map(this::labelReader).orElse(row -> "");
        table.forEach(row -> {
            String value = labels.apply(row);
            if (!value.isEmpty() || !labelledOnly) {
                sink.accept(new RawExample(
                        Long.toString(row.line()),
                        () -> table.locate(row.line(), label.orElse(0)),
                        value,
                        input.apply(row)));
            }
        });
    }

    private Function<TableRow, String> labelReader(int index) {
        if (preprocessing.target() instanceof NumberTarget) {
            DecimalMark mark = profile.requireNumbers(index, "");
            return row -> Cells.isMissing(row.cell(index)) ? "" : Float.toString(profile.number(row, index, mark));
        }
        return row -> Cells.category(row.cell(index));
    }

    private static byte[] tokens(TextTokenizer tokenizer, String cell) {
        int[] ids = tokenizer.encode(Cells.isMissing(cell) ? "" : cell);
        byte[] bytes = new byte[Integer.BYTES * ids.length];
        ByteBuffer.wrap(bytes).asIntBuffer().put(ids);
        return bytes;
    }

    private Function<TableRow, byte[]> featureEncoder(TableInput input) {
        List<BiConsumer<TableRow, ByteBuffer>> columns = Stream.concat(
                        input.numeric().stream().map(this::numericEncoder),
                        input.categorical().stream().map(this::categoryEncoder))
                .toList();
        int size = Float.BYTES * input.schema().numeric()
                + Integer.BYTES * input.categorical().size();
        return row -> {
            ByteBuffer out = ByteBuffer.allocate(size);
            columns.forEach(column -> column.accept(row, out));
            return out.array();
        };
    }

    private BiConsumer<TableRow, ByteBuffer> numericEncoder(NumericColumn column) {
        int index = table.require(column.column());
        DecimalMark mark = profile.requireNumbers(index, "");
        return (row, out) -> {
            float value = profile.number(row, index, mark);
            double standardized = Float.isNaN(value) ? 0 : (value - column.mean()) / column.scale();
            if (Math.abs(standardized) > MAX_DEVIATIONS) {
                throw DataException.malformed(
                        table.locate(row.line(), index) + ": " + Cells.quote(row.cell(index))
                                + " is too far outside the training data",
                        "correct it, or leave the cell empty");
            }
            out.putFloat((float) standardized);
            if (column.missingFlag()) {
                out.putFloat(Float.isNaN(value) ? 1 : 0);
            }
        };
    }

    private BiConsumer<TableRow, ByteBuffer> categoryEncoder(CategoricalColumn column) {
        int index = table.require(column.column());
        Map<String, Integer> codes = Preprocessing.indexOf(column.categories());
        return (row, out) -> out.putInt(codes.getOrDefault(
                Cells.category(row.cell(index)), column.categories().size()));
    }
}
