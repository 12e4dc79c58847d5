package computer.autonet.adapter.journal;

import computer.autonet.port.journal.ProcessSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * Pekko's snapshot store for the states of processes: keeps the newest of each and writes only what has changed since the one
 * before (JRN-14). What fits one batch takes its place at once. What does not first takes away the head, so that a crash on the
 * way leaves no snapshot, and the log is read (JRN-15).
 */
abstract class CheckpointPlugin extends SnapshotStore {
    /** Cassandra takes half a commit log segment at once: 16 MiB by default, and 4 MiB as {@code autonet cassandra} runs it. */
    private static final int BATCH_BYTES = 3 << 20;

    /** Counted for each row beside its content. Also keeps a batch below Cassandra's 65,535 statements. */
    private static final int ROW_OVERHEAD_BYTES = 64;

    abstract CheckpointStore store();

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        if (!(snapshot instanceof ProcessSnapshot checkpoint)) {
            return FutureConverters.asScala(CompletableFuture.<Void>failedFuture(new IllegalArgumentException(
                    "only states of processes are kept here, not a " + snapshot.getClass())));
        }
        if (!checkpoint.counts()) {
            return FutureConverters.asScala(CompletableFuture.<Void>completedFuture(null));
        }
        String id = metadata.persistenceId();
        return FutureConverters.asScala(store().head(id).thenCompose(there -> {
            boolean follows = there.isPresent() && there.get().number() == checkpoint.follows();
            var head = new CheckpointStore.Head(metadata.sequenceNr(), metadata.timestamp(), checkpoint.rest());
            List<CheckpointStore.Change> changes = new ArrayList<>();
            checkpoint.rows(!follows, (key, content) -> changes.add(new CheckpointStore.Change(key, content)));
            return follows
                    ? write(id, changes, head)
                    : store().clear(id).thenCompose(cleared -> write(id, changes, head));
        }));
    }

    private CompletionStage<Void> write(String id, List<CheckpointStore.Change> changes, CheckpointStore.Head head) {
        List<List<CheckpointStore.Change>> batches =
                batches(changes, head.rest().size());
        if (batches.size() == 1) {
            return store().write(id, changes, head);
        }
        CompletionStage<Void> written = CompletableFuture.completedFuture(null);
        for (List<CheckpointStore.Change> batch : batches) {
            written = written.thenCompose(before -> store().write(id, batch, null));
        }
        return written.thenCompose(before -> store().write(id, List.of(), head));
    }

    private static List<List<CheckpointStore.Change>> batches(List<CheckpointStore.Change> changes, int headBytes) {
        List<List<CheckpointStore.Change>> batches = new ArrayList<>();
        List<CheckpointStore.Change> batch = new ArrayList<>();
        batches.add(batch);
        long bytes = headBytes;
        for (CheckpointStore.Change change : changes) {
            int size = change.size() + ROW_OVERHEAD_BYTES;
            if (bytes + size > BATCH_BYTES) {
                batch = new ArrayList<>();
                batches.add(batch);
                bytes = 0;
            }
            batch.add(change);
            bytes += size;
        }
        return batches;
    }

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        return FutureConverters.asScala(store().head(id).thenCompose(there -> {
            if (there.isEmpty() || !matches(there.get(), criteria)) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            CheckpointStore.Head head = there.get();
            return store().rows(id)
                    .thenApply(rows -> Optional.of(SelectedSnapshot.create(
                            new SnapshotMetadata(id, head.number(), head.timestampMillis()),
                            new ProcessSnapshot.Kept(head.number(), head.rest(), rows))));
        }));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        return delete(
                metadata.persistenceId(),
                SnapshotSelectionCriteria.create(metadata.sequenceNr(), Long.MAX_VALUE, metadata.sequenceNr(), 0));
    }

    @Override
    public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
        return delete(id, criteria);
    }

    private Future<Void> delete(String id, SnapshotSelectionCriteria criteria) {
        return FutureConverters.asScala(store().head(id)
                .thenCompose(there -> there.isPresent() && matches(there.get(), criteria)
                        ? store().clear(id)
                        : CompletableFuture.completedFuture(null)));
    }

    private static boolean matches(CheckpointStore.Head head, SnapshotSelectionCriteria criteria) {
        return head.number() <= criteria.maxSequenceNr()
                && head.number() >= criteria.minSequenceNr()
                && head.timestampMillis() <= criteria.maxTimestamp()
                && head.timestampMillis() >= criteria.minTimestamp();
    }
}
