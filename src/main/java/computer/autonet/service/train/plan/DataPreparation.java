package computer.autonet.service.train.plan;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.split.SplitLayout;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.Refit;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads and splits the data of a training without rewards, and builds its initial model.
 *
 * @param planner has the number of solvers for which the data was split
 */
public record DataPreparation(
        TrainingInputs inputs,
        JobPlanner planner,
        ModelSelection chooser,
        DataAnalysis analysis,
        UnaryOperator<SavedModel> weighting) {
    /** Reads the data for a new training. The result's planner has the split that was found or inherited among its settings. */
    public static DataPreparation of(TrainWorkflow workflow, Path path, JobPlanner given, JobPlanner.Scaling scaling) {
        DataImporter importer = workflow.importer();
        if (!importer.options().revision().has(ReaderFeature.ADAPTIVE_SPLIT)) {
            return asRecorded(workflow, path, given, scaling, false);
        }
        Optional<EarlierTraining> earlier =
                given.settings().find(TrainOption.FROM).map(EarlierTraining::of);
        earlier.ifPresent(
                known -> workflow.locations().test().ifPresent(test -> known.requireUnseenTest(importer, test)));
        TrainSettings settings = earlier.map(known -> known.keepSplit(given.settings(), importer, path))
                .orElse(given.settings());
        Set<String> described = new HashSet<>();
        Consumer<String> once = line -> {
            if (described.add(line)) {
                workflow.listener().relay(line);
            }
        };
        return importer.withSplit(settings.splitting(), settings.get(TrainOption.SPLIT), reader -> {
            JobPlanner planner = new JobPlanner(withSplit(settings, reader.splitting()), given.source());
            return read(workflow, reader, path, planner, scaling, once, (data, fixed) -> {
                earlier.ifPresent(known -> known.requireUnseen(reader, path, data, fixed));
                return Optional.empty();
            });
        });
    }

    /**
     * Reads the data exactly as the settings say, to repeat a training.
     *
     * @param standIn whether {@code --from} only stands in for the base model
     */
    public static DataPreparation asRecorded(
            TrainWorkflow workflow, Path path, JobPlanner given, JobPlanner.Scaling scaling, boolean standIn) {
        DataImporter importer = workflow.importer();
        Optional<Path> earlier = given.settings().find(TrainOption.FROM).filter(any -> !standIn);
        return read(
                workflow,
                importer,
                path,
                given,
                scaling,
                workflow.listener()::relay,
                (data, fixed) ->
                        earlier.flatMap(folder -> EarlierTraining.of(folder).check(importer, path, data, fixed)));
    }

    /** A split by time that the user did not ask for must not cost a local model the latest rows. */
    private static TrainSettings withSplit(TrainSettings given, SplitOptions split) {
        TrainSettings grouped = split.groupColumn()
                .map(column -> given.with(TrainOption.SPLIT_BY, column))
                .orElse(given);
        if (split.timeColumn().isEmpty() || given.has(TrainOption.SPLIT_TIME)) {
            return grouped;
        }
        TrainSettings timed =
                grouped.with(TrainOption.SPLIT_TIME, split.timeColumn().get());
        return given.isRemote() ? timed : timed.with(TrainOption.REFIT, true);
    }

    /** @param earlier checks the split against the model of {@code --from} */
    private static DataPreparation read(
            TrainWorkflow workflow,
            DataImporter importer,
            Path path,
            JobPlanner given,
            JobPlanner.Scaling scaling,
            Consumer<String> lines,
            BiFunction<ImportedData, JobPlanner, Optional<ScoreCaveat>> earlier) {
        TrainingListener listener = workflow.listener();
        Optional<Path> test = workflow.locations().test();
        listener.status("reading the data");
        ModelSelection chooser = given.selection(scaling, lines);
        DataAnalysis analysis = chooser.analyze(importer, path);
        analysis.description().forEach(lines);
        ReaderRevision revision = importer.options().revision();
        if (given.settings().has(TrainOption.CLASS_WEIGHT)) {
            ClassWeighting.requireClasses(analysis.schema());
        }
        if (given.settings().has(TrainOption.BETA) && !analysis.schema().hasPreferences()) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--beta applies only to preference pairs",
                    "leave it out, or give records with chosen and rejected");
        }
        JobPlanner planner = given.forFamily(chooser.family(analysis), revision);
        var layout = new SplitLayout(
                planner.solvers(), planner.minRoundsPerPass(), chooser.growsTrees(), planner.hasLocalSplit());
        ImportedData data = importer.split(analysis, test, planner.seed(), layout);
        TrainSettings settings = planner.settings();
        Optional<ImportedData> all =
                settings.find(TrainOption.REFIT).map(flag -> importer.unsplit(analysis, planner.seed(), layout));
        String split = describe(data, all);
        listener.relay(split);
        if (settings.has(TrainOption.SPLIT_TIME) && all.isEmpty()) {
            importer.note("note: the saved model does not learn the latest rows; add --refit for a model of all rows");
        }
        List<ScoreCaveat> caveats = new ArrayList<>(data.caveats());
        earlier.apply(data, planner).ifPresent(caveats::add);
        listener.status("building the model");
        DataAnalysis fitted = analysis.fittedOn(data);
        SavedModel designed = chooser.create(fitted, data.shards().get(0), data.trainingCount());
        SavedModel created = settings.find(TrainOption.BETA)
                .map(beta -> DpoFamily.withBeta(designed, beta.floatValue()))
                .orElse(designed);
        UnaryOperator<SavedModel> weighting = planner.weighting(created, data, revision);
        Optional<Refit> refit = all.map(rows -> new Refit(
                rows,
                analysis.fittedOn(rows).files(),
                planner.weighting(created, rows, revision),
                data.trainingCount(),
                settings.find(TrainOption.SPLIT_TIME)
                        .filter(any ->
                                workflow.importer().splitting().timeColumn().isEmpty())));
        List<String> description = Stream.concat(analysis.summary().cardLines(revision).stream(), Stream.of(split))
                .toList();
        return new DataPreparation(
                new TrainingInputs(weighting.apply(created), data, description, refit, caveats),
                planner,
                chooser,
                fitted,
                weighting);
    }

    private static String describe(ImportedData data, Optional<ImportedData> all) {
        return String.format(
                Locale.ROOT,
                "split      %,d examples for training in %s, %,d for validation%s%s",
                data.trainingCount(),
                Plural.count(data.shards().size(), "shard"),
                data.validation().count(),
                data.test().isEmpty() ? "" : String.format(Locale.ROOT, ", %,d for testing", data.testCount()),
                all.map(rows -> String.format(Locale.ROOT, "; after scoring, refitted on %,d", rows.trainingCount()))
                        .orElse(""));
    }

    /** The other initial models that a search may try. */
    public List<SavedModel> variants() {
        ImportedData data = inputs.data();
        return chooser.variants(analysis, data.shards().get(0), data.trainingCount()).stream()
                .map(weighting)
                .toList();
    }
}
