package computer.autonet.service.train.record;

import computer.autonet.base.BlobId;
import computer.autonet.base.CodedException;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.Provenance;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.port.training.BlobRef;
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
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingResult;
import computer.autonet.service.train.bounty.BountyShares;
import computer.autonet.service.train.bounty.OwnModel;
import computer.autonet.service.train.plan.TrainingInputs;
import computer.autonet.service.train.run.BoughtFeatures;
import computer.autonet.service.train.run.EncoderMonitor;
import computer.autonet.service.train.run.ProjectFollower;
import computer.autonet.service.train.run.Refit;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Turns a finished project into local files: the model folder, and an export of the logs that {@code verify} checks.
 *
 * @param local whether the project ran on the embedded network
 */
public record ModelDelivery(
        Session session, Trainer trainer, TrainingListener listener, Path out, Path runFolder, boolean local) {
    /** What a model's record needs besides the project's log. */
    public record Source(
            Provenance.Origin origin,
            RecordedData data,
            TrainingRecord.Delivery delivery,
            Optional<BoughtFeatures> bought) {
        public Source(Provenance.Origin origin, RecordedData data, TrainingRecord.Delivery delivery) {
            this(origin, data, delivery, Optional.empty());
        }
    }

    /**
     * What the owner's machine knows of a project.
     *
     * @param data lines that describe the training data
     * @param test empty without test data
     * @param validation empty if this machine cannot read it
     * @param cipher of the published models
     * @param source empty if this machine does not know how the data was read
     * @param read empty unless this command has read the training data
     */
    public record LocalInputs(
            SavedModel initial,
            List<String> data,
            List<EncodedExamples> test,
            List<EncodedExamples> validation,
            Optional<EncoderMonitor> encoder,
            BlobCipher cipher,
            Optional<Source> source,
            Optional<TrainingInputs> read) {
        public LocalInputs(
                SavedModel initial,
                List<String> data,
                List<EncodedExamples> test,
                List<EncodedExamples> validation,
                Optional<EncoderMonitor> encoder,
                BlobCipher cipher,
                Optional<Source> source) {
            this(initial, data, test, validation, encoder, cipher, source, Optional.empty());
        }

        /** The data on which the result is measured. */
        List<EncodedExamples> heldOut() {
            return test.isEmpty() ? validation : test;
        }

        String heldOutName() {
            return test.isEmpty() ? "validation" : "test";
        }

        /** Whether the training runs on a network inside this process. */
        public boolean isEmbedded() {
            return source.filter(each -> each.origin() == Provenance.Origin.LOCAL)
                    .isPresent();
        }

        Optional<Refit> refit() {
            return read.flatMap(TrainingInputs::refit);
        }

        /** The warning for a project that ended with its initial parameters. */
        Optional<ScoreCaveat> unchanged(Parameters result) {
            if (!result.id().equals(initial.parameters().id())) {
                return Optional.empty();
            }
            return Optional.of(
                    new ScoreCaveat(
                            "MODEL_UNCHANGED",
                            refit().isPresent()
                                    ? "no update improved the model, so the scores are the initial model's and do not describe the refitted one; test it on new data with predict"
                                    : "no update improved the model, so it is unchanged; either the data has nothing more to teach it, or --learning-rate is too high"));
        }

        public LocalInputs startingFrom(SavedModel model) {
            return new LocalInputs(model, data, test, validation, encoder, cipher, source, read);
        }

        LocalInputs validatedOn(List<EncodedExamples> sets) {
            return new LocalInputs(initial, data, test, sets, encoder, cipher, source, read);
        }

        public LocalInputs with(BlobCipher models) {
            return new LocalInputs(initial, data, test, validation, encoder, models, source, read);
        }

        public LocalInputs with(BoughtFeatures bought) {
            Source known = source.orElseThrow();
            return with(new Source(known.origin(), known.data(), known.delivery(), Optional.of(bought)));
        }

        public LocalInputs with(Source known) {
            return new LocalInputs(initial, data, test, validation, encoder, cipher, Optional.of(known), read);
        }
    }

    /** Downloads the model that a project started from. */
    public static SavedModel fetchInitial(Session session, ProjectTerms terms, BlobCipher cipher) {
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
        BlobSource stored = blob -> cipher.download(session.client(), blob.id(), blob.size());
        BlobSource blobs = cipher.encrypts() ? stored : stored.cached();
        return new SavedModel(
                manifest,
                Interruptibly.join(blobs.stream(manifest.frozen())),
                Interruptibly.join(blobs.readAll(manifest.preprocessing())),
                parameters(session, manifest, terms.initialModel(), cipher));
    }

    /** Downloads the validation set of a project with labels or rewards, if {@code cipher} can read it. The model is delivered without it, too. */
    public static List<EncodedExamples> fetchValidation(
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
                    session.awaitTransfer(cipher.download(session.client(), blob.get(), EncodedExamples.MAX_BYTES)));
            model.requireAccepts(examples);
            return List.of(examples);
        } catch (CodedException | RefusedException | UnreachableException e) {
            listener.note("the validation set could not be downloaded (%s)", String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private static Parameters parameters(Session session, ModelManifest manifest, BlobId id, BlobCipher cipher) {
        return Parameters.decode(session.awaitTransfer(
                cipher.download(session.client(), id, Parameters.size(manifest.parameterCount()))));
    }

    /**
     * @param exported the run's project, and in a search those of the other trials
     * @param starts their initial models. A local export leaves out the frozen weights, which the user has and {@code verify} does not read
     */
    public TrainingResult deliver(
            ProjectFollower.Finished run, LocalInputs inputs, List<ProcessId> exported, List<SavedModel> starts)
            throws IOException {
        SavedModel initial = inputs.initial();
        var model = new SavedModel(
                initial.manifest(),
                initial.frozen(),
                initial.preprocessing(),
                parameters(session, initial.manifest(), run.result().model().orElseThrow(), inputs.cipher()));
        Path export = runFolder.resolve("export-" + run.project().hash().brief());
        TrainingResult result = OwnModel.ifBetter(trainer, run, inputs, model, listener)
                .map(own -> saveOwn(run.with(run.bounty().orElseThrow().withOwnModel(own.reason())), own, export))
                .orElseGet(() -> saveResult(run, inputs, model, export));
        listener.status("the model is saved; exporting the project's logs");
        new ProjectExport(
                        GatewayLogSource.forExport(session),
                        export,
                        local ? frozenBlobs(starts) : Set.of(),
                        this::warnOfMissingCheckpoints)
                .write(exported);
        listener.endStatus();
        return result;
    }

    public static Set<BlobId> frozenBlobs(List<SavedModel> models) {
        return models.stream()
                .flatMap(model -> model.manifest().frozen().values().stream())
                .map(BlobRef::id)
                .collect(Collectors.toSet());
    }

    private TrainingResult saveResult(ProjectFollower.Finished run, LocalInputs inputs, SavedModel model, Path export) {
        var scores =
                FinalScores.measure(trainer, model, inputs, run.result().report(), RecordVersion.CURRENT, listener);
        if (scores.evaluation().isEmpty()) {
            inputs.unchanged(model.parameters()).ifPresent(caveat -> listener.warning("%s", caveat.message()));
        }
        SavedModel saved = refitted(model, run, inputs);
        String verifyFlags =
                inputs.source().map(source -> source.data().verifyFlags()).orElse("");
        var result = new TrainingResult(
                run,
                saved,
                scores,
                out,
                export,
                verifyFlags,
                local,
                inputs.refit().isPresent());
        save(result, inputs, StatisticsFiles.of(trainer, model, saved, inputs, result.refitted()));
        return result;
    }

    private TrainingResult saveOwn(ProjectFollower.Finished run, OwnModel own, Path export) {
        var scores = FinalScores.measure(
                trainer, own.scored(), own.inputs(), Optional.empty(), RecordVersion.CURRENT, listener);
        var result = new TrainingResult(run, own.saved(), scores, out, export, "", false, own.isRefitted());
        // Intervals from rows that the model has learned would be too narrow.
        LocalInputs unseen = own.isRefitted()
                ? own.inputs()
                : own.inputs().validatedOn(own.inputs().test());
        save(result, own.inputs(), StatisticsFiles.of(trainer, own.scored(), own.saved(), unseen, own.isRefitted()));
        return result;
    }

    private SavedModel refitted(SavedModel model, ProjectFollower.Finished run, LocalInputs inputs) {
        if (inputs.read().isEmpty()
                && inputs.source()
                        .filter(source ->
                                RecordedOptions.read(source.data().options()).has(TrainOption.REFIT))
                        .isPresent()) {
            listener.note(
                    "--resume does not read the training data, so the model is not refitted; repeat the original command for that");
        }
        return inputs.refit()
                .map(refit -> refit.requireNoWorse(
                        inputs.initial(),
                        refit.train(
                                inputs.initial(),
                                RecordedRecipe.of(run.terms()),
                                run.recorded(),
                                run.result().round(),
                                trainer,
                                listener),
                        trainer))
                .orElse(model);
    }

    private void save(TrainingResult result, LocalInputs inputs, Map<String, byte[]> attachments) {
        listener.status("writing the model");
        ProjectFollower.Finished run = result.run();
        SavedModel saved = result.model();
        FinalScores scores = result.scores();
        SortedMap<Integer, RoundReport> curve = new TreeMap<>();
        run.rounds()
                .forEach(round -> round.report()
                        .filter(report -> !report.keepsBase())
                        .ifPresent(report -> curve.put(round.round(), report)));
        var card = new ProjectCard(
                saved,
                RecordedRecipe.of(run.terms()),
                curve,
                run.result().round(),
                ProjectClaims.of(run, inputs.source().flatMap(Source::bought)),
                inputs.source().map(Source::data),
                RecordVersion.CURRENT,
                run.bounty());
        ModelFolder.write(
                        out,
                        saved,
                        card.build(inputs.data(), scores, result.refitted(), attachments),
                        provenance(run, inputs, RecordedFigures.of(scores, saved, inputs.encoder())))
                .ifPresent(listener::kept);
    }

    private void warnOfMissingCheckpoints(RuntimeException failure) {
        listener.warning(
                "the model is saved, but its export lacks the newest checkpoints (%s); run train with --resume before verify --certificate",
                String.valueOf(failure.getMessage()));
    }

    private Provenance provenance(ProjectFollower.Finished run, LocalInputs inputs, SortedMap<String, Double> figures) {
        if (run.bounty().flatMap(BountyShares::ownModel).isPresent()) {
            return Provenance.of(Provenance.Origin.BOUNTY_OWNER);
        }
        if (run.recorded().isEmpty()) {
            return Provenance.of(Provenance.Origin.SOLVER_DATA);
        }
        if (inputs.source().isEmpty()) {
            listener.note(
                    "this directory or --data-dir has no note of the project's files, so this model is not refitted, and verify cannot train it again;"
                            + " run --resume where the project was created, or add it to the command of a local run");
            return Provenance.of(Provenance.Origin.DOWNLOAD);
        }
        Source source = inputs.source().get();
        var training = new TrainingRecord(
                source.data(),
                RecordedStart.of(inputs.initial()),
                RecordedRecipe.of(run.terms()),
                run.recorded(),
                run.withdrawn(),
                run.result().round(),
                source.delivery(),
                ProjectClaims.of(run, source.bought()),
                figures);
        return new Provenance(source.origin(), Optional.of(RecordJson.write(training)));
    }
}
