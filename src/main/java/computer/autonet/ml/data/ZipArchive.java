package computer.autonet.ml.data;

import computer.autonet.port.file.FileFormat;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.ProxyInputStream;

/** A zip file whose declared sizes are within the limits, and whose entries are checked against their sizes and checksums. */
public final class ZipArchive implements Closeable {
    /** {@link ZipFile} keeps the whole central directory in the heap. */
    private static final int MAX_DIRECTORY_BYTES = 64 << 20;

    private static final int END_SIGNATURE = 0x06054B50;
    private static final int END_BYTES = 22;
    private static final int ZIP64_LOCATOR_SIGNATURE = 0x07064B50;
    private static final int ZIP64_LOCATOR_BYTES = 20;
    private static final int MAX_COMMENT_BYTES = 0xFFFF;

    private final String name;
    private final ZipFile zip;

    public ZipArchive(DataFile file) throws IOException {
        name = file.name();
        SizeBudget budget = file.budget();
        try {
            checkDirectory(file);
            zip = openZip(file.path());
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw String.valueOf(e.getMessage()).matches(".*(encrypted|compression method).*")
                    ? DataException.malformed(
                            name + " is encrypted, or uses a compression other than Deflate", "unpack it first")
                    : DataException.damaged(name, FileFormat.ZIP, e);
        }
        try {
            zip.stream().forEach(entry -> budget.spend(entry.getSize()));
        } catch (DataException | IllegalArgumentException e) {
            zip.close();
            throw e instanceof DataException ? e : DataException.damaged(name, FileFormat.ZIP, e);
        }
    }

    /** macOS writes UTF-8 names without saying so, and Windows writes names in a DOS code page. */
    private static ZipFile openZip(Path path) throws IOException {
        try {
            return new ZipFile(path.toFile());
        } catch (ZipException notUtf8) {
            return new ZipFile(path.toFile(), Charset.forName("IBM850"));
        }
    }

    /** Reads the size of the central directory from the end records. */
    private static void checkDirectory(DataFile file) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path())) {
            int length = (int) Math.min(channel.size(), ZIP64_LOCATOR_BYTES + END_BYTES + MAX_COMMENT_BYTES);
            ByteBuffer tail = read(channel, channel.size() - length, length);
            // With bytes after the archive, ZipFile may choose any record up to the one whose comment ends the file.
            for (int end = length - END_BYTES; end >= 0; end--) {
                if (tail.getInt(end) == END_SIGNATURE) {
                    checkEndRecord(file, channel, tail, end);
                    if (end + END_BYTES + tail.getChar(end + 20) == length) {
                        return;
                    }
                }
            }
        }
    }

    private static void checkEndRecord(DataFile file, FileChannel channel, ByteBuffer tail, int end)
            throws IOException {
        long bytes = Integer.toUnsignedLong(tail.getInt(end + 12));
        int locator = end - ZIP64_LOCATOR_BYTES;
        if (locator >= 0 && tail.getInt(locator) == ZIP64_LOCATOR_SIGNATURE) {
            ByteBuffer end64 = read(channel, tail.getLong(locator + 8), 48);
            SizeBudget.of(file.name(), DataLimits.MAX_FILES, "files", "use a sample of them")
                    .spend(end64.getLong(32));
            bytes = bytes == 0xFFFFFFFFL ? end64.getLong(40) : bytes;
        }
        SizeBudget.of(file.name(), MAX_DIRECTORY_BYTES, "bytes in its list of files", "unpack it first")
                .spend(bytes);
    }

    private static ByteBuffer read(FileChannel channel, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        IOUtils.readFully(channel.position(position), bytes);
        return bytes;
    }

    public Iterator<? extends ZipEntry> entries() {
        return zip.entries().asIterator();
    }

    long unpackedBytes() {
        return zip.stream().mapToLong(ZipEntry::getSize).sum();
    }

    private Optional<ZipEntry> find(String entry) {
        return Optional.ofNullable(zip.getEntry(entry))
                .or(() -> Optional.ofNullable(zip.getEntry(entry.replace('/', '\\'))));
    }

    /** A part of an Office file, whose name matches in any case. */
    public Optional<ZipEntry> findPart(String part) {
        return find(part)
                .or(() -> zip.stream()
                        .filter(entry -> entry.getName().equalsIgnoreCase(part))
                        .findFirst());
    }

    /** Whether this is an Office or OpenDocument file rather than an archive of files. */
    boolean isDocument() {
        return Stream.of("[Content_Types].xml", "xl/workbook.xml", "META-INF/manifest.xml")
                .anyMatch(entry -> find(entry).isPresent());
    }

    public InputStream open(ZipEntry entry) throws IOException {
        return open(entry, count -> {});
    }

    /** @param unpacked is told how many bytes each read gives */
    public InputStream open(ZipEntry entry, LongConsumer unpacked) throws IOException {
        var checksum = new CRC32();
        return new ProxyInputStream(new CheckedInputStream(zip.getInputStream(entry), checksum)) {
            private long size;

            @Override
            protected void afterRead(int count) {
                Cancellation.check();
                size += Math.max(0, count);
                unpacked.accept(Math.max(0, count));
                if (size > entry.getSize() || count < 0 && checksum.getValue() != entry.getCrc()) {
                    handleIOException(new ZipException("wrong size or checksum"));
                }
            }

            @Override
            protected void handleIOException(IOException e) {
                throw DataException.damaged(name, FileFormat.ZIP, e);
            }
        };
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
