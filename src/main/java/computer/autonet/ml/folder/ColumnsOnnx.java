package computer.autonet.ml.folder;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.CategoryMatcher;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.TruthValues;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.encode.LabelMeans;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.weights.OnnxPipelineWriter;
import computer.autonet.ml.weights.OnnxPipelineWriter.Element;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.JsonMappers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table model's second ONNX file, which takes raw columns by name and gives finished predictions. A record binds its bytes (PROV-04). */
public final class ColumnsOnnx {
    public static final String FILE = "model-columns.onnx";

    /** Each input takes up to a hundred nodes, which a runtime must load and optimize. */
    private static final int MAX_INPUTS = 2_000;

    /** Larger tables get no other spellings, which multiply their size. */
    private static final int MAX_RESPELLED = 5_000;

    private final ModelManifest manifest;
    private final Preprocessing preprocessing;
    private final TableInput table;
    private final long categoryCount;

    private ColumnsOnnx(ModelManifest manifest, Preprocessing preprocessing, TableInput table) {
        this.manifest = manifest;
        this.preprocessing = preprocessing;
        this.table = table;
        this.categoryCount = table.categorical().stream()
                .mapToLong(column -> Optional.ofNullable(column.means())
                        .map(LabelMeans::categories)
                        .orElse(column.categories())
                        .size())
                .sum();
    }

    /** Empty unless the model reads numeric or categorical columns. */
    public static Optional<ColumnsOnnx> of(SavedModel model) {
        Preprocessing preprocessing = Preprocessing.from(model.preprocessing());
        return preprocessing.input().tablePart().map(table -> new ColumnsOnnx(model.manifest(), preprocessing, table));
    }

    /** Why the file is not written; empty if it is. */
    public Optional<String> obstacle() {
        List<String> refused = new ArrayList<>();
        refuse("the text in ", preprocessing.input().textPart().stream().map(Preprocessing.TextInput::column), refused);
        refuse(
                "the hashed categories of ",
                table.categorical().stream()
                        .filter(column -> Boolean.TRUE.equals(column.hashed()))
                        .map(CategoricalColumn::column),
                refused);
        refuse(
                "all digits of ",
                table.numeric().stream().filter(ColumnsOnnx::exceedsDouble).map(NumericColumn::column),
                refused);
        refuse("the nameless column ", table.columns().stream().filter(String::isEmpty), refused);
        if (table.schema().numeric() + table.categorical().size() > MAX_INPUTS) {
            refused.add("more than " + MAX_INPUTS + " features");
        }
        if (refused.isEmpty()
                && !manifest.family().equals("mlp")
                && BoostedFamily.shapeOf(manifest).isEmpty()) {
            refused.add("a model of the family " + manifest.family());
        }
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of("no " + FILE + ", because it cannot take " + String.join(", or ", refused));
    }

    private static void refuse(String what, Stream<String> columns, List<String> refused) {
        Optional.of(columns.toList())
                .filter(names -> !names.isEmpty())
                .ifPresent(names -> refused.add(what + Cells.list(names)));
    }

    /** Whether rounding to a double moves a value by more than a thousandth of the column's deviation. */
    private static boolean exceedsDouble(NumericColumn column) {
        return Math.ulp(offset(column.adjustment())) > column.scale() / 1_000;
    }

    private static double offset(@Nullable ValueAdjustment adjustment) {
        return Optional.ofNullable(adjustment)
                .flatMap(ValueAdjustment::exactOffset)
                .map(BigDecimal::doubleValue)
                .orElse(0.0);
    }

    /** A line for each input, or the obstacle. */
    List<String> description() {
        return obstacle()
                .map(List::of)
                .orElseGet(() -> Stream.concat(
                                table.numeric().stream().map(column -> column.column() + ": " + meaning(column)),
                                table.categorical().stream().map(column -> column.column() + ": string"))
                        .toList());
    }

    private ColumnFormat format(String column) {
        return Optional.ofNullable(preprocessing.conventions())
                .map(formats -> formats.get(column))
                .orElse(ColumnFormat.PLAIN);
    }

    private String meaning(NumericColumn column) {
        ColumnFormat format = format(column.column());
        ColumnFormat.Dates dates = format.dates();
        if (dates != null) {
            return "double, seconds since " + (dates.timeOnly() ? "midnight" : "1970");
        }
        if (format.clock() != null) {
            return "double, seconds";
        }
        return switch (format.unit()) {
            case "" -> "double";
            case "%" -> "double, 0.5 for 50%";
            default -> "double, in " + format.unit();
        };
    }

