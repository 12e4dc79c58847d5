package computer.autonet.engine.work.training;

import computer.autonet.port.training.Examples;
import java.util.Optional;

/**
 * A factory for the duty of each role. {@link #OWED} makes the honest ones; {@code app.demo.adversary} has the cheating
 * ones.
 */
public interface Duties {
    Duties OWED = new Duties() {};

    default Duty proposer(ParticipantContext context, HoldoutSource truth) {
        return new ProposerDuty(context, truth);
    }

    /** A proposer that brings no data, and sets hidden tasks. */
    default Duty proposer(ParticipantContext context) {
        return new TaskProposerDuty(context);
    }

    /** @param data what it trains on, in canonical form */
    default Duty solver(ParticipantContext context, Examples data) {
        return new SolverDuty(context, data);
    }

    /** A solver that brings no data. */
    default Duty solver(ParticipantContext context) {
        return new SolverDuty(context, Optional.empty());
    }

    default Duty coordinator(ParticipantContext context) {
        return new CoordinatorDuty(context);
    }

    /** The checks that a solver or coordinator runs beside its role. */
    default CheckerDuty checker(ParticipantContext context) {
        return new CheckerDuty(context);
    }

    default Duty aggregator(ParticipantContext context) {
        return new AggregatorDuty(context);
    }

    /** Whether a coordinator gives its part of each beacon where it has a seat on the network's committee (WORK-16). */
    default boolean makesBeacons() {
        return true;
    }
}
