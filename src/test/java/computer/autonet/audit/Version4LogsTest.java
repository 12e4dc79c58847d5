package computer.autonet.audit;

import static computer.autonet.audit.Version2LogsTest.each;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.bridge.BridgeEvent;
import computer.autonet.protocol.coordinator.CoordinatorEvent;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.project.ProjectEvent;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays logs that release 89c2d6fd wrote under rules version 4, in the simulations of {@code logs/v4.txt}. The confirmation of a
 * stale checkpoint is a worker's decision, and is in no log.
 */
@Tag("compat")
class Version4LogsTest extends RecordedLogs {
    Version4LogsTest() {
        super(4, "86666a3c912c87b944f2ab78b5ce964f330d3f32cccfb352a5e27178026e6571");
    }

    @Test
    void theRecordingsCoverEveryNewDecision() throws IOException {
        assertThat(cases())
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
