package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** WORK-25 */
class AdmissionBackoffTest {
    private final AtomicLong now = new AtomicLong();
    private final AdmissionBackoff backoff = new AdmissionBackoff(now::get);
    private final Throwable cause = new IllegalStateException("too slow");

    @Test
    void eachRefusalStandsTwiceAsLongUpToEightyMinutes() {
        for (int minutes : new int[] {5, 10, 20, 40, 80, 80}) {
            backoff.refuse(cause);
            now.addAndGet(Duration.ofMinutes(minutes).toMillis() - 1);
            assertThat(backoff.refusal()).contains(cause);
            now.incrementAndGet();
            assertThat(backoff.refusal()).isEmpty();
        }
    }

    @Test
    void aSuspendedParticipantStaysRefusedUntilItIsResumed() {
        assertThat(backoff.suspend()).isEmpty();
        backoff.refuse(cause);
        assertThat(backoff.suspend()).contains(Duration.ofMinutes(5));

        now.addAndGet(Duration.ofDays(1).toMillis());
        assertThat(backoff.refusal()).contains(cause);

        backoff.resume();
        assertThat(backoff.refusal()).isEmpty();
    }
}
