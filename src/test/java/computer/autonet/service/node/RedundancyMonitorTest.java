package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RedundancyMonitorTest {
    private final AtomicReference<Object> nodes = new AtomicReference<>("a, b, c");

    @Test
    void blob14ACountHoldsOnlyForTheMembershipThatWasChecked() {
        try (var monitor = new RedundancyMonitor(nodes::get, membership -> 0)) {
            assertThat(monitor.atRisk()).isEmpty();
            monitor.tick();
            assertThat(monitor.atRisk()).contains(0L);
            nodes.set("a, b");
            assertThat(monitor.atRisk()).isEmpty();
            monitor.tick();
            assertThat(monitor.atRisk()).contains(0L);
        }
    }

    @Test
    void blob14AFailedPassIsNotAnAllClear() {
        var broken = new AtomicBoolean();
        try (var monitor = new RedundancyMonitor(nodes::get, membership -> {
            if (broken.get()) {
                throw new ExecutionException(new IOException("the disk does not answer"));
            }
            return 0;
        })) {
            monitor.tick();
            broken.set(true);
            monitor.tick();
            assertThat(monitor.atRisk()).isEmpty();
        }
    }

    @Test
    void blob14RetriesSlowDownUntilMembershipChanges() {
        var passes = new AtomicInteger();
        try (var monitor = new RedundancyMonitor(nodes::get, membership -> passes.incrementAndGet())) {
            for (int tick = 0; tick < 100; tick++) {
                monitor.tick();
            }
            assertThat(passes).as("at ticks 1, 2, 4, ... 64").hasValue(7);
            nodes.set("a, b, c, d");
            monitor.tick();
            assertThat(passes).hasValue(8);
        }
    }
}
