package computer.autonet.engine.work;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Clears a participant's finished projects away before it joins another (WORK-11, JOIN-13). It reads one project at a time.
 *
 * @param running the projects that its engine works for, which need not be read
 */
record PastProjects(ParticipantContext context, Predicate<ProcessId> running) {
    /** These projects, without those that are complete or do not exist. */
    CompletionStage<List<ProcessId>> unfinished(List<ProcessId> projects) {
        List<ProcessId> kept = new ArrayList<>(projects);
        CompletionStage<Void> done = Duty.NOTHING;
        for (ProcessId id : projects.stream().filter(running.negate()).toList()) {
            done = done.thenCompose(previous -> read(id)).thenAccept(project -> {
                if (project.map(PastProjects::isComplete).orElse(true)) {
                    kept.remove(id);
                }
            });
        }
        return done.thenApply(all -> kept);
    }

    /** Leaves the complete projects that still hold a stake of this role. */
    CompletionStage<Void> leaveComplete(AccountState account) {
        CompletionStage<Void> done = Duty.NOTHING;
        for (Lock lock : account.locks().values()) {
            if (StakeReuse.isProjectStake(lock)
                    && !lock.released()
                    && lock.purpose().equals(context.role().label())
                    && !running.test(lock.holder())) {
                done = done.thenCompose(previous -> read(lock.holder()))
                        .thenCompose(project ->
                                project.filter(this::canLeave).isPresent() ? leave(lock.holder()) : Duty.NOTHING);
            }
        }
        return done;
    }

    private boolean canLeave(ProjectState.Founded project) {
        Member member = project.roster().get(new MemberKey(context.role(), context.me()));
        return isComplete(project) && member != null && !member.leaving();
    }

    /** Another participant with the same key may have been first. */
    private CompletionStage<Void> leave(ProcessId project) {
        return Duty.done(context.submit(project, new ProjectCommand.Leave(context.role())))
                .exceptionallyCompose(
                        failure -> isRefusal(failure, Code.NOT_A_MEMBER) || isRefusal(failure, Code.ALREADY_DONE)
                                ? Duty.NOTHING
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<Optional<ProjectState.Founded>> read(ProcessId project) {
        return context.network()
                .project(project)
                .<Optional<ProjectState.Founded>>thenApply(seen ->
                        seen.state() instanceof ProjectState.Founded founded ? Optional.of(founded) : Optional.empty())
                .exceptionallyCompose(failure -> isRefusal(failure, Code.NO_SUCH_PROCESS)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isComplete(ProjectState.Founded project) {
        return project.stage() instanceof Stage.Complete;
    }

    private static boolean isRefusal(Throwable failure, Code code) {
        return Causes.of(failure) instanceof RefusedException refused && refused.is(code);
    }
}
