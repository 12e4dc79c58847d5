package computer.autonet.service.train;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.federation.FederatedLearner;
import computer.autonet.ml.federation.StudyResult;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** One member's {@code train --federation}: checks its data, says what it will share, takes part, and saves the joint model. */
public final class FederatedTraining {
    private static final String LOCK = "owner.lock";
    private static final String REVISION = "reader-revision";

    /**
     * Where a member's files are.
     *
     * @param work holds a work folder for each study and member
     * @param ledger the folder of the privacy ledger
     */
    public record Locations(Path data, Path out, Path work, Path ledger, Optional<Path> test) {}

    private final Study study;
    private final SigningKey key;
    private final Locations files;
    private final TrainingListener listener;

    public FederatedTraining(Study study, SigningKey key, Locations files, TrainingListener listener) {
        this.study = study;
        this.key = key;
        this.files = files;
        this.listener = listener;
    }

    public Report run(Session session, ReadOptions reading, int threads) throws IOException, InterruptedException {
        FederationMember.requireMember(study, key.identity());
        if (files.test().filter(Files::notExists).isPresent()) {
            throw new UserError("FILE_MISSING", "there is no " + files.test().get(), "correct --test");
        }
        session.require(RulesFeature.FEDERATIONS);
        requireQuota(session);
        DaemonThreads.start("autonet-cipher", NativeBulk::useForSealing);
        // Not named after the network: a node that claimed to be another must not get the same study run twice.
        Path folder = files.work()
                .resolve(study.nameHash().toHex().substring(0, 16) + "-"
                        + key.identity().brief());
        try (OwnedFile lock = OwnedFile.take(folder, LOCK).orElseThrow(() -> inUse(folder));
                var learner = FederatedLearner.open(
                        study.settings(),
                        files.data(),
                        reading.atMost(revision(new WorkFolder(folder))),
                        files.ledger(),
                        threads,
                        listener::relay);
                var member = FederationMember.open(
                        session.client(),
                        key,
                        study,
                        new WorkFolder(folder),
                        new MemberProgress(listener::relay, listener::activity))) {
            learner.requireFits(member.maxLength());
            disclose(learner, member, folder);
            member.join(learner.columns(), learner.fingerprint());
            StudyResult result = learner.run(member);
            result.save(files.out());
            return report(result, member);
        }
    }

    /** A study keeps the reading that it began with. Release d98cdfe3 did not record its own. */
    static ReaderRevision revision(WorkStore store) {
        if (!FederationMember.hasBegun(store)) {
            store.save(REVISION, ReaderRevision.THIRD.name().getBytes(StandardCharsets.UTF_8));
        }
        return store.load(REVISION).isPresent() ? ReaderRevision.THIRD : ReaderRevision.SECOND;
    }

    private void requireQuota(Session session) {
        if (session.await(session.client().account(key.identity().address()))
                .state()
                .total()
                .isZero()) {
            throw new UserError(
                    "NO_QUOTA",
                    "the account " + key.identity() + " has no ATN, so nodes store nothing for it",
                    "have 1 ATN sent to it; the study spends none of it");
        }
    }

    private static UserError inUse(Path folder) {
        return new UserError(
                "DATA_DIR_IN_USE", "another command takes part in this study from " + folder, "let it run, or stop it");
    }

    private void disclose(FederatedLearner learner, FederationMember member, Path folder) {
        SecureSums.Quorum quorum = member.quorum();
        listener.line(
                "study      %s: %d members, of which you are %s with %,d rows",
                study.settings().name(), quorum.members(), key.identity().brief(), learner.rows());
        listener.line("process    %s", member.process());
        listener.info("nodes see  the members' addresses, and the time and size of each message");
        listener.info("members    also see your column names");
        learner.disclosure(quorum).forEach(listener::relay);
        if (quorum.members() == 2) {
            listener.warning("the other member can subtract its own part from each sum, and so learns yours");
        }
        listener.line("work       %s; keep it until the study ends", folder);
    }

    private Report report(StudyResult result, FederationMember member) {
        listener.line("saved      %s", files.out());
        listener.status("training on your rows alone, for comparison");
        result.lines().forEach(listener::relay);
        var report = new Report()
                .with("study", study.settings().name())
                .with("process", member.process())
                .with("members", study.members())
                .with("folder", files.out())
                .with("read only", member.readsOnly())
                .with("bytes sent", member.bytesSent())
                .with("bytes received", member.bytesReceived());
        files.test().ifPresent(test -> {
            String metric = result.local().metric();
            double score = StudyResult.score(result.model(), test);
            listener.line("test       %s %s on %s", metric, Metric.format(metric, score), test);
            report.with("test", score);
        });
        listener.endStatus();
        return fill(report, result.json());
    }

    private static Report fill(Report report, Map<?, ?> values) {
        values.forEach((name, value) ->
                report.with(name.toString(), value instanceof Map<?, ?> nested ? fill(new Report(), nested) : value));
        return report;
    }
}
