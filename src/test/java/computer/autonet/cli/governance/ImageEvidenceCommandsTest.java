package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.trial.Exhibit;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.testkit.Pictures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Images on the command line: what is refused, and that nothing is paid or stored for it. */
class ImageEvidenceCommandsTest extends AtAShell {
    private static final byte[] PNG = Pictures.plain("png", Pictures.RED);

    @BeforeEach
    @Override
    public void open() throws IOException {
        shell = new Shell(temp, List.of(), KnownVersions.latest());
    }

    private String court(int models) {
        return court(models, false);
    }

    private String court(int models, boolean images) {
        return ok(
                        "court",
                        "create",
                        "--as",
                        "alice",
                        "--name=fair",
                        "--models=" + models,
                        "--images=" + images,
                        "--json")
                .json()
                .get("court")
                .asText();
    }

    private String trial(String court, int index) {
        return ok("court", "show", court, "--json")
                .json()
                .at("/trials/" + index + "/trial")
                .asText();
    }

    private List<Exhibit> exhibits(String trial) {
        return ((TrialState.Opened) shell.network.state(ProcessId.parse(trial))).evidence();
    }

    private String file(byte[] content) throws IOException {
        return Files.write(Files.createTempFile(temp, "evidence", ".txt"), content)
                .toString();
    }

    private void refused(String cause, String... arguments) {
        long entries = shell.network.entries();
        shell.network.onUpload(blob -> {
            throw new AssertionError("a refused image was stored");
        });
        Shell.Ran ran = shell.run(arguments);
        shell.network.onUpload(blob -> {});
        assertThat(ran.err()).contains(cause);
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(shell.network.entries()).as("nothing is locked or submitted").isEqualTo(entries);
    }

    @Test
    void trial14BadImagesAreRefusedBeforeAFeeIsPaid() throws IOException {
        byte[] wrongChecksum = PNG.clone();
        wrongChecksum[45] ^= 1;
        byte[] jpeg = Pictures.of("jpeg", 200, 200, (x, y) -> x * y * 997);
        Map<String, byte[]> bad = Map.of(
                "wrong checksum", wrongChecksum,
                "damaged", Arrays.copyOf(jpeg, jpeg.length / 2),
                "truncated", Arrays.copyOf(PNG, PNG.length - 20),
                "more than 52,000,000 pixels", Pictures.declaring(8_000),
                "TOO_LARGE", Arrays.copyOf(PNG, EvidenceImage.MAX_FILE_BYTES + 1),
                "a GIF image", Pictures.plain("gif", Pictures.RED),
                "a WebP image", "RIFF....WEBPVP8 ".getBytes(StandardCharsets.US_ASCII),
                "a HEIC", "\0\0\0\30ftypheic".getBytes(StandardCharsets.US_ASCII));
        String court = court(2, true);
        String good = "--image=" + file(PNG);
        ok("jury", "open", court, "--as", "alice", "--question=Red?", "--ruling=yes=", "--private");
        String trial = trial(court, 0);
        for (var image : bad.entrySet()) {
            String file = file(image.getValue());
            refused(image.getKey(), "judge", "ask", "Red?", "--court", court, good, "--image", file, "--as", "bob");
            refused(image.getKey(), "jury", "evidence", trial, "The logo", "--file", file, "--as", "alice");
        }
        String huge = "--image=" + file(Pictures.declaring(60_000));
        refused("pixels", "jury", "open", court, "--as", "alice", "--work-by=bob", huge);
        refused(
                "too many images",
                "judge",
                "ask",
                "Red?",
                "--court",
                court,
                good,
                good,
                good,
                good,
                good,
                "--as",
                "bob");
    }

    @Test
    void trial12ImagesAreDeclaredByTheirContent() throws IOException {
        String court = court(2, true);
        String png = file(PNG);
        ok("jury", "open", court, "--as", "alice", "--work-by=bob", "--image", png);
        ok("jury", "evidence", trial(court, 0), "Mine", "--file", png, "--as", "bob");
        ok("jury", "evidence", trial(court, 0), "A note", "--file", file(new byte[] {'o', 'k'}), "--as", "bob");
        assertThat(exhibits(trial(court, 0))).map(Exhibit::image).containsExactly(true, true, false);

        ok("jury", "open", court, "--as", "alice", "--question=Red?", "--ruling=yes=", "--private");
        ok("jury", "evidence", trial(court, 1), "Sealed", "--file", png, "--as", "alice");
        assertThat(exhibits(trial(court, 1))).map(Exhibit::image).containsExactly(false, true);
    }

    @Test
    void peopleStillGetAnyFile() throws IOException {
        String court = court(0);
        refused("COURT_UNFIT", "jury", "open", court, "--as", "alice", "--work-by=bob", "--image", file(PNG));
        ok("jury", "open", court, "--as", "alice", "--work-by=bob");
        ok("jury", "evidence", trial(court, 0), "Mine", "--file", file(Pictures.plain("gif", 0)), "--as", "bob");
        assertThat(exhibits(trial(court, 0))).map(Exhibit::image).containsExactly(false);
    }

    @Test
    void anOlderNetworkIsToldHowToUpgrade() throws IOException {
        shell.close();
        shell = new Shell(temp, List.of(), Law.FIRST);
        refused("rules-version=2", "judge", "ask", "Red?", "--court", court(2), "--image", file(PNG), "--as", "bob");
        assertThat(shell.run("court", "create", "--as", "alice", "--name=fair", "--models=2", "--images")
                        .err())
                .contains("rules-version=2");
        assertImageIsTakenWithAWarning(court(2));
    }

    @Test
    void trial12ATextCourtRefusesTheOptionAndWarnsOfAFile() throws IOException {
        String court = court(2);
        refused("created with --images", "judge", "ask", "Red?", "--court", court, "--image", file(PNG), "--as", "bob");
        assertImageIsTakenWithAWarning(court);
    }

    private void assertImageIsTakenWithAWarning(String court) throws IOException {
        ok("jury", "open", court, "--as", "alice", "--work-by=bob");
        assertThat(ok("jury", "evidence", trial(court, 0), "Mine", "--file", file(PNG), "--as", "bob")
                        .err())
                .contains("warning: this court admits no images");
        assertThat(exhibits(trial(court, 0))).map(Exhibit::image).containsExactly(false);
    }
}
