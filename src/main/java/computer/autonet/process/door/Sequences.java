package computer.autonet.process.door;

import computer.autonet.base.Newest;
import computer.autonet.base.ProcessId;
import java.util.Map;

/**
 * Where in the journal a read for a slot can begin (HOST-12). Sequence numbers also count what is beside the chain, so without a
 * known place each read of a log's end would read as many records again as that log has ever had there.
 */
final class Sequences {
    /** Some 10 MB. Of other logs more is read again. */
    private static final int MOST_LOGS = 65_536;

    private record Place(long slot, long sequence) {}

    /** Slots begin with 0, and sequence numbers with 1. */
    private static final Place FIRST = new Place(0, 1);

    private final Map<ProcessId, Place> places = new Newest<>(MOST_LOGS);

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
