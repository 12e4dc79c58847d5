package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.KindCodec;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Commands with recurring fields, explicit defaults, changing oneofs, unknown fields and damage, as release 89c2d6fd read them with the
 * parsers of protoc 3.21.6. In the archive, {@code export} has the logs of signed commands that accounts accepted. {@code commands.tsv}
 * also has refused ones, which reach no log: kind, action, body, and the canonical body or the refusal.
 */
class RecordedEncodingsTest {
    private static final Path RECORDING = Path.of("src/test/resources/logs/encodings/89c2d6fd.zip");
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void msg29TheLogsReplayToTheSameHashes() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(RECORDING)) {
            assertThat(new Verifier(new ExportFolder(zip.getPath("/export")))
                            .verify()
                            .problem())
                    .isEmpty();
        }
    }

    @Test
    void msg29EachBodyGivesTheSameCommandOrRefusal() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(RECORDING)) {
            List<String> rows = Files.readAllLines(zip.getPath("/commands.tsv"));
            assertThat(rows).isNotEmpty();
            for (String row : rows) {
                String[] cells = row.split("\t", -1);
                assertThat(outcome(Kind.ofLabel(cells[0]), cells[1], HEX.parseHex(cells[2])))
                        .as(row)
                        .isEqualTo(cells[3]);
            }
        }
    }

    private static String outcome(Kind kind, String action, byte[] body) {
        try {
            var command = KindCodec.of(kind).command(action, Bytes.of(body)).orElseThrow();
            return HEX.formatHex(KindCodec.body(command).toArray());
        } catch (CodecException e) {
            return "refused: " + e.getMessage();
        }
    }

    @Test
    void theRecordingIsUnchanged() throws IOException {
        assertThat(Hash.digest(Files.readAllBytes(RECORDING)))
                .hasToString("261f12a94107b89c6018193e5ee01a80bef808582cd3c4d7c3fd18086d9c9d8e");
    }
}
