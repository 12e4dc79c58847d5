package computer.autonet.gateway;

import computer.autonet.base.LruMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Limits each caller's requests per second, with a burst of ten seconds (GATE-25). */
final class RateLimiter<K> {
    /** Of whom it remembers what they have left: who has not called for the longest time is forgotten first. */
    private static final int CALLERS = 10_000;

    private static final double NANOS = 1e9;
    private static final int SAVED_SECONDS = 10;

    private final int perSecond;
    private final LongSupplier nanoTime;
    private final Map<K, Allowance> callers = new LruMap<>(CALLERS);

    private record Allowance(double requests, long nanos) {}

    /** @param perSecond 0 for any number */
    RateLimiter(int perSecond, LongSupplier nanoTime) {
        this.perSecond = perSecond;
        this.nanoTime = nanoTime;
    }

    int perSecond() {
        return perSecond;
    }

    synchronized boolean has(K caller) {
        return perSecond == 0 || left(caller).requests() >= 1;
    }

    /** @return whether there was one left */
    synchronized boolean take(K caller) {
        if (perSecond == 0) {
            return true;
        }
        Allowance left = left(caller);
        boolean there = left.requests() >= 1;
        callers.put(caller, there ? new Allowance(left.requests() - 1, left.nanos()) : left);
        return there;
    }

    private Allowance left(K caller) {
        long now = nanoTime.getAsLong();
        double most = (double) perSecond * SAVED_SECONDS;
        Allowance before = callers.get(caller);
        return new Allowance(
                before == null ? most : Math.min(most, before.requests() + (now - before.nanos()) / NANOS * perSecond),
                now);
    }
}
