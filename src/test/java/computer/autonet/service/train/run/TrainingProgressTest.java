package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainingListener;
import org.junit.jupiter.api.Test;

class TrainingProgressTest {
    @Test
    void work32ALocalTrainingEndsWhenAParticipantGivesUp() {
        var progress = new TrainingProgress(TrainingListener.NONE, () -> 0);
        var solver = new Identity(Hash.digest("solver"));
        var cause = new StackOverflowError();
        progress.on(solver, Role.SOLVER, new WorkEvent.Troubled("the disk is busy"));
        progress.requireWorkable();

        progress.on(solver, Role.SOLVER, new WorkEvent.Failed("too deep; start again", cause));

        assertThatThrownBy(progress::requireWorkable)
                .hasMessage("WORK_IMPOSSIBLE: the solver gave up: too deep; start again")
                .hasCause(cause);
    }
}
