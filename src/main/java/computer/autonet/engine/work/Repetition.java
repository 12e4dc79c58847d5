package computer.autonet.engine.work;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.port.Examples;
import computer.autonet.port.Trace;
import computer.autonet.port.TrainingException;
import computer.autonet.port.TrainingPlan;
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

/** Trains again what a solver says that it trained (WORK-18). */
final class Repetition {
    /** What came of it. */
    enum Finding {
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

    private final ParticipantContext context;
    private final SharedData data;

    Repetition(ParticipantContext context) {
        this.context = context;
        this.data = new SharedData(context);
    }

    /** @param seen images of the solvers that joined before this one */
    CompletionStage<Finding> of(
            ProcessId task, TaskState.Evidence evidence, Update update, Parameters base, SeenImages seen) {
        if (!evidence.terms().isPublic()) {
            return CompletableFuture.completedFuture(Finding.STANDS);
        }
        return data.read(evidence, Tables.at(evidence.data(), update.solver()))
                .thenCompose(read -> read.isEmpty()
                        ? CompletableFuture.completedFuture(Finding.UNREADABLE)
                        : repeated(task, evidence, update, base, read.get())
                                .thenApplyAsync(
                                        finding -> finding == Finding.STANDS
                                                        && !seen.add(
                                                                update.solver(),
                                                                read.get().examples())
                                                ? Finding.WORTHLESS
                                                : finding,
                                        context.executor()));
    }

    private CompletionStage<Finding> repeated(
            ProcessId task, TaskState.Evidence evidence, Update update, Parameters base, SharedData.Read read) {
        TaskTerms terms = evidence.terms();
        Identity solver = update.solver();
        Examples examples = read.examples();
        if (!examples.root().equals(Tables.at(terms.data(), solver))) {
            // What a solver shows can be as false as it likes: only work that does not repeat from what it committed to
            // convicts it.
            return CompletableFuture.completedFuture(Finding.UNREADABLE);
        }
        TrainingPlan plan = Recipes.toTrainer(terms, solver);
        Hash committed = Tables.at(evidence.commitments(), solver);
        Optional<Sample> sample = evidence.sample(solver);
        if (sample.isPresent()) {
            int segments = terms.recipe().segments();
            List<Integer> places = sample.get().segments();
            return data.run(evidence, solver, read.salt(), ShownRun.size(segments, places.size(), base.count()))
                    .thenCompose(bytes -> bytes.flatMap(found -> ShownRun.parse(found, segments, places, base.count()))
                            .map(run -> run.agrees(base.toArray(), plan.steps(), plan.segmentSteps())
                                            && opens(
                                                    committed,
                                                    task,
                                                    update,
                                                    run.last().parameters(),
                                                    run.trace())
                                    ? sampled(plan, examples.canonical(), run, places)
                                    : CompletableFuture.completedFuture(Finding.UNREADABLE))
                            .orElseGet(() -> CompletableFuture.completedFuture(Finding.UNREADABLE)));
        }
        return finding(context.trainer()
                .train(
                        plan,
                        base.toArray(),
                        examples.canonical(),
                        (point, steps, loss) -> context.working().getAsBoolean())
                .thenApplyAsync(
                        trained -> opens(committed, task, update, trained.parameters(), trained.trace()),
                        context.executor()));
    }

    /** WORK-19: whether each of these segments leads to the point that follows it. */
    private CompletionStage<Finding> sampled(TrainingPlan plan, Examples examples, ShownRun run, List<Integer> places) {
        return finding(Sequentially.each(
                                places,
                                place -> context.trainer()
                                        .advance(plan, Tables.at(run.shown(), place), examples)
                                        .thenApplyAsync(
                                                next -> next.root()
                                                        .equals(run.trace()
                                                                .points()
                                                                .get(place + 1)),
                                                context.executor()))
                        .thenApply(stand -> stand.stream().allMatch(Boolean::booleanValue)))
                .thenApply(found -> found == Finding.STANDS && !run.hasOrdinaryMoments() ? Finding.WORTHLESS : found);
    }

    private static CompletionStage<Finding> finding(CompletionStage<Boolean> stands) {
        return stands.handle((same, failure) -> {
            if (failure == null) {
                return same ? Finding.STANDS : Finding.FORGED;
            }
            if (isOutcome(failure)) {
                return Finding.FORGED;
            }
            throw new CompletionException(failure);
        });
    }

    private static boolean opens(Hash committed, ProcessId task, Update update, float[] trained, Trace trace) {
        return Parameters.of(trained).id().equals(update.plaintext())
                && Commitments.update(
                                task,
                                update.solver(),
                                update.ciphertext(),
                                update.plaintext(),
                                update.salt(),
                                trace.root())
                        .equals(committed);
    }

    /** Whether every machine of the class would fail so, because these data with this recipe give no update. */
    private static boolean isOutcome(Throwable failure) {
        Throwable cause = Causes.of(failure);
        return cause instanceof TrainingException training
                && (training.reason() == TrainingException.Reason.DIVERGED
                        || training.reason() == TrainingException.Reason.EXAMPLES_MISMATCH);
    }
}
