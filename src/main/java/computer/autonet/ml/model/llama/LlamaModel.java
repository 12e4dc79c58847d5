package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TrainingLoop;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.ProgressMeter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Trains and evaluates the LoRA adapter of a frozen decoder (LLAMA-03).
 *
 * @param recomputedLayers for a micro-batch by its number of tokens; it changes no result
 */
record LlamaModel(
        DecoderShape shape,
        Supplier<DecoderWeights> weights,
        LoraAdapter lora,
        ParameterLayout layout,
        IntUnaryOperator recomputedLayers,
        Backend backend)
        implements TrainableModel, BackendSwitchable<TrainableModel> {
    static final int MICRO_BATCH_TOKENS = 256;

    private static final double MAX_LOSS = 64;

    @Override
    public LlamaModel on(Backend other) {
        return new LlamaModel(shape, weights, lora, layout, recomputedLayers, other);
    }

    DecoderWeights frozen() {
        return weights.get();
    }

    /** This model for passes with these fixed parameters: it skips an adapter that is all zeros, such as that of a base model. */
    LlamaModel forInference(float[] parameters) {
        boolean idle = IntStream.range(0, parameters.length).allMatch(i -> parameters[i] == 0);
        return idle ? new LlamaModel(shape, weights, lora.disabled(), layout, recomputedLayers, backend) : this;
    }

    /** Starts a pass; {@code adapters} gives the tensors of the layout by name. */
    <T> LlamaPass<T> pass(Ops<T> ops, Function<String, T> adapters) {
        return new LlamaPass<>(ops, shape, frozen(), lora, adapters);
    }

    @Override
    public List<TensorShape> tensors() {
        return layout.shapes();
    }

    @Override
    public float[] initial(long seed) {
        return layout.initial(seed);
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        var loop = new TrainingLoop(
                (point, batch, gradient) -> addGradient(point.parameters(), examples, batch, gradient));
        return loop.advance(plan, from, examples.count());
    }

    /** Adds the gradient of these examples' mean loss to {@code sum}, and returns that loss. */
    double addGradient(float[] parameters, EncodedExamples examples, int[] indices, float[] sum) {
        double total = 0;
        try (var meter = ProgressMeter.start("training", indices.length, "examples")) {
            for (int[] part : microBatches(examples, indices)) {
                TokenBatch batch = TokenBatch.of(examples, part);
                for (double loss : batch.means(
                        backend.run(ops -> backpropagate(ops, parameters, batch, 1f / indices.length, sum)))) {
                    total += loss;
                }
                meter.advance(part.length);
            }
        }
        return total / indices.length;
    }

    private <T> float[] backpropagate(Ops<T> ops, float[] parameters, TokenBatch batch, float share, float[] sum) {
        Function<String, T> adapters = layout.bind(slot -> ops.parameter(slot.read(parameters)));
        int recomputed =
                backend.choosesRecomputation() ? shape.layers() : recomputedLayers.applyAsInt(batch.inputs().length);
        T losses = pass(ops, adapters).losses(batch, recomputed);
        ops.backward(losses, batch.weights(share));
        for (ParameterLayout.Slot slot : layout.slots()) {
            float[] gradient = ops.gradient(adapters.apply(slot.name()));
            for (int i = 0; i < gradient.length; i++) {
                sum[slot.offset() + i] += gradient[i];
            }
        }
        return ops.values(losses);
    }

    private static List<int[]> microBatches(EncodedExamples examples, int[] indices) {
        return NeuralNetwork.split(indices, index -> examples.tokens(index).length - 1, MICRO_BATCH_TOKENS);
    }

    @Override
    public Trainer.Measured evaluate(float[] parameters, EncodedExamples examples) {
        Function<String, FloatMatrix> adapters = layout.bind(slot -> slot.read(parameters));
        double[] losses = new double[examples.count()];
        try (var meter = ProgressMeter.start("evaluating", losses.length, "examples")) {
            for (int[] part :
                    microBatches(examples, IntStream.range(0, losses.length).toArray())) {
                TokenBatch batch = TokenBatch.of(examples, part);
                double[] means = batch.means(backend.run(ops -> tokenLosses(ops, adapters, batch)));
                for (int i = 0; i < part.length; i++) {
                    losses[part[i]] = means[i] < MAX_LOSS ? means[i] : MAX_LOSS;
                }
                meter.advance(part.length);
            }
        }
        byte[] evidence = new byte[losses.length];
        for (int i = 0; i < evidence.length; i++) {
            evidence[i] = (byte) Float.floatToIntBits((float) losses[i]);
        }
        return new Trainer.Measured(losses, 0, evidence, Arrays.stream(losses).reduce(0, Double::sum) / losses.length);
    }

    /** Without a backward pass nothing is computed again, and a device can free each layer's activations at once. */
    private <T> float[] tokenLosses(Ops<T> ops, Function<String, FloatMatrix> adapters, TokenBatch batch) {
        return ops.values(pass(ops, adapters.andThen(ops::constant)).losses(batch, shape.layers()));
    }

    @Override
    public float[][] predict(float[] parameters, EncodedExamples inputs) {
        throw new TrainingException(
                TrainingException.Reason.EXAMPLES_MISMATCH,
                "a language model has no classes to predict",
                "generate text with predict --prompt");
    }

    @Override
    public Optional<byte[]> toOnnx(float[] parameters) {
        return Optional.empty();
    }
}
