package computer.autonet.gateway;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.RefusalWording;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.v1.ProjectWait;
import io.grpc.Status;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Tells whom a project waits for, from its own state and that of its task or aggregator (HTTP-15). */
record ProjectWaits(Queries queries) {
    private static final String BEACON = "the validators' random beacon";

    /** @param missing the roles that lack members */
    CompletionStage<Optional<ProjectWait>> of(ProcessId project, ProjectState.Founded state, List<String> missing) {
        if (state.stage() instanceof Stage.Running running && running.vacancy().isEmpty()) {
            // A task that is not found is being created.
            return queries.domain(running.task(), TaskState.class)
                    .exceptionallyCompose(failure -> Problems.of(failure).status() == Status.Code.NOT_FOUND
                            ? CompletableFuture.completedFuture(new TaskState.Unopened())
                            : CompletableFuture.failedFuture(failure))
                    .thenApply(task -> Optional.of(inTask(task)));
        }
        if (state.stage() instanceof Stage.Averaging) {
            return queries.domain(queries.owned(Kind.AGGREGATOR, project.hash()), AggregatorState.class)
                    .thenApply(aggregator -> Optional.of(aggregator
                            .job()
                            .map(job -> averaging(job, state))
                            .orElseGet(() -> event("the average of the updates"))));
        }
        return CompletableFuture.completedFuture(inProject(state, missing));
    }

    private static Optional<ProjectWait> inProject(ProjectState.Founded state, List<String> missing) {
        Stage stage = state.stage();
        if (stage instanceof Stage.Paused paused) {
            return Optional.of(event("the owner to resume or close the project. It paused because "
                    + RefusalWording.plain(paused.reason())));
        }
        if (stage instanceof Stage.Proposing turn) {
            List<MemberKey> late = who(Role.PROPOSER, turn.proposers(), turn::awaits);
            return Optional.of(members("proposers to open the round", late, turn.deadlineMillis()));
        }
        if (stage.seeded().isPresent()) {
            return Optional.of(event(BEACON));
        }
        if (stage instanceof Stage.Funding) {
            return Optional.of(event("the escrow to set the reward aside"));
        }
        if (stage instanceof Stage.Drawing) {
            return Optional.of(event("the draw of solvers"));
        }
        if (!missing.isEmpty() && !state.awaitsChecks()) {
            return Optional.of(event("more participants: " + String.join(", ", missing)));
        }
        if (!state.nonFinal().pending().isEmpty()) {
            return Optional.of(pending(state));
        }
        return stage instanceof Stage.Complete ? Optional.empty() : Optional.of(event("participants"));
    }

    private static ProjectWait pending(ProjectState.Founded state) {
        List<CheckJob> jobs = state.roster().keySet().stream()
                .flatMap(member -> state.checkJobs(member).stream())
                .filter(job -> job.action() != CheckJob.Action.WAIT)
                .toList();
        PendingRound oldest = state.nonFinal().pending().get(0);
        if (oldest.checks().isPresent()) {
            return members(
                    "the checks of published rounds",
                    jobs.stream().map(CheckJob::member).distinct().toList(),
                    jobs.stream().mapToLong(CheckJob::deadlineMillis).min().orElse(0));
        }
        return oldest.openChallenges() > 0
                ? event("the court to decide a challenge of round " + oldest.round())
                : members("the challenge window of round " + oldest.round(), List.of(), oldest.closesMillis());
    }

    private static ProjectWait inTask(TaskState task) {
        long deadline = task.deadline().orElse(0);
        if (task instanceof TaskState.Committing phase) {
            List<Identity> late = TaskState.missing(phase.terms().solvers(), phase.commitments());
            return members("solvers to train", MemberKey.all(Role.SOLVER, late), deadline);
        }
        if (task instanceof TaskState.AwaitingTruth phase) {
            List<MemberKey> late = who(Role.PROPOSER, phase.terms().truths().keySet(), phase::awaits);
            return members("proposers to reveal their held-out sets", late, deadline);
        }
        if (task instanceof TaskState.AwaitingSolutions phase) {
            TaskState.Evidence seen = phase.evidence();
            List<Identity> unrevealed = TaskState.missing(seen.commitments().keySet(), seen.solutions());
            List<MemberKey> late =
                    who(Role.SOLVER, unrevealed, solver -> !seen.abstained().contains(solver));
            return members("solvers to reveal their updates", late, deadline);
        }
        if (task instanceof TaskState.Sharing phase) {
            List<MemberKey> late =
                    who(Role.SOLVER, phase.seating().evidence().solutions().keySet(), phase::awaits);
            return members("solvers to share their work with the committee", late, deadline);
        }
        if (task instanceof TaskState.Sealing phase) {
            List<Identity> seats = phase.seats().stream().map(Seat::coordinator).toList();
            List<Identity> late = TaskState.missing(seats, phase.seals());
            return members("coordinators to evaluate the updates", MemberKey.all(Role.COORDINATOR, late), deadline);
        }
        if (task instanceof TaskState.Opening phase) {
            List<Identity> late = TaskState.missing(phase.seals().keySet(), phase.votes());
            return members("coordinators to reveal their votes", MemberKey.all(Role.COORDINATOR, late), deadline);
        }
        if (task instanceof TaskState.Witnessing phase) {
            return members("solvers to reveal their witnesses", MemberKey.all(Role.SOLVER, phase.awaited()), deadline);
        }
        if (task instanceof TaskState.Pleading phase) {
            List<MemberKey> late = who(Role.SOLVER, phase.conviction().convicted(), phase::awaits);
            return members("convicted solvers to appeal or concede", late, deadline);
        }
        return event(task instanceof TaskState.Seating ? "the draw of a committee" : "the round's next phase");
    }

    private static ProjectWait averaging(AggregatorState.Job job, ProjectState.Founded state) {
        List<MemberKey> late = state.roster().keySet().stream()
                .filter(member -> job.awaits(member.identity()))
                .filter(member -> member.role()
                        == (job.terms().aggregators().contains(member.identity()) ? Role.AGGREGATOR : Role.COORDINATOR))
                .toList();
        return members("the average of the updates", late, job.deadlineMillis());
    }

    private static List<MemberKey> who(Role role, Collection<Identity> candidates, Predicate<Identity> awaited) {
        return MemberKey.all(role, candidates.stream().filter(awaited).toList());
    }

    private static ProjectWait event(String reason) {
        return members(reason, List.of(), 0);
    }

    private static ProjectWait members(String reason, List<MemberKey> members, long deadlineMillis) {
        var wait = ProjectWait.newBuilder().setReason(reason).setDeadlineMillis(deadlineMillis);
        for (MemberKey member : members) {
            wait.addMembersBuilder()
                    .setRole(computer.autonet.v1.Role.valueOf(
                            "ROLE_" + member.role().name()))
                    .setIdentity(Ids.bytes(member.identity().address()));
        }
        return wait.build();
    }
}
