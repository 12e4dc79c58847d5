package computer.autonet.ml.training;

import computer.autonet.ml.device.DeviceException;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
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
    /** The CPU repeats one example for this many steps or examples. */
    static final int SAMPLING_INTERVAL = 64;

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

    /** A failure counts only if the CPU has it too: a false claim of divergence is a forgery (OWNED-10). */
    <T> T run(Function<TrainableModel, T> job) {
        return device.run(
                () -> job.apply(this),
                () -> job.apply(cpu),
                failure -> !(failure instanceof TrainingException stopped
                        && stopped.reason() == TrainingException.Reason.CANCELLED));
    }

    private static DeviceException mismatch(String what) {
        return new DeviceException(DeviceException.Kind.FAILED, what + " differs from the CPU's result");
    }

    /** The last segment is always checked, so that a lasting fault is found before its training is submitted. */
    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        TrainedSegment segment = placed.advance(plan, from, examples);
        TrainingPoint end = segment.end();
        if (end.step() == plan.steps()
                || IntStream.range(from.step(), end.step()).anyMatch(step -> samples.nextInt(SAMPLING_INTERVAL) == 0)) {
            compareOneExample(plan, end, examples);
        }
        return segment;
    }

    /** Both take one more step from the device's state, with one example instead of the batch. The results are discarded. */
    private void compareOneExample(TrainingPlan plan, TrainingPoint end, EncodedExamples examples) {
        TrainingPlan oneStep = plan.withBatch(1).withSegmentSteps(1);
        var from = new TrainingPoint(end.step() - 1, end.parameters(), end.first(), end.second());
        if (!Arrays.deepEquals(
                values(placed.advance(oneStep, from, examples)), values(cpu.advance(oneStep, from, examples)))) {
            throw mismatch("training step " + end.step());
        }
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
                throw mismatch("a validation");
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
            throw mismatch("a prediction");
        }
        return actual;
    }

    /** Includes the last example, for the reason of {@link #advance}. */
    private int[] sample(EncodedExamples examples) {
        return IntStream.range(0, examples.count())
                .filter(index -> index == examples.count() - 1 || samples.nextInt(SAMPLING_INTERVAL) == 0)
                .toArray();
    }

    /**
     * The mean time for one of {@code count} steps or examples, including the CPU's repetitions (DEVICE-05). The device is timed by
     * elapsed time, because its caller only waits.
     *
     * @param batch the examples in each of them
     * @param timer measures a model by a clock in nanoseconds
     */
    Duration time(int count, int batch, BiFunction<TrainableModel, LongSupplier, Duration> timer) {
        double repeated = (1 + (count - 1.0) / SAMPLING_INTERVAL) / count / batch;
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
