package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.v1.ProjectState;
import computer.autonet.v1.RoundChecks;
import org.junit.jupiter.api.Test;

class LatestModelTest {
    private static final ProcessId PROJECT = new ProcessId(Kind.PROJECT, Hash.digest("project"));

    private static ProjectState.Founded lastRoundPending(int rounds, boolean checkers) {
        var state = ProjectState.Founded.newBuilder();
        for (int round = 1; round <= rounds; round++) {
            state.addModels(ByteString.copyFromUtf8("model " + round));
        }
        var pending = state.getFinalityBuilder().addPendingBuilder().setRound(rounds);
        if (checkers) {
            pending.setChecks(RoundChecks.getDefaultInstance());
        }
        return state.build();
    }

    @Test
    void check12AnUncheckedModelIsServedOnlyByItsRound() {
        assertThat(Models.find(PROJECT, lastRoundPending(2, true), 0).getRound())
                .isEqualTo(1);
        assertThat(Models.find(PROJECT, lastRoundPending(2, true), 2).getPending())
                .isTrue();
        assertThatThrownBy(() -> Models.find(PROJECT, lastRoundPending(1, true), 0))
                .hasMessageContaining("still being checked");
    }

    @Test
    void gate10AModelInItsChallengeWindowIsTheLatest() {
        assertThat(Models.find(PROJECT, lastRoundPending(2, false), 0).getRound())
                .isEqualTo(2);
    }
}
