package computer.autonet.protocol.sim;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.OwnerDataset;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.engine.work.training.replay.Divergence;
import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Ways in which a solver can cheat on owner-supplied data. */
enum ShardCheat implements Duties {
    /** Sends random parameters. */
    RANDOM,
    /** Trains only the first segment. */
    LAZY,
    /** Skips one segment, and trains honestly from there. */
    FORGED_SEGMENT,
    /** Skips one segment, and shows no run when that segment is sampled. */
    HIDDEN_SEGMENT,
    /** Trains on another solver's shard. */
    WRONG_SHARD,
    /** Claims that its training diverged. */
    FALSE_DIVERGENCE;

    @Override
    public Duty solver(ParticipantContext context) {
        return switch (this) {
            case RANDOM -> Behaviour.RANDOM.solver(context);
            case LAZY -> Behaviour.LAZY.solver(context);
            case FORGED_SEGMENT -> new SkipsASegment(context);
            case HIDDEN_SEGMENT ->
                new SkipsASegment(context) {
                    @Override
                    protected CompletionStage<Void> share(ProcessId task, TaskState.Sharing state) {
                        TaskState.Evidence evidence = state.seating().evidence();
                        return evidence.sample(context.me())
                                        .orElseThrow()
                                        .segments()
                                        .contains(1)
                                ? NOTHING
                                : super.share(task, state);
                    }
                };
            case WRONG_SHARD ->
                new Conceding(context) {
                    @Override
                    protected CompletionStage<Examples> examples(TaskTerms terms) {
                        // Solvers may outnumber shards, and then share them.
                        Identity other = terms.solvers().stream()
                                .filter(solver -> !terms.shardOf(solver).equals(terms.shardOf(context.me())))
                                .findFirst()
                                .orElseThrow();
                        return new OwnerDataset(context).shard(terms, terms.shardOf(other));
                    }
                };
            case FALSE_DIVERGENCE ->
                new Conceding(context) {
                    @Override
                    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
                        return CompletableFuture.completedFuture(Divergence.from(base));
                    }
                };
        };
    }

    private static class Conceding extends SolverDuty {
        Conceding(ParticipantContext context) {
            super(context, Optional.empty());
        }

        @Override
        protected boolean appeals() {
            return false;
        }
    }

    static class SkipsASegment extends Conceding {
        SkipsASegment(ParticipantContext context) {
            super(context);
        }

        /** The index of the skipped segment; -1 to train honestly. */
        int skipped(TaskTerms terms) {
            return 1;
        }

        @Override
        protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
            if (skipped(terms) < 0) {
                return super.train(task, terms, base);
            }
            return OpenedTrace.of(
                            TrainingPoint.start(base.toArray()),
                            terms.recipe().segments(),
                            List.of(),
                            point -> advance(terms, point),
                            context.executor())
                    .thenApply(run -> new Trainer.Trained(run.last().parameters(), run.trace()));
        }

        @Override
        protected CompletionStage<TrainingPoint> advance(TaskTerms terms, TrainingPoint from) {
            int length = terms.recipe().segmentSteps();
            return from.step() == skipped(terms) * length
                    ? CompletableFuture.completedFuture(
                            new TrainingPoint(from.step() + length, from.parameters(), from.first(), from.second()))
                    : super.advance(terms, from);
        }
    }
}
