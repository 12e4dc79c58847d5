package computer.autonet.service.train.record;

import computer.autonet.ml.folder.ModelMismatch;
import computer.autonet.ml.folder.Provenance;
import computer.autonet.ml.folder.RecordedFolder;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.InputRole;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.support.UserError;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a model folder against its record and, given the data, trains it again. An interrupt cancels it.
 *
 * @param files the training's inputs; empty to check only the folder's files
 * @param encoding of those inputs, in place of the record's
 */
public record ModelVerification(
        Path path, Map<InputRole, Path> files, Optional<String> encoding, int threads, TrainingListener listener) {
    private static final int LISTED_FILES = 20;

    /** Returns the JSON result of {@code verify}. A difference is a result, and an unusable record or input an exception. */
    public Report run() {
        new OptionRules(TrainSettings.DEFAULTS.with(TrainOption.THREADS, threads))
                .requireRange(TrainOption.THREADS, 1, OptionRules.MAX_THREADS);
        if (!files.isEmpty() && !files.containsKey(InputRole.DATA)) {
            throw new UserError(
                    "FLAG_MISSING", "the other inputs are read only together with the training data", "add --data");
        }
        try {
            Report report = check(RecordedFolder.open(path));
            listener.endStatus();
            return report;
        } catch (ModelMismatch e) {
            listener.endStatus();
            return new Report()
                    .with("holds", false)
                    .with("reproduced", false)
                    .with("problem", String.valueOf(e.getMessage()));
        }
    }

    /** PROV-06. */
    private Report check(RecordedFolder folder) {
        Provenance.Origin origin = folder.statement().provenance().origin();
        Optional<TrainingRecord> training =
                folder.statement().provenance().training().map(TrainingRecord::parse);
        var report = new Report()
                .with("holds", true)
                .with("reproduced", !files.isEmpty())
                .with("model", folder.model().id())
                .with("origin", origin.label())
                .with("files", folder.statement().subjects().size());
        List<String> notShown = new ArrayList<>();
        List<String> notRecomputed = List.copyOf(folder.statement().subjects().keySet());
        if (files.isEmpty()) {
            report.with("shown", "the files are those that the record names");
            notShown.add(
                    "that the record is true: it is unsigned, and anyone who changes a file can change its digest");
            notShown.add("how the model was trained, or its metrics: "
                    + origin.obstacle()
                            .orElseGet(
                                    () -> "add" + training.orElseThrow().data().verifyFlags()));
        } else {
            TrainingRecord record = training.orElseThrow(() -> notRepeatable(origin));
            Retraining.Result retrained = new Retraining(
                            folder, new SuppliedInputs(record, files, encoding), listener, notShown::add)
                    .run(threads);
            RoundReport result = retrained.validation();
            notRecomputed = retrained.notRecomputed();
            report.with(
                            "base",
                            record.data()
                                    .input(InputRole.BASE)
                                    .map(RecordedData.Input::uri)
                                    .filter(uri -> !uri.isEmpty()))
                    .with("rounds", record.rounds().size())
                    .with("updates", record.updateCount())
                    .with("validation " + result.metric(), result.value())
                    .with("validation loss", result.loss())
                    .with("shown", "training on this data gives exactly this model and its validation metrics");
            notShown.add("who trained it and where, or the card's project, checks and pay");
            notShown.add(
                    "that the data is true, that every row was used, or that the seeds and updates were chosen fairly");
        }
        if (folder.hasEditedMetadata()) {
            notShown.add("the metadata at the top of README.md, which was edited after training");
        }
        List<String> others = folder.otherFiles();
        if (!others.isEmpty()) {
            notShown.add("files that the record does not name: "
                    + String.join(", ", others.stream().limit(LISTED_FILES).toList())
                    + (others.size() > LISTED_FILES ? " and " + (others.size() - LISTED_FILES) + " more" : ""));
        }
        return report.with("not recomputed", (Object) notRecomputed).with("not shown", (Object) notShown);
    }

    private static UserError notRepeatable(Provenance.Origin origin) {
        return new UserError(
                "NOT_REPEATABLE",
                "the model cannot be trained again: " + origin.obstacle().orElseThrow(),
                "leave out --data to check only the files"
                        + (origin == Provenance.Origin.DOWNLOAD
                                ? ", or, if the project's owner supplied the data, ask for the folder that the original train command writes"
                                : ""));
    }
}
