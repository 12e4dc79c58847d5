package computer.autonet.client.court;

import com.google.protobuf.Message;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Observed;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Lists all trials of a court. Archived ones (COURT-10) come from its log, of which each entry is read once. */
public final class CourtDockets {
    private static final int PAGE_ROWS = 1_000;
    private static final int MAX_COURTS = 64;

    /** The state before a slot, had no trial been archived. */
    private record History(long nextSlot, CourtState state) {}

    private final Map<ProcessId, History> histories = Collections.synchronizedMap(new LruMap<>(MAX_COURTS));

    private final RecentDockets recent = new RecentDockets();

    /** By number. Blocks. */
    List<Docket> all(NetworkClient client, ProcessId court, ReadDeadline deadline) {
        return list(client, court, deadline, endSlot -> logged(client, court, endSlot, deadline));
    }

    /** At least those that were opened since a project's creation. An archived one is not marked as over. */
    List<Docket> since(ProcessId project, NetworkClient client, ProcessId court, ReadDeadline deadline) {
        return list(client, court, deadline, endSlot -> recent.since(project, client, court, endSlot, deadline));
    }

    /** @param archived reads the log up to a slot */
    private static List<Docket> list(
            NetworkClient client, ProcessId court, ReadDeadline deadline, LongFunction<Map<Long, Docket>> archived) {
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
                archived.apply(seen.nextSlot()).forEach(all::putIfAbsent);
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
            List<Draft> entries = RecentDockets.page(client, court, history.nextSlot(), PAGE_ROWS, deadline);
            CourtState state = history.state();
            for (Draft entry : entries) {
                for (Event event : entry.events()) {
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
