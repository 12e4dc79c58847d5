package computer.autonet.engine.governance;

import computer.autonet.audit.LogSource;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.client.Witness;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.governance.LightClient.Standing;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a node that is somebody else's shows the network's past (CERT-12). A node that invents one has to have the
 * chain keys of more than a third of the committee that is known from before (CERT-15), or to show no certificate for it, which
 * is noticed (CERT-16).
 */
public final class CertifiedPast implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertifiedPast.class);

    private static final Duration LOOK = Duration.ofSeconds(2);

    /** CERT-16: after proposals that were dropped, honest members wait a heartbeat before the next. */
    static final int HEARTBEATS = 3;

    /** What it finds. Nothing follows {@link #differs} or {@link #lostTrack}. */
    public interface Findings {
        /** The newest certificate that is trusted and was compared, to be known the next time. */
        void certified(Hash certificate);

        /** The node is not to be relied on. */
        void differs(String why);

        /** What the node shows does not go on from what is known, and cannot be told from an invention without a certificate from elsewhere. */
        void lostTrack(String why);

        /**
         * What the node shows has waited too long for a certificate. Said once until it is {@link #confirmed}.
         *
         * @param sinceMillis by this machine's clock
         */
        void unconfirmed(long sinceMillis, String why);

        void confirmed();
    }

    private final LongSupplier clock;
    private final LogConsistencyMonitor logs;
    private final LightClient continuity;
    private final Findings findings;
    private final boolean firstContact;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-certificates"));

    /**
     * @param known a certificate that the node's past must have, from an earlier time or another node
     * @param clock this machine's own, in milliseconds: the node's may lie
     */
    public CertifiedPast(Optional<Hash> known, LongSupplier clock, Findings findings) {
        this.clock = clock;
        this.logs = new LogConsistencyMonitor(clock);
        this.continuity = new LightClient(known);
        this.findings = findings;
        this.firstContact = known.isEmpty();
    }

    /** Hears what the node shows; the client that is followed must be made with it. */
    public Witness witness() {
        return logs;
    }

    /** How many entries of a followed log end in one that a trusted certificate names. */
    public long certifiedEntries(ProcessId process) {
        return logs.certifiedEntries(process);
    }

    /** Compares until it is closed. To be called before the client follows any log. */
    public void follow(NetworkClient network) {
        PeriodicTasks.repeat(
                thread,
                Duration.ZERO,
                LOOK,
                begin(network),
                e -> LOG.warn("reading checkpoints failed, and is tried again", e));
    }

    /** Returns one look at the node, for one thread at a time. */
    Runnable begin(NetworkClient network) {
        long beganMillis = NetworkLogs.await(network, network.network()).nowMillis();
        logs.began(beganMillis);
        return new Reader(network, NetworkLogs.await(network, network.genesis()), beganMillis)::look;
    }

    /** A certificate whose batch is still to be read. */
    private record Unread(Certificate certificate, Standing standing) {}

    /** Reads the committee's log, and does not pass a batch that it cannot read: that may be the one that gives the node away. */
    private final class Reader {
        private final NetworkClient network;
        private final ProcessId id;
        private final Replica committee;
        private final long beganMillis;

        /** Of the last trusted batch. Before that the node's genesis counts only where all else is believed, too. */
        private Law law;

        private @Nullable Unread unread;

        /** Whether a certificate was made since the connection began. Those after it are all read, whatever time they claim. */
        private boolean recent;

        private boolean unproven;
        private boolean warned;
        private boolean over;

        Reader(NetworkClient network, Genesis genesis, long beganMillis) {
            this.network = network;
            this.id = ProcessId.committee(genesis.networkId());
            this.committee = Replica.of(id, genesis);
            this.beganMillis = beganMillis;
            this.law = firstContact ? genesis.law() : Law.FIRST;
        }

        void look() {
            boolean more = true;
            while (more && !over && !thread.isShutdown()) {
                try {
                    more = readOn();
                } catch (RuntimeException e) {
                    more = false;
                    LOG.debug("certificates cannot be read now: {}", String.valueOf(e.getMessage()));
                }
                tell();
            }
        }

        /** Returns whether there may be more to read now. */
        private boolean readOn() {
            if (!compare()) {
                return false;
            }
            List<Bytes> part = new NetworkLogs(network).entries(id, committee.nextSlot());
            for (Bytes stored : part) {
                take(EntryCodec.read(id, stored));
                if (unread != null || continuity.problem().isPresent()) {
                    boolean compared = compare();
                    // Also here, or a node that is slow with each batch could put a warning off.
                    tell();
                    if (!compared || over) {
                        return false;
                    }
                }
            }
            return LogSource.isFull(part);
        }

        private void take(SealedEntry entry) {
            if (entry.draft().slot() == committee.nextSlot()
                    && !entry.previous().equals(committee.process().head())) {
                continuity.forked(entry.draft().slot());
                return;
            }
            if (!committee.take(entry)) {
                return;
            }
            var state = (CommitteeState) committee.state();
            continuity.shown(entry.draft().slot(), entry.hash(), state);
            if (entry.draft().events().stream().anyMatch(CommitteeEvent.Certified.class::isInstance)) {
                SignedCertificate made = state.certification().last().orElseThrow();
                recent |= made.atMillis() >= beganMillis;
                Standing standing = continuity.judge(state, recent);
                unproven = standing == Standing.UNPROVEN;
                if (standing != Standing.USELESS) {
                    unread = new Unread(made.certificate(), standing);
                }
            }
        }

        /** Returns false while a batch is missing. */
        private boolean compare() {
            Unread next = unread;
            if (next == null) {
                return true;
            }
            Optional<Batch> read = Batches.read(network, next.certificate().batch());
            if (read.isEmpty()) {
                return false;
            }
            unread = null;
            Batch batch = read.get();
            // What is older than this connection is covered by the first certificate that names a log later on.
            if (recent) {
                logs.certified(batch);
            }
            if (next.standing() == Standing.TRUSTED) {
                boolean learnt =
                        continuity.learn(Optional.ofNullable(batch.logs().get(id)));
                law = batch.law();
                logs.trusted();
                if (learnt && recent && logs.problem().isEmpty()) {
                    findings.certified(next.certificate().id());
                }
            }
            return true;
        }

        private void tell() {
            if (over) {
                return;
            }
            Optional<LightClient.Problem> problem =
                    continuity.problem().or(() -> logs.problem().map(why -> new LightClient.Problem(why, false)));
            over = problem.isPresent();
            if (problem.isEmpty()) {
                warnIfLate();
            } else if (problem.get().honest()) {
                findings.lostTrack(problem.get().why());
            } else {
                findings.differs(problem.get().why());
            }
        }

        /** CERT-16. */
        private void warnIfLate() {
            long now = clock.getAsLong();
            long since = logs.waitingSinceMillis().orElse(now);
            boolean late = continuity.hasBegun() && now - since >= HEARTBEATS * law.get(Parameter.HEARTBEAT);
            if (late && !warned) {
                findings.unconfirmed(since, why());
            } else if (warned && !late) {
                findings.confirmed();
            }
            warned = late;
        }

        private String why() {
            Unread missing = unread;
            if (missing != null) {
                return "it does not return the batch of checkpoint "
                        + missing.certificate().number();
            }
            return unproven
                    ? "its checkpoints are signed by too few of the previously known validators"
                    : "it shows no checkpoint for that";
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
