package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.support.ProgressMeter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.concurrent.atomic.AtomicLong;

/** The characters of a text file. The limit on the size of a row is enforced. */
final class TableText extends Reader {
    /** An unpaired surrogate, which no valid input decodes to, marks undecodable bytes so that their line is known. */
    private static final char UNDECODABLE = (char) 0xDC00;

    private static final int SAMPLE_PIECE = 1 << 13;

    /** What is kept of the characters that only a file's layout usually needs. A byte order mark at the very start never is. */
    enum Kept {
        /** Line ends become {@code \n}, and the byte order marks of concatenated files are dropped. */
        NOTHING,
        MARKS,
        MARKS_AND_LINE_ENDS
    }

    private final DataFile file;
    private final Kept kept;
    private final String name;
    private final Charset charset;
    private final Reader decoded;
    private final ProgressMeter meter;
    private final Thread owner = Thread.currentThread();
    private final AtomicLong unreportedBytes = new AtomicLong();
    private long line = 1;
    private long total;
    private long rowStart;
    private long rowLine = 1;
    private char previous;
    private boolean warned;

    private TableText(DataFile file, Kept kept) throws IOException {
        this.file = file;
        this.kept = kept;
        this.name = file.name();
        this.charset = file.charset();
        this.decoded = new InputStreamReader(
                file.open(unreportedBytes::addAndGet),
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith("" + UNDECODABLE));
        this.meter = file.meter();
    }

    static TableText open(DataFile file) throws IOException {
        return open(file, Kept.NOTHING);
    }

    static TableText open(DataFile file, Kept kept) throws IOException {
        return new TableText(file, kept);
    }

    /** Listeners expect progress on the thread that opened the text, so that thread calls this while another one reads. */
    void showProgress() {
        if (Thread.currentThread().equals(owner)) {
            meter.advance(unreportedBytes.getAndSet(0));
        }
    }

    /** The start of the text, long enough to hold one row of any permitted size. */
    String sample() throws IOException {
        var sample = new StringBuilder();
        char[] piece = new char[SAMPLE_PIECE];
        while (sample.length() < DataLimits.MAX_ROW_CHARS) {
            int count = read(piece, 0, Math.min(piece.length, DataLimits.MAX_ROW_CHARS - sample.length()));
            if (count < 0) {
                break;
            }
            sample.append(piece, 0, count);
        }
        return sample.toString();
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
        int given = 0;
        while (given == 0 && length > 0) {
            int count = decoded.read(target, offset, length);
            if (count < 0) {
                return -1;
            }
            given = normalize(target, offset, count);
        }
        total += given;
        showProgress();
        return given;
    }

    private int normalize(char[] text, int offset, int count) {
        int end = offset;
        for (int i = offset; i < offset + count; i++) {
            int ordinary = countOrdinary(text, i, offset + count);
            if (ordinary > 0) {
                if (end < i) {
                    System.arraycopy(text, i, text, end, ordinary);
                }
                end += ordinary;
                previous = text[end - 1];
                i += ordinary - 1;
                continue;
            }
            char c = text[i];
            if (c == 0 || (c == UNDECODABLE && !Character.isHighSurrogate(previous))) {
                c = replacement(c);
            }
            boolean byteOrderMark = c == '\uFEFF' && (previous == 0 || (previous == '\n' && kept == Kept.NOTHING));
            boolean keepsEnds = kept == Kept.MARKS_AND_LINE_ENDS;
            if (c == '\r' || (c == '\n' && previous != '\r')) {
                text[end++] = keepsEnds ? c : '\n';
                line++;
            } else if ((c != '\n' || keepsEnds) && !byteOrderMark) {
                text[end++] = c;
            }
            previous = c;
        }
        return end - offset;
    }

    /** The length of the run of characters from {@code start} on that are kept whatever surrounds them. */
    private static int countOrdinary(char[] text, int start, int end) {
        for (int i = start; i < end; i++) {
            if (text[i] <= '\r' || text[i] >= UNDECODABLE) {
                return i - start;
            }
        }
        return end - start;
    }

    /** Throws, unless no row may stop the reader. */
    private char replacement(char invalid) {
        String problem = name + ", line " + line + ": "
                + (invalid == 0 ? "the text contains a NUL byte" : "the encoding is not valid " + charset);
        String remedy = "name its encoding with --encoding, or save the file as UTF-8 text (in Excel: CSV UTF-8)";
        if (!file.options().rowByRow()) {
            throw DataException.malformed(problem, remedy);
        }
        if (!warned) {
            warned = true;
            file.warn(problem + "; such characters are replaced; " + remedy);
        }
        return '\uFFFD';
    }

    @Override
    public void close() throws IOException {
        try (meter) {
            decoded.close();
        }
    }
}
