package computer.autonet.ml.model.vision;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.SlidingWindow;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Runs a backbone on a batch of images. Every value has one row per pixel or token. */
record ComputedLayers<T>(Ops<T> ops, BackboneWeights weights, int batch) implements Layers<T> {
    private T row(String name) {
        return ops.constant(weights.row(name));
    }

    private int[] perImage(int value) {
        int[] values = new int[batch];
        Arrays.fill(values, value);
        return values;
    }

    private static SlidingWindow sliding(Window window) {
        var axis = new SlidingWindow.Axis(
                window.side(), window.kernel(), window.stride(), 1, window.padding(), window.outputSide());
        return new SlidingWindow(axis, axis, window.channels());
    }

    /** Also moves the channels last: the input has one plane per channel. */
    @Override
    public T normalizePixels(String name, T images) {
        float[] planes = ops.values(images);
        float[] pixels = new float[planes.length];
        int area = planes.length / batch / Backbone.CHANNELS;
        for (int plane = 0; plane < batch * Backbone.CHANNELS; plane++) {
            int channel = plane % Backbone.CHANNELS;
            float scale = weights.row(name + WEIGHT).values()[channel];
            float shift = weights.row(name + BIAS).values()[channel];
            int first = (plane - channel) * area + channel;
            for (int i = 0; i < area; i++) {
                pixels[first + i * Backbone.CHANNELS] = planes[plane * area + i] * scale + shift;
            }
        }
        return ops.constant(new FloatMatrix(batch * area, Backbone.CHANNELS, pixels));
    }

    @Override
    public T convolution(String name, T x, Window window, int outputs) {
        FrozenMatrix filters =
                weights.matrix(name + WEIGHT, outputs, window.channels(), window.kernel() * window.kernel());
        return ops.frozenConvolution(x, filters, weights.row(name + BIAS).values(), sliding(window));
    }

    @Override
    public T maxPool(T x, Window window) {
        return ops.reshape(ops.arrays().maxPool(x, sliding(window)), window.channels());
    }

    @Override
    public T averagePool(T x, int side) {
        return ops.meanPool(x, perImage(side * side));
    }

    @Override
    public T tokens(String positions, T x, int tokens, int width) {
        int[] patches = new int[batch * tokens];
        Arrays.setAll(patches, i -> i % tokens == 0 ? -1 : i - i / tokens - 1);
        return add(ops.selectRows(x, patches), ops.reshape(ops.selectRows(row(positions), perImage(0)), width));
    }

    @Override
    public T firstToken(T x, int tokens) {
        return ops.selectRows(
                x, IntStream.range(0, batch).map(image -> image * tokens).toArray());
    }

    @Override
    public T linear(String name, T x, int inputs, int outputs) {
        return ops.decoder()
                .project(
                        x,
                        weights.matrix(name + WEIGHT, outputs, inputs, 1),
                        weights.row(name + BIAS).values());
    }

    @Override
    public T layerNorm(String name, T x, int width, float epsilon) {
        return ops.layerNorm(x, row(name + WEIGHT), row(name + BIAS), epsilon);
    }

    @Override
    public T attention(T queries, T keys, T values, int tokens, int width, int heads) {
        return ops.attention(queries, keys, values, heads, perImage(tokens));
    }

    @Override
    public T add(T a, T b) {
        return ops.add(a, b, 1);
    }

    @Override
    public T relu(T x) {
        return ops.relu(x);
    }

    @Override
    public T gelu(T x) {
        return ops.gelu(x);
    }
}
