package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.LogSource;
import computer.autonet.audit.TimeMarks;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Event;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The committee's log as it grows: its state, and each certificate and beacon once. For one thread, except {@link #state}. */
final class FollowedCommittee {
    /** A certificate names the newest beacon that its proposer knew, which is one since the last. More are made only in a long halt. */
    private static final int BEACONS = 65_536;

    /**
     * How long before the last certificate a mark may be that an uncertified entry names. Not a number of marks: in a halt every
     * entry of the committee is one, and a member could write as many as it takes.
     */
    private static final Duration MARKS_KEPT = Duration.ofDays(30);

    /** Whoever follows certificates keeps a hash of each of their messages until it has read all their logs: some 30 MB. */
    private static final long ENTRIES_AT_ONCE = 200_000;

    /** Reading pauses while this many certificates wait to be taken. */
    private static final int MAX_WAITING = 1_024;

    /**
     * A proposal that was certified or dropped.
     *
     * @param entries that it named beyond the certificate before it
     */
    record Decided(long atMillis, long entries) {}

    private final TimeMarks marks;
    private final Replica replica;
    private final NetworkClient network;
    private final CommitteeFeed feed;
    private final Deque<SignedCertificate> certificates = new ArrayDeque<>();
    private final Deque<Beacon> beacons = new ArrayDeque<>();
    private long proposedEntries;
    private boolean forked;
    private Decided decided = new Decided(0, 0);

    /** @param start whose checkpoint counts as taken; empty to start at genesis */
    FollowedCommittee(
            NetworkClient network,
            Genesis genesis,
            CommitteeFeed feed,
            TimeMarks marks,
            Optional<CommitteeStart> start) {
        this.network = network;
        this.feed = feed;
        this.marks = marks;
        this.replica = start.map(found -> Replica.from(found.state(), genesis))
                .orElseGet(() -> Replica.of(ProcessId.committee(genesis.networkId()), genesis));
        beacons.add(state().beacon());
        start.ifPresent(found -> found.entries().forEach(this::take));
        certificates.clear();
    }

    /** Reads the new entries. */
    void advance() {
        ProcessId id = replica.process().id();
        boolean more = true;
        while (more && certificates.size() < MAX_WAITING) {
            Optional<List<SealedEntry>> watched = feed.from(replica.nextSlot());
            if (watched.isPresent()) {
                watched.get().forEach(this::take);
                return;
            }
            List<Bytes> part = new NetworkLogs(network).entries(id, replica.nextSlot());
            part.forEach(stored -> take(EntryCodec.read(id, stored)));
            more = LogSource.isFull(part);
        }
    }

    private void take(SealedEntry entry) {
        forked |= entry.draft().slot() == replica.nextSlot()
                && !entry.previous().equals(replica.process().head());
        if (!replica.take(entry)) {
            return;
        }
        marks.take(replica.process());
        CommitteeState state = state();
        for (Event event : entry.draft().events()) {
            if (event instanceof CommitteeEvent.Proposed next) {
                proposedEntries = next.certificate().entries();
            } else if (event instanceof CommitteeEvent.Dropped) {
                decided = new Decided(entry.draft().timestampMillis(), proposedEntries);
            } else if (event instanceof CommitteeEvent.Certified) {
                decided = new Decided(entry.draft().timestampMillis(), proposedEntries);
                SignedCertificate made = state.certification().last().orElseThrow();
                certificates.add(made);
                marks.forgetBefore(made.atMillis() - MARKS_KEPT.toMillis());
                beacons.clear();
                beacons.add(state.beacon());
            } else if (event instanceof CommitteeEvent.BeaconMade made) {
                beacons.add(made.beacon());
                if (beacons.size() > BEACONS) {
                    beacons.remove();
                }
            }
        }
    }

    /** Whether the log no longer continues what was read, as after a restore. */
    boolean isOver() {
        return forked;
    }

    ProcessId id() {
        return replica.process().id();
    }

    CommitteeState state() {
        return (CommitteeState) replica.state();
    }

    /** The lease epoch of the log's last entry. */
    long leaseEpoch() {
        return replica.process().epoch();
    }

    /** The newest; before the first, one of no time and no entries. */
    Decided decided() {
        return decided;
    }

    boolean knows(Beacon beacon) {
        return beacons.contains(beacon);
    }

    /** Whether a certificate was not taken yet. */
    boolean isAhead() {
        return !certificates.isEmpty();
    }

    /** The next certificates that were not taken yet: as many as name about {@link #ENTRIES_AT_ONCE} new entries together. */
    List<SignedCertificate> next() {
        List<SignedCertificate> some = new ArrayList<>();
        long entries = 0;
        for (var all = certificates.iterator(); all.hasNext() && entries < ENTRIES_AT_ONCE; ) {
            SignedCertificate next = all.next();
            some.add(next);
            entries += next.certificate().entries();
        }
        return some;
    }

    int waiting() {
        return certificates.size();
    }

    /** @param count of the oldest that were not taken before */
    void taken(long count) {
        for (long i = 0; i < count; i++) {
            certificates.remove();
        }
    }
}
