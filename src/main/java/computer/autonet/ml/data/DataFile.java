package computer.autonet.ml.data;

import computer.autonet.port.file.FileFormat;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** A file that readers can open any number of times, with the user's options and a sink for notes about it. */
public final class DataFile {
    private final Path path;
    private final String name;
    private final FileOptions options;
    private final Consumer<String> notes;
    private final Set<String> noted = new HashSet<>();

    /** Messages call the file {@code name}. */
    public DataFile(Path path, String name, FileOptions options, Consumer<String> notes) {
        this.path = path;
        this.name = name;
        this.options = options;
        this.notes = notes;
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

    /** Reports a note once, however many passes over the file find it. */
    public void note(String text) {
        if (noted.add(text)) {
            notes.accept("note: " + text);
        }
    }

    /** False for workbooks and Parquet files, which only a table reader can open. */
    public boolean isText() {
        return FileFormat.of(path)
                .filter(format -> format == FileFormat.ZIP || format == FileFormat.PARQUET)
                .isEmpty();
    }
}
