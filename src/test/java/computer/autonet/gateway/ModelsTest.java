package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.ModelMessages;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState.Unfounded;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.v1.Model;
import computer.autonet.v1.ProjectState;
import computer.autonet.v1.Stage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ModelsTest {
    private static final Hash HASH = Hash.digest("any");
    private static final ProcessId PROJECT = new ProcessId(Kind.PROJECT, HASH);

    /** Four rounds, of which the last has the lowest loss and is withdrawn. */
    private static ProjectState running(Optional<BestRound> term) {
        var blob = new BlobId(HASH);
        var data = new OwnerData(List.of(blob), blob, Optional.empty(), false, true, Optional.empty(), Optional.empty())
                .with(ScalingTerms.NONE.with(term));
        var recipe = new Recipe("mlp", 8, 8, 10, 1, 96, 32, 1_200, 8);
        var terms = ProjectTerms.withOwnerData(
                "ranked", recipe, blob, 4, Amount.ZERO, 3, 3, 3, PhaseTimes.each(1_000), 0, data);
        var created = new ProjectEvent.Founded(new Identity(HASH), terms, Amount.ZERO, false, false, 0)
                .evolve(new Unfounded());
        var state = ((ProjectState) KindCodec.of(Kind.PROJECT).stateToProto(created)).toBuilder();
        for (int loss : List.of(5, 3, 7, 1)) {
            state.getFoundedBuilder()
                    .addModels(Ids.bytes(HASH))
                    .getScalingBuilder()
                    .addLossesBuilder()
                    .setLossMicros(loss);
        }
        state.getFoundedBuilder()
                .getFinalityBuilder()
                .addWithdrawnBuilder()
                .setRound(4)
                .setTrial(Ids.toProto(new ProcessId(Kind.TASK, HASH)));
        return state.build();
    }

    private static ProjectState complete(Optional<BestRound> term) {
        var state = running(term).toBuilder();
        state.getFoundedBuilder().getStageBuilder().setComplete(Stage.Complete.getDefaultInstance());
        return state.build();
    }

    @Test
    void gate10RoundZeroFollowsARunningProjectPastItsBestRound() {
        assertThat(Models.find(PROJECT, running(Optional.of(new BestRound(0))), 0)
                        .getRound())
                .isEqualTo(3);
    }

    @Test
    void best04RanksFollowTheLossAndRoundZeroStaysTheLatestAfterCompletion() {
        ProjectState state = complete(Optional.of(new BestRound(0)));

        assertThat(ModelMessages.of(PROJECT, state)).map(Model::getRank).containsExactly(2, 1, 3, 0);
        assertThat(Models.find(PROJECT, state, 0).getRound()).isEqualTo(3);
    }

    @Test
    void best04WithoutTheTermTheNewestValidModelRanksFirst() {
        assertThat(ModelMessages.of(PROJECT, complete(Optional.empty())))
                .map(Model::getRank)
                .containsExactly(3, 2, 1, 0);
    }
}
