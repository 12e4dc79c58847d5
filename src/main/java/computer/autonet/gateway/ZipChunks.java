package computer.autonet.gateway;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.pekko.util.ByteString;

/** Writes a zip archive chunk by chunk, and reads each file only when its turn comes. */
final class ZipChunks implements AutoCloseable {
    private static final int CHUNK = 64 << 10;

    private final Iterator<Map.Entry<String, byte[]>> files;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final ZipOutputStream zip = new ZipOutputStream(written);
    private ByteBuffer file = ByteBuffer.allocate(0);
    private boolean finished;

    ZipChunks(Map<String, byte[]> files) {
        this.files = files.entrySet().iterator();
        // Weights hardly compress, and a stranger must not cost the node its CPU.
        zip.setLevel(Deflater.NO_COMPRESSION);
    }

    /** Empty after the last chunk. */
    Optional<ByteString> next() throws IOException {
        while (written.size() == 0 && !finished) {
            if (file.hasRemaining()) {
                int length = Math.min(CHUNK, file.remaining());
                zip.write(file.array(), file.position(), length);
                file.position(file.position() + length);
            } else if (files.hasNext()) {
                Map.Entry<String, byte[]> entry = files.next();
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                file = ByteBuffer.wrap(entry.getValue());
            } else {
                zip.finish();
                finished = true;
            }
        }
        byte[] chunk = written.toByteArray();
        written.reset();
        return chunk.length == 0 ? Optional.empty() : Optional.of(ByteString.fromArrayUnsafe(chunk));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
