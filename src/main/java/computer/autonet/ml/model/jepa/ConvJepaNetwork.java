package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.SlidingWindow.Axis;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Three convolutions that turn an image into a grid of at most 4×4 cells, and the head that trains them (JEPA-08). */
final class ConvJepaNetwork {
    /** The first convolution's stride reduces each side to at most this. */
    private static final int MAX_STEM_SIDE = 16;

    private static final int QUADRANTS = 4;
    private static final double HE_GAIN = 2;

    private record Layer(String name, SlidingWindow window, int filters, boolean pooled) {
        SlidingWindow pooling() {
            return new SlidingWindow(halving(window.vertical()), halving(window.horizontal()), filters);
        }
    }

    private final ParameterLayout layout = new ParameterLayout();
    private final List<Layer> layers = new ArrayList<>();
    private final ContrastiveHead head;
    private final int pixels;

    /** The cells of each quadrant in turn. A middle row or column belongs to both sides. */
    private final int[] quadrantCells;

    /** Each cell has {@code width} features, a multiple of 8. */
    ConvJepaNetwork(ExampleSchema.Pixels image, int width) {
        int rows = image.height();
        int columns = image.width();
        int channels = image.channels();
        pixels = rows * columns;
        for (int filters : new int[] {width / 8, width / 4, width}) {
            var window = new SlidingWindow(convolving(rows), convolving(columns), channels);
            var layer = new Layer("encoder." + layers.size(), window, filters, filters < width);
            layers.add(layer);
            layout.addLayer(
                    layer.name,
                    HE_GAIN,
                    filters,
                    window.vertical().kernel(),
                    window.horizontal().kernel(),
                    channels);
            SlidingWindow last = layer.pooled ? layer.pooling() : window;
            rows = last.vertical().output();
            columns = last.horizontal().output();
            channels = filters;
        }
        quadrantCells = quadrantCells(rows, columns);
        head = new ContrastiveHead(rows * columns, width);
        head.declare(layout);
    }

    private static Axis convolving(int length) {
        int stride = (length + MAX_STEM_SIDE - 1) / MAX_STEM_SIDE;
        return new Axis(length, stride + 2, stride, 1, 1, (length + stride - 1) / stride);
    }

    private static Axis halving(Axis convolved) {
        return new Axis(convolved.output(), 2, 2, 1, 0, (convolved.output() + 1) / 2);
    }

    private static int[] quadrantCells(int rows, int columns) {
        return IntStream.range(0, QUADRANTS)
                .flatMap(quadrant -> half(rows, quadrant / 2)
                        .flatMap(row -> half(columns, quadrant % 2).map(column -> row * columns + column)))
                .toArray();
    }

    private static IntStream half(int length, int side) {
        return side == 0 ? IntStream.range(0, (length + 1) / 2) : IntStream.range(length / 2, length);
    }

    ParameterLayout layout() {
        return layout;
    }

    ContrastiveHead head() {
        return head;
    }

    /** Multiply-adds for both views of an image. */
    long costPerExample() {
        long cost = head.cost();
        for (Layer layer : layers) {
            SlidingWindow window = layer.window;
            long outputs =
                    (long) window.vertical().output() * window.horizontal().output() * layer.filters;
            cost += outputs * window.taps() * window.channels();
        }
        return 2 * cost;
    }

    /** One row per cell of each view. */
    <T> T encode(Ops<T> ops, Function<String, T> weights, FloatMatrix views) {
        T x = ops.constant(views);
        for (Layer layer : layers) {
            x = ops.arrays().convolution(x, weights.apply(layer.name + ".weight"), layer.window);
            if (layer.pooled) {
                x = ops.arrays().maxPool(x, layer.pooling());
            }
            T ones = ops.constant(FloatMatrix.filled(1, layer.filters, 1));
            x = ops.arrays().scaleAndShift(x, ones, weights.apply(layer.name + ".bias"));
            x = ops.relu(ops.reshape(x, layer.filters));
        }
        return x;
    }

    /** The mean cell of each quadrant of each image. */
    <T> T embed(Ops<T> ops, Function<String, T> weights, FloatMatrix images) {
        int count = images.rows() / pixels;
        int[] rows = IntStream.range(0, count)
                .flatMap(image -> Arrays.stream(quadrantCells).map(cell -> image * head.cells() + cell))
                .toArray();
        int[] lengths = new int[count * QUADRANTS];
        Arrays.fill(lengths, quadrantCells.length / QUADRANTS);
        return ops.meanPool(ops.selectRows(encode(ops, weights, images), rows), lengths);
    }
}
