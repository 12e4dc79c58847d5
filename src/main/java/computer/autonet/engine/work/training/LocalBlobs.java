package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.process.Code;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Copies of an owner's blobs in a participant's work store, where the owner cannot withdraw them (OWNED-13). */
public record LocalBlobs(WorkStore store) {
    /** Disk space that copies leave for the journal, updates and votes. */
    public static final long RESERVE_BYTES = 1L << 30;

    /** Disk space that the bases of finished projects leave for new projects. */
    private static final long LOW_DISK_BYTES = 4L << 30;

    /** The copy, if there is one. A damaged copy is removed. */
    Optional<byte[]> load(BlobId id) {
        Optional<byte[]> copy = store.load(key(id));
        if (copy.isPresent() && !BlobId.of(copy.get()).equals(id)) {
            remove(id);
            return Optional.empty();
        }
        return copy;
    }

    /** Does nothing if the disk is nearly full: a participant that has staked must go on working. */
    void save(BlobId id, byte[] content) {
        if (store.freeBytes() >= RESERVE_BYTES) {
            store.save(key(id), content);
        }
    }

    void requireRoom() {
        if (store.freeBytes() < RESERVE_BYTES) {
            throw new RefusedException(
                    Code.FULL.name(),
                    "the project's data would leave less than 1 GiB free on the work folder's disk",
                    "free some space, or use another disk");
        }
    }

    void remove(BlobId id) {
        store.remove(key(id));
    }

    void removeIfDiskIsLow(BlobId id) {
        if (store.freeBytes() < LOW_DISK_BYTES) {
            remove(id);
        }
    }

    /** A source that fetches a blob from the network once, and keeps a copy (DURABLE-02). */
    public BlobSource orElse(NetworkClient network, Executor executor) {
        return orElse(ModelCache.NONE, network, executor);
    }

    /** The same behind a cache. It does not replace the copy, because other programs may evict its files. */
    public BlobSource orElse(ModelCache cache, NetworkClient network, Executor executor) {
        return blob -> load(blob.id())
                .or(() -> cache.find(blob.id(), blob.size()).map(content -> saved(blob.id(), content)))
                .<CompletionStage<byte[]>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> network.readBlob(blob.id(), blob.size(), executor, content -> {
                    cache.put(blob.id(), content);
                    return saved(blob.id(), content);
                }));
    }

    private byte[] saved(BlobId id, byte[] content) {
        save(id, content);
        return content;
    }

    private static String key(BlobId id) {
        return WorkStore.COPY_PREFIX + id.hash();
    }
}
