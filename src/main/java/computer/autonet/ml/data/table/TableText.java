package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.port.file.FileFormat;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * The characters of a table file. Compression and encoding are detected from the content, never from the name; all line
 * ends become {@code \n}; and the limits on row and file size are enforced.
 */
final class TableText extends Reader {
    private static final int BUFFER = 1 << 16;

    /** An unpaired surrogate, which no valid input decodes to, marks undecodable bytes so that their line is known. */
    private static final char UNDECODABLE = (char) 0xDC00;

    private static final Map<String, String> BINARY_TABLES = Map.of(
            "PK\3\4",
            "an Excel workbook or another zip archive",
            "\320\317\21\340",
            "an Excel workbook",
            "PAR1\25",
            "a Parquet file",
            "\223NUMPY",
            "a NumPy array");
    private static final Set<FileFormat> TEXT_FORMATS = Set.of(FileFormat.JSON, FileFormat.UTF_16, FileFormat.UTF_32);
    private static final int PEEKED_BYTES = 64;

    private final String name;
    private final Charset charset;
    private final Reader decoded;
    private long line = 1;
    private long total;
    private long rowStart;
    private long rowLine = 1;
    private char previous;

    private TableText(String name, InputStream in, Charset charset) {
        this.name = name;
        this.charset = charset;
        this.decoded = new InputStreamReader(
                in,
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith("" + UNDECODABLE));
    }

    static TableText open(DataFile file) throws IOException {
        return open(file.path(), file.name());
    }

    static TableText open(Path file, String name) throws IOException {
        if (Files.size(file) > DataLimits.MAX_BYTES) {
            throw tooLarge(name);
        }
        InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER);
        try {
            if (peek(in).startsWith("\37\213")) {
                in = new BufferedInputStream(new GZIPInputStream(in, BUFFER), BUFFER);
            }
            return new TableText(name, in, charset(peek(in), name));
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    private static String peek(InputStream in) throws IOException {
        in.mark(PEEKED_BYTES);
        byte[] start = in.readNBytes(PEEKED_BYTES);
        in.reset();
        return new String(start, StandardCharsets.ISO_8859_1);
    }

    private static Charset charset(String start, String name) {
        Optional<String> other = BINARY_TABLES.entrySet().stream()
                .filter(format -> start.startsWith(format.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> FileFormat.of(start.getBytes(StandardCharsets.ISO_8859_1))
                        .filter(format -> !TEXT_FORMATS.contains(format))
                        .map(FileFormat::description));
        if (other.isPresent()) {
            throw DataException.malformed(
                    name + " is " + other.get(),
                    "give a table in CSV, TSV or JSON Lines, or an unpacked folder of images");
        }
        if (start.startsWith("\377\376\0\0") || start.startsWith("\0\0\376\377")) {
            return Charset.forName("UTF-32");
        }
        if (start.startsWith("\377\376") || start.indexOf(0) == 1) {
            return StandardCharsets.UTF_16LE;
        }
        if (start.startsWith("\376\377") || start.indexOf(0) == 0) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }

    /** The start of the text, long enough to hold one row of any permitted size. */
    String sample() throws IOException {
        CharBuffer sample = CharBuffer.allocate(DataLimits.MAX_ROW_CHARS);
        int count = 0;
        while (count >= 0 && sample.hasRemaining()) {
            count = read(sample);
        }
        return sample.flip().toString();
    }

    /** Restarts the count for the row size limit. */
    void startRow(long number) {
        rowStart = total;
        rowLine = number;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        if (total - rowStart > DataLimits.MAX_ROW_CHARS) {
            throw DataLimits.exceeded(
                    name + ", line " + rowLine + ": the row",
                    DataLimits.MAX_ROW_CHARS,
                    "characters",
                    "look for a quote that is not closed, or shorten the row");
        }
        if (total > DataLimits.MAX_BYTES) {
            throw tooLarge(name);
        }
        int kept = 0;
        while (kept == 0 && length > 0) {
            int count = decoded.read(target, offset, length);
            if (count < 0) {
                return -1;
            }
            kept = normalize(target, offset, count);
        }
        total += kept;
        return kept;
    }

    private int normalize(char[] text, int offset, int count) {
        int end = offset;
        for (int i = offset; i < offset + count; i++) {
            char c = text[i];
            if (c == 0 || (c == UNDECODABLE && !Character.isHighSurrogate(previous))) {
                throw DataException.malformed(
                        name + ", line " + line + ": "
                                + (c == 0 ? "the text contains a NUL byte" : "the encoding is not valid " + charset),
                        "save the file as UTF-8 text (in Excel: CSV UTF-8)");
            }
            boolean byteOrderMark = c == '\uFEFF' && (previous == 0 || previous == '\n');
            if (c == '\r' || (c == '\n' && previous != '\r')) {
                text[end++] = '\n';
                line++;
            } else if (c != '\n' && !byteOrderMark) {
                text[end++] = c;
            }
            previous = c;
        }
        return end - offset;
    }

    private static DataException tooLarge(String name) {
        return DataLimits.exceeded(name, DataLimits.MAX_BYTES, "bytes", "use a sample of its rows");
    }

    @Override
    public void close() throws IOException {
        decoded.close();
    }
}
