package computer.autonet.engine.governance;

import computer.autonet.audit.TimeMarks;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.client.Subscription;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.Certificate;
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

/** The committee's log as it grows: its state, and each certificate and beacon once. */
final class FollowedCommittee implements AutoCloseable {
    /** A certificate names the newest beacon that its proposer knew, which is one since the last. More are made only in a long halt. */
    private static final int BEACONS = 65_536;

    /**
     * How long before the last certificate a mark may be that an uncertified entry names. Not a number of marks: in a halt every
     * entry of the committee is one, and a member could write as many as it takes.
     */
    private static final Duration MARKS_KEPT = Duration.ofDays(30);

    /** Whoever follows certificates keeps a hash of each of their messages until it has read all their logs: some 30 MB. */
    private static final long ENTRIES_AT_ONCE = 200_000;

    /**
     * A proposal that was certified or dropped.
     *
     * @param entries that it named beyond the certificate before it
     */
    record Decided(long atMillis, long entries) {}

    private final TimeMarks marks = new TimeMarks();
    private final Replica replica;
    private final Subscription watch;
    private final Deque<SignedCertificate> certificates = new ArrayDeque<>();
    private final Deque<Beacon> beacons = new ArrayDeque<>();
    private long proposedEntries;
    private Decided decided = new Decided(0, 0);

    FollowedCommittee(NetworkClient network, Genesis genesis) {
        ProcessId committee = ProcessId.committee(genesis.networkId());
        this.replica = Replica.of(committee, genesis);
        beacons.add(((CommitteeState) replica.state()).beacon());
        this.watch = network.watch(committee, 0, this::take);
    }

    private synchronized void take(SealedEntry entry) {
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

    /** Whether the watch has broken for good; another is to be begun. */
    boolean isOver() {
        return watch.ended().toCompletableFuture().isDone();
    }

    synchronized CommitteeState state() {
        return (CommitteeState) replica.state();
    }

    /** Those of every entry that {@link #state} has. */
    TimeMarks marks() {
        return marks;
    }

    /** The newest; before the first, one of no time and no entries. */
    synchronized Decided decided() {
        return decided;
    }

    synchronized boolean knows(Beacon beacon) {
        return beacons.contains(beacon);
    }

    /** Whether a certificate was not taken yet. */
    synchronized boolean isAhead() {
        return !certificates.isEmpty();
    }

    /** The next certificates that were not taken yet: as many as name about {@link #ENTRIES_AT_ONCE} new entries together. */
    synchronized List<Certificate> next() {
        List<Certificate> some = new ArrayList<>();
        long entries = 0;
        for (var all = certificates.iterator(); all.hasNext() && entries < ENTRIES_AT_ONCE; ) {
            Certificate next = all.next().certificate();
            some.add(next);
            entries += next.entries();
        }
        return some;
    }

    /** If the log has shown it, and it was not taken yet. */
    synchronized Optional<Certificate> certificate(long number) {
        return certificates.stream()
                .map(SignedCertificate::certificate)
                .filter(one -> one.number() == number)
                .findFirst();
    }

    /** @param count of the oldest that were not taken before */
    synchronized void taken(long count) {
        for (long i = 0; i < count; i++) {
            certificates.remove();
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
