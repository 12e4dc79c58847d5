package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.BatchSampler;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout.Slot;
import computer.autonet.ml.model.TrainingLoop;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.ProgressMeter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Trains and evaluates a {@link JepaNetwork} (JEPA-03, JEPA-04).
 *
 * @param momentum the share of itself that the target encoder keeps in each step
 * @param stopGradient false takes the targets from the context encoder and trains through them, which collapses it
 */
record JepaModel(JepaNetwork network, float momentum, boolean stopGradient, Backend backend)
        implements TrainableModel, BackendSwitchable<TrainableModel> {
    /** Images in one pass. In evaluation they share a mask and are told apart. */
    private static final int GROUP = 16;

    private record GroupLosses(double prediction, double[] matching) {}

    @Override
    public TrainableModel on(Backend other) {
        return new JepaModel(network, momentum, stopGradient, other);
    }

    @Override
    public List<TensorShape> tensors() {
        return network.layout().shapes();
    }

    @Override
    public float[] initial(long seed) {
        float[] parameters = network.layout().initial(seed);
        System.arraycopy(parameters, 0, parameters, network.encoderSize(), network.encoderSize());
        return parameters;
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        long maskSeed = new SplittableRandom(~plan.seed()).nextLong();
        TrainingLoop.BatchLoss loss = (point, batch, gradient) -> addBatchGradient(
                point.parameters(), examples, batch, new SplittableRandom(maskSeed + point.step()), gradient);
        return new TrainingLoop(loss, this::updateTarget).advance(plan, from, examples.count());
    }

    /** Adds the gradient of the batch's mean loss under random masks to {@code sum}, and returns that loss. */
    private double addBatchGradient(
            float[] parameters, EncodedExamples examples, int[] batch, SplittableRandom random, float[] sum) {
        double loss = 0;
        for (int[] group : groups(batch)) {
            FloatMatrix patches = network.grid().cut(examples, group);
            List<PatchMask> masks =
                    Arrays.stream(group).mapToObj(image -> mask(random)).toList();
            float share = (float) group.length / batch.length;
            loss += share * backend.run(ops -> addGradient(ops, parameters, patches, masks, share, sum));
        }
        return loss;
    }

    /** Adds {@code share} times the gradient of the prediction loss to {@code sum}, and returns that loss. */
    private <T> double addGradient(
            Ops<T> ops, float[] parameters, FloatMatrix patches, List<PatchMask> masks, float share, float[] sum) {
        Function<String, T> weights = network.layout()
                .bind(slot ->
                        isTrained(slot) ? ops.parameter(slot.read(parameters)) : ops.constant(slot.read(parameters)));
        T targets = network.targets(ops, weights, teacher(), patches, masks);
        T difference = ops.add(network.predict(ops, weights, patches, masks), targets, -1);
        float[] errors = ops.values(difference);
        double loss = JepaLosses.prediction(errors);
        ops.backward(difference, JepaLosses.predictionGradient(errors, share));
        for (Slot slot : network.layout().slots()) {
            if (isTrained(slot)) {
                float[] gradient = ops.gradient(weights.apply(slot.name()));
                for (int i = 0; i < gradient.length; i++) {
                    sum[slot.offset() + i] += gradient[i];
                }
            }
        }
        return loss;
    }

    private static boolean isTrained(Slot slot) {
        return !slot.name().startsWith(JepaNetwork.TARGET);
    }

    private String teacher() {
        return stopGradient ? JepaNetwork.TARGET : JepaNetwork.CONTEXT;
    }

    private void updateTarget(float[] parameters) {
        int size = network.encoderSize();
        for (int i = 0; i < size; i++) {
            parameters[size + i] += (1 - momentum) * (parameters[i] - parameters[size + i]);
        }
    }

    @Override
    public Trainer.Measured evaluate(float[] parameters, EncodedExamples examples) {
        Function<String, FloatMatrix> weights = network.layout().bind(slot -> slot.read(parameters));
        // Solvers cannot know the masks of a held-out set before it is revealed.
        var random = new SplittableRandom(
                ByteBuffer.wrap(examples.id().hash().toArray()).getLong());
        double[] losses = new double[examples.count()];
        byte[] evidence = new byte[losses.length];
        double prediction = 0;
        try (var meter = ProgressMeter.start("evaluating", losses.length, "images")) {
            for (int[] group : groups(new BatchSampler(random.nextLong(), losses.length).batch(0, losses.length))) {
                List<PatchMask> masks = Collections.nCopies(group.length, mask(random));
                GroupLosses found =
                        backend.run(ops -> measure(ops, weights, network.grid().cut(examples, group), masks));
                prediction += group.length * JepaLosses.capped(found.prediction());
                for (int i = 0; i < group.length; i++) {
                    losses[group[i]] = found.matching()[i];
                    evidence[group[i]] = (byte) Double.hashCode(found.matching()[i]);
                }
                meter.advance(group.length);
            }
        }
        return new Trainer.Measured(losses, 0, evidence, prediction / losses.length);
    }

    private <T> GroupLosses measure(
            Ops<T> ops, Function<String, FloatMatrix> matrices, FloatMatrix patches, List<PatchMask> masks) {
        Function<String, T> weights = matrices.andThen(ops::constant);
        T targets = network.targets(ops, weights, teacher(), patches, masks);
        T predictions = network.predict(ops, weights, patches, masks);
        return new GroupLosses(
                JepaLosses.prediction(ops.values(ops.add(predictions, targets, -1))),
                JepaLosses.matching(ops.values(predictions), ops.values(targets), masks.size()));
    }

    @Override
    public float[][] predict(float[] parameters, EncodedExamples inputs) {
        Function<String, FloatMatrix> weights = network.layout().bind(slot -> slot.read(parameters));
        float[][] embeddings = new float[inputs.count()][];
        try (var meter = ProgressMeter.start("embedding", inputs.count(), "images")) {
            for (int[] group : groups(IntStream.range(0, inputs.count()).toArray())) {
                float[] values =
                        backend.run(ops -> embed(ops, weights, network.grid().cut(inputs, group)));
                int width = values.length / group.length;
                for (int i = 0; i < group.length; i++) {
                    embeddings[group[i]] = Arrays.copyOfRange(values, i * width, (i + 1) * width);
                }
                meter.advance(group.length);
            }
        }
        return embeddings;
    }

    private <T> float[] embed(Ops<T> ops, Function<String, FloatMatrix> weights, FloatMatrix patches) {
        return ops.values(network.embed(ops, weights.andThen(ops::constant), patches));
    }

    private PatchMask mask(SplittableRandom random) {
        return PatchMask.draw(network.grid().rows(), network.grid().columns(), random);
    }

    private static List<int[]> groups(int[] indices) {
        return NeuralNetwork.split(indices, index -> 1, GROUP);
    }

    @Override
    public Optional<byte[]> toOnnx(float[] parameters) {
        return Optional.empty();
    }
}
