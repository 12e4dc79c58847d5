package computer.autonet.app.bench;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.service.train.BenchmarkProject;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * The processor time of a whole LoRA project, node included, relative to its solvers' training alone. It counts from
 * the first training to the last published model. The validation size and schedule are those that
 * {@code train --samples 2} chooses for the amount of data.
 */
final class NetworkCost {
    private static final int SOLVERS = 3;

    private final AtomicLong replayedSteps = new AtomicLong();
    private final AtomicLong validatedExamples = new AtomicLong();
    private long startNanos;
    private long endNanos;
    private long timedNanos;
    private long timedSteps;

    Map<String, Object> measure(ModelFamily.Design design, Path folder, int shardSize) {
        List<EncodedExamples> shards = IntStream.rangeClosed(1, SOLVERS)
                .mapToObj(seed -> TrainingWorkloads.texts(shardSize, seed))
                .toList();
        long training = (long) SOLVERS * shardSize;
        int heldOut = 0;
        while (heldOut < DataImporter.validationSize(training + heldOut)) {
            heldOut++;
        }
        var data = new ImportedData(shards, training, TrainingWorkloads.texts(heldOut, 0), List.of(), 0);
        Trainer shared = DispatchingTrainer.withThreads(1)
                .withBlobs(BlobSource.of(design.frozen().values()));
        var initial = new SavedModel(
                design.manifest(), design.frozen(), Map.of(), Parameters.of(shared.initial(design.manifest(), 1)));
        var project = new BenchmarkProject(initial, data, TrainSettings.DEFAULTS.with(TrainOption.SAMPLES, 2));
        project.run(folder, role -> new ParticipantTrainer(shared), this::published);
        return figures(project);
    }

    private synchronized Map<String, Object> figures(BenchmarkProject project) {
        double stepSeconds = timedNanos / 1e9 / timedSteps;
        double training = stepSeconds * project.steps() * SOLVERS * project.rounds();
        double total = (endNanos - startNanos) / 1e9;
        return Map.of(
                "networkRoundSteps",
                project.steps(),
                "networkReplayedSteps",
                replayedSteps.get(),
                "networkValidatedExamples",
                validatedExamples.get(),
                "networkTrainingSeconds",
                training,
                "networkTotalSeconds",
                total,
                "networkCostRatio",
                total / training);
    }

    private synchronized void started() {
        if (startNanos == 0) {
            startNanos = TrainingBenchmark.processorNanos();
        }
    }

    private synchronized void trained(int steps, long nanos) {
        timedSteps += steps;
        timedNanos += nanos;
    }

    private synchronized void published(int round) {
        endNanos = TrainingBenchmark.processorNanos();
        System.err.println("LoRA project: round " + round + " published");
    }

    /** Times the segments between the points of one training, on the training thread's own clock. */
    private final class SegmentTimer {
        private int step;
        private long nanos;

        void reached(TrainingPoint point) {
            long now = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            if (step > 0) {
                trained(point.step() - step, now - nanos);
            }
            step = point.step();
            nanos = now;
        }
    }

    /** Each instance gets a work engine of its own, so participants share the frozen weights in memory but no result. */
    private final class ParticipantTrainer implements Trainer {
        private final Trainer shared;

        ParticipantTrainer(Trainer shared) {
            this.shared = shared;
        }

        @Override
        public CompletionStage<Trained> train(TrainingPlan plan, float[] base, Examples examples, Watcher watcher) {
            started();
            var timer = new SegmentTimer();
            return shared.train(plan, base, examples, (point, steps, loss) -> {
                timer.reached(point);
                return watcher.reached(point, steps, loss);
            });
        }

        @Override
        public int parameterCount(ModelDefinition model) {
            return shared.parameterCount(model);
        }

        @Override
        public float[] initial(ModelDefinition model, long seed) {
            return shared.initial(model, seed);
        }

        @Override
        public CompletionStage<TrainingPoint> advance(TrainingPlan plan, TrainingPoint from, Examples examples) {
            return shared.advance(plan, from, examples);
        }

        @Override
        public CompletionStage<TrainedSegment> segment(TrainingPlan plan, TrainingPoint from, Examples examples) {
            replayedSteps.addAndGet(plan.nextPoint(from.step()) - from.step());
            return shared.segment(plan, from, examples);
        }

        @Override
        public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
            validatedExamples.addAndGet(examples.count());
            return shared.measure(model, parameters, examples);
        }

        @Override
        public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
            return shared.predict(model, parameters, inputs);
        }

        @Override
        public CompletionStage<Void> warmUp() {
            return shared.warmUp();
        }

        @Override
        public CompletionStage<Void> warmUp(ModelDefinition model) {
            return shared.warmUp(model);
        }

        @Override
        public CompletionStage<Duration> stepTime(TrainingPlan plan) {
            return shared.stepTime(plan);
        }

        @Override
        public CompletionStage<Duration> exampleTime(TrainingPlan plan) {
            return shared.exampleTime(plan);
        }
    }
}
