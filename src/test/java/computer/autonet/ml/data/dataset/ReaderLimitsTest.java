package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.SampleFiles.FIXTURES;
import static computer.autonet.ml.data.dataset.SampleFiles.compress;
import static computer.autonet.ml.data.dataset.SampleFiles.parquet;
import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.ml.data.dataset.SampleFiles.xlsx;
import static computer.autonet.ml.data.dataset.SampleFiles.zip;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.image.ImageDecoder;
import computer.autonet.ml.data.image.ImageFolder;
import computer.autonet.ml.data.image.PixelGrid;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class ReaderLimitsTest {
    private static final List<List<Object>> TABLE = List.of(List.of("x"), List.of("a"));
    private static final long SEED = 1;

    @TempDir
    Path temp;

    private final Map<String, String> expected = new HashMap<>();

    private void refuse(String reason, byte[] content) throws IOException {
        expected.put(
                Files.write(temp.resolve(expected.size() + ".data"), content)
                        .getFileName()
                        .toString(),
                reason);
    }

    @Test
    void data06OversizedAndDamagedFilesAreRefusedWithAHeapOf256Mebibytes() throws Exception {
        archives();
        workbooks();
        parquetFiles();
        tiffFiles();
        webpFiles();
        String output = SampleFiles.runWithHeap(256, ReaderLimitsTest.class, temp);
        System.out.println(output);
        expected.forEach((name, reason) -> assertThat(output.lines().filter(line -> line.startsWith(name)))
                .singleElement()
                .asString()
                .contains(reason));
        assertThat(output).containsPattern("[1-9]\\d+ damaged files were refused");
    }

    private void archives() throws IOException {
        byte[] small = utf8("x\n1\n");
        var bomb = new ByteArrayOutputStream();
        Collections.nCopies(2_000, Zstd.compress(utf8("1234,abcd\n".repeat(1 << 18))))
                .forEach(bomb::writeBytes);
        refuse("250 times its size", bomb.toByteArray());
        refuse("layers of compression", compress("gz", compress("gz", compress("gz", small))));
        refuse("nested archives", zip(Map.of("a", zip(Map.of("b", zip(Map.of("c", small)))))));
        refuse("levels of folders", zip(Map.of("a/".repeat(40) + "t", small)));
        var longName = new TarArchiveEntry("name", TarArchiveEntry.LF_GNUTYPE_LONGNAME);
        longName.setSize(1 << 30);
        byte[] tar = new byte[100_000];
        longName.writeEntryHeader(tar);
        refuse("bytes in one header", tar);
        byte[] zip = zip(Map.of("t", small));
        int directory = new String(zip, StandardCharsets.ISO_8859_1).lastIndexOf("PK\1\2");
        refuse("250 times its size", patched(zip, directory + 24, 1 << 30));
        refuse("damaged", patched(zip, directory + 24, 2));
        refuse("damaged", patched(zip, directory + 16, 0));
        refuse("list of files", patched(zip, zip.length - 10, 1 << 30));
        byte[] twoEnds = Arrays.copyOf(patched(zip, zip.length - 10, 1 << 30), zip.length + 30);
        refuse("list of files", patched(patched(twoEnds, zip.length - 2, 30), zip.length, 0x06054B50));
    }

    private static byte[] patched(byte[] content, int offset, int value) {
        return ByteBuffer.wrap(content.clone())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(offset, value)
                .array();
    }

    private void workbooks() throws IOException {
        String strings = "<sst><si><t>" + "a".repeat(600_000) + "</t></si></sst>";
        String cell = "<c t='s'><v>0</v></c>";
        refuse("levels of nested XML", xlsx("<a>".repeat(50), "<sst/>"));
        refuse("one XML tag", xlsx("<row a='" + "a".repeat(5 << 20) + "'/>", "<sst/>"));
        refuse("DTD", xlsx("", "<!DOCTYPE sst [<!ENTITY a 'b'>]><sst>&a;</sst>"));
        refuse("rows in one sheet", xlsx("<row r='2000000000'/>", "<sst/>"));
        refuse("4,200 columns", xlsx("<row><c r='XFD1'><v>1</v></c></row>", "<sst/>"));
        refuse("invalid value", xlsx("<row>" + cell + "</row>", "<sst/>"));
        refuse("1,048,576 characters", xlsx("<row>" + cell.repeat(999) + "</row>", strings));
    }

    private void parquetFiles() throws IOException {
        refuse("bytes in one page", parquet(TABLE, page -> page.setUncompressed_page_size(1 << 30), footer -> {}));
        refuse(
                "100,000,000 rows",
                parquet(
                        TABLE,
                        page -> {},
                        footer -> footer.getRow_groups().get(0).setNum_rows(1L << 40)));
        refuse(
                "levels of nested fields",
                parquet(
                        TABLE,
                        page -> {},
                        footer -> footer.getSchema()
                                .addAll(1, Collections.nCopies(9_999, new SchemaElement("a").setNum_children(1)))));
        refuse("1,048,576 characters", parquet(List.of(List.of("x"), List.of("a".repeat(2 << 20)))));
        // The bytes of this number, read as the header of a delta encoding, declare 2^31 - 1 values.
        var header = BigDecimal.valueOf(Double.longBitsToDouble(0x07FFFFFFFF040180L));
        refuse(
                "values in one run",
                parquet(
                        List.of(List.of("x"), List.of(header)),
                        page -> page.getData_page_header().setEncoding(Encoding.DELTA_BINARY_PACKED),
                        footer -> footer.getSchema().get(1).setType(Type.INT64)));
        // Footers whose list of schema elements, or of a row group's columns, declares 2^30 - 1 items.
        refuse("damaged", HexFormat.of().parseHex("50415231150219fcffffffff030900000050415231"));
        refuse("damaged", HexFormat.of().parseHex("504152311502391c19fcffffffff030b00000050415231"));
    }

    private void tiffFiles() throws IOException {
        refuse("tag 277", tiff(1, 277, 4, 1, 1 << 30));
        refuse("tag 323", tiff(1, 323, 4, 1, -1));
        refuse("8 MiB of tags", tiff(1, 273, 4, 1 << 29, 8));
        refuse("obsolete JPEG", tiff(1, 259, 3, 1, 6));
        refuse("StripOffsets", tiff(1, 34_675, 7, 1_000, 0));
        // Each of these private tags covers the whole file.
        refuse("StripOffsets", tiff(5_000, 60_000, 4, 16_000, 8));
    }

    /** One pixel without data, and copies of one more tag. */
    private static byte[] tiff(int copies, int tag, int type, int count, int value) {
        ByteBuffer file = ByteBuffer.allocate(1 << 16)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(utf8("II*\0"))
                .putInt(8)
                .putShort((short) (2 + copies));
        file.putInt(4 << 16 | 256)
                .putInt(1)
                .putInt(1)
                .putInt(4 << 16 | 257)
                .putInt(1)
                .putInt(1);
        for (int i = 0; i < copies; i++) {
            file.putInt(type << 16 | tag).putInt(count).putInt(value);
        }
        return file.array();
    }

    private void webpFiles() throws IOException {
        String onlyZero = "1000";
        String only255 = "10111111111";
        String predictorTransform = "1000000" + onlyZero.repeat(5);
        refuse("too much memory", losslessWebp(1_024, predictorTransform.repeat(2_000)));
        refuse("truncated", losslessWebp(8, "101".repeat(16)));
        // One block names the Huffman group 65,535.
        refuse("too much memory", losslessWebp(1, "0010000" + only255.repeat(2) + onlyZero.repeat(3 + 5 * 65_536)));
    }

    private static byte[] losslessWebp(int side, String bits) {
        byte[] data = new byte[bits.length() / 16 * 2 + 3];
        for (int i = 0; i < bits.length(); i++) {
            data[i / 8] |= (byte) ((bits.charAt(i) - '0') << i % 8);
        }
        return ByteBuffer.allocate(25 + data.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(utf8("RIFF"))
                .putInt(17 + data.length)
                .put(utf8("WEBPVP8L"))
                .putInt(5 + data.length)
                .put((byte) 0x2F)
                .putInt((side - 1) << 14 | (side - 1))
                .put(data)
                .array();
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        for (Path file : list(folder)) {
            long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            Optional<String> refusal = refusal(file);
            long millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1_000_000;
            System.out.println(file.getFileName() + " in " + millis + " ms: " + refusal.orElse("read"));
        }
        System.out.println("seed " + SEED);
        var random = new SplittableRandom(SEED);
        int refused = 0;
        for (Path fixture : list(FIXTURES)) {
            for (int i = 0; i < 20; i++) {
                byte[] bytes = Files.readAllBytes(fixture);
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                refused += refusal(Files.write(folder.resolve(i + "-" + fixture.getFileName()), bytes))
                                .isPresent()
                        ? 1
                        : 0;
            }
        }
        System.out.println(refused + " damaged files were refused");
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.toString().matches(".*(\\.py|schemas\\.txt)"))
                    .sorted()
                    .toList();
        }
    }

    private static Optional<String> refusal(Path file) {
        try {
            if (ImageFolder.hasImageContent(file)) {
                ImageDecoder.decode(file, new PixelGrid(3, 1, 2), Optional.empty(), loss -> {});
            } else {
                SampleFiles.read(DataFile.of(file), row -> {});
            }
            return Optional.empty();
        } catch (DataException e) {
            return Optional.of(e.problem());
        }
    }
}
