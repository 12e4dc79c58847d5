package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.AuditReport;
import computer.autonet.base.Asset;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class CheckedAuditTest {
    @Test
    void check07VerifyReplaysAConvictionAndListsTheWithdrawnModel(@TempDir Path folder) {
        var workshop = new CheckedWorkshop(1, CheckedWorkshop.SLOTS);
        workshop.rounds = 1;
        workshop.duties.put(1, ShardCheat.RANDOM);
        workshop.solverStake = least -> least;
        workshop.start();
        workshop.complete().assertChargedOnly(1);

        AuditReport report = ChallengeCourt.verify(workshop, folder.resolve("export"));
        assertThat(report.problem()).isEmpty();
        assertThat(report.held(Asset.ATN)).contains(report.issued(Asset.ATN));
        assertThat(report.withdrawn())
                .extracting(AuditReport.Withdrawn::model)
                .containsExactly(workshop.state().models().get(0));
    }
}
