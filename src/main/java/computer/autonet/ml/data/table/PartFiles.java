package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.PathNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds the files of a table that Spark, Hive, Dask, DuckDB or Arrow wrote as a folder. */
public final class PartFiles {
    private static final int MAX_PARTS = 10_000;
    private static final Pattern TABLE = Pattern.compile(
            "(?i)(.*\\.(parquet|pq|[ct]sv|jsonl?|ndjson|xlsx|part)|part-[-\\w]+)(\\.(gz|zstd?|bz2|xz))?");
    private static final Pattern AUXILIARY = Pattern.compile("(?i)[._][^=]*|(readme|licen[cs]e)(\\.\\w+)?");
    private static final Pattern NUMBERING = Pattern.compile("\\p{XDigit}{8}[-\\p{XDigit}]{8,}|\\d+");

    /** Beside these folders lie deleted or unfinished parts. */
    private static final List<String> LOGS = List.of("_delta_log", ".hoodie", "_temporary");

    private PartFiles() {}

    /** Whether it is a folder with tables and nothing else. The first image ends the search. */
    public static boolean holdsTables(Path folder) {
        return Files.isDirectory(folder)
                && inFiles(folder, files -> files.findAny().isPresent())
                && inFiles(
                        folder,
                        files -> files.allMatch(file ->
                                TABLE.matcher(file.getFileName().toString()).matches()
                                        || FileFormat.of(file).equals(Optional.of(FileFormat.PARQUET))));
    }

    /** Whether the tables are the parts of one, so that train.csv is never joined with test.csv. */
    public static boolean areOneTable(Path folder) {
        return inFiles(
                folder,
                files -> files.map(file -> NUMBERING
                                        .matcher(PathNames.portable(folder.relativize(file))
                                                .replaceAll("=[^/\\\\]*", "="))
                                        .replaceAll(""))
                                .distinct()
                                .limit(2)
                                .count()
                        == 1);
    }

    /** Whether a path within a folder is a README, a licence or hidden, and so no part of a table. */
    public static boolean isAuxiliary(Path relative) {
        return StreamSupport.stream(relative.spliterator(), false)
                .anyMatch(name -> AUXILIARY.matcher(name.toString()).matches());
    }

    private static <T> T inFiles(Path folder, Function<Stream<Path>, T> query) {
        try (Stream<Path> walk = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return query.apply(walk.filter(file -> !Files.isDirectory(file))
                    .filter(file -> !isAuxiliary(folder.relativize(file))));
        } catch (IOException e) {
            throw DataException.unreadable(folder.toString(), e);
        } catch (UncheckedIOException e) {
            throw DataException.unreadable(folder.toString(), Objects.requireNonNull(e.getCause()));
        }
    }

    /** The parts that are not empty, with part 2 before part 10. */
    static List<DataFile> of(DataFile folder) {
        Path root = folder.path();
        for (String log : LOGS) {
            if (Files.exists(root.resolve(log))) {
                throw DataException.malformed(
                        folder.name() + " has " + log + ", so its part files may be outdated or incomplete",
                        "write the table to a new folder as plain Parquet");
            }
        }
        List<String> names = inFiles(
                root,
                files -> files.limit(MAX_PARTS + 1L)
                        .map(file -> PathNames.portable(root.relativize(file)))
                        .sorted(Comparator.comparing(PartFiles::padded).thenComparing(Comparator.naturalOrder()))
                        .toList());
        if (names.size() > MAX_PARTS) {
            throw DataLimits.exceeded(folder.name(), MAX_PARTS, "part files", "write it in fewer parts");
        }
        if (!areOneTable(root)) {
            throw DataException.malformed(
                    folder.name() + " holds several tables: " + Cells.list(names),
                    "name one of them, or a folder with the numbered parts of one");
        }
        SizeBudget bytes = folder.absoluteBudget();
        names.forEach(name -> bytes.spend(root.resolve(name).toFile().length()));
        return names.stream()
                .map(name -> folder.at(root.resolve(name), folder.name() + "/" + name))
                .filter(part -> part.head().length > 0)
                .toList();
    }

    private static String padded(String name) {
        return NUMBERING
                .matcher(name)
                .replaceAll(number -> "0".repeat(Math.max(0, 10 - number.group().length())) + number.group());
    }

    /** The columns that a part's folders give, such as {@code year=2024}. */
    static Map<String, String> partition(DataFile folder, DataFile part) {
        Map<String, String> cells = new LinkedHashMap<>();
        Path relative = folder.path().relativize(part.path());
        for (int i = 0; i < relative.getNameCount() - 1; i++) {
            String[] pair = relative.getName(i).toString().split("=", 2);
            if (pair.length == 2) {
                cells.put(unescape(pair[0]), pair[1].equals("__HIVE_DEFAULT_PARTITION__") ? "" : unescape(pair[1]));
            }
        }
        return cells;
    }

    private static String unescape(String name) {
        return URLDecoder.decode(
                name.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
