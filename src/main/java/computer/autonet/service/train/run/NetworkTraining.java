package computer.autonet.service.train.run;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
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
import computer.autonet.terminal.CourtChoice;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Orders a training from a network that others run, or estimates it. */
public record NetworkTraining(TrainWorkflow workflow, Path data, TrainSettings settings, List<Identity> members) {

    public TrainingOutcome run(Session session, SigningKey owner) throws IOException, InterruptedException {
        var launcher = new ProjectLauncher(session, owner, workflow.listener());
        if (settings.has(TrainOption.CIRCLE)) {
            var circle = new CircleTraining(workflow, settings, launcher);
            TrainingOffer offer = offer(session, circle.readers(members));
            return circle.run(prepare(), offer);
        }
        return run(launcher, offer(session, members));
    }

    private TrainWorkflow.Prepared prepare() {
        TrainWorkflow.Prepared prepared = workflow.prepare(data, planner(), JobPlanner.Scaling.ON);
        if (!settings.has(TrainOption.DETACH)) {
            workflow.requireReplaceable(prepared.inputs());
        }
        return prepared;
    }

    private JobPlanner planner() {
        return new JobPlanner(SearchDefaults.onNetwork(settings));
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
        TrainWorkflow.Prepared plain = prepare();
        List<ProcessId> projects = launcher.launch(
                plain.order(),
                offer,
                settings.title(),
                Optional.of(offer.commandTag(plain.command(settings))),
                earlier -> {
                    launcher.requireFinished(earlier, "project close");
                    launcher.requireFetched(earlier, earlier, workflow.locations());
                },
                settings.has(TrainOption.WAIT_FOR_WORKERS));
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
    private TrainingOrder localOrder(TrainingOrder onNetwork) {
        TrainingJob remote = onNetwork.first();
        JobPlanner planner = JobPlanner.local(settings);
        JobPlanner decided = planner.forFamily(
                ModelFamily.named(remote.initial().manifest().family()),
                workflow.importer().options().revision());
        boolean mayHaveLargerShards =
                remote.growsTrees() && remote.data().shards().size() > 1 && decided.solvers() == 1;
        boolean differs = decided.hasLocalDefaults() || mayHaveLargerShards || decided.solvers() != remote.solvers();
        return differs
                ? workflow.silent(workflow.importer())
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
        session.ifPresent(open -> open.await(open.client().requireCurrentRules()));
        TrainingOrder order =
                workflow.prepare(data, planner(), JobPlanner.Scaling.ON).order();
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
        TrainingOrder local = localOrder(order);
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
