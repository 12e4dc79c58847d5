package computer.autonet.service.output;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The format of a result file, which its name decides (BATCH-10). */
public enum ResultFormat {
    CSV,
    JSON_LINES,
    PARQUET,
    NPY;

    /** Endings that promise a format or a compression which is not written. */
    private static final Set<String> OTHER_FORMATS =
            Set.of(("gz zst bz2 xz lz4 zip tar tgz npz arrow feather ipc pq parq orc avro lance h5 hdf5 pkl pickle pt"
                            + " safetensors bin fvecs db sqlite duckdb xlsx xls ods tsv tab xml html yaml yml")
                    .split(" ", -1));

    public static ResultFormat of(Path out) {
        return switch (ending(out)) {
            case "jsonl", "ndjson" -> JSON_LINES;
            case "parquet" -> PARQUET;
            case "npy" -> NPY;
            default -> CSV;
        };
    }

    private static String ending(Path out) {
        String name = String.valueOf(out.getFileName()).toLowerCase(Locale.ROOT);
        return name.contains(".") ? name.substring(name.lastIndexOf('.') + 1) : "";
    }

    /** Before any work: returns the format for a table, and warns if the name promises another. One that cannot hold it becomes CSV. */
    public static ResultFormat check(
            Path out, List<ResultColumn> answer, boolean keepsColumns, Consumer<String> progress) {
        String gets = "warning: " + out + " gets plain CSV, ";
        if (of(out) == NPY && answer.stream().noneMatch(ResultColumn::array)) {
            progress.accept(gets + "because an array holds only vectors, scores or probabilities; give --out a name"
                    + " that ends in .parquet, .jsonl or .csv, or for classes add --probabilities");
            return CSV;
        }
        if (of(out) == NPY && keepsColumns) {
            progress.accept(gets + "because an array cannot hold the columns of --keep; give --out a name that ends"
                    + " in .parquet or .jsonl, or leave out --keep, since the array has the input's order");
            return CSV;
        }
        otherEnding(out, "json")
                .ifPresent(ending -> progress.accept(gets + "although its name ends in ." + ending
                        + "; for another format, give --out a name that ends in .parquet, .npy or .jsonl"));
        return of(out);
    }

    /** Warns of a misleading name for results that are always JSON Lines, such as {@code the results of batch lines}. */
    public static void checkJsonLines(Path out, String results, Consumer<String> progress) {
        if (of(out) == PARQUET || of(out) == NPY || otherEnding(out, "csv").isPresent()) {
            progress.accept("warning: " + out + " gets plain JSON Lines, although its name ends in ." + ending(out)
                    + "; for " + results + ", give --out a name that ends in .jsonl");
        }
    }

    private static Optional<String> otherEnding(Path out, String also) {
        return Optional.of(ending(out)).filter(ending -> ending.equals(also) || OTHER_FORMATS.contains(ending));
    }
}
