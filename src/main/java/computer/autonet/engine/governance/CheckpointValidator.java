package computer.autonet.engine.governance;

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
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates proposed checkpoints once for all validators on a machine (CERT-09). Not thread-safe. */
final class CheckpointValidator {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointValidator.class);

    /** So often in one heartbeat it looks for what proposals leave out, which means reading every log. */
    private static final int LOOKS_PER_HEARTBEAT = 4;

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

    private final NetworkClient network;
    private final FollowedCommittee committee;
    private final CertifiedLogs logs;
    private @Nullable Examined examined;

    private @Nullable Verdict verdict;

    /** How many entries those logs had that a proposal left out when this machine last looked, and when that was. */
    private Map<ProcessId, Long> owed = Map.of();

    private long lookedMillis;

    CheckpointValidator(NetworkClient network, FollowedCommittee committee, CertifiedLogs logs) {
        this.network = network;
        this.committee = committee;
        this.logs = logs;
    }

    CertifiedLogs logs() {
        return logs;
    }

    /** A member on this machine proposes it. */
    void made(Certificate certificate, CertifiedLogs.Made made) {
        examined = new Examined(certificate.id(), 0, made.batch(), CertifiedLogs.Checked.holds(made.part()));
        verdict = new Verdict(certificate.id(), true);
    }

    /** CERT-10: goes on to the last of these certificates, and reads each log once for all of them. */
    void take(List<Certificate> certificates) {
        Examined known = examined;
        if (known != null
                && known.certificate()
                        .equals(certificates.get(certificates.size() - 1).id())
                && known.checked().part().isPresent()) {
            logs.take(known.batch(), known.checked().part().get());
        } else {
            logs.follow(
                    certificates.stream().map(this::batch).reduce(Batch::then).orElseThrow());
        }
        examined = null;
    }

    private Batch batch(Certificate certificate) {
        return Batches.read(network, certificate.batch())
                .orElseThrow(() -> new IllegalStateException("blob " + certificate.batch() + " of checkpoint "
                        + certificate.number() + " is missing; connect a node that has it"));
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

    /** CERT-08. An entry may be recorded after its proposer has read, whatever its stamp, so only a later proposal must have it. */
    private boolean isComplete(Batch batch) {
        Optional<SignedCertificate> last = committee.state().certification().last();
        Law law = NetworkLogs.await(network, network.law());
        long pause =
                owed.isEmpty() ? law.get(Parameter.HEARTBEAT) / LOOKS_PER_HEARTBEAT : law.get(Parameter.CLOCK_SKEW);
        if (last.isEmpty() || batch.atMillis() <= lookedMillis + pause) {
            return true;
        }
        Map<ProcessId, Long> missing = logs.leftOut(batch, last.get().atMillis());
        CertifiedHeads covered = logs.heads().with(batch);
        for (ProcessId log : missing.keySet()) {
            if (covered.entries(log) < owed.getOrDefault(log, 0L)) {
                LOG.warn("certificate {} leaves out old entries of {} again, and is not approved", batch.number(), log);
                return false;
            }
        }
        owed = missing;
        lookedMillis = NetworkLogs.await(network, network.network()).nowMillis();
        return true;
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
