package computer.autonet.engine.retention;

import computer.autonet.audit.LogSource;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.protocol.aggregator.AggregatorEvent;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.task.TaskEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads new log entries into the references and the expiry queue. A position is saved after the rows that it covers. */
record ReferenceIndexer(
        NetworkClient client, IndexStore rows, BlobReferences references, ExpiryQueue queue, MarketPayloads payloads) {
    private static final String CURSOR = "cursor";

    /** PROCESS, with its next slot. */
    private static final String SLOT = "slot/";

    /** PROCESS, with the project of that task, aggregator or market. */
    private static final String PROJECT = "project/";

    /** These only pass on what other logs name, except for checkpoint batches, which the uploads of their approvers protect. */
    private static final Set<Kind> UNREAD = Set.of(Kind.ACCOUNT, Kind.SOLVER, Kind.COORDINATOR, Kind.COMMITTEE);

    private static final Set<Kind> TRAINING = Set.of(Kind.PROJECT, Kind.TASK, Kind.AGGREGATOR);

    /** RETAIN-07. It throws unless every changed log was read to its end. */
    void catchUp() {
        Bytes cursor = rows.get(CURSOR).map(Bytes::ofHex).orElse(Bytes.EMPTY);
        Kind[] kinds =
                Kind.all().stream().filter(kind -> !UNREAD.contains(kind)).toArray(Kind[]::new);
        Changes changes = client.timer().await(client.changes(cursor, kinds).toCompletableFuture());
        changes.revisions().keySet().forEach(this::read);
        rows.put(CURSOR, changes.cursor().toHex());
    }

    private void read(ProcessId process) {
        long slot = rows.get(SLOT + process).map(Long::parseLong).orElse(0L);
        List<Bytes> part;
        do {
            part = client.timer()
                    .await(client.stored(process, slot, LogSource.PART, LogSource.PART_BYTES)
                            .toCompletableFuture());
            for (Bytes stored : part) {
                var entry = EntryCodec.read(process, stored).draft();
                if (!payloads.index(process, entry)) {
                    entry.events().forEach(event -> index(process, event, entry.timestampMillis()));
                }
            }
            slot += part.size();
            rows.put(SLOT + process, Long.toString(slot));
        } while (LogSource.isFull(part));
    }

    void index(ProcessId process, Event event, long millis) {
        track(process, event, millis);
        Optional<ProcessId> project = TRAINING.contains(process.kind()) ? projectOf(process) : Optional.empty();
        if (project.isEmpty()) {
            EventBlobs.named(event).forEach(references::keep);
            return;
        }
        EventBlobs.named(event).forEach(blob -> references.hold(project.get(), blob));
        EventBlobs.contribution(event)
                .ifPresent(own ->
                        own.blobs().forEach(blob -> references.contributed(project.get(), blob, own.uploader())));
    }

    private void track(ProcessId process, Event event, long millis) {
        if (event instanceof ProjectEvent.Founded) {
            queue.created(process, millis);
        } else if (event instanceof ProjectEvent.Completed) {
            queue.completed(process, millis);
        } else if (event instanceof ProjectEvent.RoundSettled) {
            queue.roundSettled(process, millis);
        } else if (event instanceof TaskEvent.Opened opened) {
            rows.put(PROJECT + process, opened.terms().project().toString());
        } else if (event instanceof AggregatorEvent.Started started) {
            rows.put(PROJECT + process, started.project().toString());
        } else if (event instanceof MarketEvent.Founded founded) {
            founded.terms().soldProject().ifPresent(project -> rows.put(PROJECT + process, project.toString()));
        } else if (event instanceof MarketEvent.Offered offered) {
            projectOf(process)
                    .ifPresent(project ->
                            references.offered(project, offered.state().offer().round()));
        }
    }

    private Optional<ProcessId> projectOf(ProcessId process) {
        return process.kind() == Kind.PROJECT
                ? Optional.of(process)
                : rows.get(PROJECT + process).map(ProcessId::parse);
    }
}
