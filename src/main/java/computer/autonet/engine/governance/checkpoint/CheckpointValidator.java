package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CodecException;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.SigningKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates proposed checkpoints once for all validators on a machine (CERT-09). Not thread-safe. */
final class CheckpointValidator {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointValidator.class);

    /** The states of all logs in a group of checkpoints are in memory together. */
    private static final int LOGS_AT_ONCE = 2_048;

    /**
     * What this machine found of one certificate.
     *
     * @param objections that it knew of
     */
    private record Examined(Hash certificate, int objections, Batch batch, CertifiedLogs.Checked checked) {
        boolean isOf(Candidate candidate) {
            return certificate.equals(candidate.certificate().id())
                    && objections == candidate.objections()
                    && batch.atMillis() == candidate.atMillis();
        }
    }

    private record Verdict(Hash certificate, boolean complete) {}

    /**
     * How many checkpoints were taken.
     *
     * @param checked whether this machine has examined or replayed them
     */
    record Taken(int count, boolean checked) {}

    private final NetworkClient network;
    private final FollowedCommittee committee;
    private final CertifiedLogs logs;
    private final OmissionScan omissions;
    private @Nullable Examined examined;

    private @Nullable Verdict verdict;

    /** The checkpoint whose roots the logs are known to have. */
    private @Nullable Certificate matched;

    CheckpointValidator(NetworkClient network, FollowedCommittee committee, CertifiedLogs logs) {
        this.network = network;
        this.committee = committee;
        this.logs = logs;
        this.omissions = new OmissionScan(network, logs);
    }

    FollowedCommittee committee() {
        return committee;
    }

    OmissionScan omissions() {
        return omissions;
    }

    CertifiedLogs logs() {
        return logs;
    }

    /** A member on this machine proposes it. */
    void made(Certificate certificate, CertifiedLogs.Made made) {
        examined = new Examined(certificate.id(), 0, made.batch(), CertifiedLogs.Checked.holds(made.part()));
        verdict = new Verdict(certificate.id(), true);
    }

    boolean hasRootsOf(Certificate checkpoint) {
        if (!checkpoint.equals(matched) && logs.heads().match(checkpoint)) {
            matched = checkpoint;
        }
        return checkpoint.equals(matched);
    }

    /**
     * CERT-10: takes one or more of these certificates, and reads each log once for all of them.
     *
     * @param replays whether to replay every log, instead of only following it
     */
    Taken take(List<SignedCertificate> certificates, boolean replays) {
        matched = null;
        Examined known = examined;
        examined = null;
        Certificate first = certificates.get(0).certificate();
        if (known != null
                && known.certificate().equals(first.id())
                && known.checked().part().isPresent()) {
            logs.take(known.batch(), known.checked().part().get());
            matched = first;
            return new Taken(1, true);
        }
        return follow(certificates, replays);
    }

    /** Follows the leading certificates whose batches are lost, and then those that have one. */
    private Taken follow(List<SignedCertificate> certificates, boolean replays) {
        int lost = 0;
        int count = 0;
        Batch group = null;
        while (count < certificates.size() && (group == null || group.logs().size() < LOGS_AT_ONCE)) {
            Optional<Batch> batch =
                    Batches.read(network, certificates.get(count).certificate().batch());
            if (batch.isPresent()) {
                group = group == null ? batch.get() : group.then(batch.get());
            } else if (group == null) {
                lost++;
            } else {
                break;
            }
            count++;
        }
        Batch all = lost == 0 && group != null
                ? group
                : bridge(
                        certificates.get(lost - 1),
                        group,
                        certificates.get(count - 1).certificate());
        Optional<CertifiedLogs.Part> replayed =
                replays ? logs.check(all, any -> true).part() : Optional.empty();
        replayed.ifPresentOrElse(part -> logs.take(all, part), () -> logs.follow(all));
        return new Taken(count, replayed.isPresent());
    }

    /** SYNC-05: replaces lost batches by all entries up to their time. Later batches correct that guess, and the roots prove it. */
    private Batch bridge(SignedCertificate lost, @Nullable Batch later, Certificate target) {
        Certificate missing = lost.certificate();
        Batch guess = logs.next(
                        missing.number(), lost.atMillis(), committee.state().beacon(), any -> false)
                .batch();
        Batch all = later == null ? guess : guess.then(later);
        if (!logs.heads().with(all).match(target)) {
            throw new IllegalStateException("blob " + missing.batch() + " of checkpoint " + missing.number()
                    + " is missing; connect a node that has it");
        }
        LOG.warn(
                "the batch of checkpoint {} is missing, but the logs match checkpoint {}",
                missing.number(),
                target.number());
        return all;
    }

    /** @param drawn the logs that members on this machine are to judge; those that anybody objects to are judged, too */
    CertifiedLogs.Checked examine(Candidate candidate, Supplier<Predicate<ProcessId>> drawn) {
        Examined known = examined;
        if (known != null && known.isOf(candidate)) {
            return known.checked();
        }
        candidate.opinions().values().forEach(opinion -> opinion.broken().ifPresent(logs::doubt));
        Certificate certificate = candidate.certificate();
        Optional<Batch> batch;
        try {
            batch = Batches.read(network, certificate.batch()).filter(found -> follows(candidate, found));
        } catch (CodecException e) {
            batch = Optional.empty();
        }
        var checked = batch.map(found -> logs.check(found, drawn.get())).orElse(CertifiedLogs.Checked.NOT_YET);
        examined = checked.equals(CertifiedLogs.Checked.NOT_YET)
                ? null
                : new Examined(certificate.id(), candidate.objections(), batch.orElseThrow(), checked);
        return checked;
    }

    /** Whether a member approves the proposal that was just examined, and holds. */
    boolean approves(SigningKey member) {
        Examined known = examined;
        if (known == null) {
            throw new IllegalStateException("no proposal was examined");
        }
        Verdict found = verdict;
        if (found == null || !found.certificate().equals(known.certificate())) {
            found = new Verdict(known.certificate(), isComplete(known.batch()));
            verdict = found;
            if (found.complete()) {
                keep(member, known.batch());
            }
        }
        return found.complete();
    }

    /** Its proposer may have stored it in a way that it can take back, and every member that starts later needs it. */
    private void keep(SigningKey member, Batch batch) {
        var unused = network.putBlob(member, BatchCodec.encode(batch)).whenComplete((id, failure) -> {
            if (failure != null) {
                LOG.warn(
                        "the batch of certificate {} was not stored again: {}",
                        batch.number(),
                        Causes.of(failure).getMessage());
            }
        });
    }

    private boolean isComplete(Batch batch) {
        Optional<ProcessId> omitted = omissions.omittedAgain(batch);
        omitted.ifPresent(log -> LOG.warn(
                "certificate {} leaves out old entries of {} again, and is not approved", batch.number(), log));
        return omitted.isEmpty();
    }

    /** Whether a certificate is what follows from its batch. */
    private boolean follows(Candidate candidate, Batch batch) {
        Certificate certificate = candidate.certificate();
        try {
            return batch.number() == certificate.number()
                    && batch.atMillis() == candidate.atMillis()
                    && committee.knows(batch.beacon())
                    && BlobId.of(BatchCodec.encode(batch)).equals(certificate.batch())
                    && CertifiedHeads.next(logs.heads(), batch, certificate.parent(), certificate.batch())
                            .equals(certificate);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
