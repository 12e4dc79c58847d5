package computer.autonet.ml.data;

import computer.autonet.port.file.FileFormat;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.TextEncoding;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A file that readers can open any number of times, with the user's options and a sink for notes about it. Compression
 * and format are detected here, from the content and never from the name (DATA-07).
 */
public final class DataFile {
    /** Ordinary text unpacks to less than this multiple of its size. */
    private static final int SUSPECT_EXPANSION = 100;

    private final Path path;
    private final String name;
    private final FileOptions options;
    private final Consumer<String> notes;
    private final Set<String> noted = new HashSet<>();
    private final Optional<String> listColumn;
    private @Nullable Charset charset;
    private volatile boolean withinLimits;

    /** Messages call the file {@code name}. */
    public DataFile(Path path, String name, FileOptions options, Consumer<String> notes) {
        this(path, name, options, notes, Optional.empty());
    }

    private DataFile(Path path, String name, FileOptions options, Consumer<String> notes, Optional<String> listColumn) {
        this.listColumn = listColumn;
        this.path = path;
        this.name = name;
        this.options = options;
        this.notes = notes;
    }

    /** With the default options, and without notes. */
    public static DataFile of(Path path) {
        return new DataFile(path, ScratchFolder.nameOf(path), FileOptions.DEFAULTS, note -> {});
    }

    public Path path() {
        return path;
    }

    public String name() {
        return name;
    }

    public FileOptions options() {
        return options;
    }

    /** The field whose lists are read as one cell of JSON, instead of a column for each item. */
    public Optional<String> listColumn() {
        return listColumn;
    }

    public DataFile withListColumn(Optional<String> column) {
        return new DataFile(path, name, options, notes, column);
    }

    public DataFile usedFor(FileOptions.Use use) {
        return new DataFile(path, name, options.usedFor(use), notes, listColumn);
    }

    /** The sink for notes, which may be {@link BadRows}. */
    public Consumer<String> notes() {
        return notes;
    }

    /** Reports a note once, however many passes over the file find it. */
    public void note(String text) {
        if (noted.add(text)) {
            notes.accept("note: " + text);
        }
    }

    /** Like {@link #note}, for a warning. */
    public void warn(String text) {
        if (noted.add(text)) {
            notes.accept("warning: " + text);
        }
    }

    /** The decompressed content. */
    public InputStream open() throws IOException {
        return Decompressor.open(this, Files.newInputStream(path));
    }

    /**
     * The same; {@code stored} is told how many bytes each read takes from the file. Unpacking is far quicker than parsing, so a file that
     * begins to expand unusually is measured whole at once, and refused before its rows are parsed up to the limit.
     */
    public InputStream open(LongConsumer stored) throws IOException {
        var taken = new AtomicLong();
        InputStream content = Decompressor.open(this, new ProxyInputStream(Files.newInputStream(path)) {
            @Override
            protected void afterRead(int count) {
                taken.addAndGet(Math.max(0, count));
                stored.accept(Math.max(0, count));
            }
        });
        return new ProxyInputStream(content) {
            private long unpacked;

            @Override
            protected void afterRead(int count) throws IOException {
                unpacked += Math.max(0, count);
                if (!withinLimits && unpacked > SUSPECT_EXPANSION * taken.get()) {
                    requireWithinLimits();
                }
            }
        };
    }

    private void requireWithinLimits() throws IOException {
        try (InputStream whole = open()) {
            whole.transferTo(OutputStream.nullOutputStream());
        }
        withinLimits = true;
    }

    /** Starts a meter for one pass over the file's stored bytes. */
    public ProgressMeter meter() throws IOException {
        return ProgressMeter.start("reading " + name, Files.size(path), ProgressMeter.BYTES);
    }

    /** The first bytes of the decompressed content. */
    public byte[] head() {
        try (InputStream in = open()) {
            return in.readNBytes(FileFormat.HEAD_BYTES);
        } catch (IOException e) {
            throw DataException.unreadable(name, e);
        }
    }

    /** The format of the decompressed content; empty for plain text. */
    public Optional<FileFormat> format() {
        return isFolder() ? Optional.empty() : FileFormat.of(head());
    }

    /** A table can be a folder of parts. */
    public boolean isFolder() {
        return Files.isDirectory(path);
    }

    public boolean is(FileFormat format) {
        return format().equals(Optional.of(format));
    }

    /** False for workbooks, Parquet files and folders, which only a table reader can open. */
    public boolean isText() {
        return !isFolder() && !is(FileFormat.ZIP) && !is(FileFormat.PARQUET);
    }

    /** The encoding of a text file; refuses any other file. */
    public Charset charset() throws IOException {
        if (charset == null) {
            budget().spend(Files.size(path));
            format().filter(format -> !format.isText()).ifPresent(format -> {
                throw DataException.malformed(
                        name + " is " + format.description(),
                        "give a table in CSV, TSV, JSON Lines, xlsx or Parquet, or a folder or zip of images");
            });
            charset = TextEncoding.of(head(), ignoresGivenEncoding() ? Optional.empty() : options.encoding());
        }
        return charset;
    }

    /** Readers before the sixth took UTF-8 with accents as such under any {@code --encoding}, and their records repeat that. */
    private boolean ignoresGivenEncoding() throws IOException {
        if (options.encoding().isEmpty()
                || options.rowByRow()
                || options.revision().has(ReaderFeature.STRICT_ENCODING)) {
            return false;
        }
        try (var text = new BufferedReader(new InputStreamReader(open(), StandardCharsets.UTF_8.newDecoder()))) {
            boolean accents = false;
            for (int next = text.read(); next >= 0; next = text.read()) {
                accents |= next > 0x7F;
            }
            return accents;
        } catch (CharacterCodingException other) {
            return false;
        }
    }

    /** A new count of unpacked bytes. The limit grows with the file, so that a decompression bomb is refused early. */
    public SizeBudget budget() throws IOException {
        long expanded = Math.max(DataLimits.ALWAYS_UNPACKED_BYTES, Files.size(path) * DataLimits.MAX_EXPANSION);
        return expanded < options.maxBytes() && !options.legacy()
                ? SizeBudget.of(
                        name,
                        expanded,
                        "bytes once unpacked, over " + DataLimits.MAX_EXPANSION + " times its size",
                        "if you trust it, unpack it or save it as CSV")
                : absoluteBudget();
    }

    /** A new count of bytes whose limit does not depend on the file's size. */
    public SizeBudget absoluteBudget() {
        return SizeBudget.of(name, options.maxBytes(), "bytes of data", "use a sample of it");
    }

    /** A file or folder that was unpacked from this one. */
    public DataFile unpacked(Path content) {
        return at(content, ScratchFolder.nameOf(content));
    }

    /** Another file with the same options and sink. */
    public DataFile at(Path other, String otherName) {
        return new DataFile(other, otherName, options, notes, listColumn);
    }
}
