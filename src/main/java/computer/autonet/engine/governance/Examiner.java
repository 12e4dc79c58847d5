package computer.autonet.engine.governance;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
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
import computer.autonet.protocol.process.Code;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one machine finds of proposed certificates (CERT-09), once for all of its members. For one thread. */
final class Examiner {
    private static final Logger LOG = LoggerFactory.getLogger(Examiner.class);

    /** Of a batch with some thousands of logs. Decoding can take twenty times as much memory. */
    private static final long USUAL_BYTES = 1 << 20;

    /** More than the row of a log has. */
    private static final long BYTES_PER_LOG = 256;

    /** So often in one heartbeat it looks for what proposals leave out, which means reading every log. */
    private static final int LOOKS_PER_HEARTBEAT = 4;

    /**
     * What this machine found of one certificate.
     *
     * @param approved absent until a member has asked
     */
    private record Examined(Hash certificate, Batch batch, CertifiedLogs.Checked checked, Optional<Boolean> approved) {}

    private final NetworkClient network;
    private final FollowedCommittee committee;
    private final CertifiedLogs logs;
    private @Nullable Examined examined;

    /** The time of the last proposal that is known here to leave nothing out. */
    private long completeMillis;

    Examiner(NetworkClient network, FollowedCommittee committee, CertifiedLogs logs) {
        this.network = network;
        this.committee = committee;
        this.logs = logs;
    }

    CertifiedLogs logs() {
        return logs;
    }

    /** A member on this machine proposes it. */
    void made(Certificate certificate, CertifiedLogs.Made made) {
        examined = new Examined(
                certificate.id(), made.batch(), CertifiedLogs.Checked.holds(made.part()), Optional.of(true));
        completeMillis = made.batch().atMillis();
    }

    /** CERT-10: goes on to a certificate, from what was read for it where that was done here. */
    void take(Certificate certificate) {
        Examined known = examined;
        if (known != null
                && known.certificate().equals(certificate.id())
                && known.checked().part().isPresent()) {
            logs.take(known.batch(), known.checked().part().get());
        } else {
            logs.follow(batch(certificate.batch())
                    .orElseThrow(() -> new IllegalStateException("blob " + certificate.batch() + " of certificate "
                            + certificate.number() + " is gone; have a node that has it join")));
        }
        examined = null;
    }

    /** @param drawn the logs that members on this machine are to judge; those that anybody objects to are judged, too */
    CertifiedLogs.Checked examine(Candidate candidate, Supplier<Predicate<ProcessId>> drawn) {
        for (Candidate.Opinion opinion : candidate.opinions().values()) {
            if (opinion.broken().filter(logs::doubt).isPresent()) {
                examined = null;
            }
        }
        Certificate certificate = candidate.certificate();
        Examined known = examined;
        if (known != null
                && known.certificate().equals(certificate.id())
                && known.batch().atMillis() == candidate.atMillis()) {
            return known.checked();
        }
        Optional<Batch> batch;
        try {
            batch = batch(certificate.batch()).filter(found -> follows(candidate, found));
        } catch (CodecException e) {
            batch = Optional.empty();
        }
        var checked = batch.map(found -> logs.check(found, drawn.get())).orElse(CertifiedLogs.Checked.NOT_YET);
        examined = checked.equals(CertifiedLogs.Checked.NOT_YET)
                ? null
                : new Examined(certificate.id(), batch.orElseThrow(), checked, Optional.empty());
        return checked;
    }

    /**
     * Whether a member approves the proposal that was just examined, and holds. It stores the batch first: the proposer may have
     * stored it in a way that it can take back, and every member that starts later needs it.
     */
    boolean approves(SigningKey member) {
        Examined known = examined;
        if (known == null) {
            throw new IllegalStateException("no proposal was examined");
        }
        if (known.approved().isPresent()) {
            return known.approved().get();
        }
        boolean complete = isComplete(known.batch());
        if (complete) {
            NetworkLogs.await(network, network.putBlob(member, BatchCodec.encode(known.batch())));
        }
        examined = new Examined(known.certificate(), known.batch(), known.checked(), Optional.of(complete));
        return complete;
    }

    /** CERT-08. Only what is older than the last certificate, by any clock, counts: anything later may have been recorded after the proposer read. */
    private boolean isComplete(Batch batch) {
        Optional<SignedCertificate> last = committee.state().certification().last();
        Law law = NetworkLogs.await(network, network.law());
        if (last.isEmpty() || batch.atMillis() - completeMillis < law.get(Parameter.HEARTBEAT) / LOOKS_PER_HEARTBEAT) {
            return true;
        }
        Optional<ProcessId> missing = logs.leftOut(batch, last.get().atMillis() - law.get(Parameter.CLOCK_SKEW));
        if (missing.isPresent()) {
            LOG.warn("certificate {} leaves out old entries of {}, and is not approved", batch.number(), missing.get());
            return false;
        }
        completeMillis = batch.atMillis();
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

    /** Nothing if the network does not have it, or if it is larger than a batch of all logs. */
    private Optional<Batch> batch(BlobId id) {
        return blob(id, USUAL_BYTES)
                .or(() -> blob(
                        id,
                        USUAL_BYTES
                                + BYTES_PER_LOG
                                        * NetworkLogs.await(network, network.processes())
                                                .size()))
                .map(BatchCodec::decode);
    }

    private Optional<byte[]> blob(BlobId id, long most) {
        try {
            return Optional.of(NetworkLogs.await(network, network.getBlob(id, most)));
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof RefusedException refused && !refused.is(Code.FULL)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
