package computer.autonet.app.bench.sim;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.Parameters;
import java.lang.management.ManagementFactory;
import java.util.List;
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
    private static final int CALIBRATION_RUNS = 20;

    /** Real thread CPU time and real bytes. */
    public static ProtocolCosts measured() {
        return new ProtocolCosts(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime, 0, 0, 1);
    }

    /** Real thread CPU time on shortened vectors, plus the measured time per byte of reading an eight-bit update of full size. */
    public static ProtocolCosts shortened(int parameters, int blobScale) {
        LongSupplier meter = measured().meterNanos();
        var format = new Optimization(0, 0, true);
        Parameters start = Parameters.of(new float[parameters]);
        Salt key = Salt.of(new byte[Hash.SIZE]);
        byte[] sealed = Sealing.seal(key, format.encodeUpdate(start, start));
        long fastest = Long.MAX_VALUE;
        for (int run = 0; run < CALIBRATION_RUNS; run++) {
            long began = meter.getAsLong();
            byte[] update = ((Sealing.Opened.Plaintext) Sealing.open(key, sealed)).bytes();
            var unused = List.of(
                    BlobId.of(sealed),
                    BlobId.of(update),
                    format.decodeUpdate(start, update).id());
            fastest = Math.min(fastest, meter.getAsLong() - began);
        }
        return new ProtocolCosts(meter, 0, fastest / sealed.length + 1, blobScale);
    }

    long nanos(long messageBytes) {
        return nanosPerMessage + nanosPerByte * messageBytes;
    }
}
