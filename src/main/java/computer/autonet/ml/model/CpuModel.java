package computer.autonet.ml.model;

import computer.autonet.ml.model.ParameterLayout.Slot;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.RawOutputs;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.ProgressMeter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Trains and evaluates a network, by default on the {@code cpu-2} kernels (KERNEL-05, KERNEL-06).
 *
 * @param penalty the coefficient of the L2 penalty
 */
public record CpuModel(
        NeuralNetwork network, Objective objective, ClassWeights classWeights, float penalty, Backend backend)
        implements TrainableModel, BackendSwitchable<TrainableModel> {
    private static final float SMALL_WEIGHT = 1e-4f;

    private interface PartVisitor {
        /** Runs one pass over these examples. */
        void visit(Function<String, FloatMatrix> weights, int[] part);
    }

    @Override
    public TrainableModel on(Backend other) {
        return new CpuModel(network, objective, classWeights, penalty, other);
    }

    @Override
    public List<TensorShape> tensors() {
        return network.layout().shapes();
    }

    @Override
    public float[] initial(long seed) {
        return network.initial(seed);
    }

    /** None is zero, because {@link NeuralNetwork#infer} may skip the layers below zero weights. */
    @Override
    public float[] timingParameters() {
        float[] parameters = initial(0);
        for (int i = 0; i < parameters.length; i++) {
            parameters[i] = parameters[i] == 0 ? SMALL_WEIGHT : parameters[i];
        }
        return parameters;
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        var loop = new TrainingLoop(
                (point, batch, gradient) -> addBatchGradient(point.parameters(), examples, batch, gradient));
        return loop.advance(plan, from, examples.count());
    }

    /** Adds the gradient of the batch's mean loss and of the penalty to {@code sum}, and returns that loss. */
    private float addBatchGradient(float[] parameters, EncodedExamples examples, int[] batch, float[] sum) {
        double total = 0;
        try (var meter = ProgressMeter.start("training", batch.length, "examples")) {
            for (int[] part : network.microBatches(examples, batch)) {
                total += backend.run(ops -> addGradient(ops, parameters, examples, part, 1f / batch.length, sum));
                meter.advance(part.length);
            }
        }
        float loss = TrainingLoop.canonical(total / batch.length);
        addPenalty(parameters, penalty * objective.penaltyFactor(loss), sum);
        return loss;
    }

    private void addPenalty(float[] parameters, float coefficient, float[] gradient) {
        for (Slot slot : network.layout().slots()) {
            int end = slot.offset() + (slot.penalized() ? slot.size() : 0);
            for (int i = slot.offset(); i < end; i++) {
                gradient[i] += coefficient * parameters[i];
            }
        }
    }

    /** Adds {@code share} times the gradient of these examples' total loss to {@code sum}, and returns that loss. */
    <T> double addGradient(
            Ops<T> ops, float[] parameters, EncodedExamples examples, int[] indices, float share, float[] sum) {
        Function<String, T> weights = network.layout().bind(slot -> ops.parameter(slot.read(parameters)));
        T outputs = network.forward(ops, weights, examples, indices);
        float[] shares = new float[indices.length];
        for (int i = 0; i < shares.length; i++) {
            shares[i] = share * classWeights.weight(examples, indices[i]) * examples.weight(indices[i]);
        }
        float[] values = objective.backward(ops, outputs, examples, indices, shares);
        for (Slot slot : network.layout().slots()) {
            float[] gradient = ops.gradient(weights.apply(slot.name()));
            for (int i = 0; i < gradient.length; i++) {
                sum[slot.offset() + i] += gradient[i];
            }
        }
        double total = 0;
        for (int i = 0; i < values.length; i++) {
            total += values[i] * classWeights.weight(examples, indices[i]) * examples.weight(indices[i]);
        }
        return total;
    }

    @Override
    public Trainer.Measured evaluate(float[] parameters, EncodedExamples examples) {
        double[] losses = new double[examples.count()];
        int[] outcomes = new int[examples.count()];
        forEachPart(parameters, examples, network.microBatches(examples, all(examples)), (weights, part) -> {
            Inferred result = backend.run(ops -> withLosses(ops, weights, examples, part));
            for (int i = 0; i < part.length; i++) {
                double capped = result.losses[i] < objective.maxLoss() ? result.losses[i] : objective.maxLoss();
                losses[part[i]] = capped * classWeights.weight(examples, part[i]);
                outcomes[part[i]] = objective.outcome(row(result.outputs, i), examples, part[i]);
            }
        });
        return objective.summarize(losses, outcomes, examples);
    }

    @Override
    public float[][] predict(float[] parameters, EncodedExamples inputs) {
        float[][] predictions = infer(parameters, inputs);
        Arrays.setAll(predictions, i -> objective.prediction(predictions[i]));
        return predictions;
    }

    @Override
    public RawOutputs outputs(float[] parameters, EncodedExamples examples) {
        return new RawOutputs(infer(parameters, examples), new LabelLoss(examples, classWeights));
    }

    private float[][] infer(float[] parameters, EncodedExamples examples) {
        float[][] outputs = new float[examples.count()][];
        List<int[]> parts = network.inferenceBatches(examples, all(examples), backend.batching());
        forEachPart(parameters, examples, parts, (weights, part) -> {
            float[] values = backend.infer(ops -> outputs(ops, weights, examples, part));
            for (int i = 0; i < part.length; i++) {
                outputs[part[i]] = row(values, i);
            }
        });
        return outputs;
    }

    private static int[] all(EncodedExamples examples) {
        return IntStream.range(0, examples.count()).toArray();
    }

    private float[] row(float[] outputs, int row) {
        return Arrays.copyOfRange(outputs, row * objective.outputs(), (row + 1) * objective.outputs());
    }

    private void forEachPart(float[] parameters, EncodedExamples examples, List<int[]> parts, PartVisitor visitor) {
        Function<String, FloatMatrix> weights = network.layout().bind(slot -> slot.read(parameters));
        try (var meter = ProgressMeter.start("evaluating", examples.count(), "examples")) {
            for (int[] part : parts) {
                visitor.visit(weights, part);
                meter.advance(part.length);
            }
        }
    }

    private <T> float[] outputs(
            Ops<T> ops, Function<String, FloatMatrix> weights, EncodedExamples examples, int[] part) {
        return ops.values(network.infer(ops, weights.andThen(ops::constant), examples, part));
    }

    private record Inferred(float[] outputs, float[] losses) {}

    private <T> Inferred withLosses(
            Ops<T> ops, Function<String, FloatMatrix> weights, EncodedExamples examples, int[] part) {
        T outputs = network.infer(ops, weights.andThen(ops::constant), examples, part);
        return new Inferred(ops.values(outputs), objective.losses(ops, outputs, examples, part));
    }

    @Override
    public Optional<byte[]> toOnnx(float[] parameters) {
        return network.toOnnx(network.layout()
                .bind(slot -> new NamedTensor(
                        slot.name(), slot.shape(), slot.read(parameters).values())));
    }
}
