package computer.autonet.ml.training;

import computer.autonet.base.CodedException;
import computer.autonet.ml.device.DeviceException;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A model on a device, with a sample of its work repeated on the CPU (DEVICE-02). Use it only through {@link #run}. */
final class DeviceModel implements TrainableModel {
    /** The CPU repeats one step or example in this many, which halves the speed of a device that is 64 times faster. */
    static final int SAMPLING_INTERVAL = 64;

    private static final class Mismatch extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Mismatch(String what) {
            super(what + " differs from the CPU's result");
        }
    }

    private final TrainableModel cpu;
    private final TrainableModel placed;
    private final GuardedDevice device;
    private final RandomGenerator samples;

    DeviceModel(TrainableModel cpu, TrainableModel placed, GuardedDevice device, RandomGenerator samples) {
        this.cpu = cpu;
        this.placed = placed;
        this.device = device;
        this.samples = samples;
    }

    TrainableModel cpu() {
        return cpu;
    }

    /** Runs a job on the device. After a fault it starts again on the CPU, because earlier steps may be wrong too (DEVICE-03). */
    <T> T run(Function<TrainableModel, T> job) {
        if (device.isEnabled()) {
            try {
                T result = job.apply(this);
                if (device.isEnabled()) {
                    return result;
                }
            } catch (DeviceException | Mismatch fault) {
                device.disable(String.valueOf(fault.getMessage()));
            } catch (RuntimeException failure) {
                return confirm(failure, job);
            }
        }
        return job.apply(cpu);
    }

    /** A failure counts only if the CPU has it too: a false claim of divergence is a forgery (OWNED-10). */
    private <T> T confirm(RuntimeException failure, Function<TrainableModel, T> job) {
        if (Thread.currentThread().isInterrupted()
                || (failure instanceof TrainingException stopped
                        && stopped.reason() == TrainingException.Reason.CANCELLED)) {
            throw failure;
        }
        T result = job.apply(cpu);
        device.disable("a job failed only on the device ("
                + (failure instanceof CodedException coded ? coded.problem() : failure.toString()) + ")");
        return result;
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        int end = plan.nextPoint(from.step());
        FloatBuffer losses = FloatBuffer.allocate(end - from.step());
        TrainingPoint point = from;
        int sampled = nextSample(plan, from.step());
        while (point.step() < end) {
            TrainedSegment part;
            if (point.step() == sampled) {
                part = comparedStep(plan, point, examples);
                sampled = nextSample(plan, sampled + 1);
            } else {
                part = placed.advance(plan.withSegmentSteps(Math.min(sampled, end)), point, examples);
            }
            losses.put(part.losses());
            point = part.end();
        }
        return new TrainedSegment(point, losses.array());
    }

    /** The last step is always repeated, so that a lasting fault is found before its training is submitted. */
    private int nextSample(TrainingPlan plan, int from) {
        int step = from;
        while (step < plan.steps() - 1 && samples.nextInt(SAMPLING_INTERVAL) != 0) {
            step++;
        }
        return step;
    }

    private TrainedSegment comparedStep(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        TrainingPlan oneStep = plan.withSegmentSteps(1);
        TrainedSegment actual = placed.advance(oneStep, from, examples);
        TrainedSegment expected = cpu.advance(oneStep, from, examples);
        if (!Arrays.deepEquals(values(actual), values(expected))) {
            throw new Mismatch("training step " + expected.end().step());
        }
        return expected;
    }

    private static float[][] values(TrainedSegment segment) {
        TrainingPoint end = segment.end();
        return new float[][] {end.parameters(), end.first(), end.second(), segment.losses()};
    }

    @Override
    public Trainer.Measured evaluate(float[] parameters, EncodedExamples examples) {
        Trainer.Measured actual = placed.evaluate(parameters, examples);
        int[] sample = sample(examples);
        Trainer.Measured expected = cpu.evaluate(parameters, examples.select(sample));
        for (int i = 0; i < sample.length; i++) {
            if (Double.compare(actual.losses()[sample[i]], expected.losses()[i]) != 0
                    || actual.predicted()[sample[i]] != expected.predicted()[i]) {
                throw new Mismatch("a validation");
            }
        }
        return actual;
    }

    @Override
    public float[][] predict(float[] parameters, EncodedExamples inputs) {
        float[][] actual = placed.predict(parameters, inputs);
        int[] sample = sample(inputs);
        Object[] sampled =
                Arrays.stream(sample).mapToObj(index -> actual[index]).toArray();
        if (!Arrays.deepEquals(sampled, cpu.predict(parameters, inputs.select(sample)))) {
            throw new Mismatch("a prediction");
        }
        return actual;
    }

    /** Includes the last example, for the reason of {@link #nextSample}. */
    private int[] sample(EncodedExamples examples) {
        return IntStream.range(0, examples.count())
                .filter(index -> index == examples.count() - 1 || samples.nextInt(SAMPLING_INTERVAL) == 0)
                .toArray();
    }

    /**
     * The mean time for one of {@code count} steps or examples, including the CPU's repetitions (DEVICE-05). The device is timed by
     * elapsed time, because its caller only waits.
     *
     * @param timer measures a model by a clock in nanoseconds
     */
    Duration time(int count, BiFunction<TrainableModel, LongSupplier, Duration> timer) {
        double repeated = (1 + (count - 1.0) / SAMPLING_INTERVAL) / count;
        long cpuNanos = timer.apply(cpu, TracedTraining.threadClock()).toNanos();
        return timer.apply(placed, System::nanoTime).plusNanos((long) (repeated * cpuNanos));
    }

    @Override
    public List<TensorShape> tensors() {
        return cpu.tensors();
    }

    @Override
    public float[] initial(long seed) {
        return cpu.initial(seed);
    }

    @Override
    public Optional<byte[]> toOnnx(float[] parameters) {
        return cpu.toOnnx(parameters);
    }
}
