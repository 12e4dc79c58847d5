package computer.autonet.engine.work.training.replay;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.engine.work.training.SharedData;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.evaluation.ExampleDeduplicator;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingRunner;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Replays a solver's claimed training bit for bit (WORK-18). */
public final class TrainingReplay {
    /** What came of it. */
    public enum Finding {
        /** The same bits, or data is private and nobody can tell. */
        STANDS,
        /** Not all seats can read the solver's data, or it shows other things than it committed to. */
        UNREADABLE,
        /** The update or its trace is not what this training gives. */
        FORGED,
        /**
         * The same bits, but from much the same images as those of another that joined before (TASK-20), from moments that make
         * training needless (TRAIN-12), or too large to train from (WORK-21).
         */
        WORTHLESS
    }

    /** A finding, and the {@link LossDigest} of the steps that replayed. */
    public record Result(Finding finding, Hash losses) {
        public static Result of(Finding finding) {
            return new Result(finding, LossDigest.of(List.of()));
        }

        public Result worthlessIf(BooleanSupplier worthless) {
            return finding == Finding.STANDS && worthless.getAsBoolean() ? new Result(Finding.WORTHLESS, losses) : this;
        }
    }

    /** What a solver has revealed in a task, and what it had committed to before. */
    public record Claim(ProcessId task, Update update, Hash committed) {
        /** Whether a {@link #whole} training gave what its solver committed to. */
        public boolean isOf(TaskTerms terms, Parameters start, Optional<Trainer.Trained> trained) {
            return trained.filter(made -> isOf(terms, TrainingDigest.of(terms, start, made)))
                    .isPresent();
        }

        public boolean isOf(TaskTerms terms, TrainingDigest digest) {
            return isOf(digest.update(), digest.committedTrace(task, terms, update.solver()));
        }

        private boolean isOf(BlobId encoded, Hash trace) {
            return encoded.equals(update.plaintext())
                    && Commitments.update(
                                    task,
                                    update.solver(),
                                    update.ciphertext(),
                                    update.plaintext(),
                                    update.salt(),
                                    trace)
                            .equals(committed);
        }
    }

    private final ParticipantContext context;
    private final SharedData data;

    public TrainingReplay(ParticipantContext context) {
        this.context = context;
        this.data = new SharedData(context);
    }

    /** @param seen images of the solvers that joined before this one */
    public CompletionStage<Result> of(
            ProcessId task, TaskState.Evidence evidence, Update update, Parameters base, ExampleDeduplicator seen) {
        return data.read(evidence, Tables.at(evidence.data(), update.solver()))
                .thenCompose(read -> read.isEmpty()
                        ? CompletableFuture.completedFuture(Result.of(Finding.UNREADABLE))
                        : repeated(task, evidence, update, base, read.get())
                                .thenApply(result -> result.finding() == Finding.FORGED
                                                || LossDigest.fitsChecks(evidence, update.solver(), result.losses())
                                        ? result
                                        : Result.of(Finding.UNREADABLE))
                                .thenApplyAsync(
                                        result -> result.worthlessIf(() -> !seen.add(
                                                update.solver(), read.get().examples())),
                                        context.executor()));
    }

    private CompletionStage<Result> repeated(
            ProcessId task, TaskState.Evidence evidence, Update update, Parameters base, SharedData.Read read) {
        TaskTerms terms = evidence.terms();
        Identity solver = update.solver();
        Examples examples = read.examples();
        if (!examples.root().equals(Tables.at(terms.data(), solver))) {
            // What a solver shows can be as false as it likes: only work that does not repeat from what it committed to
            // convicts it.
            return CompletableFuture.completedFuture(Result.of(Finding.UNREADABLE));
        }
        var claim = new Claim(task, update, Tables.at(evidence.commitments(), solver));
        Optional<Sample> sample = evidence.sample(solver);
        if (sample.isPresent()) {
            TrainingPlan plan = Recipes.toTrainer(terms, solver);
            int segments = terms.recipe().segments();
            List<Integer> places = sample.get().segments();
            return data.run(evidence, solver, read.salt(), OpenedTrace.size(segments, places.size(), base.count()))
                    .thenCompose(bytes -> bytes.map(shown -> ofSample(
                                    claim, plan, base, examples, places, shown, context.trainer(), context.executor()))
                            .orElseGet(() -> CompletableFuture.completedFuture(Result.of(Finding.UNREADABLE))));
        }
        return whole(
                        context.trainer(),
                        terms,
                        solver,
                        base,
                        examples,
                        (point, steps, loss) -> context.working().getAsBoolean())
                .thenApplyAsync(
                        trained -> claim.isOf(terms, base, trained)
                                ? new Result(
                                        Finding.STANDS,
                                        LossDigest.of(
                                                evidence,
                                                solver,
                                                trained.orElseThrow().losses()))
                                : Result.of(Finding.FORGED),
                        context.executor());
    }

