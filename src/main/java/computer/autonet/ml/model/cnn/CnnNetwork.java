package computer.autonet.ml.model.cnn;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.OnnxWriter;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Blocks of convolution, max pooling and ReLU that halve an image down to about 4×4, then two dense layers (KERNEL-07). */
final class CnnNetwork implements NeuralNetwork {
    private static final int MICRO_BATCH_PIXELS = 8_192;
    private static final int MIN_POOLED_SIDE = 3;
    private static final float MID_GREY = 0.5f;

    private final ExampleSchema.Pixels image;
    private final int blocks;
    private final int flattened;
    private final int outputs;
    private final long cost;
    private final ParameterLayout layout = new ParameterLayout();

    /** The first block has {@code filters} channels, and later blocks twice as many. */
    CnnNetwork(ExampleSchema.Pixels image, int filters, int hidden, int outputs) {
        this.image = image;
        this.outputs = outputs;
        int channels = image.channels();
        int block = 0;
        long convolutionCost = 0;
        for (; Math.min(image.height(), image.width()) >> (block + 1) >= MIN_POOLED_SIDE; block++) {
            int next = block == 0 ? filters : 2 * filters;
            layout.addLayer("conv." + block, 2, next, channels, 3, 3);
            convolutionCost += 9L * pixels(block) * channels * next;
            channels = next;
        }
        this.blocks = block;
        this.flattened = pixels(block) * channels;
        this.cost = convolutionCost + (long) hidden * (flattened + outputs);
        layout.addLayer("hidden", 2, hidden, flattened);
        layout.addLayer("head", 0.1, outputs, hidden);
    }

    private int pixels(int block) {
        return (image.height() >> block) * (image.width() >> block);
    }

    @Override
    public ParameterLayout layout() {
        return layout;
    }

    @Override
    public long costPerExample() {
        return cost;
    }

    @Override
    public List<int[]> microBatches(EncodedExamples examples, int[] indices) {
        return NeuralNetwork.split(indices, index -> Math.max(64, pixels(0)), MICRO_BATCH_PIXELS);
    }

    @Override
    public <T> T forward(Ops<T> ops, Function<String, T> parameters, EncodedExamples examples, int[] indices) {
        T x = ops.constant(centredPixels(examples, indices));
        for (int i = 0; i < blocks; i++) {
            int height = image.height() >> i;
            int width = image.width() >> i;
            x = ops.convolution(
                    x,
                    parameters.apply("conv." + i + ".weight"),
                    parameters.apply("conv." + i + ".bias"),
                    height,
                    width);
            x = ops.relu(ops.maxPool(x, height, width));
        }
        x = ops.relu(NeuralNetwork.linear(ops, parameters, "hidden", ops.reshape(x, flattened)));
        return NeuralNetwork.linear(ops, parameters, "head", x);
    }

    private FloatMatrix centredPixels(EncodedExamples examples, int[] indices) {
        int area = pixels(0);
        FloatMatrix rows = FloatMatrix.zeros(indices.length * area, image.channels());
        float[] planes = new float[area * image.channels()];
        for (int i = 0; i < indices.length; i++) {
            examples.copyImage(indices[i], planes, 0);
            for (int channel = 0; channel < image.channels(); channel++) {
                for (int pixel = 0; pixel < area; pixel++) {
                    rows.values()[(i * area + pixel) * image.channels() + channel] =
                            planes[channel * area + pixel] - MID_GREY;
                }
            }
        }
        return rows;
    }

    @Override
    public Optional<byte[]> toOnnx(Function<String, NamedTensor> parameters) {
        var graph = new OnnxWriter(image.channels(), image.height(), image.width());
        graph.node("Sub", new NamedTensor("mid_grey", new int[0], new float[] {MID_GREY}));
        for (int i = 0; i < blocks; i++) {
            graph.node("Conv", parameters.apply("conv." + i + ".weight"), parameters.apply("conv." + i + ".bias"))
                    .listAttribute("kernel_shape", 3, 3)
                    .listAttribute("pads", 1, 1, 1, 1);
            graph.node("MaxPool").listAttribute("kernel_shape", 2, 2).listAttribute("strides", 2, 2);
            graph.node("Relu");
        }
        graph.node("Transpose").listAttribute("perm", 0, 2, 3, 1).node("Flatten");
        graph.linear(parameters.apply("hidden.weight"), parameters.apply("hidden.bias"))
                .node("Relu");
        graph.linear(parameters.apply("head.weight"), parameters.apply("head.bias"));
        return Optional.of(graph.finish(outputs));
    }
}
