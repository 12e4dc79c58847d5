package computer.autonet.engine.work;

import computer.autonet.client.Replica;
import computer.autonet.engine.work.training.CheckerDuty;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.check.CheckJob;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** Runs a participant's checks beside its work in the current round (WORK-30). All jobs come from the project's state. */
final class CheckRunner {
    private final ParticipantContext context;
    private final CheckerDuty duty;
    private final FollowedLog project;

    /** Replays have their own routine, so that they never delay a reveal or a plea. */
    private final List<Routine> routines;

    CheckRunner(ParticipantContext context, CheckerDuty duty, FollowedLog project, BooleanSupplier fresh) {
        this.context = context;
        this.duty = duty;
        this.project = project;
        this.routines = List.of(
                routine(Set.of(CheckJob.Action.CHECK, CheckJob.Action.SEAL), fresh),
                routine(Set.of(CheckJob.Action.OPEN, CheckJob.Action.PLEAD), fresh));
    }

    private Routine routine(Set<CheckJob.Action> actions, BooleanSupplier fresh) {
        return new Routine(
                "checker " + context.me().brief(),
                context.network().timer(),
                context.executor(),
                context.working(),
                fresh,
                () -> project.follow(context.project())
                        .thenComposeAsync(seen -> step(seen, actions), context.executor()),
                context::tell);
    }

    void wake(Replica seen) {
        if (!jobs(seen).isEmpty()) {
            routines.forEach(Routine::wake);
        }
    }

    /** WORK-15: describes the oldest unfinished job. */
    Optional<String> owed(ProjectState.Founded state) {
        return jobs(state).stream()
                .findFirst()
                .map(job -> "the check of " + job.update().solver().brief() + " in round " + job.round());
    }

    private CompletionStage<Void> step(Replica seen, Set<CheckJob.Action> actions) {
        return jobs(seen).stream()
                .filter(job -> actions.contains(job.action()))
                .min(Comparator.comparingInt(CheckJob::round).thenComparingLong(CheckJob::deadlineMillis))
                .map(job -> perform(seen, job))
                .orElse(Duty.NOTHING);
    }

    private CompletionStage<Void> perform(Replica seen, CheckJob job) {
        BooleanSupplier due = () -> !isInterrupted(seen, job)
                && jobs(seen).stream()
                        .anyMatch(open -> open.task().equals(job.task())
                                && open.update().equals(job.update())
                                && open.action() == job.action());
        // After the last round the owner waits for the checks, so other projects must not starve them.
        var state = (ProjectState.Founded) seen.state();
        var scheduling = new CheckerDuty.Scheduling(
                () -> context.working().getAsBoolean() && due.getAsBoolean(),
                state.hasRoundsLeft() && !state.isClosing());
        return context.unlessOvertaken(duty.perform(job, scheduling), job.round(), due);
    }

    /** CHECK-04: a check of an older round is about to hold up the project, while this one has time to start again. */
    private boolean isInterrupted(Replica seen, CheckJob job) {
        return job.action() == CheckJob.Action.CHECK
                && jobs(seen).stream()
                        .anyMatch(open -> open.action() == CheckJob.Action.CHECK && open.round() < job.round());
    }

    private List<CheckJob> jobs(Replica seen) {
        return seen.state() instanceof ProjectState.Founded state ? jobs(state) : List.of();
    }

    private List<CheckJob> jobs(ProjectState.Founded state) {
        return state.checkJobs(new MemberKey(context.role(), context.me()));
    }
}
