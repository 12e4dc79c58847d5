package computer.autonet.service.receipt;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import computer.autonet.base.Bytes;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the vectors of a .npy result back, in the form in which their providers signed them. */
final class NpyVectors implements Closeable {
    private static final int HEADER_BYTES = 128;
    private static final Pattern WIDTH = Pattern.compile("'shape': \\(\\d+, (\\d{1,6})\\)");

    private final InputStream in;
    private final int rowBytes;

    NpyVectors(Path file) throws IOException {
        in = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
        Matcher width = WIDTH.matcher(new String(in.readNBytes(HEADER_BYTES), ISO_8859_1));
        rowBytes = width.find() ? Float.BYTES * Integer.parseInt(width.group(1)) : 0;
    }

    /** A malformed or short file gives too few bytes, which no signature covers. */
    Bytes next() throws IOException {
        byte[] stored = in.readNBytes(rowBytes);
        ByteBuffer signed = ByteBuffer.allocate(stored.length);
        signed.asIntBuffer()
                .put(ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer());
        return Bytes.of(signed.array());
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
