package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.SampleFiles.FIXTURES;
import static computer.autonet.ml.data.dataset.SampleFiles.compress;
import static computer.autonet.ml.data.dataset.SampleFiles.csv;
import static computer.autonet.ml.data.dataset.SampleFiles.jsonLines;
import static computer.autonet.ml.data.dataset.SampleFiles.parquet;
import static computer.autonet.ml.data.dataset.SampleFiles.tar;
import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.ml.data.dataset.SampleFiles.xlsx;
import static computer.autonet.ml.data.dataset.SampleFiles.zip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.NumberRows;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableFormatsTest {
    @TempDir
    Path temp;

    private final List<String> notes = new ArrayList<>();
    private final List<TableRow> rows = new ArrayList<>();

    private List<String> read(byte[] content) throws IOException {
        return read(content, FileOptions.DEFAULTS);
    }

    /** The header and the rows, with bars between cells. */
    private List<String> read(byte[] content, FileOptions options) throws IOException {
        notes.clear();
        rows.clear();
        TableFile table = SampleFiles.read(
                new DataFile(
                        Files.write(Files.createTempDirectory(temp, "").resolve("t"), content),
                        "t",
                        options,
                        notes::add),
                rows::add);
        table.skipped().forEach(skipped -> notes.add(skipped.describe()));
        return Stream.concat(Stream.of(table.columns()), rows.stream().map(TableRow::cells))
                .map(cells -> String.join("|", cells))
                .toList();
    }

    private static byte[] fixture(String name) throws IOException {
        return Files.readAllBytes(FIXTURES.resolve(name));
    }

    @Test
    void parquetOfPandasPolarsAndArrowGivesItsValues() throws IOException {
        List<String> values = List.of(
                "|0.1|1.234|18446744073709551615|Köln|true|2024-02-29|2024-02-29T10:15:30.25|10:15:30.25",
                "|-2.5|-20.500|7|NA|false|1969-12-31|1960-01-02|00:00:00",
                "||||||||");
        for (String name : List.of("polars", "gzip-int96", "lz4-groups", "zstd-v2", "pandas")) {
            List<String> table = read(fixture(name + ".parquet"));
            assertThat(table.get(0)).isEqualTo("n|single|price|unsigned|city|flag|day|moment|clock");
            assertThat(table.stream().skip(1))
                    .as(name)
                    .containsExactlyElementsOf(IntStream.range(0, 300)
                            .mapToObj(i -> i + values.get(i % 3))
                            .toList());
            assertThat(rows.get(1).types().subList(3, 7))
                    .containsExactly(CellType.NUMBER, CellType.STRING, CellType.BOOLEAN, CellType.TIME);
        }
        assertThat(notes.toString()).contains("index of pandas");
    }

    @Test
    void nestedParquetGivesRecordsAndColumns() throws IOException {
        assertThat(read(fixture("nested.parquet")).subList(0, 2))
                .containsExactly(
                        "messages.0.role|messages.0.content|messages.1.role|messages.1.content|grid.0.0|grid.0.1|grid.2.0|grid.2.1|tags.a|utc|half|blob|messages|grid.0|tags",
                        "user|Hi|assistant|Hello|1|2||3|1|1970-01-01T00:00:00Z|1.5||||");
        assertThat(notes.toString()).contains("'blob' has binary values", "1 empty row left out (line 3)");
        List<JsonNode> records = new ArrayList<>();
        TableFile.open(DataFile.of(FIXTURES.resolve("nested.parquet")), List.of())
                .forEachRecord((record, row) -> records.add(record));
        assertThat(records.get(0).at("/messages/1/content").asText()).isEqualTo(" Hello\n");
        assertThat(records.get(1).toString().replace("\"", ""))
                .isEqualTo(
                        "{messages:[{role:user,content:Hi}],grid:[],tags:{},utc:1970-01-01T00:00:01.500Z,half:-0.25,blob:text}");
    }

    @Test
    void aWorkbookGivesItsValuesAndNamesWhatItLeavesOut() throws IOException {
        for (String name : List.of("shared.xlsx", "inline-1904.xlsx")) {
            assertThat(read(fixture(name)))
                    .as(name)
                    .containsExactly(
                            "|city|when|share|sum",
                            "|Köln|2024-02-29|0.125|1",
                            "||2024-03-01T10:15:00||",
                            "|a\n& _x0041_|08:30:00|true|007");
            assertThat(rows).extracting(TableRow::line).containsExactly(4L, 6L, 7L);
            assertThat(rows.get(2).types())
                    .containsExactly(CellType.NULL, CellType.STRING, CellType.TIME, CellType.BOOLEAN, CellType.STRING);
            assertThat(notes.toString())
                    .contains(
                            "not 'Cover'",
                            "missing: E6",
                            "left out: row 4",
                            "1 row above the header",
                            "2 empty rows left out (lines 2, 5)");
        }
        assertThat(read(fixture("uncalculated.xlsx"))).containsExactly("x|twice", "1.5|");
        assertThat(notes.toString()).contains("without a saved result", "B2");
    }

    @Test
    void aSheetIsChosenByNameOrNumber() throws IOException {
        for (String sheet : List.of("cover", "1")) {
            assertThat(read(fixture("shared.xlsx"), FileOptions.of(Optional.empty(), Optional.of(sheet))))
                    .containsExactly("Report", "2024");
        }
        assertThatThrownBy(() -> read(fixture("shared.xlsx"), FileOptions.of(Optional.empty(), Optional.of("3"))))
                .hasMessageContainingAll("OPTIONS_INVALID", "'Cover', 'Data'");
    }

    @Test
    void data07NoEncodingIsGuessed() throws IOException {
        Charset western = Charset.forName("windows-1252");
        byte[] late = ("x,y\n" + ("a".repeat(999) + ",b\n").repeat(1_100) + "ação,€€€\n").getBytes(western);
        assertThatThrownBy(() -> read(late)).hasMessageContainingAll("line 1102", "--encoding");
        assertThat(read(late, FileOptions.of(Optional.of("cp1252"), Optional.empty())))
                .endsWith("ação|€€€");
        for (String unicode : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
            assertThat(read("\uFEFFx,y\nŁódź,a\n".getBytes(Charset.forName(unicode))))
                    .as(unicode)
                    .containsExactly("x|y", "Łódź|a");
        }
        for (String encoding : List.of("windows-1251", "koi8-r", "euc-jp", "utf-16le")) {
            byte[] russian = "x,y\nМосква,да\n".getBytes(Charset.forName(encoding));
            var options = FileOptions.of(Optional.of(encoding), Optional.empty());
            assertThatThrownBy(() -> read(russian)).as(encoding).hasMessageContainingAll(", line ", "--encoding");
            assertThat(read(russian, options)).endsWith("Москва|да");
            assertThat(read(utf8("\uFEFFx,y\nМосква,да\n"), options)).endsWith("Москва|да");
        }
        assertThatThrownBy(() -> read("x,y\nKÃ¶ln,a\nKöln,b\n".getBytes(western)))
                .hasMessageContaining("line 3");
        assertThatThrownBy(() -> FileOptions.of(Optional.of("a b"), Optional.empty()))
                .hasMessageStartingWith("OPTIONS_INVALID");
    }

    @Test
    void aStrayQuoteSwallowsNoRowsInSilence() throws IOException {
        String table = "y\ttext\na\t\"Best\nb\tplain\nc\t27\"\n";
        assertThat(read(utf8(table))).containsExactly("y|text", "a|\"Best", "b|plain", "c|27\"");
        assertThat(read(utf8(table), FileOptions.DEFAULTS.atMost(ReaderRevision.FIRST)))
                .hasSize(2);
        assertThat(read(utf8("y\ttext\n" + "a\tb\n".repeat(300) + "c\t\"Quiet\" no\n")))
                .hasSize(302)
                .endsWith("c|\"Quiet\" no");
        assertThat(read(utf8(table.replace('\t', ',')))).hasSize(2);
        assertThat(notes.toString()).contains("stray quote: line 2 to 4");
        assertThat(read(utf8("y\ttext\na\t\"two\nlines\"\nb\t\"\"\"\"\n\n"))).endsWith("a|two\nlines", "b|\"");
        assertThat(notes).isEmpty();
    }

    @Test
    void validCellsOfSeveralLinesGetNoNote() throws IOException {
        for (String rows : List.of(
                "\"two\nlines\",a\nplain,b\n",
                "a,\"Dear Ann,\nyes, thanks\"\nb,plain\n",
                "a,\"x\nb,\"\"y\"\"\"\nb,plain\n",
                "a,\"x\n1,2\"\nb,\"y\n3,4\"\nc,\"z\n5,6\"\n")) {
            assertThat(read(utf8("first,second\n" + rows))).anyMatch(row -> row.contains("\n"));
            assertThat(notes).as(rows).isEmpty();
        }
    }

    @Test
    void skippedRowsAndUnreadFieldsAreNamed() throws IOException {
        assertThat(read(utf8("Title\nx,y\n1,a\n\nx,y\n2,b\n,\n\n"))).hasSize(3);
        assertThat(notes)
                .containsExactly(
                        "1 row above the header left out (line 1)",
                        "2 empty rows left out (lines 4, 7)",
                        "1 repeated header left out (line 5)");
        assertThat(read(utf8("{'n':2,'data':[{'x':1,'tags':[]},\n{},{'x':'1'}],'next':null}".replace('\'', '"'))))
                .containsExactly("x", "1", "1");
        assertThat(rows).extracting(row -> row.type(0)).containsExactly(CellType.NUMBER, CellType.STRING);
        assertThat(notes.toString())
                .contains("left out: 'n', 'next'", "left out: 'tags'", "1 empty row left out (line 2)");
    }

    @Test
    void data07EveryFormatOpensInEveryWrappingWhateverItsName() throws IOException {
        List<List<Object>> table = List.of(List.of("x", "y"), List.of(new BigDecimal("0.1"), "ü"));
        for (byte[] plain :
                List.of(utf8(csv(table, ",", String::valueOf)), jsonLines(table), xlsx(table), parquet(table))) {
            Map<String, byte[]> files =
                    Map.of("./d/t.csv", plain, "README.md", utf8("about"), "__MACOSX/d/._t.csv", new byte[9]);
            for (byte[] packed : List.of(
                    plain,
                    compress("gz", plain),
                    compress("zstd", plain),
                    compress("bzip2", plain),
                    compress("xz", plain),
                    compress("gz", tar(files)),
                    zip(Map.of("inner", zip(files))))) {
                assertThatThrownBy(() -> read(Arrays.copyOf(packed, packed.length - 5)))
                        .hasMessageStartingWith("DATASET_MALFORMED");
                assertThat(read(packed)).containsExactly("x|y", "0.1|ü");
            }
            assertThat(notes.toString()).contains("left out: 'README.md'");
        }
        assertThatThrownBy(() -> read(zip(Map.of("a.csv", utf8("x\n1"), "b.csv", utf8("x\n2")))))
                .hasMessageContaining("'a.csv', 'b.csv'");
    }

    @Test
    void rowsOfPixelsComeFromWorkbooksAndParquetToo() throws IOException {
        List<Object> pixels = List.of(new BigDecimal("0.5"), new BigDecimal("0.5"));
        for (byte[] content : List.of(xlsx(List.of(pixels)), parquet(List.of(List.of("p0", "p1"), pixels)))) {
            List<float[]> read = new ArrayList<>();
            NumberRows.read(
                    DataFile.of(Files.write(Files.createTempDirectory(temp, "").resolve("t"), content)),
                    CellInterpreter::pixel,
                    read::add);
            assertThat(read).containsExactly(new float[] {0.5f, 0.5f});
        }
    }

    @Test
    void anArchiveWritesNothingOutsideItsFolder() throws IOException {
        for (String name : List.of("../../../../out", "a\\..\\..\\..\\..\\..\\out", temp + "/out")) {
            for (byte[] archive : List.of(zip(Map.of(name, new byte[1])), tar(Map.of(name, new byte[1])))) {
                DataFile file = DataFile.of(Files.write(temp.resolve("t"), archive));
                try (var scratch = ScratchFolder.in(temp)) {
                    assertThatThrownBy(() -> DataPath.of(file, scratch)).hasMessageContaining("leads outside");
                }
                assertThat(temp.toFile().list()).containsExactly("t");
            }
        }
    }

    @Test
    void rowsBetweenStrayQuotesAreRecoveredAndRealCellsAreKept() throws IOException {
        byte[] table = utf8("n,text,y\n1,fine,up\n2,\"Best,down\n3.5,plain,up\n\n4,27\",down\n5,\"a,b\",up\n");
        assertThat(read(table))
                .containsExactly("n|text|y", "1|fine|up", "2|\"Best|down", "3.5|plain|up", "4|27\"|down", "5|a,b|up");
        assertThat(rows).extracting(TableRow::line).containsExactly(2L, 3L, 4L, 6L, 7L);
        assertThat(notes.toString()).contains("ordinary characters: line 3 to 6");
        assertThat(read(table, FileOptions.DEFAULTS.atMost(ReaderRevision.FIRST)))
                .hasSize(4);
        for (String cell :
                List.of("Ann\n12, High St\n3, Leeds", "Hi\nwell,yes\nbye,Bo", "Paid\n1,200", "x\n1,a\n2,b\nend")) {
            assertThat(read(utf8("n,text\n1,a\n2,\"" + cell + "\"\n"))).endsWith("1|a", "2|" + cell);
        }
    }

    @Test
    void onlyGzippedTextMayUnpackAtAnyRatio() throws IOException {
        byte[] mebibyte = compress("gz", utf8("1,a\n".repeat(1 << 18)));
        var text = new ByteArrayOutputStream();
        Collections.nCopies(257, mebibyte).forEach(text::writeBytes);
        Path file = Files.write(temp.resolve("t"), text.toByteArray());
        assertThat(unpackedSize(DataFile.of(file))).isEqualTo(257L << 20);
        assertThatThrownBy(() -> read(text.toByteArray(), FileOptions.DEFAULTS.limitedTo(1 << 20)))
                .hasMessageStartingWith("DATASET_TOO_LARGE");
        assertThatThrownBy(() -> read(zip(Map.of("t", text.toByteArray())))).hasMessageContaining("250 times");
        assertThat(rows.size()).as("rows parsed before the refusal").isLessThan(1_000_000);
    }

    private static long unpackedSize(DataFile file) throws IOException {
        try (var in = file.open()) {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Test
    void aTarThatIsCutBetweenEntriesIsRefused() throws IOException {
        byte[] whole = tar(Map.of("a", utf8("x\n1\n"), "b", utf8("x\n2\n")));
        int second = (whole.length - 1_024) / 2;
        for (int length : new int[] {second, second + 100}) {
            assertThatThrownBy(() -> read(Arrays.copyOf(whole, length))).hasMessageContaining("truncated");
        }
    }

    @Test
    void aParquetColumnThatTheSchemaLacksIsRefused() throws IOException {
        byte[] file = parquet(List.of(List.of("x", "y"), List.of("a", "b")), page -> {}, footer -> {
            footer.getSchema().remove(1);
            footer.getSchema().get(0).setNum_children(1);
        });
        assertThatThrownBy(() -> read(file)).hasMessageContaining("damaged");
    }

    @Test
    void aWorkbooksDatesSurviveUnusualPathsAndFormats() throws IOException {
        Map<String, byte[]> parts = new HashMap<>(
                Map.of(
                        "xl/workbook.xml", utf8("<workbook><sheet name='One' id='a'/></workbook>"),
                        "xl/_rels/workbook.xml.rels",
                                utf8(
                                        "<r><r Id='a' Type='/worksheet' Target='./a.xml'/><r Id='b' Type='/styles' Target='../xl/styles.xml'/></r>"),
                        "xl/Styles.xml",
                                utf8(
                                        "<s><numFmts><numFmt numFmtId='164' formatCode='d/m/yy h:mm:ss\\.000'/></numFmts><cellXfs><xf numFmtId='164'/><xf numFmtId='81'/></cellXfs></s>"),
                        "xl/a.xml",
                                utf8(
                                        "<w><sheetData><row><c t='str'><v>x</v></c></row><row><c><v>45356.5</v></c></row><row><c s='1'><v>45356</v></c></row><row><c t='str'><f>A1</f></c></row></sheetData></w>")));
        assertThat(read(zip(parts))).containsExactly("x", "2024-03-05T12:00:00", "2024-03-05");
        assertThat(notes.toString()).contains("without a saved result", "A4");
        parts.remove("xl/Styles.xml");
        assertThat(read(zip(parts))).endsWith("45356");
        assertThat(notes.toString()).contains("dates are read as numbers");
    }
}
