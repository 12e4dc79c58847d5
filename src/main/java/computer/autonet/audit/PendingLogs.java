package computer.autonet.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.CertifiedHeads;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The logs that may have entries beyond the last checkpoint, tracked through a source's list of changes (CERT-17). */
public final class PendingLogs {
    private final LogSource source;
    private final Set<ProcessId> pending = new TreeSet<>();

    /** The length of each pending log that was read to its end since it was last listed. */
    private final Map<ProcessId, Long> ends = new HashMap<>();

    /** The previous answer, whose rows the next one may repeat. */
    private Map<ProcessId, Long> listed = Map.of();

    private Bytes cursor = Bytes.EMPTY;

    PendingLogs(LogSource source) {
        this.source = source;
    }

    /** Continues from an earlier {@link #cursor} with its {@link #logs}. */
    public void resume(Bytes saved, Collection<ProcessId> logs) {
        cursor = saved;
        pending.addAll(logs);
    }

    public Bytes cursor() {
        return cursor;
    }

    public List<ProcessId> logs() {
        return List.copyOf(pending);
    }

    /** Adds the logs that have changed, and drops those that are certified to their end. */
    public void refresh(CertifiedHeads certified) {
        Changes changes = source.changes(cursor);
        changes.revisions().forEach((process, revision) -> {
            if (revision == 0 || !revision.equals(listed.get(process))) {
                add(process);
            }
        });
        listed = changes.revisions();
        cursor = changes.cursor();
        dropCovered(certified);
    }

    void dropCovered(CertifiedHeads certified) {
        pending.removeIf(process -> ends.remove(process, certified.entries(process)));
    }

    void add(ProcessId process) {
        pending.add(process);
        ends.remove(process);
    }

    void readToEnd(ProcessId process, long entries) {
        pending.add(process);
        ends.put(process, entries);
    }

    /** Asks each of these logs for uncertified entries, whatever the list of changes says. */
    public void probe(List<ProcessId> logs, CertifiedHeads certified) {
        source.expect(logs.stream()
                .map(process -> new LogSource.Place(process, certified.entries(process)))
                .toList());
        for (ProcessId process : logs) {
            add(process);
            if (source.entries(process, certified.entries(process)).isEmpty()) {
                pending.remove(process);
            }
        }
    }
}
