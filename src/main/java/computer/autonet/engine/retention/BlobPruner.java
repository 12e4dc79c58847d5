package computer.autonet.engine.retention;

import computer.autonet.audit.LogSource;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundPolicies;
import computer.autonet.protocol.project.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Deletes the data, updates and intermediate models of projects whose retention time has passed. It has no thread of its own, and takes
 * all time from the client's timer. For one thread.
 */
public final class BlobPruner {
    /** The logs are read again after this many blobs, so that a decision rests on recent references. */
    private static final int BATCH = 256;

    private final NetworkClient client;
    private final PrunableBlobs blobs;
    private final BlobReferences references;
    private final ExpiryQueue queue;
    private final ReferenceIndexer indexer;

    /** Retention applies to the projects created after the first construction on these rows. */
    public BlobPruner(NetworkClient client, IndexStore rows, PrunableBlobs blobs, Duration retention) {
        this.client = client;
        this.blobs = blobs;
        this.references = new BlobReferences(rows);
        this.queue = new ExpiryQueue(rows, retention, client.timer().millis());
        this.indexer = new ReferenceIndexer(client, rows, references, queue);
    }

    /** Prunes all that is due, and returns the number of blobs. After a failure, the next sweep continues the work. */
    public long sweep() {
        return sweep(client.timer().millis());
    }

    /** The same for what is due at the given time. */
    public long sweep(long nowMillis) {
        indexer.catchUp();
        long pruned = 0;
        for (var due = queue.next(Optional.empty(), nowMillis); due.isPresent(); due = queue.next(due, nowMillis)) {
            // RETAIN-12: otherwise the project stays in the queue, and keeps holding its blobs.
            if (await(blobs.hasExpired(
                    createdMillis(due.get().project()), due.get().settledMillis()))) {
                pruned += prune(due.get());
            }
        }
        return pruned;
    }

    private long createdMillis(ProcessId project) {
        Bytes first = await(client.stored(project, 0, 1, LogSource.PART_BYTES)).get(0);
        return EntryCodec.read(project, first).draft().timestampMillis();
    }

    private long prune(ExpiryQueue.Expiry expiry) {
        ProcessId id = expiry.project();
        // The state comes first, so that the index knows every settlement that it shows.
        var project = (ProjectState.Founded) await(client.project(id)).state();
        indexer.catchUp();
        if (!(project.stage() instanceof Stage.Complete)
                || !project.nonFinal().pending().isEmpty()
                || !queue.isLatest(expiry)) {
            queue.drop(expiry);
            return 0;
        }
        long count = 0;
        for (var batch = references.blobs(id, BATCH); !batch.isEmpty(); batch = references.blobs(id, BATCH)) {
            results(id, project).forEach(references::keep);
            for (BlobId blob : batch) {
                Map<Identity, Long> released = references.release(id, blob, expiry.settledMillis());
                boolean pruned = !released.isEmpty() && await(blobs.prune(blob, released));
                references.finish(id, blob, pruned);
                count += pruned ? 1 : 0;
            }
            indexer.catchUp();
        }
        queue.finish(expiry);
        return count;
    }

    /** RETAIN-03: the models that stay, and everything that loads them. */
    private Stream<BlobId> results(ProcessId id, ProjectState.Founded project) {
        Stream<BlobId> models = Stream.concat(
                        Stream.of(project.ranking().best(), project.latestRound(), project.servedRound()),
                        references.offeredRounds(id))
                .filter(round -> round >= 1 && round <= project.models().size())
                .map(round -> project.models().get(round - 1));
        return Stream.concat(
                models,
                EventBlobs.named(List.of(
                        project.terms().initialModel(), project.terms().recipe(), RoundPolicies.access(project))));
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
