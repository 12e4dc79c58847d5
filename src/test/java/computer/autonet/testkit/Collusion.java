package computer.autonet.testkit;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/** A solver that tampers with segments of one round, and coordinators that replay it the same way and so vouch for it. */
public final class Collusion implements Duties {
    private final int round;
    private final IntPredicate segments;
    private final Set<Long> forgedSeeds = ConcurrentHashMap.newKeySet();

    /** Segments count from 1. */
    public Collusion(int round, IntPredicate segments) {
        this.round = round;
        this.segments = segments;
    }

    @Override
    public Duty solver(ParticipantContext context) {
        return forger(context, Optional.empty());
    }

    @Override
    public Duty solver(ParticipantContext context, Examples data) {
        return forger(context, Optional.of(data));
    }

    @Override
    public Duty coordinator(ParticipantContext context) {
        return new CoordinatorDuty(tampering(context));
    }

    private Duty forger(ParticipantContext context, Optional<Examples> data) {
        return new SolverDuty(tampering(context), data) {
            @Override
            protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
                if (terms.round() == round) {
                    forgedSeeds.add(plan(terms).seed());
                }
                return super.train(task, terms, base);
            }
        };
    }

    private ParticipantContext tampering(ParticipantContext own) {
        Trainer honest = own.trainer();
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (arguments == null
                    || arguments.length < 3
                    || !(arguments[0] instanceof TrainingPlan plan)
                    || !forgedSeeds.contains(plan.seed())) {
                return method.invoke(honest, arguments);
            }
            var examples = (Examples) arguments[2];
            return switch (method.getName()) {
                case "train" -> train(honest, plan, (float[]) arguments[1], examples);
                case "segment" -> segment(honest, plan, (TrainingPoint) arguments[1], examples);
                default ->
                    segment(honest, plan, (TrainingPoint) arguments[1], examples)
                            .thenApply(TrainedSegment::end);
            };
        };
        var trainer = (Trainer)
                Proxy.newProxyInstance(Trainer.class.getClassLoader(), new Class<?>[] {Trainer.class}, handler);
        return new ParticipantContext(
                own.key(),
                own.role(),
                own.project(),
                own.network(),
                trainer,
                own.store(),
                own.outcomes(),
                own.misses(),
                own.executor(),
                own.listener(),
                own.working(),
                own.recorded());
    }

    private CompletionStage<TrainedSegment> segment(
            Trainer honest, TrainingPlan plan, TrainingPoint from, Examples examples) {
        return honest.segment(plan, from, examples).thenApply(segment -> {
            if (segments.test(from.step() / plan.segmentSteps() + 1)) {
                segment.end().parameters()[0] += 0.001f;
            }
            return segment;
        });
    }

    private CompletionStage<Trainer.Trained> train(Trainer honest, TrainingPlan plan, float[] base, Examples examples) {
        float[] losses = new float[plan.steps()];
        OpenedTrace.Step step = from -> segment(honest, plan, from, examples).thenApply(segment -> {
            System.arraycopy(segment.losses(), 0, losses, from.step(), segment.losses().length);
            return segment.end();
        });
        return OpenedTrace.of(TrainingPoint.start(base), plan.toRecipe().segments(), List.of(), step, Runnable::run)
                .thenApply(run -> new Trainer.Trained(run.last().parameters(), run.trace(), losses));
    }
}
