package computer.autonet.ml.tensor;

import java.util.Arrays;

/** A convolution without gradients. Its patches (im2col) are copied straight into the tiles of the matrix product. */
record FrozenConvolution(FloatMatrix images, SlidingWindow window) implements FrozenPanels.LeftOperand {
    FloatMatrix apply(Tape tape, FrozenMatrix weight, float[] bias) {
        if (window.horizontal().dilation() != 1 || weight.columns() != columns()) {
            throw new IllegalArgumentException("the window is dilated, or does not match the weight");
        }
        FloatMatrix y = FloatMatrix.zeros(window.pixels(images.values().length), weight.rows());
        for (int i = 0; i < y.rows(); i++) {
            System.arraycopy(bias, 0, y.values(), i * y.columns(), y.columns());
        }
        weight.packed(tape.kernels(), true).multiplyAdd(this, y, tape.loop());
        return y;
    }

    @Override
    public int columns() {
        return window.taps() * window.channels();
    }

    /** Each row of the kernel is one run of values in the image, apart from its padding. */
    @Override
    public void copy(int pixel, int column, int count, float[] target, int offset) {
        SlidingWindow.Axis vertical = window.vertical();
        SlidingWindow.Axis horizontal = window.horizontal();
        int run = horizontal.kernel() * window.channels();
        int lineLength = horizontal.input() * window.channels();
        int line = pixel / horizontal.output();
        int image = line / vertical.output();
        int left = horizontal.source(pixel - line * horizontal.output(), 0) * window.channels();
        for (int tap = column / run, done = 0; done < count; tap++) {
            int skipped = column + done - tap * run;
            int length = Math.min(count - done, run - skipped);
            int y = vertical.source(line - image * vertical.output(), tap);
            int x = left + skipped;
            int from = Math.max(0, x);
            int inside = y < 0 || y >= vertical.input() ? 0 : Math.min(lineLength, x + length) - from;
            if (inside < length) {
                Arrays.fill(target, offset + done, offset + done + length, 0);
            }
            if (inside > 0) {
                int source = (image * vertical.input() + y) * lineLength + from;
                System.arraycopy(images.values(), source, target, offset + done + from - x, inside);
            }
            done += length;
        }
    }
}
