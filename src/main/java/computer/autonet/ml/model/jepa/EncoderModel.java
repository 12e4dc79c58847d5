package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.BatchSampler;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.support.ProgressMeter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;

/** What the self-supervised encoders share: evaluation in seeded groups (JEPA-04), and embedding. */
interface EncoderModel extends TrainableModel, BackendSwitchable<TrainableModel> {
    /** Images in one pass. In evaluation they are told apart. */
    int GROUP = 16;

    /** A group's mean prediction error, and each image's matching loss. */
    record GroupLosses(double prediction, double[] matching) {}

    ParameterLayout layout();

    /** Multiply-adds of the forward passes for one image. */
    long costPerExample();

    Backend backend();

    /** Evaluates a group under masks drawn from {@code random}. */
    GroupLosses measure(
            Function<String, FloatMatrix> weights, EncodedExamples examples, int[] group, SplittableRandom random);

    /** The embeddings of a group, one after another. */
    <T> float[] embed(Ops<T> ops, Function<String, FloatMatrix> weights, EncodedExamples inputs, int[] group);

    @Override
    default List<TensorShape> tensors() {
        return layout().shapes();
    }

    @Override
    default Trainer.Measured evaluate(float[] parameters, EncodedExamples examples) {
        Function<String, FloatMatrix> weights = layout().bind(slot -> slot.read(parameters));
        // Solvers cannot know the masks of a held-out set before it is revealed.
        var random = new SplittableRandom(
                ByteBuffer.wrap(examples.id().hash().toArray()).getLong());
        double[] losses = new double[examples.count()];
        byte[] evidence = new byte[losses.length];
        double prediction = 0;
        try (var meter = ProgressMeter.start("evaluating", losses.length, "images")) {
            for (int[] group : groups(new BatchSampler(random.nextLong(), losses.length).batch(0, losses.length))) {
                GroupLosses found = measure(weights, examples, group, random);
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

    @Override
    default float[][] predict(float[] parameters, EncodedExamples inputs) {
        Function<String, FloatMatrix> weights = layout().bind(slot -> slot.read(parameters));
        float[][] embeddings = new float[inputs.count()][];
        try (var meter = ProgressMeter.start("embedding", inputs.count(), "images")) {
            for (int[] group : groups(IntStream.range(0, inputs.count()).toArray())) {
                float[] values = backend().run(ops -> embed(ops, weights, inputs, group));
                int width = values.length / group.length;
                for (int i = 0; i < group.length; i++) {
                    embeddings[group[i]] = Arrays.copyOfRange(values, i * width, (i + 1) * width);
                }
                meter.advance(group.length);
            }
        }
        return embeddings;
    }

    static List<int[]> groups(int[] indices) {
        return NeuralNetwork.split(indices, index -> 1, GROUP);
    }

    @Override
    default Optional<byte[]> toOnnx(float[] parameters) {
        return Optional.empty();
    }
}
