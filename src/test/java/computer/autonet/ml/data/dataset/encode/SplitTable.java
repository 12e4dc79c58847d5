package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A table with the label {@code y}, imported and split as {@code train} does, and its untrained model. */
final class SplitTable {
    final List<String> notes = new ArrayList<>();
    final DataAnalysis analysis;
    final EncodedExamples training;
    final EncodedExamples validation;
    final SavedModel initial;
    private final Path folder;

    SplitTable(Path folder, String table, String family, SplitOptions splitting) throws IOException {
        this(
                folder,
                table,
                new ModelDesigner.Choice(Optional.of(family), 0, Optional.empty(), 1, List.of()),
                splitting);
    }

    SplitTable(Path folder, String table, ModelDesigner.Choice choice, SplitOptions splitting) throws IOException {
        this.folder = folder;
        try (var importer = new DataImporter(ReadOptions.labelled("y"), splitting, notes::add)) {
            var selection = new ModelSelection(choice, Set.of(), ModelSelection.ProjectKind.OWNER_DATA, notes::add);
            DataAnalysis inferred = selection.analyze(importer, Files.writeString(folder.resolve("t.csv"), table));
            ImportedData data = importer.splitShared(inferred, Optional.empty(), 1);
            analysis = inferred.fittedOn(data);
            training = data.shards().get(0);
            validation = data.validation();
            initial = selection.create(analysis, training, training.count());
        }
    }

    /** Another table, as the saved model reads it. */
    EncodedExamples read(String table) throws IOException {
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, notes::add)) {
            return importer.whole(
                    importer.analyze(Files.writeString(folder.resolve("new.csv"), table), initial.preprocessing()));
        }
    }

    float[] train(int steps, int rateMicros) {
        return initial.open(1)
                .advance(
                        new TrainingPlan(initial.manifest(), 1, steps, 64, rateMicros, steps),
                        TrainingPoint.start(initial.parameters().toArray()),
                        training)
                .end()
                .parameters();
    }

    /** The accuracy or RMSE of trees after 40 steps. */
    double score(EncodedExamples examples) {
        return initial.open(1).evaluate(train(40, 500_000), examples).metric();
    }
}
