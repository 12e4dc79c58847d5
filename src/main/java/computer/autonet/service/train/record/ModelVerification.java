package computer.autonet.service.train.record;

import computer.autonet.base.BlobId;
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

    /** The verdict on a model folder. */
    public sealed interface Verdict {}

    /** @param problem the first thing that differs */
    public record Differs(String problem) implements Verdict {}

    /**
     * @param files the number that the record names
     * @param reproduction empty if only the files were checked
     * @param notRecomputed the files of which only the digest is confirmed
     */
    public record Holds(
            BlobId model,
            Provenance.Origin origin,
            int files,
            Optional<Reproduction> reproduction,
            List<String> notRecomputed,
            List<String> notShown)
            implements Verdict {}

    /** @param base the URI of a base model from the Hub */
    public record Reproduction(Optional<String> base, int rounds, long updates, RoundReport validation) {}

    /** A difference is a result, and an unusable record or input an exception. */
    public Verdict run() {
        new OptionRules(TrainSettings.DEFAULTS.with(TrainOption.THREADS, threads))
                .requireRange(TrainOption.THREADS, 1, OptionRules.MAX_THREADS);
        if (!files.isEmpty() && !files.containsKey(InputRole.DATA)) {
            throw new UserError(
                    "FLAG_MISSING", "the other inputs are read only together with the training data", "add --data");
        }
        try {
            Verdict verdict = check(RecordedFolder.open(path));
            listener.endStatus();
            return verdict;
        } catch (ModelMismatch e) {
            listener.endStatus();
            return new Differs(String.valueOf(e.getMessage()));
        }
    }

    /** PROV-06. */
    private Holds check(RecordedFolder folder) {
        Provenance.Origin origin = folder.statement().provenance().origin();
        Optional<TrainingRecord> training =
                folder.statement().provenance().training().map(TrainingRecord::parse);
        Optional<Reproduction> reproduction = Optional.empty();
        List<String> notShown = new ArrayList<>();
        List<String> notRecomputed = List.copyOf(folder.statement().subjects().keySet());
        if (files.isEmpty()) {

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

            notRecomputed = retrained.notRecomputed();
            reproduction = Optional.of(new Reproduction(
                    record.data()
                            .input(InputRole.BASE)
                            .map(RecordedData.Input::uri)
                            .filter(uri -> !uri.isEmpty()),
                    record.rounds().size(),
                    record.updateCount(),
                    retrained.validation()));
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
        return new Holds(
                folder.model().id(),
                origin,
                folder.statement().subjects().size(),
                reproduction,
                notRecomputed,
                notShown);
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
