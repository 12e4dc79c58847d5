package computer.autonet.port.storage;

import computer.autonet.base.Hash;
import java.io.IOException;

/** Stores fragments on disk by Merkle root. Callers check the hashes. Every call may block. */
public interface ShardFiles {
    /** A shard that is being written. Closed before it is finished, it leaves nothing. */
    interface Draft extends AutoCloseable {
        void append(byte[] segment) throws IOException;

        /** When this returns, the shard would survive a crash under this name. */
        void finish(Hash root) throws IOException;

        @Override
        void close() throws IOException;
    }

    Draft begin() throws IOException;

    /** So many bytes from there on; fewer if the shard ends before, and none if it is not here. */
    byte[] read(Hash root, long from, int length) throws IOException;

    /** Does nothing if it is not here. */
    void delete(Hash root) throws IOException;

    /** What all shards take. */
    long usedBytes() throws IOException;
}
