package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.port.BlobException;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.port.storage.RetentionTimes;
import computer.autonet.port.storage.TemporaryUploads;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node's upload records. It deletes a blob's file once its record says, durably, that the blob is pruned (RETAIN-06). */
public final class UploadLedger implements PrunableBlobs {
    private static final Logger LOG = LoggerFactory.getLogger(UploadLedger.class);
    private static final String UPLOADS = "uploads/";

    private final IndexStore rows;
    private final Blobs local;
    private final RetentionTimes times;
    private final InstantSource clock;
    private final Executor executor;

    private volatile Consumer<BlobId> onPruned = id -> {};

    /**
     * @param retention zero if only temporary uploads expire
     * @param executor may block, and is not one of {@code local}'s threads
     */
    public UploadLedger(IndexStore rows, Blobs local, Duration retention, InstantSource clock, Executor executor) {
        this.rows = rows;
        this.local = local;
        this.times = new RetentionTimes(rows, retention);
        this.clock = clock;
        this.executor = executor;
    }

    /** Sets the listener for blobs whose files this ledger has deleted. */
    public void onPruned(Consumer<BlobId> listener) {
        onPruned = listener;
    }

    /** Records an upload. Its bytes must be stored afterwards, so that no deletion can come between the two. */
    public CompletionStage<Void> uploading(BlobId id, Identity uploader, boolean temporary) {
        return update(
                        id,
                        known -> temporary || times.isSet()
                                ? known.uploaded(uploader, clock.millis(), temporary)
                                : UploadRecord.PERMANENT)
                .thenAccept(recorded -> {});
    }

    /** Of this node alone. */
    @Override
    public CompletionStage<Boolean> hasExpired(long createdMillis, long settledMillis) {
        return CompletableFuture.supplyAsync(() -> isOver(createdMillis, settledMillis), executor);
    }

    private boolean isOver(long promisedMillis, long fromMillis) {
        return clock.millis() - fromMillis >= times.owedSince(promisedMillis);
    }

    /** Of this node alone. */
    @Override
    public CompletionStage<Boolean> prune(BlobId id, Map<Identity, Long> released) {
        return update(id, known -> known.release(released, false)).thenApply(UploadRecord::isPruned);
    }

    /** Of this node alone. */
    @Override
    public CompletionStage<Boolean> pruneEarly(BlobId id, Map<Identity, Long> released) {
        return update(id, known -> known.release(released, true)).thenApply(UploadRecord::isPruned);
    }

    /** RETAIN-12: this node may have been away when a deletion was decided, and hosts of release 0.4 ask nobody. */
    CompletionStage<UploadRecord> merge(BlobId id, UploadRecord other) {
        return update(
                id,
                known -> known.merge(other.prunedOnlyIf(
                        uploaded -> isOver(uploaded, uploaded) && clock.millis() - uploaded >= times.payloadMillis())));
    }

    /** Also finishes a deletion that was interrupted. */
    CompletionStage<UploadRecord> read(BlobId id) {
        return merge(id, UploadRecord.NONE);
    }

    private CompletionStage<UploadRecord> update(BlobId id, UnaryOperator<UploadRecord> change) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return apply(id, change);
                    } catch (UncheckedIOException e) {
                        LOG.warn("{}", e.getMessage());
                        throw new CompletionException(new BlobException(
                                BlobException.Reason.FAILED, "the record of uploads cannot be read or written", e));
                    }
                },
                executor);
    }

    private synchronized UploadRecord apply(BlobId id, UnaryOperator<UploadRecord> change) {
        UploadRecord before = rows.get(UPLOADS + id)
                .map(UploadRecord::decode)
                .orElseGet(() -> isHere(id) ? UploadRecord.PERMANENT : UploadRecord.NONE);
        UploadRecord changed = change.apply(before);
        // RETAIN-01: this node keeps its copy of an ordinary upload, also if the node that took it has a retention
        // time.
        UploadRecord after =
                !times.isSet() && changed.hasOrdinaryUpload() && isHere(id) ? UploadRecord.PERMANENT : changed;
        if (!after.equals(before)) {
            var queue = new TemporaryUploads(rows);
            List<TemporaryUploads.Upload> expiring = after.temporary(id);
            expiring.forEach(queue::add);
            rows.put(UPLOADS + id, after.encode());
            before.temporary(id).stream()
                    .filter(upload -> !expiring.contains(upload))
                    .forEach(queue::remove);
            rows.sync();
        }
        if (after.isPruned()) {
            local.delete(id).toCompletableFuture().join();
            if (!before.isPruned()) {
                onPruned.accept(id);
            }
        }
        return after;
    }

    private boolean isHere(BlobId id) {
        return local.has(id).toCompletableFuture().join();
    }
}
