package computer.autonet.app.bench.sim;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/** An event queue on virtual time. Events that are due together run in the order in which they were scheduled. */
final class VirtualClock {
    private record Scheduled(long atMicros, long order, Runnable action) {}

    private final PriorityQueue<Scheduled> queue =
            new PriorityQueue<>(Comparator.comparingLong(Scheduled::atMicros).thenComparingLong(Scheduled::order));
    private long nowMicros = 1_000_000_000;
    private long order;

    long micros() {
        return nowMicros;
    }

    long millis() {
        return nowMicros / 1_000;
    }

    void at(long micros, Runnable action) {
        queue.add(new Scheduled(micros, order++, action));
    }

    void afterMillis(long millis, Runnable action) {
        at(nowMicros + Math.min(TimeUnit.MILLISECONDS.toMicros(millis), Long.MAX_VALUE - nowMicros), action);
    }

    void skip(long millis) {
        nowMicros += 1_000 * millis;
    }

    /** Runs the next event; false if none is due by {@code untilMillis}. */
    boolean step(long untilMillis) {
        Scheduled next = queue.peek();
        if (next == null || next.atMicros() / 1_000 > untilMillis) {
            return false;
        }
        queue.remove();
        nowMicros = Math.max(nowMicros, next.atMicros());
        next.action().run();
        return true;
    }
}
