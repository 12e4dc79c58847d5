package computer.autonet.support;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Patience;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PeriodicTasksTest {
    @Test
    void aTaskRunsAgainAfterAnErrorAndEachSeriesOfFailuresIsReportedOnce() {
        var executor = Executors.newSingleThreadScheduledExecutor();
        var turns = new AtomicInteger();
        var reported = new CopyOnWriteArrayList<String>();
        try {
            PeriodicTasks.repeat(
                    executor,
                    Duration.ZERO,
                    Duration.ofMillis(1),
                    () -> {
                        if (turns.incrementAndGet() != 3) {
                            throw new StackOverflowError("turn " + turns);
                        }
                    },
                    failure -> reported.add(String.valueOf(failure.getMessage())));
            Patience.await("six turns", 10, () -> turns.get() >= 6);
            assertThat(reported).containsExactly("turn 1", "turn 4");
        } finally {
            executor.shutdownNow();
        }
    }
}
