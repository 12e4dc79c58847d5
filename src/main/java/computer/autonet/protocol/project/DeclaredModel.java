package computer.autonet.protocol.project;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.learning.Parameters;
import java.util.List;

/**
 * A model manifest as the rules see it (SEAM-03). They never parse it; participants check the declared figures before they stake.
 *
 * @param content the manifest's canonical bytes
 * @param parameterCount trainable parameters
 * @param costPerExample multiply-adds of one forward pass
 * @param blobs frozen weights and preprocessing files, listed so that exports and backups include them
 */
public record DeclaredModel(Bytes content, int parameterCount, long costPerExample, List<BlobId> blobs) {
    /** Several log entries of every round repeat the manifest. */
    public static final int MAX_BYTES = 8_192;

    public DeclaredModel {
        blobs = List.copyOf(blobs);
    }

    boolean isWithinLimits() {
        return content.size() <= MAX_BYTES
                && blobs.size() <= content.size() / Hash.SIZE
                && parameterCount >= 1
                && parameterCount <= Parameters.MAX_COUNT
                && costPerExample >= 1;
    }
}
