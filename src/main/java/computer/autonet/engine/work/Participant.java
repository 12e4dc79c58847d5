package computer.autonet.engine.work;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Replica;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.engine.work.training.CheckerDuty;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.EarlyTraining;
import computer.autonet.engine.work.training.OwnerDataset;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One identity in one role of one project: it reads the state, does the next step that is due, and reads again when a log that
 * it follows has grown (WORK-05). It keeps no memory that it could not rebuild.
 */
public final class Participant implements AutoCloseable {
    private final ParticipantContext context;
    private final Enrolment enrolment;
    private final Duty duty;
    private final AtomicBoolean open;
    private final FollowedLog project;
    private final FollowedLog task;
    private final FollowedLog aggregator;
    private final Routine routine;
    private final PhaseWatch phase;
    private final RoundProofs proofs;
    private final CheckRunner checks;
    private final EarlyTraining early;
    private volatile @Nullable Replica latest;
    private final StakeRenewal renewal;

    private final CheckpointLiveness pulse;

    private boolean finished;
    private final CompletableFuture<Void> finish = new CompletableFuture<>();

    /** Set once it is to stop; completes when it owes nothing more. */
    private volatile @Nullable CompletableFuture<Void> leaving;

    private volatile String owed = "an answer of the network";

    Participant(
            ParticipantContext context,
            Enrolment enrolment,
            Duty duty,
            CheckerDuty checker,
            EarlyTraining early,
            PhaseWatch phase,
            SharedLogs logs,
            BooleanSupplier fresh,
            AtomicBoolean open) {
        this.context = context;
        this.enrolment = enrolment;
        this.duty = duty;
        this.early = early;
        this.open = open;
        this.phase = phase;
        this.proofs = new RoundProofs(context);
        this.routine = new Routine(
                context.role().label() + " " + context.me().brief(),
                context.network().timer(),
                context.executor(),
                open::get,
                fresh,
                this::step,
                context::tell);
        this.renewal = RenewalEvents.renewal(context, context.role().label(), routine::wake);
        this.project = new FollowedLog(logs, this::wake, routine::wakeLater);
        this.checks = new CheckRunner(context, checker, project, fresh);
        this.task = new FollowedLog(logs, routine::wake, routine::wakeLater);
        this.aggregator = new FollowedLog(logs, routine::wake, routine::wakeLater);
        this.pulse = new CheckpointLiveness(
                context, new FollowedLog(logs, routine::wake, routine::wakeLater), routine::wake);
    }

    public Identity identity() {
        return context.me();
    }

    boolean worksFor(ProcessId id) {
        return context.project().equals(id);
    }

    /** Completes when the project has published all its rounds, or when this is closed. */
    public CompletionStage<Void> finished() {
        return finish.copy();
    }

    /** Takes no further step; one that is under way may still reach the network. */
    @Override
    public void close() {
        open.set(false);
        project.close();
        task.close();
        aggregator.close();
        pulse.close();
        finish.complete(null);
    }

    /**
     * If its machine lacks the speed or memory for the project, keeps it from staking until {@link #resume} (WORK-25).
     *
     * @return the time until another try is due; empty if it is not refused, and may stake at any moment
     */
    public Optional<Duration> suspendIfRefused() {
        return enrolment.backoff().suspend();
    }

    /** Checks a suspended participant's machine again, and stakes if it passes. */
    public void resume() {
        enrolment.backoff().resume();
        routine.wake();
    }

    /** Closes, and removes the local copy of the owner's data. For a project that every participant of this engine has left. */
    public void abandon(ProjectTerms terms) {
        close();
        enrolment.retract();
        new OwnerDataset(context).discard(terms);
    }

    /**
     * WORK-15: takes no new part in a round, and does what it owes in the running one.
     *
     * @return completes when it owes nothing more
     */
    synchronized CompletableFuture<Void> leave() {
        CompletableFuture<Void> before = leaving;
        if (before != null) {
            return before;
        }
        var owing = new CompletableFuture<Void>();
        leaving = owing;
        var unused = finish.thenRun(() -> owing.complete(null));
        routine.wake();
        return owing;
    }

    boolean hasLeft() {
        CompletableFuture<Void> owing = leaving;
        return owing != null && owing.isDone();
    }

    /** What it still has to do before it can stop without being charged. */
    String owed() {
        return context.role().label() + " " + context.me().brief() + ": " + owed;
    }

    void wake() {
        routine.wake();
        Replica seen = latest;
        if (seen != null) {
            checks.wake(seen);
        }
    }

