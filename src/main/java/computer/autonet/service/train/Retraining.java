package computer.autonet.service.train;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.Preprocessing;
import computer.autonet.ml.data.folder.ModelCard;
import computer.autonet.ml.data.folder.ModelMismatch;
import computer.autonet.ml.data.folder.RecordedFolder;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.task.RoundReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.ReadOptions;
import java.util.stream.Stream;

/** Derives a model folder again from its inputs, and throws {@link ModelMismatch} at the first difference (PROV-03, PROV-04). */
final class Retraining {
    private final RecordedFolder folder;
    private final TrainingRecord record;
    private final SuppliedInputs supplied;
    private final TrainingListener listener;
    private final Consumer<String> notShown;

    /** The flags of files whose digests differ from the record's. They may still hold the same examples. */
    private final List<String> changedFiles = new ArrayList<>();

    /** @param notShown receives each claim that this verification cannot check */
    Retraining(RecordedFolder folder, SuppliedInputs supplied, TrainingListener listener, Consumer<String> notShown) {
        this.folder = folder;
        this.record = supplied.record();
        this.supplied = supplied;
        this.listener = listener;
        this.notShown = notShown;
    }

    /** Returns the validation of the saved model. */
    RoundReport run(int threads) {
        TrainSettings settings = supplied.settings(folder.path());
        DispatchingTrainer trainer = DispatchingTrainer.withProgress(threads);
        ReaderRevision reader = record.data().reader();
        ReadOptions reading = reader.isCurrent() ? settings.reading().atMost(reader) : settings.reading();
        try (var importer = new DataImporter(reading, settings.splitting(), listener::relay)) {
            return run(
                    new TrainWorkflow(
                            statusOnly(), recordedReader(importer), trainer, TrainWorkflow.Locations.of(settings)),
                    settings);
        } catch (ModelMismatch e) {
            throw changedFiles.isEmpty()
                    ? e
                    : new ModelMismatch("the digest of " + changedFiles.get(0) + " differs from the record's, and "
                            + e.getMessage());
        } catch (DataException e) {
            // A reader's remedy names flags of train, which the record has fixed.
            throw e.reason() == DataException.Reason.DATASET_MALFORMED
                    ? new DataException(e.reason(), e.problem(), "give the file as the training read it", e)
                    : e;
        } finally {
            trainer.shutDown();
        }
    }

    private TrainingListener statusOnly() {
        return new TrainingListener() {
            @Override
            public void info(String line) {
                listener.activity(line);
            }

            @Override
            public void activity(String text) {
                listener.activity(text);
            }
        };
    }

    private DataImporter recordedReader(DataImporter current) {
        return switch (record.data().reader()) {
            case FIRST -> {
                notShown.accept(
                        "that the preprocessing was fitted on this data: the first release's reader takes it from the folder");
                yield current.legacy(
                        Preprocessing.from(folder.model().preprocessing()).toBytes());
            }
            case SECOND -> current.previous();
            case THIRD, FOURTH -> current;
        };
    }

    private RoundReport run(TrainWorkflow workflow, TrainSettings settings) {
        Path source = settings.source().orElseThrow();
        var planner = new JobPlanner(settings);
        var scaling = record.data().treesAllowed() ? JobPlanner.Scaling.ON : JobPlanner.Scaling.OFF;
        TrainingInputs read = settings.hasRewards()
                ? new EnvironmentPreparation(workflow, planner).inputs(source)
                : DataPreparation.of(workflow, source, planner, scaling).inputs();
        RecordedData found = RecordedData.of(workflow, source, settings, scaling, read);
        // The cause comes first: a backbone's frozen centring depends on the images, and a text's examples on the
        // base's tokenizer.
        if (read.initial().manifest().family().equals(VisionFamily.NAME)) {
            compareData(found, read);
            compareBase(found);
        } else {
            compareBase(found);
            compareData(found, read);
        }
        SavedModel initial = initial(read.initial());
        RecordReplay.Outcome outcome = new RecordReplay(
                        record, initial, read.data(), workflow.trainer().withBlobs(initial.frozenSource()), listener)
                .run();
        ModelDelivery.LocalInputs inputs = switch (record.delivery()) {
            case TRAINED -> workflow.localInputs(initial, read, planner.seed());
            case RESUMED -> workflow.resumedInputs(initial, List.of(read.data().validation()), planner.seed());
            case RESUMED_WITHOUT_VALIDATION -> workflow.resumedInputs(initial, List.of(), planner.seed());
        };
        compareDescription(inputs.data());
        RoundReport report = Objects.requireNonNull(outcome.curve().get(record.resultRound()));
        var card = new ProjectCard(
                outcome.model(),
                record.recipe(),
                outcome.curve(),
                record.resultRound(),
                record.data().verifyFlags());
        ModelCard expected = measured(
                card, FinalScores.measure(workflow.trainer(), outcome.model(), inputs, Optional.of(report), listener));
        listener.status("comparing the files");
        folder.requireFilesOf(outcome.model(), expected);
        folder.unconfirmedRevision()
                .ifPresent(commit -> notShown.accept(
                        "that the Hub's commit " + commit + ", which the adapter names, has this base model"));
        return report;
    }

