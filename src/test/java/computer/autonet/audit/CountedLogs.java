package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.ProcessId;
import java.util.List;
import java.util.Optional;

/** Counts what a reader fetches. */
public final class CountedLogs extends RelayedLogs {
    private final LogSource source;
    public long requests;
    public long bytes;
    public long listed;

    public CountedLogs(LogSource source) {
        super(source);
        this.source = source;
    }

    @Override
    public List<ProcessId> processes() {
        listed += source.processes().size();
        return source.processes();
    }

    @Override
    public Changes changes(Bytes cursor) {
        Changes changes = source.changes(cursor);
        listed += changes.revisions().size();
        return changes;
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot) {
        return entries(process, fromSlot, PART);
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot, int most) {
        List<Bytes> part = source.entries(process, fromSlot, most);
        requests++;
        bytes += part.stream().mapToLong(Bytes::size).sum();
        return part;
    }

    @Override
    public Optional<byte[]> blob(BlobId id) {
        requests++;
        bytes += source.blob(id).map(content -> content.length).orElse(0);
        return source.blob(id);
    }
}
