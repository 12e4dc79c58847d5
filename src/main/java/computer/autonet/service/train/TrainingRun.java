package computer.autonet.service.train;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.service.train.bounty.BountyTraining;
import computer.autonet.service.train.federation.FederatedTraining;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.run.FeatureOptions;
import computer.autonet.service.train.run.FeatureTraining;
import computer.autonet.service.train.run.LocalResume;
import computer.autonet.service.train.run.NetworkTraining;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.service.train.run.TrainingProposal;
import computer.autonet.support.UserError;
import computer.autonet.terminal.MemberArguments;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One training from its options to its result: on this machine, on a network or in a federation. An interrupt cancels it. */
public record TrainingRun(TrainSettings settings, TrainingListener listener) {
    /** @param notes what the readers said about the data; empty in a federation */
    public record Result(TrainingOutcome outcome, Optional<List<String>> notes) {}

    public Result run() throws IOException, InterruptedException {
        var features = new FeatureOptions(settings);
        features.check();
        if (settings.has(TrainOption.FEDERATION)) {
            var member = new FederatedTraining(settings, listener);
            return new Result(
                    settings.has(TrainOption.DRY_RUN)
                            ? member.dryRun()
                            : member.run(owner().orElseThrow(), this::connect),
                    Optional.empty());
        }
        DispatchingTrainer trainer = DispatchingTrainer.withProgress(settings.get(TrainOption.THREADS), device());
        try (var importer = new DataImporter(settings.reading(), settings.splitting(), listener::relay)) {
            var locations = TrainWorkflow.Locations.of(settings);
            var workflow = new TrainWorkflow(listener, importer, trainer, locations);
            TrainingOutcome outcome = settings.has(TrainOption.BUY_FEATURES)
                    ? new FeatureTraining(workflow, trainer, features, features.order(owner().orElseThrow()))
                            .run(settings.source().orElseThrow())
                    : run(workflow);
            return new Result(outcome, Optional.of(importer.notes()));
        } finally {
            trainer.shutDown();
        }
    }

    private TrainingOutcome run(TrainWorkflow workflow) throws IOException, InterruptedException {
        if (settings.resumedFolder().isPresent()) {
            var resume = new LocalResume(workflow);
            return settings.source().isPresent()
                    ? resume.withData(settings.source().get(), JobPlanner.local(settings))
                    : resume.fromJournal();
        }
        if (settings.has(TrainOption.RESUME)) {
            try (Session session = connect()) {
                String id = settings.get(TrainOption.RESUME);
                ProcessId project = id.startsWith(ProposalRules.KIND.label() + ":")
                        ? new TrainingProposal(session, session.process(ProposalRules.KIND, id)).awaitProject(workflow)
                        : session.process(Kind.PROJECT, id);
                return TrainWorkflow.terms(session, project).bounty().isPresent()
                        ? new BountyTraining(workflow, settings).resume(session, project, this::owner)
                        : workflow.resume(session, project, this::owner);
            }
        }
        if (settings.has(TrainOption.BOUNTY)) {
            return run(new BountyTraining(workflow, settings));
        }
        Path source = settings.source().orElseThrow();
        boolean estimate = settings.has(TrainOption.ESTIMATE);
        if (!settings.isRemote() && !estimate) {
            Preloader.start();
            return workflow.embedded(source, JobPlanner.local(settings));
        }
        List<Identity> members =
                MemberArguments.resolve(
                                settings.get(TrainOption.MEMBER),
                                member -> keys().identities().apply(member))
                        .stream()
                        .sorted()
                        .toList();
        var training = new NetworkTraining(workflow, source, settings, members);
        if (!estimate) {
            SigningKey owner = owner().orElseThrow();
            try (Session session = connect()) {
                return training.run(session, owner);
            }
        }
        if (!settings.has(TrainOption.GATEWAY)) {
            return training.estimate(Optional.empty());
        }
        try (Session session = connect()) {
            return training.estimate(Optional.of(session));
        }
    }

    private TrainingOutcome run(BountyTraining bounty) throws IOException, InterruptedException {
        if (!settings.has(TrainOption.GATEWAY)) {
            return bounty.estimate(Optional.empty());
        }
        try (Session session = connect()) {
            return settings.has(TrainOption.ESTIMATE)
                    ? bounty.estimate(Optional.of(session))
                    : bounty.run(session, owner().orElseThrow());
        }
    }

    private Optional<GuardedDevice> device() {
        if (!settings.get(TrainOption.ENGINE).usesDevice()) {
            return Optional.empty();
        }
        listener.status("checking the device");
        return new EngineChoice(settings.get(TrainOption.ENGINE), settings.find(TrainOption.DEVICE))
                .admitForTraining(listener::notice);
    }

    private Session connect() {
        return settings.get(TrainOption.GATEWAY).get();
    }

    private Optional<SigningKey> owner() {
        return settings.find(TrainOption.AS).map(name -> keys().signers().apply(name));
    }

    private TrainOption.OwnerKeys keys() {
        return settings.find(TrainOption.KEYSTORE)
                .orElseThrow(() -> new UserError(
                        "FLAG_MISSING", "an owner or member is named without a keystore", "set the option keystore"));
    }
}
