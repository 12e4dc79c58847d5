package computer.autonet.ml.data;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** A temporary file that is appended to and read at any position. Closing deletes it. */
public final class SpoolFile implements Closeable {
    /** A channel keeps a native buffer as large as its largest transfer. */
    private static final int CHUNK = 1 << 20;

    private final FileChannel channel;
    private final OutputStream out;
    private long size;

    public SpoolFile() {
        try {
            channel = FileChannel.open(
                    Files.createTempFile(".autonet-", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
        out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
    }

    public long size() {
        return size;
    }

    public void append(byte[] bytes) {
        append(bytes, 0, bytes.length);
    }

    /** Appends the buffer's remaining bytes. */
    public void append(ByteBuffer bytes) {
        byte[] chunk = new byte[Math.min(CHUNK, bytes.remaining())];
        while (bytes.hasRemaining()) {
            int length = Math.min(chunk.length, bytes.remaining());
            bytes.get(chunk, 0, length);
            append(chunk, 0, length);
        }
    }

    public void append(byte[] bytes, int offset, int length) {
        try {
            for (int done = 0; done < length; done += CHUNK) {
                out.write(bytes, offset + done, Math.min(CHUNK, length - done));
            }
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
        size += length;
    }

    /** Empties the file, and frees its space. */
    public void clear() {
        try {
            out.flush();
            channel.truncate(0);
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
        size = 0;
    }

    public ByteBuffer read(long position, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            out.flush();
            while (bytes.position() < length) {
                bytes.limit(Math.min(length, bytes.position() + CHUNK));
                if (channel.read(bytes, position + bytes.position()) < 0) {
                    throw new EOFException();
                }
            }
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
        return bytes.flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
