package computer.autonet.service.train.record;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelMismatch;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.ml.folder.RecordedFolder;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.InputRole;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.DataPreparation;
import computer.autonet.service.train.plan.EnvironmentPreparation;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.TrainingInputs;
import computer.autonet.service.train.run.TrainWorkflow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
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

    /** The validation of the result round, and the recorded files of which only the digest is confirmed. */
    record Result(RoundReport validation, List<String> notRecomputed) {}

    Result run(int threads) {
        TrainSettings settings = supplied.settings(folder.path());
        DispatchingTrainer trainer = DispatchingTrainer.withProgress(threads);
        ReaderRevision reader = record.data().reader();
        requireReleased(reader);
        ReadOptions reading = switch (reader) {
            case FIRST, SECOND -> settings.reading();
            default -> settings.reading().atMost(reader);
        };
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
            // A reader's remedy names flags of train, which the record has fixed. Only --encoding is also one of
            // verify.
            throw e.reason() == DataException.Reason.DATASET_MALFORMED
                            && !e.remedy().contains("--encoding")
                    ? new DataException(e.reason(), e.problem(), "give the file as the training read it", e)
                    : e;
        } finally {
            trainer.shutDown();
        }
    }

    /** An earlier version's card says less, so a forger might claim one for a later training. */
    private void requireReleased(ReaderRevision reader) {
        ReaderRevision latest = switch (folder.statement().version()) {
            case V1 -> ReaderRevision.THIRD;
            case V2 -> ReaderRevision.FIFTH;
            case V3 -> reader;
        };
        if (reader.compareTo(latest) > 0) {
            throw new ModelMismatch("no release wrote this version of the record with this reader");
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
            default -> current;
        };
    }

    private Result run(TrainWorkflow workflow, TrainSettings settings) {
        Path source = settings.source().orElseThrow();
        var planner = new JobPlanner(
                settings,
                record.data().localSplit() ? JobPlanner.DefaultsSource.LOCAL_SPLIT : JobPlanner.DefaultsSource.NETWORK);
        var scaling = record.data().treesAllowed() ? JobPlanner.Scaling.ON : JobPlanner.Scaling.OFF;
        TrainingInputs read = settings.hasRewards()
                ? new EnvironmentPreparation(workflow, planner).inputs(source)
                : DataPreparation.asRecorded(
                                asTrained(workflow), source, planner, scaling, supplied.lacks(InputRole.BASE))
                        .inputs();
        RecordedData found = RecordedData.of(workflow, source, planner, scaling, read);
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
        RoundReport report = Objects.requireNonNull(outcome.curve().get(record.resultRound()));
        compareFiles(workflow.trainer(), outcome, report, inputs);
        folder.unconfirmedRevision()
                .ifPresent(commit -> notShown.accept(
                        "that the Hub's commit " + commit + ", which the adapter names, has this base model"));
        return new Result(report, supplied.lacks(InputRole.BASE) ? folder.baseFiles() : List.of());
    }

    /** The test data of {@code --resume} was not read together with the training data. */
    private TrainWorkflow asTrained(TrainWorkflow workflow) {
        TrainWorkflow.Locations given = workflow.locations();
        return record.delivery() == TrainingRecord.Delivery.TRAINED
                ? workflow
                : new TrainWorkflow(
                        workflow.listener(),
                        workflow.importer(),
                        workflow.trainer(),
                        new TrainWorkflow.Locations(given.out(), Optional.empty(), given.dataDir(), given.probe()));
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
        SavedModel derived = read.refit()
                .filter(any -> record.delivery() == TrainingRecord.Delivery.TRAINED)
                .map(refit -> refit.start(read.initial()))
                .orElse(read.initial());
        new PreprocessingCheck(folder.model()).require(derived, changedFiles.contains(InputRole.DATA.flag()), notShown);
    }

    private SavedModel initial(SavedModel derived) {
        if (record.data().input(InputRole.FROM).isEmpty()) {
            return record.start().seeded(derived, record.recipe().seed());
        }
        notShown.accept("how the model of --from was trained");
        return record.start().continuing(derived);
    }

    /** Measures and saves the result again. */
    private void compareFiles(
            Trainer trainer, RecordReplay.Outcome outcome, RoundReport report, ModelDelivery.LocalInputs inputs) {
        RecordVersion version = folder.statement().version();
        var scores = FinalScores.measure(trainer, outcome.model(), inputs, Optional.of(report), version, listener);
        SavedModel saved = new PreprocessingCheck(folder.model())
                .adopt(inputs.refit()
                        .map(refit -> refit.train(
                                inputs.initial(),
                                record.recipe(),
                                record.rounds(),
                                record.resultRound(),
                                trainer,
                                listener))
                        .orElse(outcome.model()));
        Map<String, Double> figures = RecordedFigures.of(scores, saved, inputs.encoder());
        RecordedFigures.compare(figures, record.figures(), notShown);
        var card = new ProjectCard(
                saved,
                record.recipe(),
                outcome.curve(),
                record.resultRound(),
                record.card(),
                Optional.of(record.data()),
                version,
                Optional.empty());
        boolean refitted = inputs.refit().isPresent();
        listener.status("comparing the files");
        if (version == RecordVersion.V1) {
            var wording = RecordedWording.of(folder.statement());
            wording.requireDescription(inputs.data(), hasPartialDescription(), notShown);
            wording.requireScores(scores, saved.manifest().schema().metric());
            folder.requireFilesOf(saved, card.build(wording.data(), scores, refitted, Map.of()));
            return;
        }
        String score = "/metrics/" + saved.manifest().schema().metric().label();
        if (figures.containsKey(score) && !record.figures().containsKey(score)) {
            throw new ModelMismatch("the record lacks the figure " + score);
        }
        Map<String, byte[]> statistics = StatisticsFiles.of(trainer, outcome.model(), saved, inputs, refitted);
        if (refitted && !isRecorded(statistics)) {
            // PROV-04: release 0.5 saved the intervals of the model before the refit.
            statistics = StatisticsFiles.of(trainer, outcome.model(), saved, inputs, false);
        }
        folder.requireFilesOf(saved, card.build(description(inputs.data()), scores, refitted, statistics));
    }

    /** @param derived the counts and the split, and between them the columns if they are known */
    private List<String> description(List<String> derived) {
        List<String> stated = folder.describedData();
        if (!hasPartialDescription() || stated.isEmpty() || !stated.get(0).startsWith(derived.get(0))) {
            return derived;
        }
        notShown.accept("the card's description of the data beyond its counts, unless you give --base");
        return Stream.concat(stated.stream(), derived.stream().skip(1)).toList();
    }

    private boolean isRecorded(Map<String, byte[]> files) {
        return files.entrySet().stream()
                .allMatch(file -> folder.statement().lists(file.getKey(), Hash.digest(file.getValue())));
    }

    /** Without {@code --base} the folder's preprocessing reads the data, which gives only the counts. */
    private boolean hasPartialDescription() {
        return supplied.lacks(InputRole.BASE)
                && record.delivery() == TrainingRecord.Delivery.TRAINED
                && !LanguageModels.generatesText(folder.model().manifest());
    }
}
