package computer.autonet.adapter.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * A few named values in a file of one disk sector, with a checksum. It is overwritten in place, so an update takes one sync, works
 * on a full disk, and shows no temporary file to a program that copies the folder.
 */
public record SectorFile(Path path) {
    private static final int SIZE = 512;
    private static final String CHECKSUM = "checksum ";

    /** The file exists, but its content does not match its checksum. */
    public static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(Path path) {
            super(path + " is damaged");
        }
    }

    /** Empty if the file does not exist. */
    public Optional<Map<String, String>> read() throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(path)) {
            text = new String(in.readNBytes(SIZE), ISO_8859_1);
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
        String lines = text.substring(0, Math.max(0, text.lastIndexOf(CHECKSUM)));
        if (!text.startsWith(sealed(lines))) {
            throw new DamagedException(path);
        }
        return Optional.of(lines.lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    /** Creates or replaces the file atomically. */
    public void create(Map<String, String> values) throws IOException {
        WholeFile.replace(path, encode(values));
    }

    /** @throws NoSuchFileException if the file is gone */
    public void overwrite(Map<String, String> values) throws IOException {
        ByteBuffer bytes = encode(values);
        try (FileChannel out = FileChannel.open(path, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(false);
        }
    }

    private static ByteBuffer encode(Map<String, String> values) {
        var lines = new StringBuilder();
        new TreeMap<>(values).forEach((name, value) -> lines.append(name + " " + value + "\n"));
        String text = sealed(lines.toString());
        if (text.length() >= SIZE) {
            throw new IllegalArgumentException("the values do not fit into a sector: " + text);
        }
        return ISO_8859_1.encode(text + " ".repeat(SIZE - text.length() - 1) + "\n");
    }

    private static String sealed(String lines) {
        var checksum = new CRC32C();
        checksum.update(lines.getBytes(ISO_8859_1));
        return lines + CHECKSUM + Long.toHexString(checksum.getValue()) + "\n";
    }
}
