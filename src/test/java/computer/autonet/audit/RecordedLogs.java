package computer.autonet.audit;

import static computer.autonet.audit.Version2LogsTest.read;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the logs that {@code src/test/record-release} saved for one rules version. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RecordedLogs {
    private final int version;
    private final String sha256;

    /** @param sha256 of the version's files, in the order of their names */
    RecordedLogs(int version, String sha256) {
        this.version = version;
        this.sha256 = sha256;
    }

    List<Path> recordings() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/logs/v" + version))) {
            return files.sorted().toList();
        }
    }

    /** What happened under this version, in the labels of {@link RecordedCases}. */
    Set<String> cases() throws IOException {
        Set<String> cases = new TreeSet<>();
        for (Path recording : recordings()) {
            cases.addAll(read(recording, export -> RecordedCases.in(export, version)));
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void proc15ARecordingReplaysToTheSameHashesAndStateRoots(Path recording) throws IOException {
        assertThat(read(recording, export -> new Verifier(export).verify()).problem())
                .as(
                        "%s: give the changed decision a new rules version, and keep version %s as it was",
                        recording, version)
                .isEmpty();
    }

    @Test
    void theRecordingsAreUnchanged() throws IOException {
        MessageDigest digest = Hash.sha256();
        for (Path recording : recordings()) {
            digest.update(Files.readAllBytes(recording));
        }
        assertThat(Hash.of(digest.digest())).hasToString(sha256);
    }
}
