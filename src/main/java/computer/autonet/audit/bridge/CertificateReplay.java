package computer.autonet.audit.bridge;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.LogCursor;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.TimeMarks;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Replays every decision of every log, up to a chosen certificate. Going back to an earlier certificate starts again from genesis. */
final class CertificateReplay {
    /** Certificates are replayed together up to this many entries, which bounds the memory for messages in flight. */
    private static final long MAX_BATCH_ENTRIES = 200_000;

    private final LogSource source;
    private final Genesis genesis;
    private final LogCursor committee;
    private final TimeMarks marks = new TimeMarks();
    private final List<SignedCertificate> certificates = new ArrayList<>();
    private CertifiedLogs logs;
    private int replayed;

    CertificateReplay(LogSource source, Genesis genesis) {
        this.source = source;
        this.genesis = genesis;
        this.committee = new LogCursor(source, genesis, ProcessId.committee(genesis.networkId()));
        this.logs = new CertifiedLogs(genesis, source, marks, 1);
    }

    /** All certificates so far, in order and without their signatures. */
    Stream<SignedCertificate> certificates() {
        readCertificates();
        return certificates.stream();
    }

    private void readCertificates() {
        committee.advance(Long.MAX_VALUE, (before, entry) -> {
            marks.take(committee.state());
            if (entry.events().stream().anyMatch(CommitteeEvent.Certified.class::isInstance)) {
                SignedCertificate last = ((CommitteeState) committee.state().domain())
                        .certification()
                        .last()
                        .orElseThrow();
                certificates.add(new SignedCertificate(last.certificate(), last.atMillis(), Tables.empty()));
            }
        });
    }

    /** The states at one of {@link #certificates}. */
    LogsSnapshot statesAt(Certificate target) {
        if (target.number() > certificates.size()) {
            readCertificates();
        }
        if (target.number() < replayed) {
            logs = new CertifiedLogs(genesis, source, marks, 1);
            replayed = 0;
        }
        while (replayed < target.number()) {
            int next = replayed;
            Batch batch = batch(next);
            long entries = certificates.get(next++).certificate().entries();
            while (next < target.number() && entries < MAX_BATCH_ENTRIES) {
                batch = batch.then(batch(next));
                entries += certificates.get(next++).certificate().entries();
            }
            replay(batch);
            replayed = next;
        }
        if (!logs.heads().match(target)) {
            throw new UnverifiedException(
                    RefereeVerdict.FALSE, "the roots of certificate " + target.number() + " are not those of its logs");
        }
        return logs.snapshot(target.number());
    }

    private void replay(Batch batch) {
        CertifiedLogs.Checked checked = logs.check(batch, process -> true);
        if (checked.broken().isPresent()) {
            throw new UnverifiedException(
                    RefereeVerdict.FALSE,
                    "the log of " + checked.broken().get() + " does not replay to certificate " + batch.number());
        }
        logs.take(
                batch,
                checked.part().orElseThrow(() -> new UnverifiedException(RefereeVerdict.UNAVAILABLE, missing(batch))));
    }

    private String missing(Batch batch) {
        return batch.logs().entrySet().stream()
                .filter(log -> source.entries(
                                log.getKey(), Math.max(0, log.getValue().entries() - 1))
                        .isEmpty())
                .findFirst()
                .map(log -> "the log of " + log.getKey() + " is missing or has fewer than "
                        + log.getValue().entries() + " entries")
                .orElse("certificate " + batch.number() + " cannot be compared with the logs");
    }

    private Batch batch(int index) {
        Certificate certificate = certificates.get(index).certificate();
        return source.blob(certificate.batch())
                .map(BatchCodec::decode)
                .orElseThrow(() -> new UnverifiedException(
                        RefereeVerdict.UNAVAILABLE,
                        "the batch of certificate " + certificate.number() + " is missing"));
    }
}
