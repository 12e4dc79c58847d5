package computer.autonet.ml.data;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import computer.autonet.port.file.FileFormat;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZInputStream;

/** Removes the compression that a file's first bytes show. */
final class Decompressor {
    private static final Set<FileFormat> FORMATS =
            Set.of(FileFormat.GZIP, FileFormat.ZSTANDARD, FileFormat.BZIP2, FileFormat.XZ);
    private static final int BUFFER = 1 << 13;

    /** Enough for {@code xz -9}. */
    private static final int MAX_XZ_KIB = 65 << 10;

    private Decompressor() {}

    static InputStream open(DataFile file, InputStream stored) throws IOException {
        InputStream in = new BufferedInputStream(Cancellation.checking(stored), BUFFER);
        try {
            for (int layers = 0; ; layers++) {
                Optional<FileFormat> format = peek(in).filter(FORMATS::contains);
                if (format.isEmpty()) {
                    return in;
                }
                if (layers == DataLimits.MAX_LAYERS) {
                    throw DataLimits.exceeded(file.name(), layers, "layers of compression", "unpack it first");
                }
                in = new BufferedInputStream(decode(in, file.name(), format.get()), BUFFER);
                // Earlier releases read gzipped text at any ratio, and it takes neither heap nor disk.
                boolean gzippedText = layers == 0
                        && format.get() == FileFormat.GZIP
                        && !ScratchFolder.isUnpacked(file.path())
                        && peek(in).map(FileFormat::isText).orElse(true);
                in = new BufferedInputStream((gzippedText ? file.absoluteBudget() : file.budget()).meter(in), BUFFER);
            }
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    private static InputStream decode(InputStream in, String name, FileFormat format) {
        try {
            InputStream decoded = switch (format) {
                case GZIP -> new GZIPInputStream(in, BUFFER);
                case BZIP2 -> new BZip2CompressorInputStream(in, true);
                case XZ -> new XZInputStream(in, MAX_XZ_KIB);
                default -> new ZstdInputStreamNoFinalizer(in);
            };
            return new ProxyInputStream(decoded) {
                @Override
                protected void handleIOException(IOException e) {
                    throw e instanceof MemoryLimitException
                            ? DataLimits.exceeded(name, MAX_XZ_KIB, "KiB of xz dictionary", "unpack it first")
                            : DataException.damaged(name, format, e);
                }
            };
        } catch (IOException e) {
            throw DataException.damaged(name, format, e);
        }
    }

    private static Optional<FileFormat> peek(InputStream in) throws IOException {
        in.mark(FileFormat.HEAD_BYTES);
        byte[] head = in.readNBytes(FileFormat.HEAD_BYTES);
        in.reset();
        return FileFormat.of(head);
    }
}
