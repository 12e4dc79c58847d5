package computer.autonet.ml.data.dataset;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.luben.zstd.Zstd;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.testkit.Subprocess;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;

/** Writes tables and archives. The first row of a table is its header; a cell is a string, a decimal, a date or a boolean. */
public final class SampleFiles {
    /** Files from other programs, made by the script {@code write.py} beside them. */
    public static final Path FIXTURES = Path.of("src/test/resources/formats");

    private static final int GROUP_ROWS = 5_000;

    private SampleFiles() {}

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] compress(String codec, byte[] content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (OutputStream out = new CompressorStreamFactory().createCompressorOutputStream(codec, bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    public static byte[] zip(Map<String, byte[]> entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ZipOutputStream(bytes)) {
            out.setLevel(1);
            for (var entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    static byte[] tar(Map<String, byte[]> entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new TarArchiveOutputStream(bytes, "UTF-8")) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (var entry : entries.entrySet()) {
                var header = new TarArchiveEntry(entry.getKey(), true);
                header.setSize(entry.getValue().length);
                out.putArchiveEntry(header);
                out.write(entry.getValue());
                out.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    static String csv(List<List<Object>> rows, String separator, Function<Object, String> spelling) {
        return rows.stream()
                .map(row -> row.stream()
                        .map(spelling)
                        .map(cell -> cell.contains(separator) ? '"' + cell + '"' : cell)
                        .collect(Collectors.joining(separator, "", "\r\n")))
                .collect(Collectors.joining());
    }

    static byte[] jsonLines(List<List<Object>> rows) {
        var text = new StringBuilder();
        for (List<Object> row : rows.subList(1, rows.size())) {
            ObjectNode record = JsonNodeFactory.instance.objectNode();
            for (int i = 0; i < row.size(); i++) {
                record.putPOJO(
                        rows.get(0).get(i).toString(),
                        row.get(i) instanceof LocalDate date ? date.toString() : row.get(i));
            }
            text.append(record).append('\n');
        }
        return utf8(text.toString());
    }

    /** @param merged ranges such as A2:A5 */
    public static byte[] xlsx(List<List<Object>> rows, String... merged) throws IOException {
        Map<Object, Integer> strings = new LinkedHashMap<>();
        var sheet = new StringBuilder();
        for (List<Object> row : rows) {
            sheet.append("<row>");
            for (Object cell : row) {
                if (cell instanceof LocalDate date) {
                    sheet.append("<c s='1'><v>").append(date.toEpochDay() + 25_569);
                } else if (cell instanceof LocalDateTime time) {
                    sheet.append("<c s='1'><v>").append(time.toEpochSecond(ZoneOffset.UTC) / 86_400.0 + 25_569);
                } else if (cell instanceof Duration length) {
                    sheet.append("<c s='2'><v>").append(length.toMillis() / 86_400_000.0);
                } else if (cell instanceof BigDecimal number) {
                    sheet.append("<c><v>").append(new BigDecimal(number.doubleValue(), new MathContext(17)));
                } else if (cell instanceof Boolean flag) {
                    sheet.append("<c t='b'><v>").append(flag ? 1 : 0);
                } else {
                    sheet.append("<c t='s'><v>").append(strings.computeIfAbsent(cell, key -> strings.size()));
                }
                sheet.append("</v></c>");
            }
            sheet.append("</row>");
        }
        return xlsx(
                sheet.toString(),
                strings.keySet().stream()
                        .map(text -> "<si><t>" + text + "</t></si>")
                        .collect(Collectors.joining("", "<sst>", "</sst>")),
                merged);
    }

    static byte[] xlsx(String rows, String strings, String... merged) throws IOException {
        String links = Stream.of("worksheet", "styles", "sharedStrings")
                .map(part -> "<Relationship Id='#' Type='/#' Target='#.xml'/>".replace("#", part))
                .collect(Collectors.joining("", "<Relationships>", "</Relationships>"));
        return zip(Map.of(
                "xl/workbook.xml",
                        utf8("<x:workbook><x:sheets><x:sheet name='One' r:id='worksheet'/></x:sheets></x:workbook>"),
                "xl/_rels/workbook.xml.rels", utf8(links),
                "xl/styles.xml",
                        utf8("<styleSheet><cellXfs><xf/><xf numFmtId='14'/><xf numFmtId='46'/></cellXfs></styleSheet>"),
                "xl/sharedStrings.xml", utf8(strings),
                "xl/worksheet.xml",
                        utf8("<worksheet><sheetData>" + rows + "</sheetData>"
                                + Stream.of(merged)
                                        .map(range -> "<mergeCell ref='" + range + "'/>")
                                        .collect(Collectors.joining())
                                + "</worksheet>")));
    }

    public static byte[] parquet(List<List<Object>> rows) throws IOException {
        return parquet(rows, header -> {}, footer -> {});
    }

    /** Plain pages in zstd, whose headers and footer the caller may change. */
    static byte[] parquet(List<List<Object>> rows, Consumer<PageHeader> editPage, Consumer<FileMetaData> editFooter)
            throws IOException {
        int width = rows.get(0).size();
        var footer = new FileMetaData(1, new ArrayList<>(), rows.size() - 1, new ArrayList<>());
        footer.addToSchema(new SchemaElement("schema").setNum_children(width));
        IntStream.range(0, width)
                .forEach(i ->
                        footer.addToSchema(field(rows.get(0).get(i), rows.get(1).get(i))));
        var out = new ByteArrayOutputStream();
        out.write(utf8("PAR1"));
        for (int first = 1; first < rows.size(); first += GROUP_ROWS) {
            List<List<Object>> part = rows.subList(first, Math.min(rows.size(), first + GROUP_ROWS));
            var group = new RowGroup(new ArrayList<>(), 0, part.size());
            for (int i = 0; i < width; i++) {
                byte[] plain = page(part, i);
                byte[] packed = Zstd.compress(plain);
                var header = new PageHeader(PageType.DATA_PAGE, plain.length, packed.length)
                        .setData_page_header(
                                new DataPageHeader(part.size(), Encoding.PLAIN, Encoding.RLE, Encoding.RLE));
                editPage.accept(header);
                int start = out.size();
                Util.writePageHeader(header, out);
                out.write(packed);
                SchemaElement field = footer.getSchema().get(i + 1);
                group.addToColumns(new ColumnChunk(start)
                        .setMeta_data(new ColumnMetaData(
                                field.getType(),
                                List.of(Encoding.PLAIN),
                                List.of(field.getName()),
                                CompressionCodec.ZSTD,
                                part.size(),
                                plain.length,
                                out.size() - start,
                                start)));
            }
            footer.addToRow_groups(group);
        }
        editFooter.accept(footer);
        int start = out.size();
        Util.writeFileMetaData(footer, out);
        new DataOutputStream(out).writeInt(Integer.reverseBytes(out.size() - start));
        out.write(utf8("PAR1"));
        return out.toByteArray();
    }

    private static SchemaElement field(Object name, Object cell) {
        var field = new SchemaElement(name.toString()).setRepetition_type(FieldRepetitionType.REQUIRED);
        if (cell instanceof LocalDate) {
            return field.setType(Type.INT32).setConverted_type(ConvertedType.DATE);
        }
        if (cell instanceof Long) {
            return field.setType(Type.INT64);
        }
        if (cell instanceof Instant) {
            return field.setType(Type.INT64).setConverted_type(ConvertedType.TIMESTAMP_MILLIS);
        }
        return cell instanceof String
                ? field.setType(Type.BYTE_ARRAY).setConverted_type(ConvertedType.UTF8)
                : field.setType(cell instanceof Boolean ? Type.BOOLEAN : Type.DOUBLE);
    }

    private static byte[] page(List<List<Object>> rows, int column) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        var flags = new BitSet();
        for (int i = 0; i < rows.size(); i++) {
            Object cell = rows.get(i).get(column);
            if (cell instanceof LocalDate date) {
                out.writeInt(Integer.reverseBytes((int) date.toEpochDay()));
            } else if (cell instanceof Long number) {
                out.writeLong(Long.reverseBytes(number));
            } else if (cell instanceof Instant time) {
                out.writeLong(Long.reverseBytes(time.toEpochMilli()));
            } else if (cell instanceof BigDecimal number) {
                out.writeLong(Long.reverseBytes(Double.doubleToLongBits(number.doubleValue())));
            } else if (cell instanceof Boolean flag) {
                flags.set(i, flag);
            } else {
                out.writeInt(Integer.reverseBytes(utf8(cell.toString()).length));
                out.write(utf8(cell.toString()));
            }
        }
        return bytes.size() > 0 ? bytes.toByteArray() : Arrays.copyOf(flags.toByteArray(), (rows.size() + 7) / 8);
    }

    /** Unpacks and streams a table as the commands do. */
    static TableFile read(DataFile file, Consumer<TableRow> rows) {
        try (var scratch = ScratchFolder.create()) {
            DataPath data = DataPath.of(file, scratch);
            TableFile table = TableFile.open(file.at(data.file(), data.name()), List.of());
            table.forEach(rows);
            return table;
        }
    }

    /** Runs {@code main} on a folder, in a JVM that ends when its heap is full, as the launcher's does. */
    static String runWithHeap(int mebibytes, Class<?> main, Path folder) throws Exception {
        return Subprocess.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + mebibytes + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                folder.toString()));
    }
}
