package computer.autonet.service.train.run;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.advice.InheritedValues;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.evaluation.LinearProbe;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.Provenance;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.selection.FamilyOption;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ProjectName;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.TrainingResult;
import computer.autonet.service.train.plan.DataCoverage;
import computer.autonet.service.train.plan.DataPreparation;
import computer.autonet.service.train.plan.EnvironmentPreparation;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.TrainingInputs;
import computer.autonet.service.train.plan.TrainingJob;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.record.ModelDelivery;
import computer.autonet.service.train.record.RecordJson;
import computer.autonet.service.train.record.RecordedData;
import computer.autonet.service.train.record.TrainingRecord;
import computer.autonet.service.train.search.ModelSearch;
import computer.autonet.service.train.search.SearchResult;
import computer.autonet.service.train.search.SearchSpace;
import computer.autonet.service.train.search.SearchTrial;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import computer.autonet.terminal.ReportNotice;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;

/** The steps of {@code train}: import the data, run or follow the project, and deliver the model. */
public record TrainWorkflow(TrainingListener listener, DataImporter importer, Trainer trainer, Locations locations) {
    /** The user's {@code --out}, {@code --test}, {@code --data-dir} and {@code --probe}. */
    public record Locations(Path out, Optional<Path> test, Optional<Path> dataDir, Optional<Path> probe) {
        static final Path DEFAULT_FOLDER = Path.of(".autonet");

        public static Locations of(TrainSettings settings) {
            return new Locations(
                    settings.get(TrainOption.OUT),
                    settings.find(TrainOption.TEST),
                    settings.resumedFolder().or(() -> settings.find(TrainOption.DATA_DIR)),
                    settings.find(TrainOption.PROBE));
        }

        /** Runs with different output folders get different journals, so they can run side by side. */
        public Path runFolder(Hash job) {
            return dataDir.orElse(DEFAULT_FOLDER.resolve(runName(job)));
        }

        /** The name of the job's folder without {@code --data-dir} and without bought features. */
        String runName(Hash job) {
            return "train-"
                    + Hash.digest(job + " " + PathNames.portable(out.normalize()))
                            .brief();
        }

        /** The folders that may hold runs. */
        List<Path> runFolders() {
            return dataDir.map(List::of).orElseGet(() -> RunFolder.entries(DEFAULT_FOLDER));
        }
    }

    public record Prepared(TrainingOrder order, ModelDelivery.LocalInputs inputs) {
        /** The fingerprint of the command with these options. */
        Hash command(TrainSettings given) {
            return inputs.source().orElseThrow().data().commandFingerprint(given);
        }
    }

    /** The same steps with this importer, and without progress. */
    public TrainWorkflow silent(DataImporter reader) {
        return new TrainWorkflow(TrainingListener.NONE, reader, trainer, locations);
    }

    public Prepared prepare(Path path, JobPlanner given, JobPlanner.Scaling scaling) {
        if (given.settings().hasRewards()) {
            JobPlanner planner =
                    given.forFamily(new GrpoFamily(), importer.options().revision());
            return new EnvironmentPreparation(this, planner).prepare(path, scaling);
        }
        var read = DataPreparation.of(this, path, given, scaling);
        JobPlanner planner = read.planner();
        ImportedData data = read.inputs().data();
        TrainingJob planned = planner.job(read.inputs().initial(), data, scaling);
        TrainingJob job =
                importer.options().revision().has(ReaderFeature.TUNED_SCHEDULE) ? planner.adapted(planned) : planned;
        SavedModel initial = job.initial();
        trainer.requireDeviceRoom(initial.manifest());
        Interruptibly.join(trainer.withBlobs(initial.frozenSource()).warmUp(initial.manifest()));
        listener.line("model      %s, %s", initial.manifest().family(), size(initial.manifest()));
        read.chooser().suggestAuto(importer, path, read.analysis());
        if (job.rounds() * job.solvers() < data.shards().size()) {
            listener.warning(
                    "only %d of the shards will be used; --rounds %d uses all",
                    job.rounds() * job.solvers(), planner.roundsPerPass(data));
        }
        var coverage = new DataCoverage(job);
        coverage.reportShare(listener, planner.settings().has(TrainOption.EPOCHS));
        coverage.reportEpochTime(listener, trainer);
        TrainingOrder order = !planner.settings().isSearch()
                ? new TrainingOrder(job)
                : SearchSpace.trials(planner.settings().get(TrainOption.SEARCH), job, read.variants(), planner);
        return prepared(order, path, planner, scaling, read.inputs());
    }

