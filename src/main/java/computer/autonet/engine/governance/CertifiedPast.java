package computer.autonet.engine.governance;

import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.client.Subscription;
import computer.autonet.client.Witness;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a node that is somebody else's shows the network's past (CERT-12). A node that invents one has to have the
 * chain keys of two thirds of the committee's stake, or to invent the committee as well: hence the certificate that is known from
 * before.
 */
public final class CertifiedPast implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertifiedPast.class);

    /** What it finds. */
    public interface Findings {
        /** The newest certificate, to be known the next time. */
        void certified(Hash certificate);

        /** The node is not to be relied on. Said once. */
        void differs(String why);
    }

    private final ShownLogs logs = new ShownLogs();
    private final Findings findings;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(run -> {
        var reader = new Thread(run, "autonet-certificates");
        reader.setDaemon(true);
        return reader;
    });

    /** Looked for among the certificates of the past. */
    private @Nullable Hash known;

    private boolean told;
    private @Nullable Subscription watch;

    /** @param known a certificate that the node's past must have, from an earlier time or another node */
    public CertifiedPast(Optional<Hash> known, Findings findings) {
        this.known = known.orElse(null);
        this.findings = findings;
    }

    /** Hears what the node shows; the client that is followed must be made with it. */
    public Witness witness() {
        return logs;
    }

    /** Begins to compare. */
    public synchronized void follow(NetworkClient network) {
        long beganMillis = NetworkLogs.await(network, network.network()).nowMillis();
        var genesis = NetworkLogs.await(network, network.genesis());
        var replica = Replica.of(FollowedCommittee.id(genesis), genesis);
        watch = network.watch(FollowedCommittee.id(genesis), 0, entry -> take(replica, entry, beganMillis, network));
    }

    private void take(Replica committee, SealedEntry entry, long beganMillis, NetworkClient network) {
        if (!committee.take(entry)
                || entry.draft().events().stream().noneMatch(CommitteeEvent.Certified.class::isInstance)) {
            return;
        }
        CommitteeState state = (CommitteeState) committee.state();
        SignedCertificate made = state.certification().last().orElseThrow();
        boolean signed = !made.signatures().isEmpty() && state.isSigned(made);
        try {
            thread.execute(() -> compare(made, signed, beganMillis, network));
        } catch (RejectedExecutionException closed) {
            // Nobody asks any more.
        }
    }

    /** What is older than this connection is covered by the first certificate that names a log later on. */
    private void compare(SignedCertificate made, boolean signed, long beganMillis, NetworkClient network) {
        long number = made.certificate().number();
        Hash id = made.certificate().id();
        if (!signed) {
            tell("certificate " + number + " lacks the signatures of two thirds of the committee's stake");
        }
        if (Objects.equals(known, id)) {
            known = null;
        }
        if (made.atMillis() < beganMillis || told) {
            return;
        }
        if (known != null) {
            tell("its past has no certificate " + known + ", which is known from before");
            return;
        }
        try {
            Optional<Batch> batch = Batches.read(network, made.certificate().batch());
            if (batch.isPresent()) {
                logs.certified(batch.get(), network.timer().millis());
                logs.problem().ifPresentOrElse(this::tell, () -> findings.certified(id));
            }
        } catch (CompletionException | CodecException e) {
            // The next certificate that names a log covers this one's part of it.
            LOG.debug("the batch of certificate {} cannot be read: {}", number, String.valueOf(e.getMessage()));
        }
    }

    private void tell(String why) {
        if (!told) {
            told = true;
            findings.differs(why);
        }
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
        Subscription open = watch;
        if (open != null) {
            open.close();
        }
    }
}
