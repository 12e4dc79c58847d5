package computer.autonet.client;

import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.process.Event;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists all trials of a court. Archived ones (COURT-10) come from its log, of which each entry is read once. */
final class CourtDockets {
    private static final int PAGE_ROWS = 1_000;
    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_COURTS = 64;

    /** The state before a slot, had no trial been archived. */
    private record History(long nextSlot, CourtState state) {}

    private final Map<ProcessId, History> histories = Collections.synchronizedMap(new LruMap<>(MAX_COURTS));

    /** By number. Blocks. */
    List<Docket> all(NetworkClient client, ProcessId court, ReadDeadline deadline) {
        Map<Long, Docket> all = new TreeMap<>();
        long firstSlot = -1;
        while (true) {
            Observed<Message> seen = deadline.await(client.process(court, all.size(), PAGE_ROWS));
            if (!(KindCodec.of(Kind.COURT).stateFromProto(seen.state()) instanceof CourtState.Founded page)) {
                break;
            }
            firstSlot = firstSlot < 0 ? seen.nextSlot() : firstSlot;
            all.putAll(page.trials());
            // Rows that were archived between two requests can move the rest out of the next page.
            if (page.trials().isEmpty() ? seen.nextSlot() != firstSlot : page.trialCount() > all.size()) {
                logged(client, court, seen.nextSlot(), deadline).forEach(all::putIfAbsent);
                break;
            }
            if (page.trials().size() < PAGE_ROWS) {
                break;
            }
        }
        return List.copyOf(all.values());
    }

    private SortedMap<Long, Docket> logged(NetworkClient client, ProcessId court, long endSlot, ReadDeadline deadline) {
        // The network's own court has no founding entry.
        CourtState initial = new CourtRules().initial(court, deadline.await(client.genesis()));
        History history = histories.getOrDefault(court, new History(0, initial));
        while (history.nextSlot() < endSlot) {
            List<Bytes> entries = deadline.await(client.stored(court, history.nextSlot(), PAGE_ROWS, PAGE_BYTES));
            if (entries.isEmpty()) {
                throw new IllegalStateException(
                        "the log of " + court.brief() + " ends before its state; ask another node");
            }
            CourtState state = history.state();
            for (Bytes stored : entries) {
                for (Event event : EntryCodec.read(court, stored).draft().events()) {
                    if (!(event instanceof CourtEvent.Archived)) {
                        state = new CourtRules().evolve(state, (CourtEvent) event);
                    }
                }
            }
            history = new History(history.nextSlot() + entries.size(), state);
            histories.put(court, history);
        }
        return ((CourtState.Founded) history.state()).trials();
    }
}
