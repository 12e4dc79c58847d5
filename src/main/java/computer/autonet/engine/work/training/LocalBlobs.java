package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.client.NetworkClient;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.WorkStore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Copies of an owner's blobs in a participant's work store, where the owner cannot withdraw them (OWNED-13). */
public record LocalBlobs(WorkStore store) {
    /** The copy, if there is one. A damaged copy is removed. */
    Optional<byte[]> load(BlobId id) {
        Optional<byte[]> copy = store.load(key(id));
        if (copy.isPresent() && !BlobId.of(copy.get()).equals(id)) {
            remove(id);
            return Optional.empty();
        }
        return copy;
    }

    void save(BlobId id, byte[] content) {
        store.save(key(id), content);
    }

    void remove(BlobId id) {
        store.remove(key(id));
    }

    /** A source that prefers the copies, and otherwise asks the network. */
    public BlobSource orElse(NetworkClient network) {
        return blob -> load(blob.id())
                .<CompletionStage<byte[]>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> network.getBlob(blob.id(), blob.size()));
    }

    private static String key(BlobId id) {
        return "blob-" + id.hash();
    }
}
