package computer.autonet.ml.data.dataset;

import computer.autonet.api.ParsedFlags;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.port.training.EncodedExamples;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A preprocessing that was inferred from a table with the label {@code y}, and the notes about the latest file. */
public final class ColumnFixture {
    final List<String> notes = new ArrayList<>();
    final List<String> truths = new ArrayList<>();
    public final String description;
    final EncodedExamples examples;
    public Preprocessing model;
    private final Path file;

    ColumnFixture(Path folder, String table, String... flags) throws IOException {
        this(folder, SampleFiles.utf8(table), ReaderRevision.THIRD, flags);
    }

    public ColumnFixture(Path folder, byte[] table, ReaderRevision revision, String... flags) throws IOException {
        file = Files.write(folder.resolve("t"), table);
        try (var importer = new DataImporter(
                options(Stream.concat(Stream.of("--label=y"), Stream.of(flags)).toArray(String[]::new))
                        .atMost(revision),
                notes::add)) {
            DataAnalysis analysis = importer.analyze(file, () -> folder);
            model = analysis.preprocessing();
            description = String.join("\n", analysis.description()).replaceAll(" +", " ");
            examples = importer.whole(analysis);
        }
    }

    private static ReadOptions options(String... flags) {
        return ParsedFlags.of(flags).reading();
    }

    public static String table(String header, int count, IntFunction<String> row) {
        return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n", header + "\n", "\n"));
    }

    public NumericColumn firstNumeric() {
        return ((TableInput) model.input()).numeric().get(0);
    }

    String notes() {
        return String.join("\n", notes);
    }

    /** Each row's numeric inputs, followed by its category codes. */
    public List<List<Float>> read(String table, String... flags) throws IOException {
        return read(SampleFiles.utf8(table), flags);
    }

    List<List<Float>> read(byte[] table, String... flags) throws IOException {
        notes.clear();
        truths.clear();
        int numbers = ((TableInput) model.input()).schema().numeric();
        List<List<Float>> rows = new ArrayList<>();
        ReadOptions options = options(flags);
        TableSource source = TableSource.open(
                options.file(Files.write(file, table), notes::add),
                Map.of(Preprocessing.FILE, model.toBytes()),
                options,
                SourceOpener.Purpose.PREDICTION,
                notes::add,
                opened -> {});
        source.checkInputs();
        source.forEach(example -> {
            ByteBuffer record = ByteBuffer.wrap(example.toRecord(0)).position(Float.BYTES);
            List<Float> row = new ArrayList<>();
            while (record.hasRemaining()) {
                row.add(row.size() < numbers ? record.getFloat() : (float) record.getInt());
            }
            rows.add(row);
            truths.add(example.label);
        });
        return rows;
    }

    /** The first row's first number, as the model sees it. */
    double value(String table, String... flags) throws IOException {
        return read(table, flags).get(0).get(0) * firstNumeric().scale()
                + firstNumeric().mean();
    }
}
