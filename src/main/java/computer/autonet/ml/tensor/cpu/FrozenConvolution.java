package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.kernel.FrozenProduct;
import computer.autonet.ml.tensor.kernel.Kernels;
import java.util.Arrays;

/** A convolution without gradients. Its patches (im2col) are copied straight into the tiles of the matrix product. */
record FrozenConvolution(FloatMatrix images, SlidingWindow window) implements FrozenProduct.LeftOperand {
    FloatMatrix apply(Tape tape, FrozenMatrix weight, float[] bias) {
        if (window.horizontal().dilation() != 1 || weight.columns() != columns()) {
            throw new IllegalArgumentException("the window is dilated, or does not match the weight");
        }
        FloatMatrix y = FloatMatrix.zeros(window.pixels(images.values().length), weight.rows());
        for (int i = 0; i < y.rows(); i++) {
            System.arraycopy(bias, 0, y.values(), i * y.columns(), y.columns());
        }
        tape.kernels().forward(weight).multiplyAdd(this, y.view(), tape.loop());
        return y;
    }

    @Override
    public int columns() {
        return window.taps() * window.channels();
    }

    /** Each row of the kernel is one run of values in the image, apart from its padding. */
    @Override
    public void copy(int firstPixel, int pixels, int column, int count, float[] tile) {
        int run = window.horizontal().kernel() * window.channels();
        for (int tap = column / run, done = 0; done < count; tap++) {
            int skipped = column + done - tap * run;
            int length = Math.min(count - done, run - skipped);
            copyRuns(firstPixel, pixels, tap, skipped, length, tile, done);
            done += length;
        }
    }

    /** Copies part of one kernel row for consecutive pixels. Dividing for each pixel's position would cost as much as its copy. */
    private void copyRuns(int firstPixel, int pixels, int tap, int skipped, int length, float[] tile, int offset) {
        SlidingWindow.Axis vertical = window.vertical();
        SlidingWindow.Axis horizontal = window.horizontal();
        int lineLength = horizontal.input() * window.channels();
        for (int line = firstPixel / horizontal.output(), i = 0; i < pixels; line++) {
            int image = line / vertical.output();
            int y = vertical.source(line - image * vertical.output(), tap);
            int lineStart = (image * vertical.input() + y) * lineLength;
            int first = firstPixel - line * horizontal.output();
            for (int end = Math.min(pixels, horizontal.output() - first); i < end; i++) {
                int x = horizontal.source(first + i, 0) * window.channels() + skipped;
                int from = Math.max(0, x);
                int inside = y < 0 || y >= vertical.input() ? 0 : Math.min(lineLength, x + length) - from;
                int target = offset + i * Kernels.DEPTH;
                if (inside < length) {
                    Arrays.fill(tile, target, target + length, 0);
                }
                if (inside > 0) {
                    System.arraycopy(images.values(), lineStart + from, tile, target + from - x, inside);
                }
            }
        }
    }
}
