package computer.autonet.audit;

import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.ProcessState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The states at the last checkpoint. Those that are unsaved or recently changed are in memory, and the others on disk (CERT-19). */
final class CertifiedStates {
    /** One state per MiB of heap. A typical one takes some tens of kB. */
    private static final int CACHED = (int) Math.min(4_096, Runtime.getRuntime().maxMemory() >> 20);

    /** How long an idle state stays per entry of its log. Long logs tend to go on, and their states cost the most to read again. */
    private static final long IDLE_MILLIS_PER_ENTRY = 60_000;

    private final Function<ProcessId, ProcessState<?>> disk;
    private final Map<ProcessId, ProcessState<?>> unsaved = new ConcurrentHashMap<>();
    private final Map<ProcessId, ProcessState<?>> cached = Collections.synchronizedMap(new LruMap<>(CACHED));

    CertifiedStates(Function<ProcessId, ProcessState<?>> disk) {
        this.disk = disk;
    }

    /** Several threads may read at once. The process must have a certified entry. */
    ProcessState<?> get(ProcessId process) {
        ProcessState<?> state = unsaved.containsKey(process) ? unsaved.get(process) : cached.get(process);
        if (state == null) {
            state = disk.apply(process);
            cached.put(process, state);
        }
        return state;
    }

    /** For any thread at any time. It caches nothing, because the state may be outdated by the time it returns. */
    ProcessState<?> peek(ProcessId process) {
        ProcessState<?> state = unsaved.get(process);
        if (state == null) {
            state = cached.get(process);
        }
        return state != null ? state : disk.apply(process);
    }

    void put(ProcessState<?> state) {
        unsaved.put(state.id(), state);
        cached.remove(state.id());
    }

    List<ProcessState<?>> unsaved() {
        return List.copyOf(unsaved.values());
    }

    void saved() {
        long nowMillis = unsaved.values().stream()
                .mapToLong(ProcessState::timestampMillis)
                .max()
                .orElse(0);
        cached.putAll(unsaved);
        cached.values()
                .removeIf(state -> nowMillis - state.timestampMillis() > state.nextSlot() * IDLE_MILLIS_PER_ENTRY);
        unsaved.clear();
    }
}
