package computer.autonet.service.predict;

import com.fasterxml.jackson.core.io.NumberOutput;
import computer.autonet.port.training.TagSets;
import computer.autonet.service.output.ResultColumn;
import computer.autonet.service.output.ResultFile;
import computer.autonet.service.output.ResultRow;
import computer.autonet.service.output.ResultSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes predictions in the formats that have types. The columns are those of the CSV, but nothing is rounded or escaped. */
final class PredictionRows {
    private static final List<String> NUMBERS = List.of("value", "low", "high");

    private final PredictionOutput.Shape model;
    private final PredictionTable table;
    private final boolean errors;
    private final ResultFile file;
    private long count;

    PredictionRows(PredictionOutput.Shape model, PredictionTable table, boolean errors, ResultFile file) {
        this.model = model;
        this.table = table;
        this.errors = errors;
        this.file = file;
    }

    /** A column that stands for the model's answer, to check a format before the first result. */
    static ResultColumn main(PredictionOutput.Shape model, boolean probabilities) {
        return model.labels().isEmpty() || probabilities ? ResultColumn.vector("output") : ResultColumn.text("class");
    }

    void add(Predictor.Result result) {
        Map<String, Object> answer = table.addAnswer(result);
        if (!file.hasBegun()) {
            List<ResultColumn> columns = model.embeddings()
                    ? List.of(ResultColumn.vector("embedding").withWidth(result.output().length))
                    : answer.keySet().stream().map(this::column).toList();
            file.begin(new ResultSchema(
                    model.images() ? ResultSchema.Origin.IMAGE : ResultSchema.Origin.LINE,
                    columns,
                    errors,
                    result.warning().isPresent(),
                    result.kept().keySet()));
        }
        List<@Nullable Object> cells = new ArrayList<>();
        if (result.error().isEmpty() && model.embeddings()) {
            cells.add(result.output());
        } else if (result.error().isEmpty()) {
            answer.forEach((name, cell) -> cells.add(cell(name, cell, result)));
        }
        file.add(new ResultRow(
                count++,
                result.origin(),
                cells,
                result.error().orElse(""),
                result.warning().orElse(""),
                result.kept()));
    }

    private ResultColumn column(String name) {
        if (model.tags() && (name.equals("tags") || name.equals("truth"))) {
            return ResultColumn.list(name, ResultColumn.text("tag"));
        }
        if (name.equals("class")
                || name.equals("explained")
                || (name.equals("truth") && !model.labels().isEmpty())) {
            return ResultColumn.text(name);
        }
        if (name.startsWith(PredictionTable.PROBABILITY_PREFIX)) {
            return ResultColumn.float32(name).inArray();
        }
        if (NUMBERS.contains(name)) {
            return ResultColumn.float64(name).inArray();
        }
        return name.equals("probability") ? ResultColumn.float32(name) : ResultColumn.float64(name);
    }

    private @Nullable Object cell(String name, Object cell, Predictor.Result result) {
        float[] output = result.output();
        if (name.equals("tags")) {
            return result.details().tags(output, model.labels());
        }
        if (name.equals("probability")) {
            return output[model.labels().indexOf(result.details().label(output, model.labels()))];
        }
        if (name.equals("truth") && cell.equals("")) {
            return null;
        }
        return switch (column(name).type()) {
            case LIST -> TagSets.split((String) cell);
            // A float keeps the digits that the CSV shows.
            case FLOAT64 -> cell instanceof Float single ? decimal(single) : ((Number) cell).doubleValue();
            default -> cell;
        };
    }

    private static double decimal(float value) {
        return Double.parseDouble(NumberOutput.toString(value, true));
    }
}
