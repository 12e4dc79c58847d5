package computer.autonet.app.bench.sim;

import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/**
 * How a simulation charges the work of rules and engines, apart from training and validation.
 *
 * @param meterNanos read before and after each task
 * @param nanosPerMessage modelled CPU time of sending or receiving a message
 * @param nanosPerByte the same for each of its bytes
 * @param blobScale each byte of a blob counts as this many, so that a simulation with shortened vectors fits in memory
 */
public record ProtocolCosts(LongSupplier meterNanos, long nanosPerMessage, long nanosPerByte, int blobScale) {
    /** Real thread CPU time and real bytes. */
    public static ProtocolCosts measured() {
        return new ProtocolCosts(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime, 0, 0, 1);
    }

    long nanos(long messageBytes) {
        return nanosPerMessage + nanosPerByte * messageBytes;
    }
}