    /** Wraps the content of model.onnx; empty if there is an obstacle. */
    Optional<byte[]> around(byte[] model) {
        if (obstacle().isPresent()) {
            return Optional.empty();
        }
        var graph = new OnnxPipelineWriter();
        List<String> features = new ArrayList<>();
        for (NumericColumn column : table.numeric()) {
            String raw = graph.input(column.column(), Element.DOUBLE, meaning(column) + "; NaN if missing");
            features.addAll(new NumberNodes(graph)
                    .encode(raw, column, format(column.column()).dates() != null));
        }
        for (CategoricalColumn column : table.categorical()) {
            graph.input(column.column(), Element.STRING, "string; empty if missing");
            Optional.ofNullable(column.means())
                    .ifPresent(means -> features.addAll(means(graph, column.column(), means)));
        }
        for (CategoricalColumn column : table.categorical()) {
            String codes = graph.integers(
                    IntStream.rangeClosed(0, column.categories().size()).toArray());
            features.add(graph.cast(
                    graph.node("Equal", code(graph, column.column(), column.categories()), codes), Element.FLOAT));
        }
        addOutputs(graph, graph.embed(model, graph.alongRows("Concat", features.toArray(String[]::new))));
        return Optional.of(graph.finish(Map.of(
                "labels",
                JsonMappers.JSON.valueToTree(preprocessing.outputNames()).toString())));
    }

    private List<String> means(OnnxPipelineWriter graph, String column, LabelMeans means) {
        String code = code(graph, column, means.categories());
        return means.values().stream()
                .map(values -> DoubleStream.concat(values.stream().mapToDouble(value -> value), DoubleStream.of(0))
                        .toArray())
                .map(values -> graph.cast(graph.node("Gather", graph.doubles(values), code), Element.FLOAT))
                .toList();
    }

    /** The index of a cell among the known values, or their number. */
    private String code(OnnxPipelineWriter graph, String column, List<String> known) {
        Map<String, Integer> codes = new LinkedHashMap<>(Map.of("", known.size()));
        IntStream.range(0, known.size()).forEach(index -> codes.put(known.get(index), index));
        if (categoryCount <= MAX_RESPELLED) {
            DecimalMark mark = format(column).mark();
            var matcher = new CategoryMatcher(known, mark, mark);
            known.stream().flatMap(value -> spellings(value, mark)).forEach(spelling -> {
                String cell = Cells.clean(spelling);
                matcher.equalTo(cell, CellType.UNTYPED)
                        .or(() -> matcher.similarTo(cell).filter(any -> !Cells.isMissing(cell)))
                        .map(codes::get)
                        .ifPresent(code -> codes.putIfAbsent(spelling, code));
            });
        }
        if (preprocessing.revision().has(ReaderFeature.TRUTH_SPELLINGS)) {
            new TreeMap<>(TruthValues.among(known))
                    .forEach((truth, value) -> TruthValues.spellings(truth).stream()
                            .flatMap(word -> spellings(word, DecimalMark.POINT))
                            .filter(spelling ->
                                    TruthValues.of(spelling, CellType.UNTYPED).isPresent())
                            .forEach(spelling -> codes.putIfAbsent(spelling, known.indexOf(value))));
        }
        return graph.lookUp(column, codes, known.size());
    }

    /** ONNX compares strings exactly, so the forms in which other programs commonly hold a value are listed. */
    private static Stream<String> spellings(String value, DecimalMark mark) {
        String key = CategoryMatcher.key(value, CellType.UNTYPED, mark);
        return Stream.of(
                " " + value,
                value + " ",
                value.toLowerCase(Locale.ROOT),
                value.toUpperCase(Locale.ROOT),
                key,
                switch (key) {
                    case "true" -> "True";
                    case "false" -> "False";
                    default -> key + ".0";
                });
    }

    private void addOutputs(OnnxPipelineWriter graph, String raw) {
        List<String> names = preprocessing.outputNames();
        if (preprocessing.target() instanceof Preprocessing.NumberTarget number) {
            String value = graph.cast(raw, Element.DOUBLE);
            if (manifest.schema().hasLogLink()) {
                value = graph.node(
                        "Exp",
                        graph.node(
                                "Min",
                                graph.node("Max", value, graph.doubles(-Distribution.MAX_LOG)),
                                graph.doubles(Distribution.MAX_LOG)));
            }
            value = graph.node(
                    "Add",
                    graph.node("Mul", value, graph.doubles(number.scale())),
                    graph.doubles(number.mean() + offset(number.adjustment())));
            graph.output(outputName("value"), value, Element.DOUBLE, 1);
        } else if (manifest.schema().hasTags()) {
            graph.output(outputName("probabilities"), graph.node("Sigmoid", raw), Element.FLOAT, names.size());
        } else {
            String probabilities = graph.node("Softmax", raw);
            graph.output(outputName("probabilities"), probabilities, Element.FLOAT, names.size());
            graph.output(
                    outputName("label"),
                    graph.node("Gather", graph.strings(names), graph.alongRows("ArgMax", probabilities)),
                    Element.STRING,
                    1);
        }
    }

    private String outputName(String usual) {
        return table.columns().contains(usual) ? outputName("predicted_" + usual) : usual;
    }
}
