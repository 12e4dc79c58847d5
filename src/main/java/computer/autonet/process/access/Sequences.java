package computer.autonet.process.access;

import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import java.util.Map;

/**
 * Caches the journal sequence number at which a read for a slot can start (HOST-12). Sequence numbers also count
 * records outside the hash chain, which each read of a log's end would otherwise scan again.
 */
final class Sequences {
    /** Some 10 MB. Of other logs more is read again. */
    private static final int MOST_LOGS = 65_536;

    private record Place(long slot, long sequence) {}

    /** Slots begin with 0, and sequence numbers with 1. */
    private static final Place FIRST = new Place(0, 1);

    private final Map<ProcessId, Place> places = new LruMap<>(MOST_LOGS);

    /** The entry of this slot has this sequence number or a later one. */
    synchronized long least(ProcessId id, long slot) {
        Place known = places.getOrDefault(id, FIRST);
        Place before = known.slot() <= slot ? known : FIRST;
        return before.sequence() + slot - before.slot();
    }

    /** Readers go forward, so the latest place serves most of them. */
    synchronized void found(ProcessId id, long slot, long sequence) {
        if (sequence > least(id, slot) && slot > places.getOrDefault(id, FIRST).slot()) {
            places.put(id, new Place(slot, sequence));
        }
    }

    synchronized void forget(ProcessId id) {
        places.remove(id);
    }
}
