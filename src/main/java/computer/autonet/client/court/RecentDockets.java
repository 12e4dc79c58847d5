package computer.autonet.client.court;

import computer.autonet.base.Bytes;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Draft;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the archived trials that can concern a project. It reads a court's log backwards, and only to the project's creation, so a
 * starting worker does not pay for older trials (JOIN-05).
 */
final class RecentDockets {
    private static final int FIRST_STEP = 64;
    private static final int PAGE_ROWS = 1_000;
    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_COURTS = 64;
    private static final int MAX_PROJECTS = 4_096;

    /** The project's and the court's hosts have different clocks, and a false one can be this far ahead (PROC-30). */
    private static final long CLOCK_MARGIN_MILLIS = Parameter.STAMP_LEAD.most();

    /** The part of a court's log that has been read, with the time of its first entry, and the dockets as they were opened. */
    private record Window(long fromSlot, long fromMillis, long endSlot, SortedMap<Long, Docket> dockets) {}

    private final Map<ProcessId, Window> windows = Collections.synchronizedMap(new LruMap<>(MAX_COURTS));
    private final Map<ProcessId, Long> createdMillis = Collections.synchronizedMap(new LruMap<>(MAX_PROJECTS));

    /** By number; may include older trials. Blocks. */
    SortedMap<Long, Docket> since(
            ProcessId project, NetworkClient client, ProcessId court, long endSlot, ReadDeadline deadline) {
        long sinceMillis = created(client, project, deadline) - CLOCK_MARGIN_MILLIS;
        Window known = windows.getOrDefault(court, new Window(endSlot, Long.MAX_VALUE, endSlot, new TreeMap<>()));
        SortedMap<Long, Docket> dockets = new TreeMap<>(known.dockets());
        collect(client, court, known.endSlot(), endSlot, dockets, deadline);
        long fromSlot = known.fromSlot();
        long fromMillis = known.fromMillis();
        // The steps double, because a verifying client may have to follow each part of the log to its end.
        for (long step = FIRST_STEP; fromSlot > 0 && fromMillis >= sinceMillis; step *= 2) {
            long start = Math.max(0, fromSlot - step);
            fromMillis = collect(client, court, start, fromSlot, dockets, deadline);
            fromSlot = start;
        }
        windows.put(court, new Window(fromSlot, fromMillis, Math.max(endSlot, known.endSlot()), dockets));
        return dockets;
    }

    private long created(NetworkClient client, ProcessId project, ReadDeadline deadline) {
        Long known = createdMillis.get(project);
        long millis = known != null
                ? known
                : page(client, project, 0, 1, deadline).get(0).timestampMillis();
        createdMillis.put(project, millis);
        return millis;
    }

    /** Adds the trials that these slots opened, and returns the time of the first slot. */
    private static long collect(
            NetworkClient client, ProcessId court, long from, long end, Map<Long, Docket> into, ReadDeadline deadline) {
        long firstMillis = Long.MAX_VALUE;
        long slot = from;
        while (slot < end) {
            List<Draft> page = page(client, court, slot, (int) Math.min(PAGE_ROWS, end - slot), deadline);
            firstMillis = Math.min(firstMillis, page.get(0).timestampMillis());
            page.stream()
                    .flatMap(entry -> entry.events().stream())
                    .filter(CourtEvent.Claimed.class::isInstance)
                    .map(CourtEvent.Claimed.class::cast)
                    .forEach(claimed -> into.put(claimed.number(), claimed.docket()));
            slot += page.size();
        }
        return firstMillis;
    }

    /** At least one entry. */
    static List<Draft> page(NetworkClient client, ProcessId process, long slot, int most, ReadDeadline deadline) {
        List<Draft> entries = new ArrayList<>();
        for (Bytes stored : deadline.await(client.stored(process, slot, most, PAGE_BYTES))) {
            entries.add(EntryCodec.read(process, stored).draft());
        }
        if (entries.isEmpty()) {
            throw new IllegalStateException(
                    "the log of " + process.brief() + " ends before its state; ask another node");
        }
        return entries;
    }
}
