package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.evaluation.OwnerDataVoter;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.HeadStart;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts a solver's next training while the committee validates the current round (AHEAD-05). The result only goes into the trainer's cache,
 * under its inputs, so a wrong guess can never reach a commitment.
 */
public final class EarlyTraining {
    /** Bounds a solver's download per round, and keeps it off the disk. */
    public static final long MAX_DOWNLOAD_BYTES = RoundUpdates.MAX_HEAP_BYTES;

    /** The id under which the expected model would be published, and the parameters that training would then start from. */
    private record Guess(BlobId base, Parameters start) {}

    private final ParticipantContext context;
    private final OwnerDataset dataset;
    private final IntSupplier trainerJobs;
    private final Predicate<Identity> localCoordinator;
    private volatile @Nullable HeadStart started;

    /**
     * @param trainerJobs counts the running and waiting jobs of the engine's trainer
     * @param localCoordinator whether an identity coordinates with the same trainer
     */
    public EarlyTraining(ParticipantContext context, IntSupplier trainerJobs, Predicate<Identity> localCoordinator) {
        this.context = context;
        this.dataset = new OwnerDataset(context);
        this.trainerJobs = trainerJobs;
        this.localCoordinator = localCoordinator;
    }

    /**
     * Starts at most one training per lineup. After a failure the solver's duty trains as usual.
     *
     * @param project the latest state, which the training consults as it runs
     */
    public void start(ProjectView situation, Supplier<ProjectState.Founded> project) {
        if (context.role() != Role.SOLVER || situation.task().isEmpty()) {
            return;
        }
        ProjectView.Running task = situation.task().get();
        Optional<HeadStart> next = HeadStart.of(context.project(), situation.project(), context.me());
        Optional<TaskState.Evidence> revealed = TaskState.evidenceOf(task.state())
                .filter(any -> !(task.state() instanceof TaskState.AwaitingSolutions));
        if (next.isEmpty()
                || next.get().equals(started)
                || revealed.isEmpty()
                || isTrainerNeeded(situation.project())) {
            return;
        }
        started = next.get();
        TaskTerms terms = revealed.get().terms();
        var unused = dataset.start(terms)
                .thenCompose(round -> terms.solvers().size() * round.updateBytes() > MAX_DOWNLOAD_BYTES
                        ? Duty.NOTHING
                        : guess(new RoundUpdates(context, task.id(), round), OwnerDataVoter.revealed(revealed.get()))
                                .thenCompose(guess -> dataset.shard(
                                                terms, next.get().shard())
                                        .thenComposeAsync(
                                                shard -> train(next.get(), terms, guess, shard, project),
                                                context.executor())));
    }

    private boolean isTrainerNeeded(ProjectState.Founded project) {
        return trainerJobs.getAsInt() > 0
                || (project.stage() instanceof Stage.Running running
                        && running.invitation().or(running::seats).stream()
                                .flatMap(committee ->
                                        committee.candidates().stream().limit(committee.asked()))
                                .anyMatch(localCoordinator));
    }

    /** Assumes that the committee finds the average of all usable updates harmless (OWNED-15). */
    private CompletionStage<Guess> guess(RoundUpdates updates, List<Update> revealed) {
        RoundStart round = updates.round();
        int momentum = Recipes.optimization(round.terms()).momentumMicros();
        return updates.fetch(revealed)
                .thenCompose(readable -> updates.average(revealed.stream()
                        .filter(update -> readable.containsKey(update.solver())
                                && Tables.at(readable, update.solver()).trainable())
                        .toList()))
                .thenApplyAsync(
                        average -> new Guess(
                                BlobId.of(round.cipher().encrypt(average.encode())),
                                OuterMomentum.start(average, round.base(), momentum)),
                        context.executor());
    }

    private CompletionStage<Void> train(
            HeadStart next, TaskTerms terms, Guess guess, Examples shard, Supplier<ProjectState.Founded> project) {
        if (trainerJobs.getAsInt() > 0 || next.prospect(project.get(), guess.base()) != HeadStart.Prospect.EXPECTED) {
            return Duty.NOTHING;
        }
        TrainingPlan plan = Recipes.toTrainer(next.recipe())
                .withOptimization(Recipes.optimization(terms))
                .withSeed(next.seed());
        Trainer.Watcher assigned = SolverDuty.progress(context, next.lineup().round());
        Trainer.Watcher watcher = (point, steps, loss) -> switch (next.prospect(project.get(), guess.base())) {
            // AHEAD-06: other jobs have deadlines, and this one has none yet.
            case EXPECTED -> context.working().getAsBoolean() && trainerJobs.getAsInt() <= 1;
            case ASSIGNED -> assigned.reached(point, steps, loss);
            case OBSOLETE -> false;
        };
        return Duty.done(context.trainer().train(plan, guess.start().toArray(), shard, watcher));
    }
}
