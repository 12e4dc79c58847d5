package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportSource;
import computer.autonet.audit.bridge.RecordedRounds;
import computer.autonet.base.Amount;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.testkit.Collusion;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("contracts-long")
class ChallengedRoundsOnChainTest {
    @Test
    void bridge07ARoundIsAttestedWithItsFinalPayAfterItsWindowAndNeverIfWithdrawn(@TempDir Path folder) {
        var court = new ChallengeCourt(1);
        OwnerDataWorkshop workshop = court.workshop;
        workshop.rounds = 8;
        court.cheat(new Collusion(2, segment -> true), 1, 4, 5).start();
        court.expose(ChallengeCourt.CHALLENGER, court.update(2, 1));
        court.finish();
        Path export = folder.resolve("export");
        assertThat(court.verify(export).problem()).isEmpty();

        List<List<FinalRound>> history =
                RecordedRounds.afterEachEntry(new ExportSource(new ExportFolder(export)), workshop.project());
        List<FinalRound> last = history.get(history.size() - 1);
        ProjectState.Founded state = workshop.state();
        assertThat(history)
                .as("an attested round never changes")
                .allSatisfy(earlier -> assertThat(earlier).isEqualTo(last.subList(0, earlier.size())));
        assertThat(last)
                .map(FinalRound::round)
                .contains(1, 8)
                .doesNotContain(2)
                .isEqualTo(IntStream.rangeClosed(1, 8)
                        .filter(state::isFinal)
                        .boxed()
                        .toList());
        assertThat(last.get(1).base()).isEqualTo(last.get(0).model());
        var settled = workshop.logged(workshop.project(), ProjectEvent.RoundSettled.class);
        for (FinalRound round : last) {
            assertThat(round.model()).isEqualTo(state.models().get(round.round() - 1));
            assertThat(round.paid())
                    .isNotEqualTo(Amount.ZERO)
                    .isEqualTo(settled.get(round.round() - 1).earnings().stream()
                            .map(Earning::amount)
                            .reduce(Amount.ZERO, Amount::plus));
        }
    }
}
