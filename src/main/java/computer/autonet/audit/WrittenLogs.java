package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.ProcessState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The ends of the logs that an exporter has written. Only recently used states stay in memory; others are rebuilt from the folder. */
final class WrittenLogs {
    /** More than the processes that exchange messages while an export is closed. */
    private static final int MOST_OPEN = 256;

    /**
     * A written log.
     *
     * @param firstSlot of its file
     * @param inUse the blobs of work in progress
     */
    record End(long firstSlot, LogHead head, List<BlobId> inUse) {}

    private final ExportFolder folder;
    private final Genesis genesis;
    private final Baseline baseline;
    private final Map<ProcessId, Long> firstSlots = new HashMap<>();
    private final Map<ProcessId, Replay<?, ?, ?>> open = new LinkedHashMap<>();
    private final SortedMap<ProcessId, End> closed = new TreeMap<>();

    WrittenLogs(ExportFolder folder, Genesis genesis, Baseline baseline) {
        this.folder = folder;
        this.genesis = genesis;
        this.baseline = baseline;
    }

    int size() {
        return open.size() + closed.size();
    }

    boolean has(ProcessId process) {
        return open.containsKey(process) || closed.containsKey(process);
    }

    /** The number of saved entries, including the baseline's. */
    long entries(ProcessId process) {
        Replay<?, ?, ?> log = open.get(process);
        if (log != null) {
            return log.state().nextSlot();
        }
        End end = closed.get(process);
        return end != null ? end.head().entries() : firstSlot(process);
    }

    private long firstSlot(ProcessId process) {
        return firstSlots.computeIfAbsent(
                process, id -> baseline.state(id).map(ProcessState::nextSlot).orElse(0L));
    }

    /** The replay at the log's end. The caller appends to the folder what it follows, before it opens another. */
    Replay<?, ?, ?> open(ProcessId process) {
        if (open.size() >= MOST_OPEN) {
            // The committee's log is the longest, and is needed again at the end.
            open.keySet().stream()
                    .filter(id -> !id.kind().equals(Kind.COMMITTEE) && !id.equals(process))
                    .findFirst()
                    .ifPresent(this::close);
        }
        Replay<?, ?, ?> log = open.remove(process);
        if (log == null) {
            log = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), process);
            baseline.state(process).ifPresent(log::from);
            if (closed.remove(process) != null) {
                folder.forEachEntry(process, log::follow);
            }
        }
        open.put(process, log);
        return log;
    }

    private void close(ProcessId process) {
        ProcessState<?> state = Objects.requireNonNull(open.remove(process)).state();
        closed.put(process, new End(firstSlot(process), AuditedLog.headOf(state), NamedBlobs.inUse(process, state)));
    }

    SortedMap<ProcessId, End> ends() {
        List.copyOf(open.keySet()).forEach(this::close);
        return closed;
    }
}
