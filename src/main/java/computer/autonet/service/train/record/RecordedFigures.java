package computer.autonet.service.train.record;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.folder.ModelMismatch;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.train.EvaluationJson;
import computer.autonet.service.train.Figures;
import computer.autonet.service.train.run.EncoderMonitor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The final metrics in a record, each under its JSON pointer into the result of {@code train} (PROV-04). */
final class RecordedFigures {
    /** Logarithms and exponentials may differ in their last bits between JVMs. */
    private static final double TOLERANCE = 1e-9;

    private RecordedFigures() {}

    static SortedMap<String, Double> of(FinalScores scores, SavedModel model, Optional<EncoderMonitor> monitor) {
        Figures result = new Figures()
                .with("metrics", scores.metrics(model, monitor))
                .with("evaluation", scores.evaluation().map(EvaluationJson::new).map(EvaluationJson::figures));
        SortedMap<String, Double> figures = new TreeMap<>();
        collect("", result.json(), figures);
        return figures;
    }

    private static void collect(String pointer, JsonNode json, Map<String, Double> figures) {
        if (json.isNumber() && Double.isFinite(json.doubleValue())) {
            figures.put(pointer, json.doubleValue());
        }
        json.forEachEntry((key, value) -> collect(pointer + "/" + key, value, figures));
        for (int i = 0; json.isArray() && i < json.size(); i++) {
            collect(pointer + "/" + i, json.get(i), figures);
        }
    }

    /** Throws {@link ModelMismatch} at a false figure. A later release may record figures that this one does not know. */
    static void compare(Map<String, Double> measured, Map<String, Double> recorded, Consumer<String> notShown) {
        measured.forEach((name, value) -> {
            double claimed = recorded.getOrDefault(name, value);
            if (!Double.isFinite(claimed) || Math.abs(claimed - value) > TOLERANCE * Math.abs(value)) {
                throw new ModelMismatch("the figure " + name + " is " + value + ", and the record says " + claimed);
            }
        });
        List<String> unknown = recorded.keySet().stream()
                .filter(name -> !measured.containsKey(name))
                .toList();
        if (!unknown.isEmpty()) {
            notShown.accept("recorded figures that this release does not compute: " + Cells.list(unknown));
        }
    }
}
