package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The phase in which solvers open their witnesses. */
final class WitnessRules {
    private WitnessRules() {}

    /** FORCE-03: the solvers for which some vote has a witness. */
    static List<Identity> witnessed(TaskState.Opening state) {
        return state.votes().values().stream()
                .flatMap(vote -> vote.witnesses().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** FORCE-03, FORCE-04. */
    static Decision<TaskEvent> open(TaskState.Witnessing state, List<Hash> witnesses, Context context) {
        Identity solver = context.signer();
        if (!state.awaited().contains(solver)) {
            return Decision.refuse(
                    witnessed(state.votes()).contains(solver) ? Code.ALREADY_DONE : Code.NOT_AUTHORISED,
                    solver.brief() + " has no witnesses to open",
                    "watch the task");
        }
        ReplayChecks checks = state.votes().seating().evidence().checks(solver).orElseThrow();
        if (!checks.areOpenedBy(witnesses)) {
            return Decision.refuse(
                    Code.COMMITMENT_MISMATCH,
                    "the witnesses do not fit the published checks",
                    "send one for each seat, in the order of their addresses");
        }
        List<Identity> seats = List.copyOf(checks.bySeat().keySet());
        List<Identity> caught = state.votes().votes().entrySet().stream()
                .filter(vote -> Objects.equals(
                        ReplayChecks.forcedError(witnesses.get(seats.indexOf(vote.getKey()))),
                        vote.getValue().witnesses().get(solver)))
                .map(Map.Entry::getKey)
                .toList();
        var transition = new TaskTransition(context);
        transition.event(new TaskEvent.WitnessesOpened(solver, caught));
        TaskState.Witnessing next = state.with(solver, caught);
        if (next.awaited().isEmpty()) {
            transition.witnesses(next);
        } else {
            transition.awaitRest(state, next);
        }
        return transition.accepted();
    }
}
