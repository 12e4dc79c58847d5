package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.testkit.LedgerCapture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CourtArchiveTest extends Courtroom {
    @Override
    Law law() {
        return KnownVersions.latest();
    }

    @Test
    void court10OldTrialsLeaveTheStateAndAreStillListedButNeverReopened() {
        LedgerCapture.register(genesis, network);
        found(0);
        for (int juror = 2; juror < 5; juror++) {
            enlist(juror, "");
        }
        ProcessId first = claim();
        run(first, people(first, place -> 1), Stage.OVER);
        Docket judged = docket();
        for (int juror = 2; juror < 5; juror++) {
            act(juror, court, new CourtCommand.Resign());
        }
        var reviews = new ProjectReviews(client, court);
        List<ProcessId> trials = new ArrayList<>(List.of(first));
        for (int more : List.of(51, 51, 2)) {
            for (int i = 0; i < more; i++) {
                trials.add(claim(Amount.ZERO));
            }
            trials.forEach(trial -> run(trial, () -> {}, Stage.OVER));
            assertThat(reviews.dockets())
                    .startsWith(judged)
                    .extracting(Docket::trial)
                    .isEqualTo(trials);
        }
        assertThat(state().trials()).hasSize(100).doesNotContainKey(5L).containsKey(105L);

        lock(0, CourtCommand.Claim.PURPOSE, FEE.share(7, 1), new CourtCommand.Contest(1));
        assertThat(trial(first).panels()).hasSize(1);
        assertThat(total(0)).isEqualTo(Amount.ofTokens(947));
        assertThat(total(1)).isEqualTo(Amount.ofTokens(1_050));
    }
}
