package computer.autonet.engine.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Patience;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class BridgeLoopTest {
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final List<String> troubles = new CopyOnWriteArrayList<>();

    @Test
    void aDutyIsNotHealthyBeforeItsFirstTurnHasEnded() {
        var firstScan = new CompletableFuture<String>();
        try (var loop = new BridgeLoop(troubles::add)) {
            loop.repeat(PAUSE, firstScan::join);
            boolean early = loop.isHealthy();
            firstScan.complete("done");
            assertThat(early).isFalse();
            Patience.await("health", 10, loop::isHealthy);
            assertThat(troubles).isEmpty();
        }
    }

    @Test
    void anErrorIsReportedAndDoesNotEndTheDuty() {
        var broken = new AtomicBoolean(true);
        try (var loop = new BridgeLoop(troubles::add)) {
            loop.repeat(PAUSE, () -> {
                if (broken.get()) {
                    throw new StackOverflowError();
                }
            });
            Patience.await("a report", 10, () -> !troubles.isEmpty());
            assertThat(loop.isHealthy()).isFalse();
            broken.set(false);
            Patience.await("health", 10, loop::isHealthy);
            assertThat(troubles).containsExactly("java.lang.StackOverflowError");
        }
    }
}
