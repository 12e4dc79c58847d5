package computer.autonet.service.train.plan;

import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.support.Interruptibly;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.IntStream;

/** How much of its training data a job reads, and how long reading all of it would take. */
public record DataCoverage(TrainingJob job) {
    private static final Duration TIMING = Duration.ofSeconds(3);
    private static final int MAX_TIMED_STEPS = 10;
    private static final int SAMPLED_LENGTHS = 1_000;

    /** Examples in all steps; one that is read twice counts twice. */
    long examples() {
        return (long) job.rounds()
                * job.solvers()
                * job.plan().steps()
                * job.plan().batch();
    }

    private boolean isPartial() {
        return examples() < job.data().trainingCount();
    }

    private boolean generatesText() {
        return LanguageModels.generatesText(job.initial().manifest());
    }

    /** Other models read their data many times by default, which needs no mention. */
    public void reportShare(TrainingListener listener, boolean epochsGiven) {
        if (!job.growsTrees() && (generatesText() || epochsGiven || isPartial())) {
            listener.line("reading    %s", describe());
        }
    }

    String describe() {
        long total = job.data().trainingCount();
        double epochs = (double) examples() / total;
        return isPartial()
                ? String.format(
                        Locale.ROOT,
                        "up to %,d of the %,d training examples (%s%%); --epochs 1 reads all",
                        examples(),
                        total,
                        BigDecimal.valueOf(100 * epochs)
                                .round(new MathContext(2))
                                .toPlainString())
                : String.format(Locale.ROOT, "%.1f times as many examples as the %,d for training", epochs, total);
    }

    /** For a language model, times a few steps on examples of the mean length. */
    public void reportEpochTime(TrainingListener listener, Trainer trainer) {
        if (generatesText()) {
            listener.status("timing a training step");
            Duration epoch = stepTime(trainer)
                    .multipliedBy(job.data().trainingCount())
                    .dividedBy(job.plan().batch());
            listener.line(
                    "epoch      about %s of training on this machine", TrainingEstimate.duration(epoch.toMillis()));
        }
    }

    /** The fastest of several, because the first also waits for the JIT compiler. */
    private Duration stepTime(Trainer trainer) {
        EncodedExamples batch = typicalBatch();
        TrainingPlan plan = job.plan();
        var probe = new TrainingPlan(job.initial().manifest(), plan.seed(), 1, plan.batch(), 1, 1);
        float[] parameters = job.initial().parameters().toArray();
        long fastest = Long.MAX_VALUE;
        long end = System.nanoTime() + TIMING.toNanos();
        for (int run = 0; run < 2 || (run < MAX_TIMED_STEPS && System.nanoTime() < end); run++) {
            long began = System.nanoTime();
            Interruptibly.join(trainer.train(probe, parameters, batch));
            fastest = Math.min(fastest, System.nanoTime() - began);
        }
        return Duration.ofNanos(fastest);
    }

    private EncodedExamples typicalBatch() {
        EncodedExamples shard = job.data().shards().get(0);
        int[] lengths = IntStream.range(0, Math.min(shard.count(), SAMPLED_LENGTHS))
                .map(index -> shard.tokens(index).length)
                .toArray();
        int mean = IntStream.of(lengths).sum() / lengths.length;
        return shard.select(IntStream.range(0, lengths.length)
                .boxed()
                .sorted(Comparator.comparingInt(index -> Math.abs(lengths[index] - mean)))
                .limit(job.plan().batch())
                .mapToInt(Integer::intValue)
                .toArray());
    }
}
