package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.ListBlobsResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the earlier parts of a backup hold, and so what its next part leaves out (AUDIT-20). The defaults describe no part. */
public interface Baseline {
    Baseline NONE = new Baseline() {};

    /** The hash of the last part's manifest. */
    default Optional<Hash> id() {
        return Optional.empty();
    }

    /**
     * Verifies the next part (AUDIT-21), and returns what lost blobs left unchecked.
     *
     * @throws ExportException if it does not hold
     */
    default List<String> verifyNext(Path part) {
        return Backup.verifyPart(part, this);
    }

    /** For {@link LogSource#changes}. */
    default Bytes cursor() {
        return Bytes.EMPTY;
    }

    /** All saved logs. The cost grows with the network. */
    default List<ProcessId> processes() {
        return List.of();
    }

    /** The state after the last saved entry. */
    default Optional<ProcessState<?>> state(ProcessId process) {
        return Optional.empty();
    }

    /** True only if the blob is saved. */
    default boolean hasBlob(BlobId id) {
        return false;
    }

    /** Blobs that were absent earlier, and that the next part requests again. */
    default Set<BlobId> retries() {
        return Set.of();
    }

    /** The addresses that can own files. */
    default Set<Hash> owners() {
        return Set.of();
    }

    /** The saved files that have owners. */
    default List<BlobId> files() {
        return List.of();
    }

    /** The saved claims of one of {@link #files}. */
    default Optional<ListBlobsResponse> claims(BlobId file) {
        return Optional.empty();
    }
}
