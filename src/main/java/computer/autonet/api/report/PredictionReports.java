package computer.autonet.api.report;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.port.training.TagSets;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.output.ResultColumn;
import computer.autonet.service.output.ResultRow;
import computer.autonet.service.output.ResultSchema;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.PredictionTable;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.Samples;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.Prediction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The printed form of predictions. */
public final class PredictionReports {
    /** Columns whose printed names follow the report's own spelling. */
    private static final Map<String, String> PRINTED_NAMES =
            Map.of("prompt_tokens", "prompt tokens", "completion_tokens", "completion tokens");

    private PredictionReports() {}

    /** Adds the score, and the rows or the file that they were written to. */
    public static Report add(Report report, PredictionOutput.Delivered delivered, PredictionOutput destination) {
        PredictionTable.Summary summary = delivered.summary();
        List<String> labels = delivered.model().labels();
        report.with("inputs", summary.inputs())
                .with(
                        "unscored",
                        summary.score()
                                .map(score -> summary.inputs() - score.labelled())
                                .filter(count -> count > 0));
        if (destination.json() && !labels.isEmpty()) {
            report.with("labels", (Object) labels);
        }
        if (destination.json() && !summary.warnings().isEmpty()) {
            report.with("warnings", (Object) summary.warnings());
        }
        summary.score().ifPresent(score -> add(report, score, destination.json()));
        return destination.out().isPresent()
                ? report.with("file", destination.out())
                : report.with(
                        "predictions",
                        delivered.rows().stream()
                                .map(row -> row(delivered.model(), row))
                                .toList());
    }

    private static void add(Report report, PredictionTable.Score score, boolean json) {
        score.right().ifPresent(right -> report.with("right", right + " of " + score.labelled()));
        report.with(score.metric().label(), shown(score.metric(), score.value(), json));
        score.coverage().ifPresent(share -> report.with("coverage", shown(Metric.ACCURACY, share, json)));
    }

    private static Object shown(Metric metric, double value, boolean json) {
        return json ? value : metric.format(value);
    }

    public static Report row(PredictionOutput.Shape model, PredictionTable.Row given) {
        var row = new Report();
        if (given.result().isEmpty()) {
            given.cells().forEach(row::with);
            return row;
        }
        Predictor.Result result = given.result().get();
        if (result.error().isPresent()) {
            given.cells().forEach(row::with);
            return row.with("error", result.error()).withObject("kept", result.kept());
        }
        given.cells()
                .forEach((column, cell) -> row.with(column, Optional.of(cell).filter(each -> !each.equals(""))));
        float[] output = result.output();
        if (model.tags()) {
            row.with("tags", (Object) result.details().tags(output, model.labels()));
            row.with(
                    "truth",
                    Optional.of(result.truth())
                            .filter(truth -> !truth.isEmpty())
                            .map(TagSets::split));
        }
        if (model.tags() || output.length > 1) {
            row.with(model.embeddings() ? "embedding" : "probabilities", numbers(output));
        }
        result.details().explanation(output).ifPresent(main -> add(row, main));
        List<PredictionDetails.Contributions> all = result.details().explanations();
        if (all.size() > 1) {
            row.with(
                    "explanations",
                    all.stream().map(each -> add(new Report(), each)).toList());
        }
        row.with(ResultSchema.WARNING, result.warning().filter(text -> !text.isEmpty()));
        return row.withObject("kept", result.kept());
    }

    private static Report add(Report row, PredictionDetails.Contributions score) {
        return row.with("explained", score.label())
                .with("base", score.base())
                .withObject("contributions", score.byColumn());
    }

    /** The answer of a language model or a pretrained text encoder. */
    static Report row(ResultSchema schema, ResultRow row, boolean json) {
        List<@Nullable Object> cells = schema.cells(row);
        var printed = new Report();
        for (int i = 0; i < (json ? schema.firstKept() : cells.size()); i++) {
            ResultColumn column = schema.columns().get(i);
            String name = i >= schema.firstKept()
                    ? column.name()
                    : PRINTED_NAMES.getOrDefault(column.name(), column.name().replace(' ', '_'));
            Object cell = cells.get(i);
            if (cell instanceof float[] vector) {
                printed.with(name, numbers(vector));
            } else if (cell instanceof List || cell instanceof JsonNode) {
                printed.withJson(name, column.toJson(cell));
            } else if (cell != null) {
                printed.with(name, cell);
            }
        }
        return printed.withObject("kept", row.kept());
    }

    /** Adds a built-in network's predictions. */
    public static Report add(
            Report report, Samples samples, List<Prediction> predictions, PredictionOutput destination) {
        List<Report> rows = new ArrayList<>();
        int right = 0;
        for (int i = 0; i < predictions.size(); i++) {
            Prediction prediction = predictions.get(i);
            Report row = new Report()
                    .with("input", i)
                    .with("class", prediction.getLabel())
                    .with("probability", PredictionTable.rounded(prediction.getProbabilities(prediction.getLabel())));
            if (!samples.labels().isEmpty()) {
                row.with("truth", samples.labels().get(i));
                right += samples.labels().get(i) == prediction.getLabel() ? 1 : 0;
            }
            if (destination.probabilities() && !destination.json()) {
                for (int label = 0; label < prediction.getProbabilitiesCount(); label++) {
                    row.with(
                            PredictionTable.PROBABILITY_PREFIX + label,
                            PredictionTable.rounded(prediction.getProbabilities(label)));
                }
            }
            rows.add(destination.json() ? row.with("probabilities", (Object) prediction.getProbabilitiesList()) : row);
        }
        if (!samples.labels().isEmpty()) {
            report.with("right", right + " of " + rows.size());
        }
        return report.with("predictions", rows);
    }

    static Prediction builtIn(float[] probabilities) {
        return Prediction.newBuilder()
                .setLabel(TrainableModel.mostProbable(probabilities))
                .addAllProbabilities(RemoteModel.sample(probabilities).getValuesList())
                .build();
    }

    private static Object numbers(float[] vector) {
        return IntStream.range(0, vector.length).mapToObj(i -> vector[i]).toList();
    }
}
