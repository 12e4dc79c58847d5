package computer.autonet.ml.data;

import computer.autonet.ml.data.DataException.Reason;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How to open a data file.
 *
 * @param encoding the character set of text without a byte order mark
 * @param sheet the name or number of a workbook's sheet
 * @param maxBytes the limit on the file's size once unpacked
 * @param revision an earlier one reads the file for a model or a run of that release
 * @param rowByRow whether no row may affect how another is read, as differential privacy requires (FEDL-12)
 * @param guessed whether an earlier release chose {@code encoding} by itself, and so left it out of the preprocessing
 * @param use what the rows are read for
 */
public record FileOptions(
        Optional<String> encoding,
        Optional<String> sheet,
        long maxBytes,
        ReaderRevision revision,
        boolean rowByRow,
        boolean guessed,
        Use use) {
    /** What a file's rows are read for. */
    public enum Use {
        /** Training or testing, to which an empty row adds nothing. */
        EXAMPLES,
        /** Each row gets a result at its own position, so an empty one is kept (BATCH-18). */
        INPUTS,
        /** Inputs whose results point into their text. Cells and lines keep every character. */
        VERBATIM_INPUTS
    }

    public static final FileOptions DEFAULTS = of(Optional.empty(), Optional.empty());

    public FileOptions {
        encoding = encoding.map(FileOptions::canonicalName);
    }

    public FileOptions(Optional<String> encoding, Optional<String> sheet, long maxBytes, ReaderRevision revision) {
        this(encoding, sheet, maxBytes, revision, false, false, Use.EXAMPLES);
    }

    public FileOptions asRowByRow() {
        return new FileOptions(encoding, sheet, maxBytes, revision, true, guessed, use);
    }

    public FileOptions usedFor(Use other) {
        return new FileOptions(encoding, sheet, maxBytes, revision, rowByRow, guessed, other);
    }

    public boolean keepsEmptyRows() {
        return use != Use.EXAMPLES;
    }

    public boolean verbatim() {
        return use == Use.VERBATIM_INPUTS;
    }

    public static FileOptions of(Optional<String> encoding, Optional<String> sheet) {
        return new FileOptions(encoding, sheet, DataLimits.MAX_BYTES, ReaderRevision.SIXTH);
    }

    /** With another size limit, such as a server's for a request. */
    public FileOptions limitedTo(long bytes) {
        return new FileOptions(encoding, sheet, bytes, revision, rowByRow, guessed, use);
    }

    /** With the earlier of its own revision and this one. */
    public FileOptions atMost(ReaderRevision latest) {
        return revision.compareTo(latest) <= 0
                ? this
                : new FileOptions(encoding, sheet, maxBytes, latest, rowByRow, guessed, use);
    }

    /** The options with which an earlier release may have read the same file. Without {@code --encoding}, it guessed Windows-1252. */
    public List<FileOptions> earlier(ReaderRevision latest) {
        FileOptions named = atMost(latest);
        return encoding.equals(Optional.of("windows-1252"))
                ? List.of(named, new FileOptions(encoding, sheet, maxBytes, named.revision, rowByRow, true, use))
                : List.of(named);
    }

    /** Whether it resumes a training of the first revision. */
    public boolean legacy() {
        return revision == ReaderRevision.FIRST;
    }

    /** Also accepts the names that Python and Windows use. */
    private static String canonicalName(String encoding) {
        String name = encoding.strip().toLowerCase(Locale.ROOT);
        try {
            return Charset.forName(
                            switch (name.replaceAll("[-_ ]", "")) {
                                case "utf8", "utf8sig" -> "UTF-8";
                                case "utf16le" -> "UTF-16LE";
                                case "utf16be" -> "UTF-16BE";
                                case "latin1" -> "ISO-8859-1";
                                case "ansi" -> "windows-1252";
                                case "cp932" -> "windows-31j";
                                case "cp949" -> "x-windows-949";
                                case "macroman" -> "MacRoman";
                                default -> name;
                            })
                    .name();
        } catch (IllegalArgumentException e) {
            throw new DataException(
                    Reason.OPTIONS_INVALID,
                    "--encoding " + encoding + " is not a known encoding",
                    "give a name such as utf-8, windows-1252, windows-1251 or shift_jis",
                    e);
        }
    }
}
