package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.ParameterLayout.Slot;
import computer.autonet.ml.model.TrainingLoop;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Trains and evaluates a {@link JepaNetwork} (JEPA-03, JEPA-04).
 *
 * @param momentum the share of itself that the target encoder keeps in each step
 * @param stopGradient false takes the targets from the context encoder and trains through them, which collapses it
 */
record JepaModel(JepaNetwork network, float momentum, boolean stopGradient, Backend backend) implements EncoderModel {
    @Override
    public TrainableModel on(Backend other) {
        return new JepaModel(network, momentum, stopGradient, other);
    }

    @Override
    public ParameterLayout layout() {
        return network.layout();
    }

    @Override
    public long costPerExample() {
        return network.costPerExample();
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
        for (int[] group : EncoderModel.groups(batch)) {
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
                slot.addTo(sum, ops.gradient(weights.apply(slot.name())));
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
    public GroupLosses measure(
            Function<String, FloatMatrix> weights, EncodedExamples examples, int[] group, SplittableRandom random) {
        List<PatchMask> masks = Collections.nCopies(group.length, mask(random));
        return backend.run(ops -> losses(ops, weights, network.grid().cut(examples, group), masks));
    }

    private <T> GroupLosses losses(
            Ops<T> ops, Function<String, FloatMatrix> matrices, FloatMatrix patches, List<PatchMask> masks) {
        Function<String, T> weights = matrices.andThen(ops::constant);
        T targets = network.targets(ops, weights, teacher(), patches, masks);
        T predictions = network.predict(ops, weights, patches, masks);
        return new GroupLosses(
                JepaLosses.prediction(ops.values(ops.add(predictions, targets, -1))),
                JepaLosses.matching(ops.values(predictions), ops.values(targets), masks.size()));
    }

    @Override
    public <T> float[] embed(Ops<T> ops, Function<String, FloatMatrix> weights, EncodedExamples inputs, int[] group) {
        return ops.values(network.embed(
                ops, weights.andThen(ops::constant), network.grid().cut(inputs, group)));
    }

    private PatchMask mask(SplittableRandom random) {
        return PatchMask.draw(network.grid().rows(), network.grid().columns(), random);
    }
}
