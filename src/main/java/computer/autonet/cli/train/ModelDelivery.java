package computer.autonet.cli.train;

import computer.autonet.audit.Exporter;
import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.file.Folders;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelEvaluator;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.settings.UserError;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Turns a finished project into local files: the model folder, and an export of the logs that {@code verify} checks. */
record ModelDelivery(Session session, ModelEvaluator evaluator, Screen screen, Path out, Path runFolder) {
    /**
     * What the owner's machine knows of a project.
     *
     * @param data lines that describe the training data
     * @param test empty without test data
     * @param validation empty if this machine did not split the data
     */
    record LocalInputs(
            SavedModel initial,
            List<String> data,
            List<EncodedExamples> test,
            List<EncodedExamples> validation,
            Optional<EncoderMonitor> encoder) {
        LocalInputs startingFrom(SavedModel model) {
            return new LocalInputs(model, data, test, validation, encoder);
        }
    }

    /** Downloads the model that a project started from. */
    static SavedModel fetchInitial(Session session, ProjectTerms terms) {
        if (!(ModelDefinition.of(terms.recipe()) instanceof ModelManifest manifest)) {
            throw new UserError(
                    "MODEL_UNSUPPORTED",
                    "this project trains a built-in grey-image network",
                    "use project watch and model get");
        }
        BlobSource blobs = blob -> session.client().getBlob(blob.id(), blob.size());
        return new SavedModel(
                manifest,
                blobs.readAll(manifest.frozen()).toCompletableFuture().join(),
                blobs.readAll(manifest.preprocessing()).toCompletableFuture().join(),
                parameters(session, manifest, terms.initialModel()));
    }

    private static Parameters parameters(Session session, ModelManifest manifest, BlobId id) {
        return Parameters.decode(
                session.await(session.client().getBlob(id, Parameters.size(manifest.parameterCount()))));
    }

    /** @param exported the run's project, and in a search those of the other trials */
    TrainingResult deliver(ProjectFollower.Finished run, LocalInputs inputs, List<ProcessId> exported)
            throws IOException {
        SavedModel initial = inputs.initial();
        var model = new SavedModel(
                initial.manifest(),
                initial.frozen(),
                initial.preprocessing(),
                parameters(session, initial.manifest(), run.result().model().orElseThrow()));
        if (model.id().equals(initial.id())) {
            screen.line("warning    no update improved the model, so it is unchanged; try a smaller --learning-rate");
        }
        Path export = runFolder.resolve("export-" + run.project().hash().brief());
        Optional<Double> baseline = baselineLoss(inputs);
        TrainingResult result = inputs.test().isEmpty()
                ? new TrainingResult(
                        run, model, run.result().report().map(RoundReport::value), baseline, "validation", out, export)
                : new TrainingResult(
                        run,
                        model,
                        Optional.of(measure("the model on the test set", model, inputs.test())),
                        baseline,
                        "test",
                        out,
                        export);
        screen.status("writing the model");
        ModelFolder.write(out, model, result.card(inputs.data()));
        screen.status("the model is saved; exporting the project's logs");
        if (Files.exists(export)) {
            Folders.delete(export);
        }
        var unused = new Exporter(new GatewayLogSource(session), note -> {}).write(export, exported);
        screen.endStatus();
        return result;
    }

    /** A language model's loss before training, on the data on which the result is measured. */
    private Optional<Double> baselineLoss(LocalInputs inputs) {
        return Optional.of(inputs.test().isEmpty() ? inputs.validation() : inputs.test())
                .filter(sets -> !sets.isEmpty()
                        && LanguageModels.generatesText(inputs.initial().manifest()))
                .map(sets -> measure("the loss before training", inputs.initial(), sets));
    }

    private double measure(String what, SavedModel model, List<EncodedExamples> test) {
        screen.status("measuring %s", what);
        ModelEvaluator local = evaluator.withBlobs(BlobSource.of(model.frozen().values()));
        return model.manifest()
                .schema()
                .metric()
                .over(test.stream()
                        .map(part -> local.measure(
                                        model.manifest(), model.parameters().toArray(), part)
                                .toCompletableFuture()
                                .join())
                        .toList());
    }
}
