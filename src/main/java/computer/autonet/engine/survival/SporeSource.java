package computer.autonet.engine.survival;

import computer.autonet.audit.LogSource;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.v1.SporeNote;
import computer.autonet.v1.SpreadBlob;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The network as the node that writes a spore sees it. Calls block. */
public interface SporeSource {
    /** Whether the network can be read now. */
    boolean isReady();

    /** The zone of the spore folder; empty if the operator names none. */
    String zone();

    /** The note of a spore, without its counts of files. */
    SporeNote note() throws IOException;

    LogSource logs();

    /** The erasure-coded blobs of an owner, with their signed claims. */
    List<SpreadBlob> storedBy(Hash owner);

    /** Whether an owner still wants this file stored, under a claim that allows {@link #zone}. Its fragments may be lost. */
    boolean isClaimed(BlobId id);

    /** The owners' signed releases of a file that the network still has. */
    List<Bytes> releases(BlobId id);

    /** Whether retention has deleted a blob that {@link #open} did not find. */
    boolean isPruned(BlobId id);

    /**
     * Opens a blob.
     *
     * @param fragments whether it may be assembled from fragments, or must be stored whole
     * @throws IOException if the network cannot deliver it
     */
    InputStream open(BlobId id, boolean fragments) throws IOException;
}
