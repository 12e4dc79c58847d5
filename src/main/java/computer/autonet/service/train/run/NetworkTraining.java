package computer.autonet.service.train.run;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.advice.InheritedValues;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.plan.AutoEncoderChoice;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.KnownWorkers;
import computer.autonet.service.train.plan.MachineSpeed;
import computer.autonet.service.train.plan.ReferenceMachine;
import computer.autonet.service.train.plan.TrainingEstimate;
import computer.autonet.service.train.plan.TrainingJob;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.plan.TrainingQuote;
import computer.autonet.service.train.search.SearchDefaults;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CourtChoice;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Orders a training from a network that others run, or estimates it. */
public record NetworkTraining(TrainWorkflow workflow, Path data, TrainSettings settings, List<Identity> members) {

    public TrainingOutcome run(Session session, SigningKey owner) throws IOException, InterruptedException {
        return settled(() -> session.await(session.client().law())).runSettled(session, owner);
    }

    private AutoEncoderChoice encoderChoice() {
        return new AutoEncoderChoice(workflow, data, settings);
    }

    private NetworkTraining settled(Supplier<Law> law) {
        return new NetworkTraining(workflow, data, encoderChoice().settle(law), members);
    }

    private TrainingOutcome runSettled(Session session, SigningKey owner) throws IOException, InterruptedException {
        var launcher = new ProjectLauncher(session, owner, workflow.listener());
        if (settings.has(TrainOption.CIRCLE)) {
            var circle = new CircleTraining(workflow, settings, launcher);
            TrainingOffer offer = offer(session, circle.readers(members));
            // Circles came with the fourth revision.
            TrainWorkflow.Prepared prepared = workflow.currentOrPrevious(
                    reading -> reading.prepare(data, new JobPlanner(settings), JobPlanner.Scaling.ON),
                    differingRevisions(circle::hasProposals).stream()
                            .filter(revision -> revision.isAtLeast(ReaderRevision.FOURTH))
                            .toList(),
                    order -> exists(offer, terms -> circle.isProposed(order, terms)));
            refusePublicTwin(offer, terms -> circle.isProposed(prepared.order(), terms));
            requireReplaceable(prepared);
            return circle.run(prepared, offer);
        }
        TrainingOffer offer = offer(session, members);
        return new NetworkTraining(workflow, data, SearchDefaults.forLaunch(this, launcher, offer), members)
                .run(launcher, offer);
    }

    private TrainingOffer offer(Session session, List<Identity> readers) {
        return new TrainingOffer(
                settings.budget(),
                readers,
                settings.phases(),
                Optional.of(reference()),
                challenges(session),
                settings.isConfidential());
    }

    private TrainingOutcome run(ProjectLauncher launcher, TrainingOffer offer)
            throws IOException, InterruptedException {
        TrainingListener listener = workflow.listener();
        Session session = launcher.session();
        SigningKey owner = launcher.owner();
        TrainWorkflow.Prepared plain = workflow.earlierRun(
                        data,
                        new JobPlanner(settings),
                        LegacyRuns.onNetwork(session, owner.identity()),
                        order -> isLaunched(launcher, order, offer))
                .orElseGet(() -> workflow.currentOrPrevious(
                        reading -> prepare(reading, launcher, offer),
                        differingRevisions(() -> new OwnerPayments(session, owner.identity()).hasProjects()),
                        order -> isLaunched(launcher, order, offer)));
        refusePublicTwin(offer, terms -> launcher.isLaunched(plain.order(), terms));
        guardEarlierTableModel(launcher, plain.order(), offer);
        requireReplaceable(plain);
        List<ProcessId> projects =
                launcher.launch(plain.order(), offer, settings.title(), settings.has(TrainOption.WAIT_FOR_WORKERS));
        plain.inputs()
                .source()
                .ifPresent(source -> projects.forEach(
                        each -> LaunchNote.of(workflow.locations(), each).save(source.data(), listener)));
        ProcessId project = projects.get(0);
        var prepared = new TrainWorkflow.Prepared(plain.order(), plain.inputs().with(launcher.modelCipher(project)));
        if (offer.confidential()) {
            listener.info(
                    "encrypted  models, updates, frozen weights, column names and labels; you and the members can read them");
            listener.info(
                    "public     the name, who takes part, pay, metrics, sizes, hashes, the model's shape and settings,"
                            + " class counts if weighted, and a numeric label's mean and scale");
        }
        String access = members.isEmpty() ? "public" : "encrypted to " + Plural.count(members.size(), "member");
        if (prepared.order().isSearch()) {
            listener.line("funded     rung by rung, with at most %s ATN; the data is %s", offer.budget(), access);
            return workflow.search(
                    launcher,
                    prepared,
                    projects,
                    new TrainingProgress(listener, System::currentTimeMillis),
                    workflow.locations().runFolder(project.hash()));
        }
        listener.funded(
                project,
                "funded     "
                        + new OwnerPayments(session, owner.identity())
                                .paid(project)
                                .briefUp() + " ATN; the data is " + access);
        return settings.has(TrainOption.DETACH)
                ? workflow.detach(session, project, Optional.empty())
                : workflow.follow(session, project, prepared.inputs());
    }

