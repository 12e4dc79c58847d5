package computer.autonet.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.process.ProcessState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Caches large states, with their tables' hashes, for the three passes of a backup: writing, verifying and indexing. A full cache admits
 * nothing more, because each pass would evict what the next one reads first. Thread-safe.
 */
final class DecodedStates {
    /** Smaller states, such as those of projects and tasks, are cheap to decode. */
    private static final int MIN_STATE_BYTES = 8 * 1024;

    /** Encoded size; a decoded state is several times larger. */
    private static final long MAX_TOTAL_BYTES = Runtime.getRuntime().maxMemory() / 256;

    private record Source(ProcessId process, Hash content) {}

    private final Map<Source, ProcessState<?>> states = new ConcurrentHashMap<>();
    private final AtomicLong totalBytes = new AtomicLong();

    ProcessState<?> decode(ProcessId process, byte[] bytes) {
        if (bytes.length < MIN_STATE_BYTES) {
            return StateCodec.decode(process, Bytes.of(bytes));
        }
        var source = new Source(process, Hash.digest(bytes));
        ProcessState<?> state = states.get(source);
        if (state == null) {
            state = StateCodec.decode(process, Bytes.of(bytes));
            if (totalBytes.addAndGet(bytes.length) <= MAX_TOTAL_BYTES) {
                states.put(source, state);
            } else {
                totalBytes.addAndGet(-bytes.length);
            }
        }
        return state;
    }

    void clear() {
        states.clear();
        totalBytes.set(0);
    }
}
