package computer.autonet.ml.training;

import computer.autonet.base.Hash;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.ProgressMeter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Trains a manifest's model segment by segment, records the trace and detects divergence (SEAM-04). */
record TracedTraining(TrainableModel model, TrainingPlan plan, EncodedExamples examples) {
    private static final int MIN_TIMED_STEPS = 3;
    private static final int MAX_TIMED_STEPS = 200;
    /** Long enough for the JIT to compile the kernels. */
    private static final Duration TIMING = Duration.ofSeconds(2);

    Trainer.Trained from(float[] base, Trainer.Watcher watcher) {
        TrainingPoint point = TrainingPoint.start(base);
        List<Hash> roots = new ArrayList<>(List.of(point.root()));
        float[] losses = new float[plan.steps()];
        while (point.step() < plan.steps()) {
            TrainedSegment segment = segment(point);
            System.arraycopy(segment.losses(), 0, losses, point.step(), segment.losses().length);
            point = segment.end();
            roots.add(point.root());
            if (Thread.currentThread().isInterrupted()
                    || !watcher.reached(point, plan.steps(), losses[point.step() - 1])) {
                throw new TrainingException(
                        TrainingException.Reason.CANCELLED,
                        "training stopped after step " + point.step(),
                        "start it again");
            }
        }
        return new Trainer.Trained(point.parameters(), new Trace(roots), losses);
    }

    /** The bits of a NaN differ between processors, so none may reach a trace or a loss digest. */
    TrainedSegment segment(TrainingPoint from) {
        TrainedSegment segment = model.advance(plan, from, examples);
        TrainingPoint end = segment.end();
        for (float[] values : List.of(end.parameters(), end.first(), end.second(), segment.losses())) {
            for (float value : values) {
                if (!Float.isFinite(value)) {
                    throw new TrainingException(
                            TrainingException.Reason.DIVERGED,
                            "training overflowed by step " + end.step(),
                            "use a smaller --learning-rate");
                }
            }
        }
        return segment;
    }

    /** The time to allow for one step (WORK-25). */
    static Duration stepTime(TrainableModel model, TrainingPlan plan) {
        if (model instanceof DeviceModel device) {
            return device.time(plan.steps(), plan.batch(), (timed, clock) -> timeStep(timed, plan, clock));
        }
        return model instanceof EnvironmentModel rewarded
                ? rewarded.slowestStep(plan, slowest -> timeStep(slowest, plan, threadClock()))
                : timeStep(model, plan, threadClock());
    }

    /** The calling thread's CPU time in nanoseconds, which other programs do not inflate. */
    static LongSupplier threadClock() {
        return ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime;
    }

    /** The fastest of several single steps on a batch of made-up examples. */
    private static Duration timeStep(TrainableModel model, TrainingPlan plan, LongSupplier clock) {
        var oneStep = new TracedTraining(model, plan.withSteps(1), batch(plan));
        TrainingPoint start = TrainingPoint.start(model.timingParameters());
        long fastest = Long.MAX_VALUE;
        long total = 0;
        try (var meter = ProgressMeter.start("timing", MIN_TIMED_STEPS, "steps")) {
            for (int i = 0; i < MIN_TIMED_STEPS || (i < MAX_TIMED_STEPS && total < TIMING.toNanos()); i++) {
                long began = clock.getAsLong();
                var unused = meter.part(1, () -> oneStep.segment(start));
                long took = clock.getAsLong() - began;
                fastest = Math.min(fastest, took);
                total += took;
            }
        }
        return Duration.ofNanos(fastest);
    }

    /** A quarter of the maximum length, or the length that the manifest's cost stands for if that is more. */
    private static int timedLength(ModelManifest manifest, int maxLength) {
        IntToLongFunction cost = ModelFamily.named(manifest.family()).costByLength(manifest);
        return IntStream.range(Math.max(1, maxLength / 4), maxLength)
                .filter(length -> cost.applyAsLong(length) >= manifest.costPerExample())
                .findFirst()
                .orElse(maxLength);
    }

    private static EncodedExamples batch(TrainingPlan plan) {
        ExampleSchema schema = plan.model().schema();
        EncodedExamples.Builder batch = EncodedExamples.builder(schema);
        if (schema.input() instanceof ExampleSchema.Features features) {
            batch.addFeatures(
                    new float[features.numeric()], new int[features.categories().size()], 0);
        } else if (schema.input() instanceof ExampleSchema.Tokens tokens) {
            batch.addTokens(new int[timedLength((ModelManifest) plan.model(), tokens.maxLength())], 0);
        } else if (schema.input() instanceof ExampleSchema.TextAndFeatures both) {
            int length = timedLength((ModelManifest) plan.model(), both.text().maxLength());
            batch.addTextAndFeatures(
                    new float[both.features().numeric()],
                    new int[both.features().categories().size() + length],
                    0);
        } else {
            batch.addImage(new byte[schema.input().maxBytes()], 0);
        }
        return batch.build().select(new int[Math.min(plan.batch(), EncodedExamples.maxCount(schema))]);
    }
}
