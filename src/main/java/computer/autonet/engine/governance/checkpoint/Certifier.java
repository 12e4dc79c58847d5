package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.TimeMarks;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.engine.sync.ProofSource;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Certifies the network's logs for the members of the committee whose keys this machine has (CERT-08 to CERT-11). However many
 * they are, the logs are read once.
 */
public final class Certifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Certifier.class);

    private static final Duration LOOK = Duration.ofMillis(500);

    /** Between two complaints about the same thing. */
    private static final long QUIET_MILLIS = 60_000;

    /** At a network that has been idle for long. */
    private static final int LOOKS_PER_HEARTBEAT = 10;

    /** Between two requests of the next proposer for the list of changes, while there is nothing to certify. */
    private static final long IDLE_LOOK_MILLIS = 2_000;

    /** New entries in a proposal from which on a busy machine needs seconds to check it. */
    private static final long MANY_ENTRIES = 2_000;

    /** By so much a proposer's clock may be behind the committee's without making it useless to read ahead. */
    private static final long AHEAD_MARGIN_MILLIS = 1_000;

    /** Between two turns of a machine that only serves states. */
    private static final long SERVING_PAUSE_MILLIS = 10_000;

    /** An idle network may have no scans, and a saved cursor expires after some days. */
    private static final long CURSOR_PAUSE_MILLIS = 3_600_000;

    /** The parts that are replaced together when the logs start again from a snapshot. */
    private record Validation(CheckpointValidator validator, TrustedParent parent, SigningGuard guard) {
        FollowedCommittee committee() {
            return validator.committee();
        }
    }

    private final NetworkClient network;
    private final SnapshotStore store;
    private final Supplier<? extends Collection<SigningKey>> members;
    private final BooleanSupplier fresh;
    private final ScheduledExecutorService thread;

    /** Threads that read logs. */
    private int readers = 1;

    private final ProofSource proofs = new ProofSource();
    private boolean heartbeats;
    private CommitteeFeed feed = new CommitteeFeed();
    private BooleanSupplier serves = () -> false;
    private GatewayTrust gateway = GatewayTrust.OWN_NODE;

    // Of that thread alone.
    private final Snapshots snapshots;
    private volatile @Nullable Validation examiner;
    /** When it began to follow the committee, by the network's clock. */
    private long sinceMillis;

    /** Until then it does not look again whether there is something to certify. */
    private long idleUntilMillis;

    /** It has read the logs up to this time. */
    private long readUntilMillis;

    /** The trusted checkpoint of a replay that has not succeeded, and is therefore not repeated (CERT-21). */
    private Optional<Hash> replayedFrom = Optional.empty();

    private CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private boolean replaying;
    private long untrustedSinceMillis = Long.MAX_VALUE;
    private long complainedMillis;
    private long servedMillis;
    private long cursorMillis;

    /**
     * Does nothing before {@link #start}, or {@link #turn}.
     *
     * @param members keys of those who have a seat, or want one
     * @param fresh whether what the network says can be relied on now
     * @param store of this certifier alone, and closed with it (CERT-19)
     */
    public Certifier(
            NetworkClient network,
            Supplier<? extends Collection<SigningKey>> members,
            BooleanSupplier fresh,
            SnapshotStore store) {
        this.network = CommitteeStart.source(network);
        this.snapshots = new Snapshots(this.network, store);
        this.store = store;
        this.members = members;
        this.fresh = fresh;
        this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-certifier"));
    }

    /** Uses a work engine's watch, and keeps its validators from enrolling until the logs are read. Call it before any turn. */
    public Certifier sharing(CommitteeFeed shared) {
        feed = shared;
        shared.holdSeatsUntil(caughtUp);
        return this;
    }

    /**
     * For a gateway outside this program: builds only on checkpoints that follow from what the light client trusts (CERT-21). Call
     * it before any turn.
     *
     * @param confirmed the checkpoint that the user named at this start
     */
    public Certifier trusting(CertifiedPast past, Optional<Hash> confirmed) {
        gateway = new GatewayTrust(Optional.of(past), confirmed);
        return this;
    }

    /** Keeps the store current for other machines while this holds, even without members. Call it before any turn. */
    public Certifier servingWhile(BooleanSupplier wanted) {
        serves = wanted;
        return this;
    }

    /** The proofs that this machine can serve. */
    public ProofSource proofs() {
        return proofs;
    }

    /** CERT-22: keeps certifying an idle network. A simulation that skips idle time leaves this out. Call it before any turn. */
    public Certifier withHeartbeats() {
        heartbeats = true;
        return this;
    }

    /** Looks repeatedly, with heartbeats, until it is closed. */
    public Certifier start() {
        withHeartbeats();
        // A busy machine gives each thread the same share, and one alone less than it takes to follow those who write.
        readers = Math.max(4, Runtime.getRuntime().availableProcessors());
        PeriodicTasks.repeat(
                thread, LOOK, LOOK, this::turn, e -> LOG.warn("certification failed, and is tried again", e));
        return this;
    }

    /** Does what is due now, on one thread at a time. */
    public void turn() {
        Collection<SigningKey> mine = members.get();
        if ((mine.isEmpty() && !isTurnToServe()) || !fresh.getAsBoolean()) {
            return;
        }
        try {
            Genesis genesis = NetworkLogs.await(network, network.genesis());
            if (mine.isEmpty() && examiner == null && firstEntry(genesis).isEmpty()) {
                return;
            }
            Validation current = catchUp(genesis);
            publish(current.validator());
            if (mine.isEmpty() || !mayBuildOn(current.parent())) {
                return;
            }
            for (SigningKey member : List.copyOf(mine)) {
                act(member, genesis, current);
            }
            readAhead(current.committee(), current.validator());
            scan(current.committee(), current.validator());
        } catch (UnusableSnapshotException e) {
            examiner = null;
            if (!thread.isShutdown()) {
                snapshots.discard(e);
            }
        } catch (RuntimeException e) {
            long now = network.timer().millis();
            // No checkpoint waits for a node without validators, and the node reports its own outages.
            boolean harmless = mine.isEmpty() && e instanceof CompletionException;
            if (!harmless && !thread.isShutdown() && now - complainedMillis >= QUIET_MILLIS) {
                complainedMillis = now;
                LOG.warn("nothing can be certified now, and is tried again: {}", String.valueOf(e.getMessage()));
            }
            LOG.debug("certification failed", e);
        }
    }

    private void publish(CheckpointValidator read) {
        read.committee()
                .state()
                .certification()
                .last()
                .filter(last -> read.hasRootsOf(last.certificate()))
                .ifPresent(last -> proofs.publish(last, read.committee().id(), read.logs()));
    }

    private boolean mayBuildOn(TrustedParent parent) {
        if (parent.isTrusted()) {
            untrustedSinceMillis = Long.MAX_VALUE;
            replayedFrom = Optional.empty();
            return true;
        }
        if (caughtUp.isDone()) {
            caughtUp = new CompletableFuture<>();
            feed.holdSeatsUntil(caughtUp);
        }
        Optional<Hash> start = parent.replayStart();
        if (start.isPresent() && !start.equals(replayedFrom)) {
            replayedFrom = start;
            replaying = true;
            throw new UnusableSnapshotException(
                    "too few known validators have signed it; a newer --certificate avoids this replay");
        }
        long now = network.timer().millis();
        untrustedSinceMillis = Math.min(untrustedSinceMillis, now);
        // The light client reads on its own thread, and may be a moment ahead or behind.
        if (now - untrustedSinceMillis >= QUIET_MILLIS) {
            throw new IllegalStateException("PARENT_UNTRUSTED: the gateway's newest checkpoint does not follow from a"
                    + " trusted one; use another --gateway, or pass a newer --certificate from a trusted source");
        }
        return false;
    }

    private boolean isTurnToServe() {
        long now = network.timer().millis();
        if (!proofs.takeDemand() && Math.abs(now - servedMillis) < SERVING_PAUSE_MILLIS) {
            return false;
        }
        servedMillis = now;
        boolean serving = serves.getAsBoolean();
        if (!serving) {
            proofs.withdraw();
        }
        return serving;
    }

    private Optional<SealedEntry> firstEntry(Genesis genesis) {
        ProcessId id = ProcessId.committee(genesis.networkId());
        return NetworkLogs.await(network, network.stored(id, 0, 1, 1)).stream()
                .findFirst()
                .map(stored -> EntryCodec.read(id, stored));
    }

    /** Brings the logs to the newest checkpoint: by a download if that is far ahead, and by replay for the rest. */
    private Validation catchUp(Genesis genesis) {
        Validation read = examiner;
        if (read == null || read.committee().isOver()) {
            long newest = NetworkLogs.await(network, network.committee())
                            .state()
                            .certification()
                            .number()
                    - 1;
            read = restore(genesis);
            if (!replaying && snapshots.downloadIfBehind(genesis, newest - snapshots.savedNumber())) {
                read = restore(genesis);
            }
        }
        for (read.committee().advance();
                read.committee().isAhead();
                read.committee().advance()) {
            if (thread.isShutdown()) {
                throw new CancellationException("the certifier is closed");
            }
            if (!replaying
                    && snapshots.downloadIfBehind(genesis, read.committee().waiting())) {
                read = restore(genesis);
            } else {
                List<Certificate> taken = read.parent().take(read.committee().next());
                read.committee().taken(taken.size());
                snapshots.saveIfDue(genesis, taken, read.validator().logs());
            }
            idleUntilMillis = 0;
        }
        replaying = false;
        return read;
    }

    private Validation restore(Genesis genesis) {
        examiner = null;
        proofs.withdraw();
        SignatureScheme.hasten();
        var marks = new TimeMarks();
        var logs = new CertifiedLogs(genesis, new NetworkLogs(network), marks, readers);
        Optional<CommitteeStart> start = snapshots.restore(genesis, logs);
        start.ifPresent(found -> marks.resume(
                firstEntry(genesis).orElseThrow().draft().timestampMillis(),
                new EarlierMarks(new BackwardLog(network, found.state()), logs.certifiedLaws())));
        readUntilMillis = 0;
        sinceMillis = NetworkLogs.await(network, network.network()).nowMillis();
        var validator =
                new CheckpointValidator(network, new FollowedCommittee(network, genesis, feed, marks, start), logs);
        var guard = new SigningGuard(store.signingRecords(), genesis.networkId(), gateway);
        var restored = new Validation(validator, new TrustedParent(validator, gateway, guard), guard);
        examiner = restored;
        return restored;
    }

    /** Runs after the members have answered, so that no approval waits for it. */
    private void scan(FollowedCommittee followed, CheckpointValidator read) {
        if (followed.isAhead()) {
            return;
        }
        long now = network.timer().millis();
        if (read.omissions().step(followed.state())
                || (read.omissions().hasRun() && now - cursorMillis >= CURSOR_PAUSE_MILLIS)) {
            snapshots.saveCursor(read.logs().pending());
            cursorMillis = now;
        }
        if (read.omissions().hasRun()) {
            caughtUp.complete(null);
        }
    }

    private void act(SigningKey member, Genesis genesis, Validation current) {
        FollowedCommittee followed = current.committee();
        CheckpointValidator read = current.validator();
        CommitteeState state = followed.state();
        Identity who = member.identity();
        if (followed.isAhead() || !state.electorate().contains(who)) {
            return;
        }
        Optional<Candidate> open = state.certification().open();
        if (open.isEmpty()) {
            propose(member, genesis, current);
            return;
        }
        Candidate candidate = open.get();
        Hash id = candidate.certificate().id();
        boolean answered = candidate.agreed()
                ? candidate.signatures().containsKey(who)
                : candidate.opinions().containsKey(who);
        if (answered || !current.parent().isParentOf(candidate.certificate())) {
            return;
        }
        SigningGuard guard = current.guard();
        CertifiedLogs.Checked checked = read.examine(candidate, () -> judged(read));
        if (checked.broken().isPresent()) {
            guard.withdrawApproval(id);
        }
        if (candidate.agreed()) {
            // The batch may be lost after a restart. Only its own record, never the log, shows an earlier examination.
            if (checked.part().isPresent() || guard.hasApproved(id)) {
                guard.saveSignature(candidate.certificate(), followed.leaseEpoch());
                submit(member, genesis, followed, signature(member, genesis, state, id));
            }
        } else if (checked.part().isPresent() && read.approves(member)) {
            guard.saveApproval(candidate.certificate());
            submit(member, genesis, followed, new CommitteeCommand.Approve(id, candidate.objections()));
        } else if (checked.broken().isPresent()) {
            LOG.error(
                    "certificate {} names a log that does not hold: {}. Export it, verify it, and ask who hosts it",
                    candidate.certificate().number(),
                    checked.broken().get());
            submit(
                    member,
                    genesis,
                    followed,
                    new CommitteeCommand.Reject(id, checked.broken().get()));
        }
    }

    /** CERT-18: reads the logs up to the moment when the last proposal was decided. The next proposal covers at least that much. */
    private void readAhead(FollowedCommittee followed, CheckpointValidator read) {
        FollowedCommittee.Decided last = followed.decided();
        CommitteeState state = followed.state();
        long until = last.atMillis() - AHEAD_MARGIN_MILLIS;
        if (last.entries() >= MANY_ENTRIES
                && until > readUntilMillis
                && state.certification().open().isEmpty()
                && !followed.isAhead()) {
            readUntilMillis = until;
            read.logs().next(state.certification().number(), until, state.beacon(), judged(read));
        }
    }

    /** CERT-11: the logs that members on this machine were drawn to judge. */
    private Predicate<ProcessId> judged(CheckpointValidator read) {
        Predicate<ProcessId> drawn = drawn(read.committee().state(), NetworkLogs.await(network, network.law()));
        if (gateway.isOwnNode()) {
            return drawn;
        }
        // A gateway could invent a beacon or validators that leave this machine nothing to replay.
        ProcessState<?> certified = read.logs().certified(read.committee().id());
        var state = (CommitteeState) certified.domain();
        return members.get().stream().map(SigningKey::identity).anyMatch(state.electorate()::contains)
                ? drawn.or(drawn(state, certified.law()))
                : any -> true;
    }

    private Predicate<ProcessId> drawn(CommitteeState state, Law law) {
        int judges = law.count(Parameter.CERTIFICATE_JUDGES);
        List<Identity> mine = members.get().stream().map(SigningKey::identity).toList();
        return process -> state.judges(process, judges).stream().anyMatch(mine::contains);
    }

    private void propose(SigningKey member, Genesis genesis, Validation current) {
        FollowedCommittee followed = current.committee();
        CheckpointValidator read = current.validator();
        CommitteeState state = followed.state();
        Law law = NetworkLogs.await(network, network.law());
        long now = NetworkLogs.await(network, network.network()).nowMillis();
        List<Identity> turns = turns(state, now, law);
        int turn = turns.indexOf(member.identity());
        long pause = law.get(Parameter.CERTIFICATE_PAUSE);
        long due = state.certification()
                .last()
                .map(last -> last.atMillis() + pause)
                .orElse(sinceMillis);
        // The members of a machine share one pause, so the first in turn looks for all.
        if (heartbeats
                && turn > 0
                && members.get().stream().map(SigningKey::identity).anyMatch(turns.subList(0, turn)::contains)) {
            return;
        }
        // Others get their turn if those before them do nothing.
        if (turn < 0
                || state.electorate().size() < law.get(Parameter.BEACON_MEMBERS)
                || state.awaitsRestart(state.electorate(), now, law)
                || now < due + turn * law.get(Parameter.CERTIFICATE_TIME)
                || now < idleUntilMillis) {
            return;
        }
        long number = state.certification().number();
        CertifiedLogs.Made made = read.logs().next(number, now, state.beacon(), judged(read));
        readUntilMillis = now;
        boolean nothing = made.batch().isIdle();
        long beat = law.get(Parameter.HEARTBEAT);
        boolean old = state.certification()
                .last()
                .filter(last -> now >= last.atMillis() + beat)
                .isPresent();
        // While nothing is agreed to, proposals become rarer. So do looks at an idle network, but new work must not
        // wait a heartbeat.
        idleUntilMillis = now + (!old ? pause * (turn + 1) : nothing ? beat / LOOKS_PER_HEARTBEAT : beat);
        if (nothing && !isHeartbeatDue(state, law, now - turn * law.get(Parameter.CERTIFICATE_TIME))) {
            // A gateway without a cursor lists every log each time.
            if (heartbeats && !read.logs().pending().cursor().isEmpty()) {
                idleUntilMillis = Math.min(idleUntilMillis, now + IDLE_LOOK_MILLIS * (turn + 1));
            }
            return;
        }
        byte[] content = BatchCodec.encode(made.batch());
        BlobId blob = NetworkLogs.await(network, network.putBlob(member, content));
        Certificate next = CertifiedHeads.next(
                read.logs().heads(), made.batch(), state.certification().parent(), blob);
        read.made(next, made);
        current.guard().saveApproval(next);
        submit(member, genesis, followed, new CommitteeCommand.Propose(next, now));
    }

    private boolean isHeartbeatDue(CommitteeState state, Law law, long nowMillis) {
        return heartbeats
                && RulesFeature.IDLE_CHECKPOINTS.isEnacted(law)
                && state.certification()
                        .last()
                        .filter(last -> nowMillis >= last.atMillis() + law.get(Parameter.HEARTBEAT))
                        .isPresent();
    }

    /** CERT-04: who may propose the next certificate, in an order that each certificate changes. */
    private static List<Identity> turns(CommitteeState state, long now, Law law) {
        Hash parent = state.certification().parent();
        List<Identity> all = state.electorate();
        return all.stream()
                .filter(who -> state.certification().mayPropose(who, all, now, law))
                .sorted(Comparator.comparing(who -> Commitment.tagged("autonet/proposer/1")
                        .with(parent)
                        .with(who.address())
                        .hash()))
                .toList();
    }

    /** KEY-06: the key is derived again, by its place among those that the account has had. */
    private CommitteeCommand signature(SigningKey member, Genesis genesis, CommitteeState state, Hash id) {
        Hash address = member.identity().address();
        ProcessId account = ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), address);
        Bytes registered = Tables.at(state.members(), member.identity()).chain();
        int changes = NetworkLogs.await(network, network.account(address))
                .state()
                .keys(KeyUse.CHAIN)
                .changes()
                .size();
        for (int i = 0; i < changes; i++) {
            Secp256k1Key derived = DerivedKeys.chain(member, account, i);
            if (derived.ethereumAddress().equals(registered)) {
                return new CommitteeCommand.Sign(id, Bytes.of(derived.signDigest(id.toArray())));
            }
        }
        throw new IllegalStateException("the chain key 0x" + registered.toHex()
                + " was not derived from this identity: leave the committee, register one (key register --use chain),"
                + " and enrol again");
    }

    /**
     * What was overtaken meanwhile is seen at the next look. The clock is asked for again: a machine whose own was set would
     * otherwise propose certificates of a wrong time for good.
     */
    private void submit(SigningKey member, Genesis genesis, FollowedCommittee followed, CommitteeCommand act) {
        try {
            NetworkLogs.await(network, network.submit(member, ProcessId.committee(genesis.networkId()), act));
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof RefusedException)) {
                throw e;
            }
            LOG.debug("{} was refused: {}", act, e.getCause().getMessage());
            network.forgetClock();
            idleUntilMillis = 0;
        }
        followed.advance();
    }

    /** The last certificate that this machine has followed the logs to. */
    public Optional<SignedCertificate> last() {
        Validation known = examiner;
        return known == null
                ? Optional.empty()
                : known.committee().state().certification().last();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        store.close();
    }
}
