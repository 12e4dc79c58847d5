package computer.autonet.audit;

import static computer.autonet.audit.Version2LogsTest.each;
import static computer.autonet.audit.Version2LogsTest.read;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.protocol.project.ProjectEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays logs that release d98cdfe3 wrote under rules version 3. Each archive is the export of one virtual-time simulation with signed
 * messages. Blobs are omitted, because the rules do not read them. {@code NodeFoldersCompatTest} also replays a federation.
 */
@Tag("compat")
class Version3LogsTest {
    static List<Path> recordings() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/logs/v3"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void proc15ARecordingReplaysToTheSameHashesAndStateRoots(Path recording) throws IOException {
        assertThat(read(recording, export -> new Verifier(export).verify()).problem())
                .as("%s: give the changed decision a new rules version, and keep version 3 as it was", recording)
                .isEmpty();
    }

    @Test
    void theRecordingsAreUnchanged() throws IOException {
        MessageDigest digest = Hash.sha256();
        for (Path recording : recordings()) {
            digest.update(Files.readAllBytes(recording));
        }
        assertThat(Hash.of(digest.digest()))
                .hasToString("cbf9859ca72a7772a495bd19f6504c5470e8509c9c5a3c82ef737114b3cfb113");
    }

    @Test
    void theRecordingsCoverTheNewModesOfARound() throws IOException {
        Set<String> cases = new TreeSet<>();
        for (Path recording : recordings()) {
            cases.addAll(read(recording, export -> RecordedCases.in(export, 3)));
        }
        assertThat(cases)
                .containsAll(each(
                        "published: %s",
                        "checkers",
                        "quorum",
                        "outer momentum",
                        "eight bits",
                        "best round",
                        "confidential",
                        "task proposers"))
                .containsAll(each("challenge: %s", "FALSE", "UNAVAILABLE"))
                .contains(
                        ProjectEvent.CheckRuled.class.getName(),
                        ProjectEvent.ModelsWithdrawn.class.getName(),
                        "market began under version 3");
    }
}
