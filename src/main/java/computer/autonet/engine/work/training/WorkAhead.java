package computer.autonet.engine.work.training;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts a seat's or aggregator's downloads and computations before they are due, and leaves the results in the caches (WORK-29). */
final class WorkAhead {
    private record Step(ProcessId task, boolean revealed) {}

    private final ParticipantContext context;
    private volatile @Nullable Step started;

    WorkAhead(ParticipantContext context) {
        this.context = context;
    }

    /** Acts once while solvers train, and once after their reveals. A failure is left for the duty itself to meet and report. */
    void start(ProjectView situation) {
        situation.task().filter(task -> isLikelyNeeded(situation.project())).ifPresent(task -> {
            TaskState state = task.state();
            boolean revealed =
                    TaskState.evidenceOf(state).isPresent() && !(state instanceof TaskState.AwaitingSolutions);
            var step = new Step(task.id(), revealed);
            if ((revealed || state instanceof TaskState.Committing) && !step.equals(started)) {
                started = step;
                var unused = TrainingSource.of(situation.project().terms()).workAhead(context, task);
            }
        });
    }

    /** Seats are drawn after the reveals, so coordinators work ahead only if at least half of them will be seated. */
    private boolean isLikelyNeeded(ProjectState.Founded project) {
        if (context.role() == Role.AGGREGATOR) {
            return project.stage() instanceof Stage.Running running
                    && running.aggregators().contains(context.me());
        }
        List<Identity> present = project.roster().entrySet().stream()
                .filter(member -> member.getKey().role() == Role.COORDINATOR
                        && !member.getValue().away())
                .map(member -> member.getKey().identity())
                .toList();
        return present.contains(context.me())
                && present.size() <= 2 * project.terms().coordinators();
    }
}