    private void compareBase(RecordedData found) {
        Optional<RecordedData.Input> recorded = record.data().input(InputRole.BASE);
        Optional<RecordedData.Input> base = found.input(InputRole.BASE);
        if (supplied.lacks(InputRole.BASE)) {
            base = RecordedData.base(folder.model(), "");
            notShown.accept(
                    "where the base model and the preprocessing came from: the folder's own copies were used, unless you give --base");
        }
        if (base.isPresent() != recorded.isPresent()
                || (base.isPresent() && !recorded.orElseThrow().matches(base.get()))) {
            throw new ModelMismatch("the base model has other weights or another source than the record says");
        }
        base.ifPresent(any -> notShown.accept("what the base model was trained on"));
    }

    private void compareData(RecordedData found, TrainingInputs read) {
        RecordedData recorded = record.data();
        for (InputRole role : recorded.localInputs()) {
            if (found.input(role)
                    .filter(input -> !recorded.input(role).orElseThrow().matches(input))
                    .isPresent()) {
                changedFiles.add(role.flag());
                notShown.accept("that " + role.flag()
                        + " is the recorded file: its digest differs, although it gives the same result");
            }
        }
        ModelMismatch.requireEqual(
                found.shards(), recorded.shards(), "the training examples are not the recorded ones");
        ModelMismatch.requireEqual(
                found.validation(), recorded.validation(), "the validation examples are not the recorded ones");
        comparePreprocessing(read.initial());
    }

    private void comparePreprocessing(SavedModel derived) {
        if (!derived.manifest().preprocessing().equals(folder.model().manifest().preprocessing())) {
            throw new ModelMismatch("the folder's preprocessing, labels or tokenizer are not those that the inputs give"
                    + firstDifference(
                                    Preprocessing.from(derived.preprocessing()).toJson(),
                                    Preprocessing.from(folder.model().preprocessing())
                                            .toJson())
                            .map(field -> "; see preprocessing" + field + " in config.json")
                            .orElse(""));
        }
    }

    /** The path to the first unequal value, such as {@code .target.labels[2]}. */
    private static Optional<String> firstDifference(JsonNode found, JsonNode saved) {
        if (found.equals(saved)) {
            return Optional.empty();
        }
        Stream<Optional<String>> inner = found.isArray()
                ? IntStream.range(0, found.size())
                        .mapToObj(i ->
                                firstDifference(found.path(i), saved.path(i)).map(rest -> "[" + i + "]" + rest))
                : Stream.concat(found.propertyStream(), saved.propertyStream())
                        .map(Map.Entry::getKey)
                        .map(key -> firstDifference(found.path(key), saved.path(key))
                                .map(rest -> "." + key + rest));
        return Optional.of(inner.flatMap(Optional::stream).findFirst().orElse(""));
    }

    private SavedModel initial(SavedModel derived) {
        if (record.data().input(InputRole.FROM).isEmpty()) {
            return record.start().seeded(derived, record.recipe().seed());
        }
        notShown.accept("how the model of --from was trained");
        return record.start().continuing(derived);
    }

    /**
     * The record's digests play no part here, because a forger chooses them. Without {@code --base} the folder's preprocessing reads the
     * data, which gives the counts but does not describe the columns or the images' size.
     */
    private void compareDescription(List<String> lines) {
        List<String> recorded = record.card().data();
        boolean partial = supplied.lacks(InputRole.BASE)
                && record.delivery() == TrainingRecord.Delivery.TRAINED
                && !LanguageModels.generatesText(folder.model().manifest());
        if (partial && !recorded.isEmpty() && recorded.get(0).startsWith(lines.get(0))) {
            requireLines("split", lines.subList(1, lines.size()), List.of(recorded.get(recorded.size() - 1)));
            notShown.accept("the card's description of the data beyond its counts, unless you give --base");
        } else {
            requireLines("description of the data", lines, recorded);
        }
    }

    private ModelCard measured(ProjectCard card, FinalScores scores) {
        requireLines(
                "result",
                List.of(scores.headline(card.model().manifest().schema().metric())),
                List.of(record.card().result()));
        requireLines("evaluation", scores.details(), record.card().evaluation());
        return card.withReport(record.card(), scores);
    }

    private static void requireLines(String name, List<String> found, List<String> recorded) {
        int index = Arrays.mismatch(found.toArray(), recorded.toArray());
        if (index >= 0) {
            throw new ModelMismatch("the card's " + name
                    + (index < found.size()
                            ? " should say '" + found.get(index).strip() + "'"
                            : " has additional lines"));
        }
    }
}
