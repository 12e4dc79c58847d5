package computer.autonet.port.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Whole blobs that can be deleted once no uploader needs them. */
public interface PrunableBlobs {
    /** Whether such a project has expired on every node, by that node's retention time and clock (RETAIN-12). Fails if one does not answer. */
    CompletionStage<Boolean> hasExpired(long createdMillis, long settledMillis);

    /**
     * Deletes a blob if all its uploads are released (RETAIN-04). It fails if that cannot be established now, and may be repeated.
     *
     * @param released for each uploader, the time up to which its uploads are no longer needed
     * @return whether the blob is pruned
     */
    CompletionStage<Boolean> prune(BlobId id, Map<Identity, Long> released);

    /** The same before the retention time, which no node then insists on. It releases only temporary uploads (RETAIN-14). */
    default CompletionStage<Boolean> pruneEarly(BlobId id, Map<Identity, Long> released) {
        return prune(id, released);
    }
}
