package computer.autonet.testkit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Tests say how long something takes at most on a machine of its own, and wait longer: they share theirs with others. */
public final class Patience {
    private static final int TIMES = 4;

    private Patience() {}

    public static long seconds(long alone) {
        return TIMES * alone;
    }

    /** Looks again and again until something is so that follows an act by itself, such as a credit. */
    public static void await(String what, long aloneSeconds, BooleanSupplier reached) {
        long deadline = until(aloneSeconds);
        while (!reached.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not in " + seconds(aloneSeconds) + " s: " + what);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** Between two looks that cost something: fails if the moment of {@link #until} has come, and pauses otherwise. */
    public static void pauseBefore(long deadline, String what) {
        if (System.nanoTime() > deadline) {
            throw new AssertionError("not in time: " + what);
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
    }

    /** The moment at which waiting is over, as {@link System#nanoTime()} tells it. */
    public static long until(long aloneSeconds) {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds(aloneSeconds));
    }
}
