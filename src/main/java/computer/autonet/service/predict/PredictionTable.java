package computer.autonet.service.predict;

import computer.autonet.port.training.Metric;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.port.training.TagSets;
import computer.autonet.service.output.ResultSchema;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Turns a model's outputs into result rows, and scores them against the labels that the input has. */
public final class PredictionTable {
    public static final String PROBABILITY_PREFIX = "probability_";

    /** Marks a kept column whose own name is taken. */
    private static final String KEPT_PREFIX = "input_";

    private static final int LISTED_FOLDERS = 10;

    /**
     * A prediction that is not written to a file.
     *
     * @param cells by column
     * @param result for JSON, which nests the vectors, explanations and kept cells, so that {@code cells} lacks them
     */
    public record Row(Map<String, Object> cells, Optional<Predictor.Result> result) {}

    /**
     * The predictions compared with the input's own labels.
     *
     * @param right only for classes
     * @param coverage the share of the labels within their intervals
     */
    public record Score(Metric metric, double value, long labelled, OptionalLong right, OptionalDouble coverage) {}

    /** {@code score} is empty if no input has a label. */
    public record Summary(long inputs, List<String> warnings, Optional<Score> score) {}

    private final List<String> labels;
    private final String originColumn;
    private final boolean embeddings;
    private final boolean tags;
    private final boolean probabilities;
    private final boolean errors;
    private final Consumer<String> progress;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Map<String, String> keptNames = new HashMap<>();
    private final Set<String> otherFolders = new LinkedHashSet<>();
    private long count;
    private long inOtherFolders;
    private long labelled;
    private long right;
    private double squaredError;
    private double f1Sum;
    private long intervals;
    private long covered;

    /** With {@code probabilities}, text and CSV have a column for each class, and with {@code errors} one for a failure. */
    public PredictionTable(
            PredictionOutput.Shape model, boolean probabilities, boolean errors, Consumer<String> progress) {
        this.labels = model.labels();
        this.probabilities = probabilities;
        this.errors = errors;
        this.progress = progress;
        this.embeddings = model.embeddings();
        this.tags = model.tags();
        this.originColumn = model.images() ? "file" : "line";
    }

    /** With four decimals. A formatter would take as long as the prediction of a table's row. */
    public static String rounded(float probability) {
        if (probability > 0 && probability <= 1) {
            // The product is exact in a double.
            String digits = Long.toString(100_000 + Math.round(probability * 1e4));
            return digits.charAt(1) + "." + digits.substring(2);
        }
        return String.format(Locale.ROOT, "%.4f", probability);
    }

    /** Scores the next prediction and returns its row for JSON. */
    public Row addJson(Predictor.Result result) {
        Map<String, Object> cells = result.error().isPresent()
                ? identify(result.origin())
                : score(result, embeddings ? new float[0] : result.output());
        return new Row(cells, Optional.of(result));
    }

    /** Scores the next prediction and returns its row for a terminal. */
    Row addText(Predictor.Result result) {
        Map<String, Object> cells = addCells(result, true);
        cells.remove("truth", "");
        if (result.warning().isPresent()) {
            cells.remove(ResultSchema.WARNING, "");
        }
        return new Row(cells, Optional.empty());
    }

    /** Scores the next prediction and returns the cells of its answer by column, without an embedding. */
    Map<String, Object> addAnswer(Predictor.Result result) {
        Map<String, Object> row = answer(result, embeddings ? new float[0] : result.output(), false);
        row.remove("input");
        row.remove(originColumn);
        return row;
    }

    private Map<String, Object> answer(Predictor.Result result, float[] output, boolean forTerminal) {
        Map<String, Object> row = score(result, output);
        for (int i = 0; probabilities && i < labels.size(); i++) {
            float probability = result.output()[i];
            row.put(PROBABILITY_PREFIX + labels.get(i), forTerminal ? rounded(probability) : probability);
        }
        ExplanationColumns.addCells(result, forTerminal, row);
        return row;
    }

    /** Scores the next prediction and returns its cells by column, the kept ones last. Every row has the same columns. */
    Map<String, Object> addCells(Predictor.Result result, boolean forTerminal) {
        Map<String, Object> row = answer(result, result.output(), forTerminal);
        if (result.error().isPresent()) {
            row.replaceAll((column, cell) -> column.equals("input") || column.equals(originColumn) ? cell : "");
        }
        if (errors) {
            row.put("error", result.error().orElse(""));
        }
        result.warning().ifPresent(text -> row.put(ResultSchema.WARNING, text));
        result.kept()
                .forEach((column, cell) -> row.put(
                        keptNames.computeIfAbsent(
                                column,
                                key -> freeName(
                                        column, row.keySet(), result.kept().keySet())),
                        cell));
        return row;
    }

