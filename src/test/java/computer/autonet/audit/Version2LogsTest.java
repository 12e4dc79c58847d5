package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.task.TaskEvent;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays logs that release aea9c0ea wrote under rules version 2. Each archive is the export of one virtual-time simulation with signed
 * messages. Blobs are omitted, because the rules do not read them.
 */
@Tag("compat")
class Version2LogsTest {
    static List<Path> recordings() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/logs/v2"))) {
            return files.sorted().toList();
        }
    }

    static <T> T read(Path recording, Function<ExportFolder, T> reader) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(recording)) {
            return reader.apply(new ExportFolder(zip.getPath("/")));
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void proc15ARecordingReplaysToTheSameHashesAndStateRoots(Path recording) throws IOException {
        assertThat(read(recording, export -> new Verifier(export).verify()).problem())
                .as("%s: give the changed decision a new rules version, and keep version 2 as it was", recording)
                .isEmpty();
    }

    @Test
    void theRecordingsAreUnchanged() throws IOException {
        MessageDigest digest = Hash.sha256();
        for (Path recording : recordings()) {
            digest.update(Files.readAllBytes(recording));
        }
        assertThat(Hash.of(digest.digest()))
                .hasToString("73134d0ed7f84f768feec86b84a100500d98fd6561c8f64827683b2c0630a483");
    }

    @Test
    void theRecordingsCoverEveryModeOfARoundAndEveryNewKind() throws IOException {
        Set<String> cases = new TreeSet<>();
        for (Path recording : recordings()) {
            cases.addAll(read(recording, export -> RecordedCases.in(export, 2)));
        }
        assertThat(cases)
                .containsAll(each("published: solver data, %s", "full replay", "sampled replay", "forced errors"))
                .containsAll(each("published: owner data, %s", "full replay", "sampled replay", "forced errors"))
                .containsAll(each("published: %s", "private data", "consortium", "named members", "reproducible"))
                .containsAll(each("published: %s", "challenges", "open data"))
                .containsAll(each("published: %s", "FEDAVG", "MEDIAN", "TRIMMED_MEAN", "MULTI_KRUM"))
                .containsAll(each("challenge: %s", "FALSE", "UNAVAILABLE", "STANDS", "UNDECIDED"))
                .containsAll(each("void: %s", "NO_DATA", "NO_TRUTH", "NO_COMMITMENT", "NO_SOLUTION", "NO_COMMITTEE"))
                .containsAll(each("void: %s", "UNDECIDED", "NOT_CERTIFIED", "CHALLENGE_UPHELD"))
                .contains("cheat: SOLVER", "cheat: COORDINATOR", "absence")
                .contains(
                        TaskEvent.Appealed.class.getName(),
                        ProjectEvent.StampSlashed.class.getName(),
                        ProjectEvent.ModelsWithdrawn.class.getName())
                .containsAll(each("%s began under version 2", "autoid", "bridge", "deployment", "market"))
                .containsAll(each("%s began under version 1", "project", "task"))
                .containsAll(each(
                        "bounce: a %s needs version 2 of the rules, and the network has version 1",
                        "bridge", "deployment"));
    }

    static List<String> each(String pattern, String... values) {
        return Stream.of(values).map(pattern::formatted).toList();
    }
}
