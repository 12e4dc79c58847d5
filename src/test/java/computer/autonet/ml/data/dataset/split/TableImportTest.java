package computer.autonet.ml.data.dataset.split;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataSummary;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.PredictionInputs;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class TableImportTest {
    private static final Path PENGUINS = Path.of("examples/penguins.csv");

    @TempDir
    Path temp;

    /** Everything that reaches the network, except for the conventions. */
    public static List<BlobId> fingerprint(Path path, ReadOptions options, long seed) {
        try (var importer = new DataImporter(options, line -> {})) {
            DataAnalysis analysis = importer.analyze(path, () -> path);
            ImportedData data = importer.split(analysis, Optional.empty(), seed, 3);
            List<BlobId> ids = new ArrayList<>(List.of(
                    BlobId.of(new Preprocessing(
                                    analysis.preprocessing().input(),
                                    analysis.preprocessing().target())
                            .toBytes()),
                    data.validation().id()));
            data.shards().forEach(shard -> ids.add(shard.id()));
            return ids;
        }
    }

    private List<BlobId> penguins(byte[] content) throws IOException {
        return fingerprint(Files.write(temp.resolve("any name"), content), ReadOptions.labelled("species"), 1);
    }

    private Path file(String content) throws IOException {
        return Files.writeString(temp.resolve("t.csv"), content);
    }

    private Preprocessing infer(String content, ReadOptions options) throws IOException {
        try (var importer = new DataImporter(options, line -> {})) {
            return importer.analyze(file(content), () -> temp).preprocessing();
        }
    }

    private AbstractStringAssert<?> refusal(String content) throws IOException {
        return refusal(file(content));
    }

    private static AbstractStringAssert<?> refusal(Path file) {
        return assertThatThrownBy(() -> fingerprint(file, ReadOptions.labelled("y"), 1))
                .isInstanceOf(DataException.class)
                .message();
    }

    private static String rows(int count, IntFunction<String> row) {
        return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n", "", "\n"));
    }

    private static byte[] gzip(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void data07FilesAsPeopleSaveThemGiveTheSameExamples() throws IOException {
        String clean = Files.readString(PENGUINS);
        List<String> lines = clean.lines().toList();
        String header = lines.get(0);
        List<BlobId> expected = penguins(Files.readAllBytes(PENGUINS));
        String german = clean.replace(',', ';').replace('.', ',');
        for (String form : List.of(
                clean.replace(',', '\t'),
                clean.replace(',', '|'),
                german,
                "sep=;\n" + german.replaceAll(";([3-6])(\\d{3});", ";$1.$2;"),
                clean.replaceAll(",([3-6])(\\d{3}),", ",\"$1,$2\","),
                "\uFEFF" + clean.replace("\n", "\r\n"),
                clean.replace("\n", "\r"),
                clean.replaceAll("[^,\n]+", " \"$0\""),
                clean.replace("\n", "\n\n,,,,,,,\n"),
                clean.replace("\n", ",\n"),
                "Penguins, by species\n\n" + clean,
                "Species,,,,,,,\nExported,2024,,,,,,\n" + clean,
                clean.replace("NA", "?"),
                clean.replace("NA", ""),
                clean.replace(",2007", ",2.007e3").replace(",2008", ",2008.0"),
                clean.replace(header, header.toUpperCase(Locale.ROOT).replace('_', ' ')),
                clean.replaceAll("(?m)^([^,]*,[^,]*,[^,]*),(.*)$", "$2,$1"),
                rows(lines.size(), i -> (i == 0 ? "" : i) + "," + lines.get(i)),
                rows(lines.size(), i -> lines.get((lines.size() - i) % lines.size())),
                rows(lines.size() - 1, i -> json(header, lines.get(i + 1))))) {
            assertThat(penguins(form.getBytes(StandardCharsets.UTF_8)))
                    .as(form.substring(0, 200))
                    .isEqualTo(expected);
        }
        for (byte[] form : List.of(
                gzip(clean),
                clean.getBytes(StandardCharsets.UTF_16),
                ("\uFEFF" + clean).getBytes(StandardCharsets.UTF_16LE))) {
            assertThat(penguins(form)).isEqualTo(expected);
        }
    }

    private static String json(String header, String row) {
        String[] names = header.split(",", -1);
        String[] cells = row.split(",", -1);
        return IntStream.range(0, names.length)
                .filter(i -> !cells[i].equals("NA"))
                .mapToObj(i -> '"' + names[i] + "\": " + cells[i].replaceAll("[A-Za-z]+", "\"$0\""))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    @Test
    void data08NumbersAreStandardizedAndUnknownCategoriesCountAsMissing() throws IOException {
        Preprocessing learned = infer(
                "id,X,colour,same,y\n" + "1,1,red,k,b\n2,5,blue,k,a\n3,NA,red,k,a\n4,99,pink,k,\n".repeat(5),
                ReadOptions.labelled("y"));
        assertThat(learned.input().columns()).containsExactly("x", "colour");
        assertThat(((TableInput) learned.input()).numeric())
                .containsExactly(new NumericColumn("x", 3, 2, true, null, null));
        assertThat(learned.labels()).containsExactly("a", "b");

        List<InputBatch> batches = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        PredictionInputs.read(
                file("colour,x\nred,7\n\ngreen,\n"),
                ReadOptions.DEFAULTS,
                Map.of(Preprocessing.FILE, learned.toBytes()),
                notes::add,
                batches::add);
        EncodedExamples expected = EncodedExamples.builder(learned.schema())
                .addFeatures(new float[] {2, 0}, new int[] {1}, 0)
                .addFeatures(new float[] {0, 1}, new int[] {2}, 0)
                .build();
        assertThat(batches)
                .containsExactly(
                        new InputBatch(expected, List.of("2", "4"), List.of("", ""), List.of(Map.of(), Map.of())));
        assertThat(notes).anyMatch(note -> note.contains("line 4") && note.contains("'green'"));
    }

    @Test
    void data08AFewWholeNumbersAreClassesAndOtherNumbersAreRegressed() throws IOException {
        ReadOptions options = ReadOptions.labelled("y");
        assertThat(infer("x,y\n" + rows(60, i -> i + "," + (9 + i % 2) + (i < 9 ? ".0" : "")), options)
                        .labels())
                .containsExactly("9", "10");
        assertThat(infer("x,y\n" + rows(60, i -> i + "," + i % 21), options).task())
                .isEqualTo(LearningTask.REGRESSION);
        assertThat(infer("x,y\n" + rows(60, i -> i + "," + i % 2 + ".5"), options)
                        .schema()
                        .target())
                .isEqualTo(new ExampleSchema.Regression(1, 0.5));
    }

    @Test
    void wrongInputIsRefusedWithItsPosition() throws IOException {
        String table = "x,y\n" + rows(20, i -> i + ".5," + (i % 2 == 0 ? "cat" : "dog"));
        refusal(table + "1,\"two\nlines\"\n\n1,cat,3\n").contains("t.csv, line 25, column 3", "3 cells");
        refusal(table + "1\n").contains("line 22, column 2", "1 cell,");
        refusal(table + "1,\"cat\n2,dog\n").contains("line 22", "not closed");
        refusal(table + "12 kg,cat\n").contains("line 22, column 1 ('x'): '12 kg' is not a finite number");
        refusal("y,x\n" + rows(20, i -> "c" + i % 2 + "," + i) + "Total,170\n")
                .contains("line 22", "looks like a total");
        refusal(table.substring(4)).contains("add a line of column names");
        refusal(table + "1e99,cat\n").contains("line 22", "'1e99'");
        refusal(table + "\"1,5\",cat\n").contains("line 22", "decimal point");
        refusal(table + "1,Cat\n").contains("line 22, column 2", "another spelling of 'cat'");
        refusal(table.replace("x,y", "x,kind")).startsWith("COLUMN_UNKNOWN").contains("'x', 'kind'");
        refusal(table.replace("x,y", "y,y")).contains("line 1, column 2", "same name");
        refusal(table.replace("dog", "cat")).contains("column 2 ('y') has a single class, 'cat'");
        refusal("x,y\n1,a\n2,b\n").contains("2 labelled examples");
        refusal("x,y\n").contains("no data rows");
        refusal("{\"x\":1,\"y\":2}\n{\"x\":1,,}\n").contains("line 2, column 8", "invalid JSON");
        refusal("{\"x\":1,\"y\":2,\"x\":3}").contains("'x' occurs twice");
        refusal("x,y\n" + rows(30, i -> "sentence " + i + "," + i % 2)).contains("--text");
        refusal(Files.write(temp.resolve("cut.gz"), Arrays.copyOf(gzip(table), 40)))
                .contains("truncated");
        refusal(temp.resolve("absent")).startsWith("DATASET_NOT_FOUND");
    }

    @Test
    void quotesInTabSeparatedFilesAreLiteralOnlyIfTheyCannotBeQuoting() throws IOException {
        ReadOptions options = ReadOptions.labelled("y");
        assertThat(infer("x\ty\n1\t\"a\" b\n2\tc\n", options).labels()).containsExactly("\"a\" b", "c");
        String longRows = rows(4, i -> i + "\t\"c" + i % 2 + "\"\t\"" + "z".repeat(400_000) + '"');
        assertThat(infer("x\ty\tnote\n" + longRows, options).labels()).containsExactly("c0", "c1");
    }

    @Test
    void inspectionExplainsWhyATableCannotBeTrainedOn() throws IOException {
        List<String> notes = new ArrayList<>();
        try (var importer = new DataImporter(ReadOptions.labelled("y"), notes::add)) {
            DataSummary summary = importer.inspect(file("Title\nx;y\n1;a\n1;b\n2;\n"));
            assertThat(summary.lines())
                    .containsExactly(
                            "2 rows (semicolon-separated, header in line 2); 1 more without a label left out (line 5); 1 row above the header left out (line 1)",
                            "  y  label        2 classes: 'a', 'b'",
                            "  x  ignored      the same value in every row");
        }
        assertThat(notes).anyMatch(note -> note.contains("train will refuse"));
    }

    @Test
    void anAmbiguousCommaNeedsTheDecimalOption() throws IOException {
        String table = "x;y\n1,250;a\n1,750;b\n";
        refusal(table).contains("line 2, column 1", "--decimal");
        for (DecimalMark mark : DecimalMark.values()) {
            var input = (TableInput) infer(table, ReadOptions.of(Optional.of("y"), Optional.empty(), Optional.of(mark)))
                    .input();
            assertThat(input.numeric().get(0).mean()).isEqualTo(mark == DecimalMark.COMMA ? 1.5 : 1500);
        }
    }

    @Test
    void data06InputBeyondALimitIsRefused() throws IOException {
        refusal(rows(4_200, i -> "c" + i).replace('\n', ',') + "y\n").contains("4,200 columns");
        refusal(Files.write(temp.resolve("long.gz"), gzip("x,y\n1,a\n2,\"" + "z".repeat(2 << 20))))
                .contains("line 3", "1,048,576 characters");
        refusal("x,y\n" + rows(1_001, i -> i + ",c" + i)).contains("1,000 classes");
        try (var sparse = new RandomAccessFile(temp.resolve("huge").toFile(), "rw")) {
            sparse.setLength(DataLimits.MAX_BYTES + 1);
        }
        refusal(temp.resolve("huge")).startsWith("DATASET_TOO_LARGE");
    }

    @Test
    void data10EveryExampleIsInExactlyOneSetAndTheSeedChoosesWhich() {
        ReadOptions options = ReadOptions.labelled("species");
        try (var importer = new DataImporter(options, line -> {})) {
            DataAnalysis analysis = importer.analyze(PENGUINS, () -> temp);
            ImportedData data = importer.split(analysis, Optional.empty(), 1, 5);
            assertThat(data.shards()).extracting(EncodedExamples::count).containsExactly(56, 55, 55, 55, 55);
            assertThat(Stream.concat(data.shards().stream(), Stream.of(data.validation()))
                            .flatMap(EncodedExamples::leaves)
                            .sorted())
                    .containsExactlyElementsOf(
                            importer.whole(analysis).leaves().sorted().toList());
        }
        assertThat(fingerprint(PENGUINS, options, 1).subList(1, 5))
                .doesNotContainAnyElementsOf(fingerprint(PENGUINS, options, 2));
    }

    @Test
    void data10TheShuffleScattersDuplicatesAndDoesNotDependOnMemory() {
        List<List<Byte>> orders = new ArrayList<>();
        for (int memory : List.of(2_000, 1 << 20)) {
            try (var scratch = ScratchFolder.in(temp)) {
                var shuffle = new SeededShuffle(scratch, 7, memory);
                IntStream.range(0, 1_000).forEach(i -> shuffle.add(new byte[] {(byte) (i / 500)}));
                List<Byte> order = new ArrayList<>();
                shuffle.drain(record -> order.add(record[0]));
                orders.add(order);
            }
        }
        assertThat(orders.get(0)).hasSize(1_000).isEqualTo(orders.get(1));
        assertThat(Collections.frequency(orders.get(0).subList(0, 200), (byte) 1))
                .isBetween(80, 120);
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void dataForAnExistingModelMayLackClassesButNotAddAny() throws IOException {
        var files = Map.of(
                Preprocessing.FILE,
                infer("x,y\n1,a\n2,b\n", ReadOptions.labelled("y")).toBytes());
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, line -> {})) {
            assertThat(importer.whole(importer.analyze(file("y,extra,x\nb,0,2\n"), files))
                            .label(0))
                    .isEqualTo(1);
            assertThatThrownBy(() -> importer.whole(importer.analyze(file("x,y\n1,c\n"), files)))
                    .hasMessageContainingAll("DATA_MISMATCH", "line 2, column 2", "no class 'c'");
            assertThatThrownBy(() -> importer.analyze(file("z,y\n1,a\n"), files))
                    .hasMessageContaining("no column 'x'");
        }
        for (String json : List.of("", "null", "{}", "{\"input\":null,\"target\":null}")) {
            assertThatThrownBy(
                            () -> Preprocessing.from(Map.of(Preprocessing.FILE, json.getBytes(StandardCharsets.UTF_8))))
                    .hasMessageStartingWith("MODEL_MALFORMED");
        }
    }
}
