package computer.autonet.adapter.blob;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.storage.Compression;

/** Zstandard (RFC 8878), by its own library. */
public final class Zstandard implements Compression {
    /** The library's standard: higher ones take several times as long for some percent. */
    private static final int LEVEL = 3;

    @Override
    public byte[] compress(byte[] plain) {
        return Zstd.compress(plain, LEVEL);
    }

    @Override
    public byte[] expand(byte[] compressed, int length) throws BlobException {
        var plain = new byte[length];
        String found;
        try {
            // It writes no byte beyond the array, whatever the frame says of itself.
            long written = Zstd.decompressByteArray(plain, 0, length, compressed, 0, compressed.length);
            if (written == length) {
                return plain;
            }
            found = written + " bytes";
        } catch (ZstdException e) {
            found = String.valueOf(e.getMessage());
        }
        throw new BlobException(
                Reason.DAMAGED,
                compressed.length + " compressed bytes do not expand to the " + length + " that were there: " + found);
    }
}
