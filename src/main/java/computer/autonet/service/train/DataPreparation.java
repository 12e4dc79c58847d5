package computer.autonet.service.train;

import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.SavedModel;
import computer.autonet.terminal.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads and splits the data of a training without rewards, and builds its initial model. */
record DataPreparation(
        TrainingInputs inputs, ModelSelection chooser, DataAnalysis analysis, UnaryOperator<SavedModel> weighting) {
    static DataPreparation of(TrainWorkflow workflow, Path path, JobPlanner planner, JobPlanner.Scaling scaling) {
        TrainingListener listener = workflow.listener();
        DataImporter importer = workflow.importer();
        Optional<Path> test = workflow.locations().test();
        listener.status("reading the data");
        ModelSelection chooser = planner.selection(scaling, listener::relay);
        DataAnalysis analysis = chooser.analyze(importer, path);
        analysis.description().forEach(listener::relay);
        if (planner.settings().has(TrainOption.CLASS_WEIGHT)) {
            ClassWeighting.requireClasses(analysis.schema());
        }
        ImportedData data = chooser.growsTrees()
                ? importer.splitShared(analysis, test, planner.seed())
                : importer.split(analysis, test, planner.seed(), planner.solvers(), planner.minRoundsPerPass());
        String split = String.format(
                Locale.ROOT,
                "split      %,d examples for training in %s, %,d for validation%s",
                data.trainingCount(),
                Report.count(data.shards().size(), "shard"),
                data.validation().count(),
                data.test().isEmpty() ? "" : String.format(Locale.ROOT, ", %,d for testing", data.testCount()));
        listener.relay(split);
        listener.status("building the model");
        DataAnalysis fitted = analysis.fittedOn(data);
        SavedModel created = chooser.create(fitted, data.shards().get(0), data.trainingCount());
        UnaryOperator<SavedModel> weighting = planner.weighting(created, data);
        List<String> description = Stream.concat(analysis.summary().cardLines().stream(), Stream.of(split))
                .toList();
        return new DataPreparation(
                new TrainingInputs(weighting.apply(created), data, description), chooser, fitted, weighting);
    }

    /** The other initial models that a search may try. */
    List<SavedModel> variants() {
        ImportedData data = inputs.data();
        return chooser.variants(analysis, data.shards().get(0), data.trainingCount()).stream()
                .map(weighting)
                .toList();
    }
}