    private String freeName(String column, Set<String> taken, Set<String> kept) {
        if (!taken.contains(column)) {
            return column;
        }
        String name = KEPT_PREFIX + column;
        while (taken.contains(name) || kept.contains(name)) {
            name = KEPT_PREFIX + name;
        }
        progress("note: the result has its own column '" + column + "', so the kept one is called '" + name + "'");
        return name;
    }

    private Map<String, Object> identify(String origin) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("input", count++);
        row.put(originColumn, originColumn.equals("line") ? Long.valueOf(origin) : origin);
        return row;
    }

    private Map<String, Object> score(Predictor.Result result, float[] output) {
        String truth = result.truth();
        Map<String, Object> row = identify(result.origin());
        if (embeddings) {
            for (int i = 0; i < output.length; i++) {
                row.put("e" + i, output[i]);
            }
        } else if (labels.isEmpty()) {
            Predictor.Value value = result.value().orElseThrow();
            row.put("value", value.predicted());
            row.put("truth", value.truth().isPresent() ? value.truth().get() : "");
            labelled += value.truth().isPresent() ? 1 : 0;
            squaredError += Math.pow(value.residual().orElse(0), 2);
            result.details().interval().ifPresent(bounds -> addInterval(bounds, value.truth(), row));
        } else if (tags) {
            List<String> chosen = result.details().tags(output, labels);
            row.put("tags", String.join(TagSets.SEPARATOR, chosen));
            row.put("truth", truth);
            labelled += truth.isEmpty() ? 0 : 1;
            f1Sum += truth.isEmpty() ? 0 : TagSets.f1(TagSets.split(truth), chosen);
        } else {
            int best = labels.indexOf(result.details().label(output, labels));
            // A folder of new images need not be named after a class.
            String known = originColumn.equals("file") && !labels.contains(truth) ? "" : truth;
            if (!known.equals(truth)) {
                inOtherFolders++;
                if (otherFolders.size() < LISTED_FOLDERS) {
                    otherFolders.add("'" + truth + "'");
                }
            }
            row.put("class", labels.get(best));
            row.put("probability", rounded(output[best]));
            row.put("truth", known);
            labelled += known.isEmpty() ? 0 : 1;
            right += labels.get(best).equals(known) ? 1 : 0;
        }
        return row;
    }

    private void addInterval(PredictionDetails.Bounds bounds, Optional<Number> truth, Map<String, Object> row) {
        row.put("low", bounds.low());
        row.put("high", bounds.high());
        truth.map(Number::doubleValue).ifPresent(value -> {
            intervals++;
            covered += value >= bounds.low().doubleValue()
                            && value <= bounds.high().doubleValue()
                    ? 1
                    : 0;
        });
    }

    /** Prints a line of progress, and keeps it for the summary if it is a note or a warning. */
    void progress(String line) {
        progress.accept(line);
        Predictor.warning(line).ifPresent(warnings::add);
    }

    /** Also notes the inputs that the score leaves out. */
    Summary summarize() {
        if (labelled > 0 && labelled < count) {
            explainUnscored();
        }
        return new Summary(count, List.copyOf(warnings), labelled == 0 ? Optional.empty() : Optional.of(totalScore()));
    }

    private Score totalScore() {
        OptionalDouble coverage =
                intervals == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) covered / intervals);
        if (tags) {
            return new Score(Metric.F1, f1Sum / labelled, labelled, OptionalLong.empty(), coverage);
        }
        return labels.isEmpty()
                ? new Score(Metric.RMSE, Math.sqrt(squaredError / labelled), labelled, OptionalLong.empty(), coverage)
                : new Score(Metric.ACCURACY, (double) right / labelled, labelled, OptionalLong.of(right), coverage);
    }

    private void explainUnscored() {
        long unlabelled = count - labelled - inOtherFolders;
        if (unlabelled > 0) {
            progress("note: the score leaves out " + unlabelled + " of " + count
                    + " inputs, which have no usable label");
        }
        if (inOtherFolders > 0) {
            progress("warning: the score leaves out " + inOtherFolders + " of " + count
                    + " images, whose folders are not classes of the model, such as "
                    + String.join(", ", otherFolders));
        }
    }
}