    /** A table model of an earlier reader may hold identifiers (DATA-43). {@code --from} has its own check. */
    private void guardEarlierTableModel(ProjectLauncher launcher, TrainingOrder order, TrainingOffer offer) {
        if (settings.has(TrainOption.FROM)
                || !InheritedValues.mayStoreRareValues(order.first().initial().preprocessing())) {
            return;
        }
        String risk = "its model may hold identifiers and rare values";
        launcher.completed(order, offer).ifPresent(project -> {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "an earlier release has already trained this as " + project.brief() + ", and " + risk,
                    "give another --seed to pay for a new model, or fetch that one with --resume " + project.brief());
        });
        workflow.listener().warning("an earlier release began this training, so %s; do not share its folder", risk);
    }

    private void requireReplaceable(TrainWorkflow.Prepared prepared) {
        if (!settings.has(TrainOption.DETACH)) {
            workflow.requireReplaceable(prepared.inputs());
        }
    }

    /** Whether the order was launched with this offer, or with its public twin. */
    public boolean isLaunched(ProjectLauncher launcher, TrainingOrder order, TrainingOffer offer) {
        return exists(offer, terms -> launcher.isLaunched(order, terms));
    }

    private boolean exists(TrainingOffer offer, Predicate<TrainingOffer> isOrdered) {
        return isOrdered.test(offer) || hasPublicTwin(offer, isOrdered);
    }

    /** Up to release 0.6 the same command ordered public models. */
    private boolean hasPublicTwin(TrainingOffer offer, Predicate<TrainingOffer> isOrdered) {
        return offer.confidential()
                && !settings.has(TrainOption.CONFIDENTIAL)
                && isOrdered.test(offer.withPublicModels());
    }

    private void refusePublicTwin(TrainingOffer offer, Predicate<TrainingOffer> isOrdered) {
        if (hasPublicTwin(offer, isOrdered) && !isOrdered.test(offer)) {
            throw new UserError(
                    "CONSENT_MISSING",
                    "you have already ordered this training with a model that anyone can read",
                    "add --publish-model to continue that one without paying again");
        }
    }

    /** The earlier revisions that may have ordered this command as another job. */
    private List<ReaderRevision> differingRevisions(BooleanSupplier hasOrders) {
        return Stream.concat(
                        encoderChoice().differingRevisions().stream().filter(revision -> hasOrders.getAsBoolean()),
                        workflow.differingRevisions(data, settings, revision -> hasOrders.getAsBoolean()).stream())
                .toList();
    }

    /** A project that was launched before the network enacted rules version 3 keeps its terms. */
    private TrainWorkflow.Prepared prepare(TrainWorkflow reading, ProjectLauncher launcher, TrainingOffer offer) {
        Session session = launcher.session();
        TrainWorkflow.Prepared prepared = reading.prepare(
                data,
                new JobPlanner(settings),
                scaling(session.await(session.client().law())));
        TrainingJob job = prepared.order().first();
        var earlier =
                new TrainingOrder(new JobPlanner(settings).job(job.initial(), job.data(), JobPlanner.Scaling.OFF));
        return !prepared.order().isSearch() && isLaunched(launcher, earlier, offer)
                ? new TrainWorkflow.Prepared(earlier, prepared.inputs())
                : prepared;
    }

    private JobPlanner.Scaling scaling(Law law) {
        if (settings.isConfidential()) {
            require(RulesFeature.CONFIDENTIAL_PROJECTS, law, "--member without --publish-model");
        }
        if (settings.has(TrainOption.PROPOSERS)) {
            require(RulesFeature.TASK_PROPOSERS, law, "--proposers");
        }
        if (settings.isSearch()) {
            require(RulesFeature.SCALING, law, "--search");
        }
        return RulesFeature.SCALING.isEnacted(law) ? JobPlanner.Scaling.ON : JobPlanner.Scaling.OFF;
    }

    public static void require(RulesFeature feature, Law law, String option) {
        feature.unlessEnacted(law, option).ifPresent(refusal -> {
            throw new UserError(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
    }

    private Optional<ChallengeTerms> challenges(Session session) {
        return new CourtChoice(settings.find(TrainOption.COURT), settings.find(TrainOption.CHALLENGE_WINDOW))
                .terms(session, false, warning -> workflow.listener().warning("%s", warning));
    }

    private ReferenceMachine reference() {
        return new ReferenceMachine(
                plan -> {
                    workflow.listener().status("timing a training step");
                    return Interruptibly.join(ModelTiming.measure(workflow.trainer(), plan));
                },
                settings.find(TrainOption.WORKER_SPEED));
    }

    /** The order of the same command without a network. The data is read again only if that order may differ. */
    private TrainingOrder localOrder(TrainingOrder onNetwork, TrainSettings networkSettings) {
        TrainingJob remote = onNetwork.first();
        JobPlanner planner = JobPlanner.local(encoderChoice().settle(EmbeddedNetwork::defaultLaw));
        JobPlanner decided = planner.forFamily(
                ModelFamily.named(remote.initial().manifest().family()),
                workflow.importer().options().revision());
        boolean mayHaveLargerShards =
                remote.growsTrees() && remote.data().shards().size() > 1 && decided.solvers() == 1;
        boolean differs = decided.hasLocalDefaults()
                || mayHaveLargerShards
                || decided.solvers() != remote.solvers()
                || remote.mode() == TrainingJob.Mode.PLAIN
                || !planner.settings().find(TrainOption.MODEL).equals(networkSettings.find(TrainOption.MODEL));
        return differs
                ? new TrainWorkflow(
                                TrainingListener.NONE, workflow.importer(), workflow.trainer(), workflow.locations())
                        .prepare(data, planner, JobPlanner.Scaling.ON)
                        .order()
                : onNetwork;
    }

    /** A step of trees reads a whole shard, and any other step a batch. */
    private static boolean hasSameStep(TrainingJob one, TrainingJob other) {
        return one.initial().manifest().equals(other.initial().manifest())
                && one.plan().batch() == other.plan().batch()
                && (!one.growsTrees() || one.shardSize() == other.shardSize());
    }

    /** Only reads from the network. Without one, it assumes default protocol parameters and enough workers. */
    public TrainingOutcome.Estimate estimate(Optional<Session> session) {
        Law law = session.map(open -> open.await(open.client().law())).orElseGet(EmbeddedNetwork::defaultLaw);
        var planner = new JobPlanner(SearchDefaults.onNetwork(encoderChoice().settle(() -> law)));
        TrainingOrder order = workflow.prepare(data, planner, scaling(law)).order();
        workflow.listener().status("timing this machine");
        MachineSpeed speed = MachineSpeed.measure(order.first(), workflow.trainer());
        Amount budget = settings.has(TrainOption.BUDGET)
                ? settings.budget()
                : Amount.ofTokens(
                        (order.schedule().totalRounds() + 1L) * order.first().solvers());
        var quote = new TrainingQuote(
                order,
                new TrainingOffer(
                        budget,
                        members,
                        settings.phases(),
                        Optional.of(reference()),
                        session.flatMap(this::challenges),
                        settings.isConfidential()),
                // The estimate reports how many solvers there are, so it reads them all.
                session.map(network -> KnownWorkers.on(network, law, known -> false))
                        .orElse(KnownWorkers.NONE),
                law);
        TrainingOrder local = localOrder(order, planner.settings());
        MachineSpeed localSpeed = hasSameStep(local.first(), order.first())
                ? speed
                : MachineSpeed.measure(local.first(), workflow.trainer());
        return new TrainingEstimate(quote, speed, local, localSpeed)
                .report(
                        workflow.listener(),
                        settings.has(TrainOption.BUDGET),
                        quote.refusal(settings.has(TrainOption.WAIT_FOR_WORKERS)));
    }
}
