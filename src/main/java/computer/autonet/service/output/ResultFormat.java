package computer.autonet.service.output;

import computer.autonet.terminal.CliException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;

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

    /** Before any work: returns the format for a table. Refuses a name that promises another, or whose format cannot hold the table. */
    public static ResultFormat check(Path out, List<ResultColumn> answer, boolean keepsColumns) {
        if (of(out) == NPY && answer.stream().noneMatch(ResultColumn::array)) {
            throw refusal(
                    out,
                    "holds only vectors, scores or the probabilities that --probabilities adds",
                    ".parquet, .jsonl or .csv");
        }
        if (of(out) == NPY && keepsColumns) {
            throw refusal(out, "cannot hold the columns of --keep", ".parquet, .jsonl or .csv");
        }
        if (promisesOther(out, "json")) {
            throw refusal(out, "is not a format of results", ".csv, .parquet, .npy or .jsonl");
        }
        return of(out);
    }

    /** Refuses a format that would lose the rows' warnings. */
    public static void requireWarnings(Path out) {
        if (of(out) == NPY) {
            throw refusal(
                    out,
                    "cannot hold the warnings that some rows have, such as for an empty or a cut text",
                    ".parquet, .jsonl or .csv");
        }
    }

    /** Refuses a format that would lose which passage a row belongs to. */
    public static void requirePassages(Path out) {
        if (of(out) == NPY) {
            throw refusal(out, "cannot hold the places and texts of passages", ".parquet, .jsonl or .csv");
        }
    }

    /** Refuses a misleading name for results that are always JSON Lines, such as {@code the results of batch lines}. */
    public static void checkJsonLines(Path out, String results) {
        if (of(out) == PARQUET || of(out) == NPY || promisesOther(out, "csv")) {
            throw refusal(out, "is not the format of " + results, ".jsonl");
        }
    }

    private static boolean promisesOther(Path out, String also) {
        return ending(out).equals(also) || OTHER_FORMATS.contains(ending(out));
    }

    private static CliException refusal(Path out, String problem, String endings) {
        return CliException.users(
                "OPTIONS_INVALID",
                out + ": ." + ending(out) + " " + problem,
                "give --out a name that ends in " + endings);
    }
}
