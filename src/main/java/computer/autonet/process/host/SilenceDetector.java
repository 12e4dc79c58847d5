package computer.autonet.process.host;

import com.typesafe.config.Config;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.FailureDetectorWithAddress;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Pekko's failure detector for one other member, which does not take this node's own pause for that member's silence (NODE-19).
 * A node that woke up used to accuse all others, and the cluster then ended accuser and accused alike.
 */
public final class SilenceDetector implements FailureDetector, FailureDetectorWithAddress {
    /** Pekko asks twice a second (cluster.conf), so this node stood still if it did not for so long. */
    private static final long PAUSE_MILLIS = 1_500;

    /** For answers to the first heartbeats after a pause. */
    private static final long GRACE_MILLIS = 1_500;

    private final PhiAccrualFailureDetector accrual;
    private final LongSupplier millis;
    private long askedMillis;
    private long doubtUntilMillis;
    private boolean available = true;

    /** Pekko creates it by the setting {@code implementation-class}. */
    public SilenceDetector(Config settings, EventStream events) {
        this(settings, Option.apply(events), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    SilenceDetector(Config settings, Option<EventStream> events, LongSupplier millis) {
        this.accrual = new PhiAccrualFailureDetector(
                settings.getDouble("threshold"),
                settings.getInt("max-sample-size"),
                duration(settings, "min-std-deviation"),
                duration(settings, "acceptable-heartbeat-pause"),
                duration(settings, "heartbeat-interval"),
                events,
                new FailureDetector.Clock() {
                    @Override
                    public Object apply() {
                        return millis.getAsLong();
                    }
                });
        this.millis = millis;
        this.askedMillis = millis.getAsLong();
        this.doubtUntilMillis = askedMillis;
    }

    private static FiniteDuration duration(Config settings, String key) {
        return FiniteDuration.create(settings.getDuration(key).toMillis(), TimeUnit.MILLISECONDS);
    }

    /** A member that was unreachable before a pause stays so. */
    @Override
    public synchronized boolean isAvailable() {
        long now = millis.getAsLong();
        if (now - askedMillis > PAUSE_MILLIS) {
            doubtUntilMillis = now + GRACE_MILLIS;
        }
        askedMillis = now;
        available = accrual.isAvailable() || available && now < doubtUntilMillis;
        return available;
    }

    @Override
    public boolean isMonitoring() {
        return accrual.isMonitoring();
    }

    @Override
    public void heartbeat() {
        accrual.heartbeat();
    }

    @Override
    public void setAddress(String address) {
        accrual.setAddress(address);
    }
}
