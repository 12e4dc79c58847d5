package computer.autonet.engine.work;

import computer.autonet.engine.work.training.timing.SpeedCheck;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Keeps a lasting failure of a {@link CapabilityCheck} until it expires. Checks delay other projects, so each wait is twice the last. */
final class AdmissionBackoff {
    /** The longest wait is 80 minutes. */
    private static final int MAX_DOUBLINGS = 4;

    private final LongSupplier clockMillis;
    private Optional<Throwable> refusal = Optional.empty();
    private int doublings;
    private long expiryMillis;
    private boolean suspended;

    AdmissionBackoff(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    synchronized void refuse(Throwable cause) {
        refusal = Optional.of(cause);
        expiryMillis = clockMillis.getAsLong() + (SpeedCheck.TIMING_LIFETIME.toMillis() << doublings);
        doublings = Math.min(MAX_DOUBLINGS, doublings + 1);
    }

    /** Empty if the participant may be checked now. */
    synchronized Optional<Throwable> refusal() {
        if (!suspended && clockMillis.getAsLong() >= expiryMillis) {
            refusal = Optional.empty();
        }
        return refusal;
    }

    /** Keeps the refusal, if there is one, until {@link #resume}. Returns the time in which it would have expired. */
    synchronized Optional<Duration> suspend() {
        suspended = refusal.isPresent();
        return refusal.map(cause -> Duration.ofMillis(Math.max(0, expiryMillis - clockMillis.getAsLong())));
    }

    synchronized void resume() {
        suspended = false;
        refusal = Optional.empty();
    }
}