    /** The inputs are hashed now, because they may be changed or replaced while the project runs. */
    public Prepared prepared(
            TrainingOrder order, Path path, JobPlanner planner, JobPlanner.Scaling scaling, TrainingInputs read) {
        TrainSettings settings = planner.settings();
        ModelDelivery.LocalInputs inputs = localInputs(order.first().initial(), read, planner.seed());
        if (settings.has(TrainOption.ESTIMATE)) {
            return new Prepared(order, inputs);
        }
        return new Prepared(
                order,
                inputs.with(new ModelDelivery.Source(
                        settings.isRemote() ? Provenance.Origin.NETWORK : Provenance.Origin.LOCAL,
                        RecordedData.of(this, path, planner, scaling, read),
                        TrainingRecord.Delivery.TRAINED)));
    }

    /** What a command that has read the training data measures its result on. */
    public ModelDelivery.LocalInputs localInputs(SavedModel initial, TrainingInputs read, long seed) {
        ImportedData data = read.data();
        return new ModelDelivery.LocalInputs(
                initial,
                read.description(),
                data.test(),
                List.of(data.validation()),
                monitor(initial, seed, Optional.of(data.validation())),
                BlobCipher.PLAIN,
                Optional.empty(),
                Optional.of(read));
    }

    private static String size(ModelManifest manifest) {
        return BoostedFamily.shapeOf(manifest)
                .map(shape -> String.format(
                        Locale.ROOT,
                        "up to %,d with at most %d leaves each",
                        shape.capacity() * shape.outputs(),
                        shape.leaves()))
                .orElseGet(() -> String.format(Locale.ROOT, "%,d trainable parameters", manifest.parameterCount()));
    }

    /** Empty unless the model is a self-supervised encoder and this machine has images to measure it on. */
    private Optional<EncoderMonitor> monitor(SavedModel initial, long seed, Optional<EncodedExamples> heldOut) {
        if (!initial.manifest().schema().learnsEmbeddings()) {
            return Optional.empty();
        }
        Optional<LinearProbe> probe = locations
                .probe()
                .map(path -> LinearProbe.of(importer.split(
                        importer.analyzeProbe(path, initial.preprocessing()), Optional.empty(), seed, 1)));
        Optional<EncodedExamples> images = heldOut.or(() -> probe.map(LinearProbe::test));
        if (images.isEmpty()) {
            listener.warning("without --probe or --test, a collapse of the encoder goes unnoticed");
        }
        listener.status("measuring the untrained encoder");
        return images.map(sample -> new EncoderMonitor(initial.open(1), seed, sample, probe));
    }

    public TrainingOutcome.Trained embedded(Path path, JobPlanner planner) throws IOException, InterruptedException {
        Prepared prepared = prepare(path, planner, JobPlanner.Scaling.ON);
        RunFolder.requireNoneUnfinished(
                locations.runFolders(), prepared.order().fingerprint(), prepared.command(planner.settings()));
        return embedded(prepared, planner);
    }

    /** Refuses a training whose model could not be saved over the one in {@code --out}. */
    public void requireReplaceable(ModelDelivery.LocalInputs inputs) {
        ModelFolder.requireReplaceable(
                locations.out(),
                inputs.initial(),
                inputs.source()
                        .map(source -> new Provenance(
                                source.origin(),
                                Optional.of(JsonMappers.JSON
                                        .createObjectNode()
                                        .set("data", RecordJson.write(source.data())))))
                        .orElseGet(() -> Provenance.of(Provenance.Origin.SOLVER_DATA)));
    }

    TrainingOutcome.Trained embedded(Prepared prepared, JobPlanner planner) throws IOException, InterruptedException {
        requireReplaceable(prepared.inputs());
        Hash job = prepared.order().fingerprint();
        RunFolder run =
                RunFolder.claim(locations.runFolder(job), job, Optional.of(prepared.command(planner.settings())));
        if (prepared.inputs().source().flatMap(ModelDelivery.Source::bought).isPresent()) {
            run.markBoughtFeatures();
        }
        TrainingOutcome.Trained trained = runEmbedded(prepared, planner, run.path());
        run.trim(prepared.order().models(), listener);
        return trained;
    }

