package computer.autonet.adapter.blob;

import static computer.autonet.port.BlobException.Reason.TOO_LARGE;
import static java.nio.file.StandardOpenOption.WRITE;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.BlobException;
import computer.autonet.port.storage.UploadReserve;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Writes one blob to disk: hashes it while writing, syncs it, and only then gives it its name (BLOB-01). If closed early, it
 * leaves nothing.
 */
final class BlobWriter implements AutoCloseable {
    /** The free space is measured this often, because concurrent uploads share it. */
    private static final long MEASURE_BYTES = 1 << 20;

    private final BlobFiles files;
    private final UploadReserve reserve;
    private final long maxBytes;
    private final MessageDigest sha = Hash.sha256();
    private final Path temporary;
    private final FileChannel channel;
    private long written;
    private long measuredAt = -MEASURE_BYTES;

    BlobWriter(BlobFiles files, long maxBytes, UploadReserve reserve) throws IOException {
        this.reserve = reserve;
        this.files = files;
        this.maxBytes = maxBytes;
        this.temporary = files.temporary();
        this.channel = FileChannel.open(temporary, WRITE);
    }

    void write(ByteBuffer chunk) throws IOException {
        written += chunk.remaining();
        // BLOB-04.
        if (written > maxBytes) {
            throw new BlobException(TOO_LARGE, "a blob has at most " + maxBytes + " bytes here");
        }
        if (written - measuredAt >= MEASURE_BYTES) {
            measuredAt = written;
            Optional<BlobException> full = reserve.refuses(chunk.remaining());
            if (full.isPresent()) {
                throw full.get();
            }
        }
        sha.update(chunk.duplicate());
        while (chunk.hasRemaining()) {
            channel.write(chunk);
        }
    }

    BlobId finish() throws IOException {
        BlobId id = new BlobId(Hash.of(sha.digest()));
        channel.force(true);
        channel.close();
        files.publish(temporary, id);
        return id;
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(temporary);
    }
}
