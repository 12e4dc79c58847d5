package computer.autonet.service.train;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.ScoreCaveat;
import computer.autonet.ml.data.dataset.SplitLayout;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Report;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads and splits the data of a training without rewards, and builds its initial model.
 *
 * @param planner has the number of solvers for which the data was split
 */
record DataPreparation(
        TrainingInputs inputs,
        JobPlanner planner,
        ModelSelection chooser,
        DataAnalysis analysis,
        UnaryOperator<SavedModel> weighting) {
    static DataPreparation of(TrainWorkflow workflow, Path path, JobPlanner given, JobPlanner.Scaling scaling) {
        TrainingListener listener = workflow.listener();
        DataImporter importer = workflow.importer();
        Optional<Path> test = workflow.locations().test();
        listener.status("reading the data");
        ModelSelection chooser = given.selection(scaling, listener::relay);
        DataAnalysis analysis = chooser.analyze(importer, path);
        analysis.description().forEach(listener::relay);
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
        settings.find(TrainOption.FROM)
                .flatMap(folder -> EarlierTraining.of(folder).check(importer, path, data))
                .ifPresent(caveats::add);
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
                data.trainingCount()));
        List<String> description = Stream.concat(analysis.summary().cardLines().stream(), Stream.of(split))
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
                Report.count(data.shards().size(), "shard"),
                data.validation().count(),
                data.test().isEmpty() ? "" : String.format(Locale.ROOT, ", %,d for testing", data.testCount()),
                all.map(rows -> String.format(Locale.ROOT, "; after scoring, refitted on %,d", rows.trainingCount()))
                        .orElse(""));
    }

    /** The other initial models that a search may try. */
    List<SavedModel> variants() {
        ImportedData data = inputs.data();
        return chooser.variants(analysis, data.shards().get(0), data.trainingCount()).stream()
                .map(weighting)
                .toList();
    }
}
