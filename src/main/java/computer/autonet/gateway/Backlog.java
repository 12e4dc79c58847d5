package computer.autonet.gateway;

import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.time.InstantSource;
import java.util.TreeMap;

/** The messages that this node has accepted and no checkpoint covers yet, and how much that should slow senders (GATE-28). Thread-safe. */
public final class Backlog {
    /** A smaller backlog is quickly checked however old it is, and causes proportionally less pressure. */
    private static final double LARGE = 1_000;

    private static final long BUCKET_MILLIS = 1_000;

    /** Over an hour of seconds. In a longer halt, the newest bucket takes all further messages. */
    private static final int MAX_BUCKETS = 4_096;

    /** Validators that are catching up may need this many times their lag for the next checkpoint. */
    private static final int CATCH_UP_FACTOR = 10;

    private record Bucket(long newestMillis, long messages) {
        Bucket plus(Bucket other) {
            return new Bucket(Math.max(newestMillis, other.newestMillis), messages + other.messages);
        }
    }

    private final InstantSource clock;
    private final TreeMap<Long, Bucket> buckets = new TreeMap<>();
    private long size;
    private long certifiedMillis;
    private long nextCheckpointDueMillis;
    private boolean certifying;
    private Law law = Law.FIRST;

    /** Causes no pressure before {@link #observe}. */
    public Backlog(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void recorded(long timestampMillis) {
        if (timestampMillis > certifiedMillis) {
            long key = buckets.size() < MAX_BUCKETS ? timestampMillis / BUCKET_MILLIS : buckets.lastKey();
            buckets.merge(key, new Bucket(timestampMillis, 1), Bucket::plus);
            size++;
        }
    }

    /**
     * Takes the committee's current state.
     *
     * @param checkpointMillis up to when the newest checkpoint covers all logs; 0 if there is none
     * @param validators how many are active
     */
    public synchronized void observe(long checkpointMillis, int validators, Law inForce) {
        law = inForce;
        boolean advanced = checkpointMillis > certifiedMillis;
        certifiedMillis = checkpointMillis;
        certifying = validators >= law.get(Parameter.BEACON_MEMBERS);
        // A network that has never had validators owes no checkpoint.
        long covered = certifying || checkpointMillis > 0 ? checkpointMillis : Long.MAX_VALUE;
        while (!buckets.isEmpty() && buckets.firstEntry().getValue().newestMillis() <= covered) {
            size -= buckets.pollFirstEntry().getValue().messages();
        }
        if (advanced) {
            nextCheckpointDueMillis = clock.millis() + CATCH_UP_FACTOR * lagMillis();
        }
    }

    public synchronized long size() {
        return size;
    }

    /** Age of the oldest message, to within a second; 0 if there is none. */
    public synchronized long lagMillis() {
        return buckets.isEmpty()
                ? 0
                : Math.max(0, clock.millis() - buckets.firstEntry().getValue().newestMillis());
    }

    /** The lag at which work halts (CERT-13). */
    public synchronized long limitMillis() {
        return law.get(Parameter.HEARTBEAT);
    }

    /** From 0, while checkpoints keep up or too few validators are active to make any, to 1. */
    synchronized double pressure() {
        double allowed = law.get(Parameter.CERTIFICATE_TIME);
        double overdue = lagMillis() - law.get(Parameter.CERTIFICATE_PAUSE) - allowed / 4;
        return certifying && !validatorsAreDown() && overdue > 0
                ? Math.min(1, overdue / allowed) * Math.min(1, size / LARGE)
                : 0;
    }

    /** Crashed validators still count as active, and slowing senders does not bring them back. */
    private boolean validatorsAreDown() {
        return Math.min(lagMillis(), clock.millis() - nextCheckpointDueMillis) > limitMillis();
    }
}
