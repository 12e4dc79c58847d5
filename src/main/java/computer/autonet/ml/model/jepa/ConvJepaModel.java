package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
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
import java.util.SplittableRandom;
import java.util.function.Function;

/** Trains and evaluates a {@link ConvJepaNetwork} (JEPA-10). */
record ConvJepaModel(ConvJepaNetwork network, ImageViews views, Backend backend) implements EncoderModel {
    /** The most images that are told apart in training. It bounds the memory of a pass. */
    private static final int MICRO_BATCH = 32;

    @Override
    public TrainableModel on(Backend other) {
        return new ConvJepaModel(network, views, other);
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
        return layout().initial(seed);
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        long viewSeed = new SplittableRandom(~plan.seed()).nextLong();
        TrainingLoop.BatchLoss batchLoss = (point, batch, gradient) -> {
            var random = new SplittableRandom(viewSeed + point.step());
            double loss = 0;
            for (int[] group : NeuralNetwork.split(batch, index -> 1, MICRO_BATCH)) {
                FloatMatrix pairs = views.pairs(examples, group, random);
                loss += backend.run(
                        ops -> addGradient(ops, point.parameters(), pairs, group.length, batch.length, gradient));
            }
            return loss;
        };
        return new TrainingLoop(batchLoss).advance(plan, from, examples.count());
    }

    /** Returns these images' part of the batch's mean loss, and adds its gradient to {@code sum}. */
    private <T> double addGradient(
            Ops<T> ops, float[] parameters, FloatMatrix pairs, int images, int batchSize, float[] sum) {
        Function<String, T> weights = layout().bind(slot -> ops.parameter(slot.read(parameters)));
        T losses = network.head().losses(ops, logits(ops, weights, pairs, images), images);
        float[] values = ops.values(losses);
        float share = (float) images / batchSize / values.length;
        double loss = 0;
        for (float value : values) {
            loss += share * value;
        }
        ops.backward(losses, FloatMatrix.filled(values.length, 1, share).values());
        layout().slots().forEach(slot -> slot.addTo(sum, ops.gradient(weights.apply(slot.name()))));
        return loss;
    }

    private <T> T logits(Ops<T> ops, Function<String, T> weights, FloatMatrix pairs, int images) {
        return network.head().logits(ops, weights, network.encode(ops, weights, pairs), images);
    }

    @Override
    public GroupLosses measure(
            Function<String, FloatMatrix> weights, EncodedExamples examples, int[] group, SplittableRandom random) {
        FloatMatrix pairs = views.pairs(examples, group, random);
        return backend.run(ops -> losses(ops, weights, pairs, group.length));
    }

    private <T> GroupLosses losses(Ops<T> ops, Function<String, FloatMatrix> weights, FloatMatrix pairs, int images) {
        T logits = logits(ops, weights.andThen(ops::constant), pairs, images);
        float[] losses = ops.values(network.head().losses(ops, logits, images));
        double[] matching = new double[images];
        for (int row = 0; row < losses.length; row++) {
            matching[row % images] += losses[row];
        }
        Arrays.setAll(matching, image -> JepaLosses.capped(matching[image] * images / losses.length));
        return new GroupLosses(ContrastiveHead.predictionError(ops.values(logits), images), matching);
    }

    @Override
    public <T> float[] embed(Ops<T> ops, Function<String, FloatMatrix> weights, EncodedExamples inputs, int[] group) {
        return ops.values(network.embed(ops, weights.andThen(ops::constant), views.whole(inputs, group)));
    }
}
