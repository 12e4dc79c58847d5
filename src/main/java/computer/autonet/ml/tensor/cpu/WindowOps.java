package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.RightOperand;
import java.util.Arrays;
import java.util.List;

/** Convolution and pooling with any kernel size, stride and padding. */
record WindowOps(Tape tape, CpuTensor images, SlidingWindow window) {
    /** Patches (im2col) are built for this many pixels at a time, in both passes, so that they stay in the cache. */
    private static final int BLOCK = Kernels.DEPTH;

    private int pixels() {
        return window.pixels(images.values().length);
    }

    CpuTensor convolution(CpuTensor weight) {
        FloatMatrix y = FloatMatrix.zeros(pixels(), weight.rows());
        RightOperand filters = operand(weight, true);
        float[] buffer = new float[Math.min(BLOCK, pixels()) * weight.columns()];
        for (int from = 0; from < y.rows(); from += BLOCK) {
            int count = Math.min(BLOCK, y.rows() - from);
            filters.multiplyAdd(patches(buffer, from, count), y.view().block(from, 0, count, y.columns()), tape.loop());
        }
        return tape.record(y, List.of(images, weight), dy -> backward(weight, dy));
    }

    private RightOperand operand(CpuTensor weight, boolean transposed) {
        FloatMatrix matrix = weight.matrix();
        if (!weight.needsGradient()) {
            return transposed ? matrix.packedTranspose(tape.kernels()) : matrix.packed(tape.kernels());
        }
        MatrixView view = transposed ? matrix.view().transpose() : matrix.view();
        return pixels() > BLOCK
                ? tape.kernels().reusedOperand(view)
                : tape.kernels().operand(view);
    }

    private void backward(CpuTensor weight, FloatMatrix dy) {
        RightOperand filters = images.needsGradient() ? operand(weight, false) : null;
        float[] buffer = new float[Math.min(BLOCK, pixels()) * weight.columns()];
        for (int from = 0; from < dy.rows(); from += BLOCK) {
            int count = Math.min(BLOCK, dy.rows() - from);
            MatrixView block = dy.view().block(from, 0, count, dy.columns());
            if (weight.needsGradient()) {
                tape.kernels()
                        .operand(patches(buffer, from, count))
                        .multiplyAdd(block.transpose(), weight.gradient().view(), tape.loop());
            }
            if (filters != null) {
                filters.multiplyAdd(block, cleared(buffer, count), tape.loop());
                addPatches(buffer, from, count);
            }
        }
    }

    private MatrixView cleared(float[] buffer, int count) {
        int width = window.taps() * window.channels();
        Arrays.fill(buffer, 0, count * width, 0);
        return new MatrixView(buffer, 0, count, width, width, 1);
    }

    private MatrixView patches(float[] buffer, int from, int count) {
        MatrixView patches = cleared(buffer, count);
        float[] x = images.values();
        int channels = window.channels();
        int taps = window.taps();
        window.forEachTap(
                from,
                from + count,
                (pixel, tap, source) ->
                        System.arraycopy(x, source, buffer, ((pixel - from) * taps + tap) * channels, channels));
        return patches;
    }

    private void addPatches(float[] buffer, int from, int count) {
        float[] dx = images.gradient().values();
        int channels = window.channels();
        int taps = window.taps();
        window.forEachTap(
                from,
                from + count,
                (pixel, tap, source) ->
                        tape.kernels().addTo(buffer, ((pixel - from) * taps + tap) * channels, dx, source, channels));
    }

    CpuTensor depthwiseConvolution(CpuTensor weight) {
        Kernels kernels = tape.kernels();
        int channels = window.channels();
        FloatMatrix y = FloatMatrix.zeros(pixels(), channels);
        window.forEachTap(
                0,
                pixels(),
                (pixel, tap, source) -> kernels.addProducts(
                        images.values(),
                        source,
                        weight.values(),
                        tap * channels,
                        y.values(),
                        pixel * channels,
                        channels));
        return tape.record(
                y,
                List.of(images, weight),
                dy -> window.forEachTap(0, pixels(), (pixel, tap, source) -> {
                    if (images.needsGradient()) {
                        kernels.addProducts(
                                dy.values(),
                                pixel * channels,
                                weight.values(),
                                tap * channels,
                                images.gradient().values(),
                                source,
                                channels);
                    }
                    if (weight.needsGradient()) {
                        kernels.addProducts(
                                dy.values(),
                                pixel * channels,
                                images.values(),
                                source,
                                weight.gradient().values(),
                                tap * channels,
                                channels);
                    }
                }));
    }

    CpuTensor maxPool() {
        int channels = window.channels();
        float[] x = images.values();
        float[] y = new float[pixels() * channels];
        Arrays.fill(y, Float.NEGATIVE_INFINITY);
        window.forEachTap(
                0, pixels(), (pixel, tap, source) -> tape.kernels().maxTo(x, source, y, pixel * channels, channels));
        return tape.record(new FloatMatrix(pixels(), channels, y), List.of(images), dy -> {
            float[] unclaimed = dy.values();
            float[] dx = images.gradient().values();
            window.forEachTap(0, pixels(), (pixel, tap, source) -> {
                for (int c = 0; c < channels; c++) {
                    if (x[source + c] == y[pixel * channels + c]) {
                        dx[source + c] += unclaimed[pixel * channels + c];
                        unclaimed[pixel * channels + c] = 0;
                    }
                }
            });
        });
    }
}
