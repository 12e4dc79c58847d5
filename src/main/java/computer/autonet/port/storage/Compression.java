package computer.autonet.port.storage;

import computer.autonet.port.BlobException;

/** A thread-safe compression codec. */
public interface Compression {
    byte[] compress(byte[] plain);

    /**
     * The bytes as they were. Whatever was compressed, memory holds no more than these.
     *
     * @param length how many there are
     * @throws BlobException DAMAGED if there are more, or fewer, or it was never compressed
     */
    byte[] expand(byte[] compressed, int length) throws BlobException;
}
