package computer.autonet.service.output;

import computer.autonet.terminal.CliException;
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

    /** Before any work: refuses a format that cannot hold the result, and warns of a misleading name. */
    public static void check(Path out, List<ResultColumn> answer, boolean keepsColumns, Consumer<String> progress) {
        if (of(out) == NPY) {
            refuseIf(
                    answer.stream().noneMatch(ResultColumn::array),
                    out + " can hold only numbers, and these results are not vectors, scores or probabilities",
                    "give --out a name that ends in .parquet, .jsonl or .csv; for classes, you can also add --probabilities");
            refuseIf(
                    keepsColumns,
                    out + " can hold only numbers, and not the columns of --keep",
                    "give --out a name that ends in .parquet or .jsonl, or leave out --keep; the array has the input's order");
        }
        otherEnding(out, "json")
                .ifPresent(ending -> progress.accept("warning: " + out + " gets plain CSV, although its name ends in ."
                        + ending + "; for another format, give --out a name that ends in .parquet, .npy or .jsonl"));
    }

    /** The same for results that are always JSON Lines, such as {@code the results of batch lines}. */
    public static void checkJsonLines(Path out, String results, Consumer<String> progress) {
        refuseIf(
                of(out) == PARQUET || of(out) == NPY,
                results + " are JSON Lines, which " + out + " is not",
                "give --out a name that ends in .jsonl");
        otherEnding(out, "csv")
                .ifPresent(ending -> progress.accept("warning: " + out
                        + " gets plain JSON Lines, although its name ends in ." + ending
                        + "; give --out a name that ends in .jsonl"));
    }

    private static Optional<String> otherEnding(Path out, String also) {
        return Optional.of(ending(out)).filter(ending -> ending.equals(also) || OTHER_FORMATS.contains(ending));
    }

    private static void refuseIf(boolean condition, String problem, String remedy) {
        if (condition) {
            throw CliException.users("OPTIONS_INVALID", problem, remedy);
        }
    }
}
