package computer.autonet.cli.training;

import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.terminal.Report;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns a model's outputs into result rows, and scores them against the labels that the input has. */
final class PredictionTable {
    /** A spreadsheet would run such a class name as a formula. */
    private static final Pattern FORMULA = Pattern.compile("(?s)\\s*[=+@-].*[(|!].*");

    private final List<String> labels;
    private final Function<Float, Number> values;
    private final String originColumn;
    private final boolean embeddings;
    private final Set<String> warnings = new LinkedHashSet<>();
    private long count;
    private long labelled;
    private long right;
    private double squaredError;

    /** Takes the class names, which are empty for regression. */
    PredictionTable(ExampleSchema schema, List<String> labels, Function<Float, Number> values) {
        this.values = values;
        this.labels = labels;
        this.embeddings = schema.learnsEmbeddings();
        this.originColumn = schema.input() instanceof ExampleSchema.Pixels ? "file" : "line";
    }

    /** Scores the next prediction and returns its cells by column. Every row has the same columns. */
    Map<String, Object> add(String origin, String truth, float[] output) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("input", count++);
        row.put(originColumn, originColumn.equals("line") ? Long.valueOf(origin) : origin);
        if (embeddings) {
            for (int i = 0; i < output.length; i++) {
                row.put("e" + i, output[i]);
            }
        } else if (labels.isEmpty()) {
            row.put("value", values.apply(output[0]));
            row.put("truth", truth.isEmpty() ? "" : values.apply(Float.valueOf(truth)));
            labelled += truth.isEmpty() ? 0 : 1;
            squaredError += truth.isEmpty() ? 0 : Math.pow(Double.parseDouble(truth) - output[0], 2);
        } else {
            int best = TrainableModel.mostProbable(output);
            // A folder of new images need not be named after a class.
            String known = originColumn.equals("file") && !labels.contains(truth) ? "" : truth;
            row.put("class", labels.get(best));
            row.put("probability", String.format(Locale.ROOT, "%.4f", output[best]));
            row.put("truth", known);
            labelled += known.isEmpty() ? 0 : 1;
            right += labels.get(best).equals(known) ? 1 : 0;
        }
        return row;
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    long count() {
        return count;
    }

    /** Adds the number of inputs and, if any had a label, the metric. */
    void summarize(Report report, boolean json) {
        report.with("inputs", count);
        if (json && !labels.isEmpty()) {
            report.with("labels", (Object) labels);
        }
        if (json && !warnings.isEmpty()) {
            report.with("warnings", (Object) List.copyOf(warnings));
        }
        if (labelled > 0) {
            Metric metric = labels.isEmpty() ? Metric.RMSE : Metric.ACCURACY;
            double value = labels.isEmpty() ? Math.sqrt(squaredError / labelled) : (double) right / labelled;
            report.with("right", Optional.of(right + " of " + labelled).filter(text -> !labels.isEmpty()));
            report.with(metric.label(), json ? (Object) value : metric.format(value));
        }
    }

    /** One line of RFC 4180 CSV. */
    static String csvLine(Collection<?> cells) {
        return cells.stream()
                .map(Object::toString)
                .map(cell -> FORMULA.matcher(cell).matches() ? "'" + cell : cell)
                .map(cell -> cell.chars().anyMatch(c -> c == ',' || c == '"' || c < ' ')
                        ? '"' + cell.replace("\"", "\"\"") + '"'
                        : cell)
                .collect(Collectors.joining(",", "", "\n"));
    }
}
