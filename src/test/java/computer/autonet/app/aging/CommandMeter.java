package computer.autonet.app.aging;

import computer.autonet.base.HostPort;
import computer.autonet.terminal.Session;
import java.time.Duration;

/**
 * Measures one command on a simulated network. It may use several threads, so its CPU time is the whole JVM's. Its live heap is the highest
 * sample less what remains after its end.
 */
final class CommandMeter {
    private final InstantGateway gateway;
    private final boolean measuresHeap;
    private long startNanos = JvmCosts.cpuNanos();
    private int requests;
    private long peakBytes;

    /** Projects that the command creates run to their end before its next request, and are not measured. */
    CommandMeter(AgingNetwork network, boolean measuresHeap) {
        this.measuresHeap = measuresHeap;
        gateway = new InstantGateway(network.ledger, new AgingClock(network.ledger));
        gateway.beforeRequest(() -> {
            if (!network.ledger.openProjects.isEmpty()) {
                long paused = JvmCosts.cpuNanos();
                network.finishProjects();
                network.settle();
                startNanos += JvmCosts.cpuNanos() - paused;
            }
            if (++requests >= 16 && Integer.bitCount(requests) == 1) {
                sampleHeap();
            }
        });
    }

    Session connect() {
        return new Session(gateway.api(), new HostPort("simulation", 0), Duration.ofMinutes(10), gateway::disconnect);
    }

    void sampleHeap() {
        if (measuresHeap) {
            peakBytes = Math.max(peakBytes, JvmCosts.liveHeapBytes());
        }
    }

    Cost finish() {
        return new Cost(
                JvmCosts.cpuNanos() - startNanos,
                gateway.bytes(),
                measuresHeap ? peakBytes - JvmCosts.liveHeapBytes() : 0);
    }
}
