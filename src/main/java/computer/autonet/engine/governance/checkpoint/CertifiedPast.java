package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.LogSource;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.client.Witness;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.governance.checkpoint.LightClient.Standing;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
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

    /** Entries per request while the rest may still be skipped. */
    private static final int PAGE_BEFORE_SKIP = 128;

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

        /**
         * SYNC-10: the known checkpoint is so old that its signers may have withdrawn their stakes.
         *
         * @param fatal whether nothing follows, because the user has to confirm a newer one
         */
        void stale(String why, String remedy, boolean fatal);
    }

    private final LongSupplier clock;
    private final LogConsistencyMonitor logs;
    private final LightClient continuity;
    private final Findings findings;
    private final Optional<Hash> known;
    private volatile TrustAnchor anchor = TrustAnchor.NONE;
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
        this.known = known;
    }

    /** Hears what the node shows; the client that is followed must be made with it. */
    public Witness witness() {
        return logs;
    }

    /** What a validator may build on, as of the last look. Thread-safe. */
    TrustAnchor anchor() {
        return anchor;
    }

    /** How many entries of a followed log end in one that a trusted certificate names. */
    public long certifiedEntries(ProcessId process) {
        return logs.certifiedEntries(process);
    }

    /** Compares until it is closed. To be called before the client follows any log. */
    public void follow(NetworkClient network) {
        follow(network, new CommitteeFeed());
    }

    /** The same with a work engine's watch. A known checkpoint is examined before this returns, and so before anything is staked. */
    public void follow(NetworkClient network, CommitteeFeed feed) {
        Runnable look = begin(network, feed);
        if (known.isPresent()) {
            look.run();
        }
        PeriodicTasks.repeat(
                thread, Duration.ZERO, LOOK, look, e -> LOG.warn("reading checkpoints failed, and is tried again", e));
    }

    /** Returns one look at the node, for one thread at a time. */
    Runnable begin(NetworkClient network) {
        return begin(network, new CommitteeFeed());
    }

    Runnable begin(NetworkClient client, CommitteeFeed feed) {
        NetworkClient network = CommitteeStart.source(client);
        Genesis genesis = NetworkLogs.await(network, network.genesis());
        Optional<CommitteeStart> newest = fetch(network, genesis, Optional.empty());
        Optional<CommitteeState> current =
                known.map(id -> NetworkLogs.await(network, network.committee()).state());
        Optional<CommitteeStart> first = newest.filter(
                        start -> current.isEmpty() || start.precedes(known.orElseThrow(), current.get()))
                .or(() -> known.flatMap(id -> fetch(network, genesis, known)));
        long beganMillis = NetworkLogs.await(network, network.network()).nowMillis();
        logs.began(beganMillis);
        var reader = new Reader(network, genesis, feed, beganMillis, newest, current);
        first.ifPresent(reader::skipTo);
        return reader::look;
    }

    private static Optional<CommitteeStart> fetch(NetworkClient network, Genesis genesis, Optional<Hash> checkpoint) {
        return network.timer()
                .await(CommitteeStart.fetch(network, genesis, checkpoint).toCompletableFuture());
    }

    /** A certificate whose batch is still to be read. */
    private record Unread(Certificate certificate, Standing standing) {}

    /** A known checkpoint that was older than the validators' lock when the connection began. */
    private record Expired(Batch batch, Predicate<CommitteeState> validatorsDiffer) {}

    /** Reads the committee's log, and does not pass a batch that it cannot read: that may be the one that gives the node away. */
    private final class Reader {
        private final NetworkClient network;
        private final ProcessId id;
        private final Genesis genesis;
        private final CommitteeFeed feed;
        private final long beganMillis;
        private final Law lawInForce;
        private Replica committee;

        /** The newest certified state when the connection began, until it is used. */
        private Optional<CommitteeStart> shortcut;

        /** The gateway's unverified committee when the connection began, until the known checkpoint has been compared with it. */
        private Optional<CommitteeState> current;

        /** The committee at the log's last checkpoint from before the connection, as far as it has been read. */
        private Optional<CommitteeState> logged = Optional.empty();

        /** Until it is reported. */
        private @Nullable Expired expired;

        /** Of the last trusted batch. Before that the node's genesis counts only where all else is believed, too. */
        private Law law;

        private @Nullable Unread unread;

        /** Whether a certificate was made since the connection began. Those after it are all read, whatever time they claim. */
        private boolean recent;

        private boolean unproven;
        private boolean warned;
        private boolean over;

        Reader(
                NetworkClient network,
                Genesis genesis,
                CommitteeFeed feed,
                long beganMillis,
                Optional<CommitteeStart> shortcut,
                Optional<CommitteeState> current) {
            this.genesis = genesis;
            this.feed = feed;
            this.lawInForce = NetworkLogs.await(network, network.law());
            this.shortcut = shortcut;
            this.current = current;
            this.network = network;
            this.id = ProcessId.committee(genesis.networkId());
            this.committee = Replica.of(id, genesis);
            this.beganMillis = beganMillis;
            this.law = known.isEmpty() ? genesis.law() : Law.FIRST;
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
            logged.ifPresent(this::reportIfStale);
            anchor = over ? TrustAnchor.NONE : continuity.anchor();
        }

        /** Returns whether there may be more to read now. */
        private boolean readOn() {
            if (!compare() || over) {
                return false;
            }
            if (takeShortcut()) {
                return true;
            }
            Optional<List<SealedEntry>> watched = feed.from(committee.nextSlot());
            int page = shortcut.isPresent() ? PAGE_BEFORE_SKIP : LogSource.PART;
            List<Bytes> part = watched.isPresent()
                    ? List.of()
                    : NetworkLogs.await(network, network.stored(id, committee.nextSlot(), page, LogSource.PART_BYTES));
            for (SealedEntry entry : watched.orElseGet(() ->
                    part.stream().map(stored -> EntryCodec.read(id, stored)).toList())) {
                take(entry);
                if (unread != null || continuity.problem().isPresent()) {
                    boolean compared = compare();
                    // Also here, or a node that is slow with each batch could put a warning off.
                    tell();
                    if (!compared || over) {
                        return false;
                    }
                }
            }
            return part.size() == page || LogSource.isFull(part);
        }

        private boolean takeShortcut() {
            long next = ((CommitteeState) committee.state()).certification().number();
            shortcut = shortcut.filter(start -> start.number() > next);
            Optional<CommitteeStart> vouched = shortcut.filter(start -> continuity.vouchesFor(start.checkpoint()));
            vouched.ifPresent(this::skipTo);
            return vouched.isPresent();
        }

        /** The start's checkpoint covers its state, and is in turn covered by any later one through the parents. */
        void skipTo(CommitteeStart start) {
            continuity.skipTo(start.checkpoint().certificate());
            committee = Replica.from(start.state(), genesis);
            show();
            for (SealedEntry entry : start.entries()) {
                committee.take(entry);
                show();
            }
            judge();
        }

        private void show() {
            continuity.shown(committee.nextSlot() - 1, committee.process().head(), (CommitteeState) committee.state());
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
            show();
            if (entry.draft().events().stream().anyMatch(CommitteeEvent.Certified.class::isInstance)) {
                judge();
            }
        }

        private void judge() {
            var state = (CommitteeState) committee.state();
            SignedCertificate made = state.certification().last().orElseThrow();
            recent |= made.atMillis() >= beganMillis;
            if (recent) {
                // Before a new checkpoint can replace the known one.
                logged.ifPresent(this::reportIfStale);
            } else {
                logged = Optional.of(state);
            }
            Standing standing = continuity.judge(state, recent);
            unproven = standing == Standing.UNPROVEN;
            if (standing != Standing.USELESS) {
                unread = new Unread(made.certificate(), standing);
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
                // An old batch would only tell the new validators, as the next one does.
                if (!recent && continuity.knowsValidators()) {
                    unread = null;
                }
                return unread == null;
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
                current.filter(state -> learnt).ifPresent(state -> checkAge(batch, state));
                current = Optional.empty();
                logs.trusted();
                if (learnt && !over && recent && logs.problem().isEmpty()) {
                    findings.certified(next.certificate().id());
                }
            }
            return true;
        }

        /** SYNC-10. The lock is not divided, or a test network would ask after two minutes. */
        private void checkAge(Batch trusted, CommitteeState claimed) {
            if (clock.getAsLong() - trusted.atMillis() > trusted.law().get(Parameter.COMMITTEE_LOCK)) {
                expired = new Expired(trusted, continuity.validatorsDiffer());
                reportIfStale(claimed);
            }
        }

        private void reportIfStale(CommitteeState later) {
            Certification newest = later.certification();
            if (over
                    || expired == null
                    || newest.number() <= expired.batch().number() + 1
                    || !expired.validatorsDiffer().test(later)) {
                return;
            }
            Batch trusted = expired.batch();
            expired = null;
            long age = clock.getAsLong() - trusted.atMillis();
            over = RulesFeature.CONFIRMED_CHECKPOINTS.isEnacted(trusted.law())
                    || RulesFeature.CONFIRMED_CHECKPOINTS.isEnacted(lawInForce);
            findings.stale(
                    "the trusted checkpoint is " + Duration.ofMillis(age).toDays()
                            + " days old and the validators have changed, so its signers may have no stake left",
                    "get the newest checkpoint from a trusted source (committee show), and confirm it with --certificate ID; this node names "
                            + newest.parent(),
                    over);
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
