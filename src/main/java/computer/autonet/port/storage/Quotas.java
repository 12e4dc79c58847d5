package computer.autonet.port.storage;

import computer.autonet.port.BlobException;
import computer.autonet.protocol.storage.Claim;
import java.util.concurrent.CompletionStage;

/** The storage quota of each account (BLOB-08). */
public interface Quotas {
    /** Counts these bytes for the account of a claim, or fails with a {@link BlobException} if it may not have so many now. */
    CompletionStage<Void> take(Claim claim, long bytes);

    /** The same for the temporary upload of a whole blob, which may have a quota of its own (BLOB-22). */
    default CompletionStage<Void> takeTemporary(Claim claim) {
        return take(claim, claim.size());
    }
}
