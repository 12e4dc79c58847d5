package computer.autonet.audit;

import static computer.autonet.audit.Version2LogsTest.each;
import static computer.autonet.audit.Version2LogsTest.read;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.bridge.BridgeEvent;
import computer.autonet.protocol.coordinator.CoordinatorEvent;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.program.ProgramEvent;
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
 * Replays logs that release 89c2d6fd wrote under rules version 4, in the simulations of {@code logs/v4.txt}. The confirmation of a
 * stale checkpoint is a worker's decision, and is in no log.
 */
@Tag("compat")
class Version4LogsTest {
    static List<Path> recordings() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/logs/v4"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void proc15ARecordingReplaysToTheSameHashesAndStateRoots(Path recording) throws IOException {
        assertThat(read(recording, export -> new Verifier(export).verify()).problem())
                .as("%s: give the changed decision a new rules version, and keep version 4 as it was", recording)
                .isEmpty();
    }

    @Test
    void theRecordingsAreUnchanged() throws IOException {
        MessageDigest digest = Hash.sha256();
        for (Path recording : recordings()) {
            digest.update(Files.readAllBytes(recording));
        }
        assertThat(Hash.of(digest.digest()))
                .hasToString("86666a3c912c87b944f2ab78b5ce964f330d3f32cccfb352a5e27178026e6571");
    }

    @Test
    void theRecordingsCoverEveryNewDecision() throws IOException {
        Set<String> cases = new TreeSet<>();
        for (Path recording : recordings()) {
            cases.addAll(read(recording, export -> RecordedCases.in(export, 4)));
        }
        assertThat(cases)
                .containsAll(each("published: %s", "head start", "voting time"))
                .contains(
                        "lock: award",
                        AccountEvent.Restaked.class.getName(),
                        BridgeEvent.Pruned.class.getName(),
                        CoordinatorEvent.BondsDropped.class.getName(),
                        CourtEvent.Archived.class.getName(),
                        DaoEvent.DelegateRemoved.class.getName(),
                        ProgramEvent.Pruned.class.getName(),
                        ProjectEvent.JoiningOpened.class.getName(),
                        ProjectEvent.LineupDrawn.class.getName());
    }
}
