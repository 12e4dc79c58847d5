package computer.autonet.service.train.federation;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.client.Risk;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.engine.federation.StudyHistory;
import computer.autonet.ml.federation.FederatedLearner;
import computer.autonet.ml.federation.StudyResult;
import computer.autonet.port.federation.StudyProtocol;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.port.training.Metric;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.support.UserError;
import computer.autonet.terminal.ConsolePaths;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One member's {@code train --federation}: checks its data, says what it will share, takes part, and saves the joint model. */
public final class FederatedTraining {
    private static final String LOCK = "owner.lock";

    private final TrainSettings settings;
    private final TrainingListener listener;
    private final MemberSetup setup;

    public FederatedTraining(TrainSettings settings, TrainingListener listener) throws IOException {
        this.settings = settings;
        this.listener = listener;
        this.setup = new MemberSetup(settings, listener);
    }

    /** FED-21: every local check and the disclosure, without a key or a connection. */
    public TrainingOutcome.StudyPreviewed dryRun() throws IOException {
        StudyHistory history = setup.history(setup.written().members());
        setup.requirePrivacyChoice(history);
        Study study = setup.study(history);
        try (FederatedLearner learner = setup.learner(history)) {
            listener.line(
                    "study      %s: %d members; you have %,d rows",
                    study.settings().name(), study.members().size(), learner.rows());
            discloseAndCheck(study, learner);
            listener.info("dry run    nothing was sent or recorded");
            return new TrainingOutcome.StudyPreviewed(study, learner.rows(), learner.preview(), learner.spending());
        }
    }

    /** Connects only after every local check has passed. */
    public TrainingOutcome.StudyFinished run(SigningKey key, Supplier<Session> gateway)
            throws IOException, InterruptedException {
        FederationMember.requireMember(setup.written(), key.identity());
        setup.requirePrivacyChoice(setup.history(List.of(key.identity())));
        FederationMember.preload();
        Path folder = setup.workFolder(key.identity());
        WorkingFolder.protect(folder);
        try (OwnedFile lock = OwnedFile.take(folder, LOCK).orElseThrow(() -> inUse(folder))) {
            // A draft can hold a copy of the secret, which would outlive its erasure.
            new WorkFolder(folder).removeDrafts();
            StudyHistory history = setup.history(List.of(key.identity()));
            Study study = setup.study(history);
            try (FederatedLearner learner = setup.learner(history)) {
                listener.line(
                        "study      %s: %d members, of which you are %s with %,d rows",
                        study.settings().name(),
                        study.members().size(),
                        key.identity().brief(),
                        learner.rows());
                discloseAndCheck(study, learner);
                try (Session session = gateway.get()) {
                    return takePart(session, key, study, learner);
                }
            }
        }
    }

    private TrainingOutcome.StudyFinished takePart(
            Session session, SigningKey key, Study study, FederatedLearner learner) throws InterruptedException {

        requireQuota(session, key, learner.maxUpload(study.quorum()).map(StudyQuota::new));
        Path folder = setup.workFolder(key.identity());
        try (var member = FederationMember.open(
                session.client(),
                key,
                study,
                new WorkFolder(folder),
                new MemberProgress(listener::relay, listener::activity))) {
            listener.line("process    %s", member.process());
            listener.line("console    %s on a node's HTTP port", ConsolePaths.process(member.process()));
            listener.line("work       %s; keep it until the study ends", folder);
            member.join(learner.columns(), learner.fingerprint());
            StudyResult result = learner.run(member);
            result.save(settings.get(TrainOption.OUT)).ifPresent(listener::kept);
            return report(study, result, member, folder);
        }
    }

    private void requireQuota(Session session, SigningKey key, Optional<StudyQuota> needed) {
        Amount balance = session.await(session.client()
                        .live()
                        .accept(Risk.RECEIPT)
                        .account(key.identity().address()))
                .state()
                .total();
        if (balance.isZero()) {
            throw new UserError(
                    "NO_QUOTA",
                    "the account " + key.identity() + " has no ATN, so nodes store nothing for it",
                    "have 1 ATN sent to it; the study spends none of it");
        }
        needed.flatMap(quota -> quota.warning(balance)).ifPresent(listener::warning);
    }

    private static UserError inUse(Path folder) {
        return new UserError(
                "DATA_DIR_IN_USE", "another command takes part in this study from " + folder, "let it run, or stop it");
    }

    private void discloseAndCheck(Study study, FederatedLearner learner) {
        learner.requireFits(study.maxLength());
        learner.preview().lines().forEach(listener::relay);
        listener.info("nodes see  the members' addresses, and the time and size of each message");
        listener.info("members    also see your column names");
        learner.disclosure(study.quorum()).forEach(listener::relay);
        learner.maxUpload(study.quorum()).ifPresent(bytes -> listener.info(new StudyQuota(bytes).line()));
        if (study.members().size() == 2) {
            listener.warning("the other member can subtract its own part from each sum, and so learns yours");
        }
        if (study.settings().protocol() == StudyProtocol.V1) {
            listener.warning(
                    "this study uses the older protocol 1: identifiers enter its first sum as hashes, and it keeps the last round even if an earlier one was better");
        }
        learner.spending().requireAllowed();
    }

    private TrainingOutcome.StudyFinished report(Study study, StudyResult result, FederationMember member, Path work) {
        listener.line("saved      %s", settings.get(TrainOption.OUT));
        if (!settings.has(TrainOption.FROM)) {
            listener.status("training on your rows alone, for comparison");
        }
        result.lines().forEach(listener::relay);
        listener.line("report     %s, with your own results; do not share it", result.saveOwnReport(work));
        Optional<Double> testScore = settings.find(TrainOption.TEST).map(test -> {
            String metric = result.local().metric();
            double score = StudyResult.score(result.model(), test, settings.reading());
            listener.line("test       %s %s on %s", metric, Metric.format(metric, score), test);
            return score;
        });
        listener.endStatus();
        return new TrainingOutcome.StudyFinished(
                study,
                member.process(),
                settings.get(TrainOption.OUT),
                member.readsOnly(),
                member.bytesSent(),
                member.bytesReceived(),
                testScore,
                result);
    }
}
