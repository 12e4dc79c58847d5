package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow.Publisher;
import java.util.concurrent.Flow.Subscriber;
import org.junit.jupiter.api.Test;

class FoldedTest {
    private final List<Runnable> timers = new ArrayList<>();

    private WeakReference<Object> foldedToItsEnd() {
        var value = new Object();
        Publisher<String> empty = Subscriber::onComplete;
        assertThat(Folded.of(empty, value, (same, next) -> same, timers::add)).isCompletedWithValue(value);
        return new WeakReference<>(value);
    }

    /** Whoever proposes a certificate reads every log, and would have all of them in memory for one more timeout. */
    @Test
    void theTimerOfAStreamThatHasEndedKeepsNothingOfIt() {
        WeakReference<Object> value = foldedToItsEnd();
        System.gc();
        assertThat(value.get()).isNull();
        assertThat(timers).hasSize(1);
        timers.remove(0).run();
        assertThat(timers).as("it is not set again").isEmpty();
    }
}