    private TrainingOutcome.Trained runEmbedded(Prepared prepared, JobPlanner planner, Path folder)
            throws IOException, InterruptedException {
        listener.info("local      free of charge; after an interruption, the same command continues from " + folder);
        listener.status("starting the embedded network");
        var progress = new TrainingProgress(listener, System::currentTimeMillis);
        try (var network = new EmbeddedNetwork(folder, prepared.order(), role -> trainer, progress)) {
            List<ProcessId> projects =
                    network.start(listener, planner.settings().title());
            if (prepared.order().isSearch()) {
                return search(network.launcher(listener), prepared, projects, progress, folder);
            }
            ProcessId project = projects.get(0);
            prepared.inputs()
                    .source()
                    .filter(source -> source.bought().isEmpty())
                    .ifPresent(source -> LaunchNote.in(folder, project).save(source.data(), listener));
            return followEmbedded(network.session(), project, prepared.inputs(), progress, folder);
        }
    }

    TrainingOutcome.Trained followEmbedded(
            Session session,
            ProcessId project,
            ModelDelivery.LocalInputs inputs,
            TrainingProgress progress,
            Path folder)
            throws IOException, InterruptedException {
        var follower = new ProjectFollower(
                session,
                project,
                listener,
                progress,
                "train again with other options, such as a smaller --learning-rate");
        ProjectFollower.Finished run = watch(session, announce(session, project, true), follower.withoutPay(), inputs);
        return deliver(new ModelDelivery(session, trainer, listener, locations.out(), folder, true), run, inputs);
    }

    /** Runs the launched trials to their end. Only the winner is measured on the test set. */
    TrainingOutcome.Trained search(
            ProjectLauncher launcher,
            Prepared prepared,
            List<ProcessId> projects,
            TrainingProgress progress,
            Path folder)
            throws IOException, InterruptedException {
        listener.line(
                "search     %d trials, %d rounds in all",
                projects.size(), prepared.order().schedule().totalRounds());
        SearchResult search = new ModelSearch(launcher, prepared.order(), projects, progress).run();
        boolean local = prepared.inputs().isEmbedded();
        search.report(listener, local);
        SearchTrial winner = search.winner();
        winner.history().confirm(launcher.session());
        var unused = announce(launcher.session(), winner.project(), local);
        TrainingResult result = new ModelDelivery(launcher.session(), trainer, listener, locations.out(), folder, local)
                .deliver(
                        winner.history().finished(winner.rounds(), Optional.empty()),
                        prepared.inputs().startingFrom(winner.job().initial()),
                        projects,
                        prepared.order().models());
        result.report(listener);
        return new TrainingOutcome.Trained(result, Optional.of(search));
    }

    TrainingOutcome.Detached detach(Session session, ProcessId project, Optional<ProcessId> proposal) {
        ProjectTerms terms = announce(session, project, false);
        ReportNotice.warnings(session, project).forEach(text -> listener.warning("%s", text));
        listener.endStatus();
        return new TrainingOutcome.Detached(project, terms, proposal);
    }

    /** @param reader asked for a key only if the project is confidential */
    public TrainingOutcome.Trained resume(Session session, ProcessId project, Supplier<Optional<SigningKey>> reader)
            throws IOException, InterruptedException {
        return follow(session, project, fetchInputs(session, project, reader, Provenance.Origin.NETWORK));
    }

