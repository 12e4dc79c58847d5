package computer.autonet.port.storage;

import computer.autonet.base.BlobId;
import computer.autonet.port.Blobs.Content;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Caches blobs that this node recently fetched from peers. */
public interface BlobCache {
    /** Whether it may be here; without a look at the disk. */
    boolean has(BlobId id);

    /** What follows a byte, if the blob is here. It blocks on the disk, and the caller closes it. */
    Optional<Content> find(BlobId id, long firstByte) throws IOException;

    /** The same content of a whole blob; when it has been read to its end, it is here. */
    Content keeping(BlobId id, Content content);

    void forget(BlobId id) throws IOException;

    /** The cached blobs. */
    default List<BlobId> ids() {
        return List.of();
    }
}
