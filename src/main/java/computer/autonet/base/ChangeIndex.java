package computer.autonet.base;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Tracks the changes of logs that are held in memory, with one row per log. Thread-safe. */
public final class ChangeIndex {
    private final Map<ProcessId, Long> positions = new HashMap<>();
    private final NavigableMap<Long, Map.Entry<ProcessId, Long>> latest = new TreeMap<>();
    private long position;

    public synchronized void grew(ProcessId process, long revision) {
        position++;
        Long earlier = positions.put(process, position);
        if (earlier != null) {
            latest.remove(earlier);
        }
        latest.put(position, Map.entry(process, revision));
    }

    /** Sorted by process id. */
    public synchronized Changes since(Bytes cursor) {
        long after =
                cursor.size() == Long.BYTES ? ByteBuffer.wrap(cursor.toArray()).getLong() : -1;
        boolean everything = after < 0 || after > position;
        Map<ProcessId, Long> revisions = new TreeMap<>();
        latest.tailMap(everything ? 0 : after, false)
                .values()
                .forEach(log -> revisions.put(log.getKey(), log.getValue()));
        return new Changes(
                revisions,
                Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(position).array()),
                everything);
    }
}
