package computer.autonet.adapter.workload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** The tail of a workload's output, with a limit on its rate. */
final class WorkloadLog {
    private static final long MAX_BYTES_PER_MINUTE = 16 << 20;

    private final byte[] ring = new byte[WorkloadSupervisor.LOG_BYTES];
    private long written;
    private volatile boolean flooded;

    /** Reads until the output ends or exceeds the rate. */
    void drain(InputStream output) {
        byte[] buffer = new byte[8_192];
        long windowStart = System.nanoTime();
        long inWindow = 0;
        try {
            for (int count = output.read(buffer); count >= 0 && !flooded; count = output.read(buffer)) {
                if (System.nanoTime() - windowStart > TimeUnit.MINUTES.toNanos(1)) {
                    windowStart = System.nanoTime();
                    inWindow = 0;
                }
                append(buffer, count);
                inWindow += count;
                flooded = inWindow > MAX_BYTES_PER_MINUTE;
            }
        } catch (IOException ignored) {
            // Killing the sandbox closes its output.
        }
    }

    private synchronized void append(byte[] bytes, int count) {
        for (int i = 0; i < count; i++) {
            ring[(int) (written++ % ring.length)] = bytes[i];
        }
    }

    boolean isFlooded() {
        return flooded;
    }

    synchronized String tail() {
        byte[] tail = new byte[(int) Math.min(written, ring.length)];
        for (int i = 0; i < tail.length; i++) {
            tail[i] = ring[(int) ((written - tail.length + i) % ring.length)];
        }
        return new String(tail, StandardCharsets.UTF_8);
    }
}