    /** What a project and this machine's {@link LaunchNote} tell without the training data. */
    ModelDelivery.LocalInputs fetchInputs(
            Session session, ProcessId project, Supplier<Optional<SigningKey>> reader, Provenance.Origin origin) {
        ProjectCiphers ciphers = session.await(ProjectCiphers.unlock(
                session.client(),
                RoundPolicies.access(founded(session, project)).forModels(),
                reader,
                ForkJoinPool.commonPool()));
        listener.status("downloading the initial model");
        SavedModel initial = ModelDelivery.fetchInitial(session, terms(session, project), ciphers.models());
        locations
                .probe()
                .ifPresent(path -> FamilyOption.check(
                        Set.of(FamilyOption.PROBE), initial.manifest().family()));
        if (initial.manifest().schema().hasRewards() && locations.test().isPresent()) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--resume cannot read --test for a project that learns from rewards",
                    "leave it out, or repeat the command that created the project");
        }
        checkStoredValues(initial);
        ProjectTerms terms = terms(session, project);
        List<EncodedExamples> validation = ModelDelivery.fetchValidation(session, terms, ciphers.data(), listener);
        ModelDelivery.LocalInputs inputs =
                resumedInputs(initial, validation, terms.recipe().seed()).with(ciphers.models());
        var delivery = validation.isEmpty()
                ? TrainingRecord.Delivery.RESUMED_WITHOUT_VALIDATION
                : TrainingRecord.Delivery.RESUMED;
        return LaunchNote.of(locations, project)
                .load()
                .map(data -> inputs.with(new ModelDelivery.Source(origin, data.resumedBy(this), delivery)))
                .orElse(inputs);
    }

    /** DATA-43: refuses the identifiers that a model shows. It does not show how many rows its other categories had. */
    void checkStoredValues(SavedModel initial) {
        if (InheritedValues.mayStoreRareValues(initial.preprocessing())) {
            InheritedValues.checkResumed(Preprocessing.from(initial.preprocessing()), importer.options());
            listener.warning(
                    "an earlier release read this table, so the model may hold identifiers and rare values; do not share its folder");
        }
    }

    /** What {@code --resume} measures its result on. */
    public ModelDelivery.LocalInputs resumedInputs(SavedModel initial, List<EncodedExamples> validation, long seed) {
        List<EncodedExamples> test = testSets(initial);
        return new ModelDelivery.LocalInputs(
                initial,
                List.of(initial.manifest().schema().toString()),
                test,
                validation,
                monitor(initial, seed, test.stream().findFirst()),
                BlobCipher.PLAIN,
                Optional.empty());
    }

    /** The data of {@code --test} as this model reads it; empty without any. */
    public List<EncodedExamples> testSets(SavedModel model) {
        return locations
                .test()
                .filter(path -> !model.manifest().schema().hasRewards())
                .map(path -> importer.whole(importer.analyze(path, model.preprocessing())))
                .stream()
                .toList();
    }

    /** Follows a project on a remote network. */
    public TrainingOutcome.Trained follow(Session session, ProcessId project, ModelDelivery.LocalInputs inputs)
            throws IOException, InterruptedException {
        return follow(
                session,
                project,
                inputs,
                new TrainingProgress(listener, System::currentTimeMillis),
                "continue with project resume, after project fund if the escrow is short; or get the rest of the budget back"
                        + " with project close");
    }

    /** @param afterPause tells the user what to do if the project pauses */
    public TrainingOutcome.Trained follow(
            Session session,
            ProcessId project,
            ModelDelivery.LocalInputs inputs,
            TrainingProgress progress,
            String afterPause)
            throws IOException, InterruptedException {
        var follower = new ProjectFollower(session, project, listener, progress, afterPause);
        ProjectFollower.Finished run = watch(session, announce(session, project, false), follower, inputs);
        return deliver(
                new ModelDelivery(
                        session, trainer, listener, locations.out(), locations.runFolder(project.hash()), false),
                run,
                inputs);
    }

    /** Below each round, it reports what this machine measures of the round's model. */
    private ProjectFollower.Finished watch(
            Session session, ProjectTerms terms, ProjectFollower follower, ModelDelivery.LocalInputs inputs)
            throws InterruptedException {
        Optional<AnswerMonitor> answers = inputs.validation().stream()
                .filter(tasks -> tasks.schema().hasRewards())
                .findFirst()
                .map(tasks -> new AnswerMonitor(trainer, inputs.initial(), tasks));
        return follower.follow(terms, inputs.encoder(), round -> {
            inputs.encoder().ifPresent(monitor -> monitor.reportRound(session, round, inputs.cipher(), listener));
            answers.ifPresent(monitor -> monitor.reportRound(session, round, inputs.cipher(), listener));
        });
    }

    /** The project's id, its checks and its pay matter only on a network; the model card has the rest. */
    private ProjectTerms announce(Session session, ProcessId project, boolean local) {
        if (!local) {
            listener.line("project    %s", project);
        }
        ProjectTerms terms = terms(session, project);
        if (ProjectName.parse(terms.name()).title().isPresent()) {
            listener.line("name       %s", ProjectName.display(terms.name()));
        }
        TrainingResult.describe(terms).entrySet().stream()
                .filter(line -> !local || Set.of("training", "weights", "rows").contains(line.getKey()))
                .forEach(line -> listener.line("%-10s %s", line.getKey(), line.getValue()));
        return terms;
    }

    public static ProjectTerms terms(Session session, ProcessId project) {
        return founded(session, project).terms();
    }

    private static ProjectState.Founded founded(Session session, ProcessId project) {
        return session.at(Freshness.FIXED)
                .created(project, ProjectState.Founded.class)
                .orElseThrow(() -> new UserError(
                        "NO_SUCH_PROJECT",
                        "there is no " + project,
                        "check the id and the gateway, then repeat the command"));
    }

    private TrainingOutcome.Trained deliver(
            ModelDelivery delivery, ProjectFollower.Finished run, ModelDelivery.LocalInputs inputs) throws IOException {
        TrainingResult result = delivery.deliver(run, inputs, List.of(run.project()), List.of(inputs.initial()));
        result.report(listener);
        return new TrainingOutcome.Trained(result, Optional.empty());
    }
}