    /** All steps of a solver's training; nothing if they give no update on any machine. */
    static CompletionStage<Optional<Trainer.Trained>> whole(
            TrainingRunner trainer,
            TaskTerms terms,
            Identity solver,
            Parameters base,
            Examples examples,
            Trainer.Watcher watcher) {
        TrainingSource source = TrainingSource.of(terms);
        Examples ordered = source.replayOrder(examples);
        return outcome(source.recover(
                base, trainer.train(Recipes.toTrainer(terms, solver), base.toArray(), ordered, watcher)));
    }

    /**
     * WORK-19: all that a seat does with the bytes of an opened trace (TRAIN-12).
     *
     * @param places of the segments that were drawn, ascending
     */
    public static CompletionStage<Result> ofSample(
            Claim claim,
            TrainingPlan plan,
            Parameters base,
            Examples examples,
            List<Integer> places,
            byte[] shown,
            TrainingRunner trainer,
            Executor executor) {
        return committedRun(claim, plan, base, places, shown)
                .map(run -> sampled(plan, examples.canonical(), run, places, trainer, executor))
                .orElseGet(() -> CompletableFuture.completedFuture(Result.of(Finding.UNREADABLE)));
    }

    /** The run in these bytes, if it starts at the base and is the one that the solver committed to. */
    static Optional<OpenedTrace> committedRun(
            Claim claim, TrainingPlan plan, Parameters base, List<Integer> places, byte[] shown) {
        return OpenedTrace.parse(shown, Recipes.toProject(plan).segments(), places, base.count())
                .filter(run -> run.agrees(base.toArray(), plan.steps(), plan.segmentSteps())
                        && claim.isOf(
                                BlobId.of(plan.optimization()
                                        .encodeUpdate(
                                                base, Parameters.of(run.last().parameters()))),
                                run.trace().root()));
    }

    /** Whether each of these segments leads to the point that follows it. */
    private static CompletionStage<Result> sampled(
            TrainingPlan plan,
            Examples examples,
            OpenedTrace run,
            List<Integer> places,
            TrainingRunner trainer,
            Executor executor) {
        return Sequentially.each(places, place -> losses(trainer, plan, run, examples, place, executor))
                .thenApply(losses -> losses.stream().allMatch(Optional::isPresent)
                        ? new Result(
                                Finding.STANDS,
                                LossDigest.of(losses.stream()
                                        .map(Optional::orElseThrow)
                                        .toList()))
                        : Result.of(Finding.FORGED))
                .thenApply(result -> result.worthlessIf(() -> !run.hasOrdinaryMoments()));
    }

    /** The losses of one segment; empty if it does not end at the next point of the trace. */
    static CompletionStage<Optional<float[]>> losses(
            TrainingRunner trainer,
            TrainingPlan plan,
            OpenedTrace run,
            Examples examples,
            int index,
            Executor executor) {
        Hash expected = run.trace().points().get(index + 1);
        return outcome(trainer.segment(plan, Tables.at(run.shown(), index), examples))
                .thenApplyAsync(
                        outcome -> outcome.filter(
                                        segment -> segment.end().root().equals(expected))
                                .map(TrainedSegment::losses),
                        executor);
    }

    /** Empty if the training fails in a way that it does on every machine. */
    public static <T> CompletionStage<Optional<T>> outcome(CompletionStage<T> training) {
        return training.handle((made, failure) -> {
            if (failure == null) {
                return Optional.of(made);
            }
            if (isOutcome(failure)) {
                return Optional.empty();
            }
            throw new CompletionException(failure);
        });
    }

    /** Whether every machine of the class would fail so, because these data with this recipe give no update. */
    private static boolean isOutcome(Throwable failure) {
        Throwable cause = Causes.of(failure);
        return cause instanceof TrainingException training
                && (training.reason() == TrainingException.Reason.DIVERGED
                        || training.reason() == TrainingException.Reason.EXAMPLES_MISMATCH);
    }
}
