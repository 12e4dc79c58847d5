package computer.autonet.codec;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import java.util.List;

/** Selects the entries of the committee's log that propose or complete a checkpoint. Most others are beacon shares and votes. */
public final class CheckpointEntries {
    /** Per request. An empty entry costs the caller almost nothing, but the node has to read it. */
    public static final int MAX_ENTRIES = 4_096;

    private CheckpointEntries() {}

    /** The entry's events that propose or complete a checkpoint. */
    public static List<Event> events(Draft entry) {
        return entry.events().stream()
                .filter(event -> event instanceof CommitteeEvent.Proposed || event instanceof CommitteeEvent.Certified)
                .toList();
    }

    /** GATE-06: the stored entry if it has such an event, and otherwise no bytes. */
    public static Bytes filter(ProcessId process, Bytes stored) {
        return !process.kind().equals(Kind.COMMITTEE)
                        || events(EntryCodec.read(process, stored).draft()).isEmpty()
                ? Bytes.EMPTY
                : stored;
    }
}
