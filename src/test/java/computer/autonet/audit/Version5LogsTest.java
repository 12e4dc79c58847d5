package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.task.TaskEvent;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays logs that release 039addd5 wrote under rules version 5, in the simulations of {@code logs/v5.txt}. That version's other
 * features are decisions of clients and validators, and are in no log.
 */
@Tag("compat")
class Version5LogsTest extends RecordedLogs {
    Version5LogsTest() {
        super(5, "2d68cf2b17156755b2f4cb6af84d81aa8759924d920e8efb8c963907a4099d1f");
    }

    @Test
    void theRecordingsCoverEveryNewDecision() throws IOException {
        assertThat(cases())
                .contains(
                        ConstitutionEvent.Banned.class.getName(),
                        ConstitutionEvent.Referred.class.getName(),
                        CourtEvent.ReportEnded.class.getName(),
                        MarketEvent.Answered.class.getName(),
                        MarketEvent.Challenged.class.getName(),
                        ProjectEvent.Banned.class.getName(),
                        ProjectEvent.BountyAwarded.class.getName(),
                        ProjectEvent.BountyLockChanged.class.getName(),
                        ProjectEvent.Described.class.getName(),
                        TaskEvent.SolutionWithheld.class.getName());
    }
}
