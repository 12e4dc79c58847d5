package computer.autonet.service.train;

import computer.autonet.base.BlobId;
import computer.autonet.base.CodedException;
import computer.autonet.base.ProcessId;
import computer.autonet.client.BlobCipher;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.report.ModelEvaluation;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Turns a finished project into local files: the model folder, and an export of the logs that {@code verify} checks. */
record ModelDelivery(Session session, Trainer trainer, TrainingListener listener, Path out, Path runFolder) {
    /**
     * What the owner's machine knows of a project.
     *
     * @param data lines that describe the training data
     * @param test empty without test data
     * @param validation empty if this machine cannot read it
     * @param cipher of the published models
     */
    record LocalInputs(
            SavedModel initial,
            List<String> data,
            List<EncodedExamples> test,
            List<EncodedExamples> validation,
            Optional<EncoderMonitor> encoder,
            BlobCipher cipher) {
        /** The data on which the result is measured. */
        List<EncodedExamples> heldOut() {
            return test.isEmpty() ? validation : test;
        }

        String heldOutName() {
            return test.isEmpty() ? "validation" : "test";
        }

        LocalInputs startingFrom(SavedModel model) {
            return new LocalInputs(model, data, test, validation, encoder, cipher);
        }

        LocalInputs with(BlobCipher models) {
            return new LocalInputs(initial, data, test, validation, encoder, models);
        }
    }

    /** Downloads the model that a project started from. */
    static SavedModel fetchInitial(Session session, ProjectTerms terms, BlobCipher cipher) {
        SavedModel model = download(session, terms, cipher);
        return cipher.encrypts() ? model.withPlainManifest() : model;
    }

    private static SavedModel download(Session session, ProjectTerms terms, BlobCipher cipher) {
        if (!(ModelDefinition.of(terms.recipe()) instanceof ModelManifest manifest)) {
            throw new UserError(
                    "MODEL_UNSUPPORTED",
                    "this project trains a built-in grey-image network",
                    "use project watch and model get");
        }
        BlobSource blobs = blob -> cipher.download(session.client(), blob.id(), blob.size());
        return new SavedModel(
                manifest,
                Interruptibly.join(blobs.stream(manifest.frozen())),
                Interruptibly.join(blobs.readAll(manifest.preprocessing())),
                parameters(session, manifest, terms.initialModel(), cipher));
    }

    /** Downloads the validation set of a project with labels or rewards, if {@code cipher} can read it. The model is delivered without it, too. */
    static List<EncodedExamples> fetchValidation(
            Session session, ProjectTerms terms, BlobCipher cipher, TrainingListener listener) {
        ModelDefinition model = ModelDefinition.of(terms.recipe());
        Optional<BlobId> blob = terms.ownerData()
                .filter(data -> data.keys().isEmpty() || cipher.encrypts())
                .map(OwnerData::validation);
        if (blob.isEmpty()
                || !(HeldOutMetrics.supports(model.schema()) || model.schema().hasRewards())) {
            return List.of();
        }
        try {
            var examples = EncodedExamples.parse(
                    session.await(cipher.download(session.client(), blob.get(), EncodedExamples.MAX_BYTES)));
            model.requireAccepts(examples);
            return List.of(examples);
        } catch (CodedException | RefusedException | UnreachableException e) {
            listener.note("the validation set could not be downloaded (%s)", String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private static Parameters parameters(Session session, ModelManifest manifest, BlobId id, BlobCipher cipher) {
        return Parameters.decode(
                session.await(cipher.download(session.client(), id, Parameters.size(manifest.parameterCount()))));
    }

    /** @param exported the run's project, and in a search those of the other trials */
    TrainingResult deliver(ProjectFollower.Finished run, LocalInputs inputs, List<ProcessId> exported)
            throws IOException {
        SavedModel initial = inputs.initial();
        var model = new SavedModel(
                initial.manifest(),
                initial.frozen(),
                initial.preprocessing(),
                parameters(session, initial.manifest(), run.result().model().orElseThrow(), inputs.cipher()));
        if (model.id().equals(initial.id())) {
            listener.warning(
                    "no update improved the model, so it is unchanged; either the data has nothing more to teach it, or --learning-rate is too high");
        }
        Path export = runFolder.resolve("export-" + run.project().hash().brief());
        listener.status("measuring the model on the %s set", inputs.heldOutName());
        var evaluator = new LocalEvaluator(trainer, model);
        Optional<ModelEvaluation> evaluation = evaluator.evaluate(inputs);
        Optional<Double> reported =
                run.result().report().filter(report -> inputs.test().isEmpty()).map(RoundReport::value);
        Optional<Double> value = evaluation
                .map(known -> finalScore(known.metrics(), reported))
                .or(() -> inputs.test().isEmpty() ? reported : Optional.of(evaluator.metric(inputs.test())));
        var result = new TrainingResult(
                run, model, value, baselineLoss(inputs), evaluation, inputs.heldOutName(), out, export);
        listener.status("writing the model");
        ModelFolder.write(out, model, result.card(inputs.data()));
        listener.status("the model is saved; exporting the project's logs");
        new ProjectExport(new GatewayLogSource(session), export).write(exported);
        listener.endStatus();
        return result;
    }

    /**
     * The committee's figure, which scripts may look up among the rounds. The local measurement replaces it if it is false, or if its
     * rounding to millionths erases a tiny RMSE or lifts a constant prediction above the baseline.
     */
    static double finalScore(HeldOutMetrics local, Optional<Double> reported) {
        double measured = local.score().value();
        return reported.filter(value -> Math.abs(value - measured) <= 1e-4 * measured)
                .filter(value -> Double.compare(value, local.baseline()) == Double.compare(measured, local.baseline()))
                .orElse(measured);
    }

    /** A language model's loss or reward before training, on the data on which the result is measured. */
    private Optional<Double> baselineLoss(LocalInputs inputs) {
        if (inputs.heldOut().isEmpty()
                || !LanguageModels.generatesText(inputs.initial().manifest())) {
            return Optional.empty();
        }
        listener.status("measuring the model before training");
        return Optional.of(new LocalEvaluator(trainer, inputs.initial()).metric(inputs.heldOut()));
    }
}
