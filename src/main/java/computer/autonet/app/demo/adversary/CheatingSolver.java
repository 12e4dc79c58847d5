package computer.autonet.app.demo.adversary;

import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.port.training.Examples;
import java.util.Optional;

/** A solver that knows what it did: when it is convicted, it does not pay for a second committee. */
abstract class CheatingSolver extends SolverDuty {
    CheatingSolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected boolean appeals() {
        return false;
    }
}
