package computer.autonet.service.train.plan;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.support.Interruptibly;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * This machine's elapsed times for a job.
 *
 * @param example a forward pass over one example
 * @param embedding the extra time for an example that a frozen encoder has not yet cached
 */
public record MachineSpeed(Duration step, Duration example, Duration embedding) {
    /** Long enough for the JIT compiler to finish the kernels. */
    private static final Duration TIMING = Duration.ofSeconds(3);

    private static final Duration LONG_RUN = Duration.ofMillis(100);
    /** Multiply-adds of the timed forward passes. */
    private static final long EVALUATION_COST = 5_000_000_000L;
    /** A second pass that is this many times faster was cached, and not merely compiled. */
    private static final int MIN_CACHE_GAIN = 4;

    /** Trains on the job's first shard for a few seconds, at a rate that cannot diverge, and takes the fastest run. */
    public static MachineSpeed measure(TrainingJob job, Trainer trainer) {
        ModelManifest manifest = job.initial().manifest();
        EncodedExamples shard = job.data().shards().get(0);
        TrainingPlan plan = job.plan();
        float[] initial = job.initial().parameters().toArray();
        float[] parameters = initial;
        long fastest = Long.MAX_VALUE;
        long end = System.nanoTime() + TIMING.toNanos();
        // Trees restart each run, since a full ensemble stops growing, and time a whole segment with its fixed costs.
        int steps = job.growsTrees() ? plan.segmentSteps() : 1;
        for (int run = 0; run < 2 || System.nanoTime() < end; run++) {
            TrainingPlan probe = new TrainingPlan(manifest, plan.seed(), steps, plan.batch(), 1, plan.segmentSteps())
                    .withOptimization(plan.optimization());
            long began = System.nanoTime();
            parameters = Interruptibly.join(trainer.train(probe, job.growsTrees() ? initial : parameters, shard))
                    .parameters();
            long took = System.nanoTime() - began;
            fastest = Math.min(fastest, took / steps);
            // Each length runs twice, the second time on a frozen encoder's cached embeddings.
            if (run % 2 == 1 && took < LONG_RUN.toNanos()) {
                steps = Math.min(plan.steps(), 2 * steps);
            }
        }
        return withEvaluation(Duration.ofNanos(fastest), job, trainer, parameters);
    }

    /** Evaluates new samples twice each, and takes the fastest first and second pass. */
    private static MachineSpeed withEvaluation(Duration step, TrainingJob job, Trainer trainer, float[] parameters) {
        ModelManifest manifest = job.initial().manifest();
        EncodedExamples validation = job.data().validation();
        int count = (int) Math.min(validation.count(), 1 + EVALUATION_COST / manifest.costPerExample());
        long first = Long.MAX_VALUE;
        long again = Long.MAX_VALUE;
        long end = System.nanoTime() + TIMING.toNanos();
        for (int from = 0;
                from == 0 || (from + count <= validation.count() && System.nanoTime() < end);
                from += count) {
            EncodedExamples sample =
                    validation.select(IntStream.range(from, from + count).toArray());
            first = Math.min(first, nanosPerExample(trainer, manifest, parameters, sample));
            again = Math.min(again, nanosPerExample(trainer, manifest, parameters, sample));
        }
        boolean cached = job.hasFrozenEncoder() && first > MIN_CACHE_GAIN * again;
        return new MachineSpeed(step, Duration.ofNanos(again), Duration.ofNanos(cached ? first - again : 0));
    }

    private static long nanosPerExample(
            Trainer trainer, ModelManifest manifest, float[] parameters, EncodedExamples sample) {
        long began = System.nanoTime();
        Interruptibly.join(trainer.measure(manifest, parameters, sample));
        return (System.nanoTime() - began) / sample.count();
    }
}