    private CompletionStage<Void> step() {
        return project.follow(context.project()).thenComposeAsync(this::step, context.executor());
    }

    private CompletionStage<Void> step(Replica seen) {
        if (!(seen.state() instanceof ProjectState.Founded founded)) {
            // A log without entries does not tell whether anybody will found the project; a node refuses the question.
            return Duty.done(context.network().project(context.project()));
        }
        return proofs.confirmTerms(founded).thenCompose(confirmed -> step(seen, founded));
    }

    private CompletionStage<Void> step(Replica seen, ProjectState.Founded founded) {
        latest = seen;
        checks.wake(seen);
        if (founded.stage() instanceof Stage.Complete) {
            return finished
                    ? Duty.NOTHING
                    : duty.conclude(founded).thenRun(() -> {
                        new OwnerDataset(context).discard(founded);
                        finished = true;
                        context.tell(new WorkEvent.Finished());
                        finish.complete(null);
                    });
        }
        OwnerDataset.retain(context, founded.terms());
        CompletableFuture<Void> owing = leaving;
        if (owing != null) {
            return enrolment
                    .isJoining(founded)
                    .thenCompose(joining -> joining ? awaitJoining() : leave(founded, owing));
        }
        Role halting = RoundPolicies.data(founded.terms()).openingRole();
        return (context.role() == halting ? pulse.beats(seen) : CompletableFuture.completedFuture(true))
                .thenCompose(certified -> situation(founded)
                        .thenComposeAsync(
                                situation -> enrolment
                                        .perform(situation, certified, routine::wake)
                                        .thenCompose(enrolled -> enrolment.renew(renewal, founded))
                                        .thenRun(
                                                () -> early.start(situation, () -> (ProjectState.Founded) seen.state()))
                                        .thenComposeAsync(enrolled -> perform(situation), context.executor()),
                                context.executor()));
    }

    private CompletionStage<Void> perform(ProjectView situation) {
        return context.unlessOvertaken(
                duty.perform(situation), situation.project().round(), phase::isCurrent);
    }

    /** The project's log tells when it has joined, but not when a stake that was refused is back. */
    private CompletionStage<Void> awaitJoining() {
        owed = "its leave, as soon as it has joined";
        routine.wakeLater();
        return Duty.NOTHING;
    }

    private CompletionStage<Void> leave(ProjectState.Founded founded, CompletableFuture<Void> owing) {
        return situation(founded)
                .thenComposeAsync(
                        situation -> {
                            Optional<String> left = duty.owed(situation)
                                    .map(duties -> duties + " in round " + founded.round())
                                    .or(() -> checks.owed(founded));
                            left.ifPresent(duties -> owed = duties);
                            boolean away = enrolment.away(founded);
                            if (away && left.isEmpty()) {
                                owing.complete(null);
                            }
                            // Its log tells when that is recorded, and then it looks again.
                            CompletionStage<Void> told = away ? Duty.NOTHING : enrolment.withdraw();
                            return left.isEmpty() ? told : told.thenCompose(done -> perform(situation));
                        },
                        context.executor());
    }

    private CompletionStage<ProjectView> situation(ProjectState.Founded founded) {
        phase.clear();
        if (founded.stage() instanceof Stage.Running running) {
            return running(founded, running.task())
                    .thenApply(
                            seen -> new ProjectView(context.project(), founded, Optional.of(seen), Optional.empty()));
        }
        if (founded.stage() instanceof Stage.Averaging averaging) {
            return job(averaging).thenApply(job -> new ProjectView(context.project(), founded, Optional.empty(), job));
        }
        return CompletableFuture.completedFuture(
                new ProjectView(context.project(), founded, Optional.empty(), Optional.empty()));
    }

    private CompletionStage<ProjectView.Running> running(ProjectState.Founded founded, ProcessId id) {
        return task.follow(id).thenCompose(seen -> {
            ProcessState<?> shown = phase.watch(seen);
            return proofs.confirmTask(founded, shown).thenApply(confirmed -> {
                var state = (TaskState) shown.domain();
                context.outcomes().remember(id, state);
                return new ProjectView.Running(id, state);
            });
        });
    }

    private CompletionStage<Optional<AggregatorState.Job>> job(Stage.Averaging averaging) {
        return context.network()
                .network()
                .thenCompose(info -> aggregator.follow(
                        info.owned(Kind.AGGREGATOR, context.project().hash())))
                .thenApply(seen -> ((AggregatorState) seen.state())
                        .job()
                        .filter(job -> job.terms()
                                .reference()
                                .equals(averaging.task().proposal().reference())));
    }
}
