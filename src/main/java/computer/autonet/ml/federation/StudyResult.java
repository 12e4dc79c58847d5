package computer.autonet.ml.federation;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ExampleBatches;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.Trainer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A finished study as one member sees it. The first call that needs the member's own model trains it, so {@link #save} should come
 * first.
 */
public final class StudyResult {
    /**
     * The joint model and the member's own, on the member's held-out rows. It never leaves the member.
     *
     * @param metric a {@link Metric#label}
     * @param joint NaN without such rows
     * @param alone NaN also if the member has too few rows for a model
     */
    public record Comparison(String metric, int rows, double joint, double alone) {}

    private final StudyReport shared;
    private final LocalBaseline baseline;
    private final List<String> dataWarnings;
    private final List<PrivacyLedger.Entry> studies;

    StudyResult(
            StudyReport shared, LocalBaseline baseline, List<String> dataWarnings, List<PrivacyLedger.Entry> studies) {
        this.shared = shared;
        this.baseline = baseline;
        this.dataWarnings = dataWarnings;
        this.studies = studies;
    }

    public SavedModel model() {
        return shared.fitted().model();
    }

    /**
     * Writes a model folder, or only an evaluation's report. All members write the same bytes.
     *
     * @return where an earlier model of that folder was kept
     */
    public Optional<Path> save(Path out) {
        if (shared.isEvaluation()) {
            ModelFolder.writeReport(out, shared.page(List.of(), List.of()));
            return Optional.empty();
        }
        return ModelFolder.write(out, model(), shared.card());
    }

    /** Writes the report with this member's own comparison and warnings to a private folder, and returns the file. */
    public Path saveOwnReport(Path folder) {
        return ModelFolder.writeReport(
                folder, shared.page(ownWarnings(), List.of(ownResult().orElse("no held-out rows"))));
    }

    private List<String> ownWarnings() {
        return Stream.concat(baseline.warning(model().manifest().schema()).stream(), dataWarnings.stream())
                .toList();
    }

    /** The model of this member's training rows alone. Throws a {@link DataException} if they are too few. */
    public SavedModel alone() {
        return baseline.alone().model();
    }

    public Comparison local() {
        return baseline.compare(model().manifest().schema());
    }

    /** The joint result, then what only this member sees. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(shared.lines());
        ownResult().ifPresent(text -> lines.add("here       " + text));
        baseline.warning(model().manifest().schema()).ifPresent(text -> lines.add("warning    " + text));
        if (studies.size() > 1) {
            lines.add("ledger     "
                    + PrivacyLedger.describe(studies, shared.study().delta()));
        }
        return lines;
    }

    private Optional<String> ownResult() {
        Comparison local = local();
        if (local.rows() == 0) {
            return Optional.empty();
        }
        String start = String.format(Locale.ROOT, "%s on this member's %,d ", local.metric(), local.rows());
        String joint = Metric.format(local.metric(), local.joint());
        String alone = Double.isNaN(local.alone())
                ? "and too few rows for a model alone"
                : Metric.format(local.metric(), local.alone()) + " alone";
        return Optional.of(
                start + (shared.isEvaluation() ? "rows: " + joint : "held-out rows: " + joint + " together, " + alone));
    }

    /** The facts of {@link #lines}. Unknown numbers are left out. */
    public Map<String, Object> json() {
        Comparison local = local();
        Map<String, Object> here = new LinkedHashMap<>();
        here.put("heldOutRows", local.rows());
        putFinite(here, "joint", local.joint());
        putFinite(here, "alone", local.alone());
        here.put("warnings", ownWarnings());
        here.put("studies", studies.size());
        putFinite(
                here,
                "totalEpsilon",
                PrivacyLedger.epsilon(studies, shared.study().delta()));
        Map<String, Object> json = shared.json();
        json.put("local", here);
        return json;
    }

    private static void putFinite(Map<String, Object> json, String key, double value) {
        if (Double.isFinite(value)) {
            json.put(key, value);
        }
    }

    /** A model's accuracy, RMSE or loss on labelled data, which is read as {@code predict} reads it. */
    public static double score(SavedModel model, Path data) {
        return score(model, data, ReadOptions.DEFAULTS);
    }

    /** The same for a file with the member's sheet, encoding, decimal mark and date order. */
    public static double score(SavedModel model, Path data, ReadOptions reading) {
        TrainableModel opened = model.open(Runtime.getRuntime().availableProcessors());
        float[] parameters = model.parameters().toArray();
        List<Trainer.Measured> parts = new ArrayList<>();
        try (var importer = new DataImporter(reading, line -> {})) {
            ExampleBatches.forEach(
                    importer.analyze(data, model.preprocessing()),
                    line -> {},
                    batch -> parts.add(opened.evaluate(parameters, batch)));
        }
        return model.manifest().schema().metric().over(parts);
    }
}
