package computer.autonet.engine.work;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.util.List;
import java.util.Optional;

/** Explains why a member of a project has nothing to do (JOIN-10). A pause and a halt have their own events. */
final class IdleReason {
    private IdleReason() {}

    static Optional<WorkEvent.Idle> of(
            ProcessId id, ProjectState.Founded project, MemberKey who, Member member, Law law) {
        var staffing = new ProjectStaffing(project);
        Optional<String> obstacle = staffing.obstacle(who, member.owner());
        if (obstacle.isPresent()) {
            return Optional.of(new WorkEvent.Idle(id, obstacle.get(), true));
        }
        if (project.awaitsChecks()) {
            return Optional.of(new WorkEvent.Idle(id, "the project waits for the checks of its last rounds"));
        }
        if (project.stage() instanceof Stage.Gathering) {
            List<String> missing = staffing.missing(law);
            return missing.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new WorkEvent.Idle(id, "the project waits for " + String.join(", ", missing), true));
        }
        return isPassedOver(project.stage(), who)
                ? Optional.of(new WorkEvent.Idle(
                        id,
                        "round " + project.round() + " drew other " + who.role().label() + "s"))
                : Optional.empty();
    }

    /** False until the role's draw has been made. */
    private static boolean isPassedOver(Stage stage, MemberKey who) {
        if (stage instanceof Stage.Running running) {
            return switch (who.role()) {
                case PROPOSER -> !running.proposal().truths().containsKey(who.identity());
                case SOLVER -> !running.solvers().contains(who.identity());
                case COORDINATOR ->
                    running.seats()
                            .filter(seats -> seats.accepted().stream()
                                    .noneMatch(seat -> seat.coordinator().equals(who.identity())))
                            .isPresent();
                case AGGREGATOR ->
                    !running.aggregators().isEmpty() && !running.aggregators().contains(who.identity());
            };
        }
        return false;
    }
}
