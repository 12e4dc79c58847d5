package computer.autonet.port;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** A store of bytes that are named by their SHA-256. Every failed stage holds a {@link BlobException}. */
public interface Blobs {
    /** Stores all bytes of the stream, which it reads on a thread of its own and closes. Completes when they are on disk (BLOB-01). */
    CompletionStage<BlobId> put(InputStream content);

    /**
     * Stores the chunks in their order. It asks for one at a time and holds no thread while it waits for it, so that a slow
     * sender costs nothing but its file.
     */
    CompletionStage<BlobId> put(Flow.Publisher<byte[]> chunks);

    /** The same for a signed upload. A store that prunes records who needs the blob (RETAIN-04); the caller compares the ids. */
    default CompletionStage<BlobId> put(Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks) {
        return put(chunks);
    }

    /** The same for an upload that expires even if no log names it (RETAIN-13). */
    default CompletionStage<BlobId> putTemporary(Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks) {
        return put(uploader, expected, chunks);
    }

    /**
     * Counts a whole blob as uploaded again, without its bytes (BLOB-18). Fails as absent if no node has it. The caller then reads
     * the blob, to check it.
     */
    default CompletionStage<BlobId> keep(Identity uploader, BlobId id) {
        return has(id).thenCompose(here -> here
                ? CompletableFuture.completedFuture(id)
                : CompletableFuture.failedFuture(
                        new BlobException(BlobException.Reason.ABSENT, "blob " + id + " is not stored whole")));
    }

    /** Opens a blob. The caller closes it. */
    CompletionStage<Content> get(BlobId id);

    /**
     * Opens a blob at a byte, without reading what is before it. Nobody can tell whether a part is that of the id (BLOB-02). The
     * caller closes it.
     *
     * @return the size of what follows
     */
    CompletionStage<Content> getFrom(BlobId id, long firstByte);

    /**
     * As {@link #getFrom}, for whoever reads no more than some bytes: what lies behind them need not be fetched from others.
     *
     * @param most 0: all that follow
     */
    default CompletionStage<Content> getPart(BlobId id, long firstByte, long most) {
        return getFrom(id, firstByte);
    }

    /** A whole blob in memory, verified; refused as too large beyond {@code limit} bytes. */
    CompletionStage<byte[]> bytes(BlobId id, int limit);

    /** Whether a blob of this id is here; its bytes are looked at when they are read. */
    CompletionStage<Boolean> has(BlobId id);

    /** Removes a blob from this disk. Who reads it goes on; nothing happens if it is not here. */
    CompletionStage<Void> delete(BlobId id);

    /** The first {@code limit} ids after {@code after}, ascending: for export, page by page (BLOB-06). */
    CompletionStage<List<BlobId>> list(Optional<BlobId> after, int limit);

    /**
     * A blob that is being read.
     *
     * @param size its bytes
     * @param stream throws a {@link BlobException} in place of its end if the bytes are not those of the id (BLOB-02): what was
     *     read counts only when the end was reached. It blocks on the disk.
     * @param confined whether its owner has confined it to zones, so that no cache may keep it (STOR-22)
     */
    record Content(long size, InputStream stream, boolean confined) {
        public Content(long size, InputStream stream) {
            this(size, stream, false);
        }
    }
}
