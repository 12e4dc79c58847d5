package computer.autonet.ml.tensor;

/** The geometry of a convolution or pooling over images that are stored by row, column and channel. */
public record SlidingWindow(Axis vertical, Axis horizontal, int channels) {
    /** One direction; {@code padding} precedes the input, and the padding after it follows from {@code output}. */
    public record Axis(int input, int kernel, int stride, int dilation, int padding, int output) {
        public static final Axis SINGLE = new Axis(1, 1, 1, 1, 0, 1);

        /** The input coordinate that a tap reads, which may lie in the padding. */
        public int source(int position, int tap) {
            return position * stride + tap * dilation - padding;
        }
    }

    /** A tap of an output pixel, and the index of the first channel that it reads. */
    public interface TapVisitor {
        void visit(int pixel, int tap, int source);
    }

    public int taps() {
        return vertical.kernel * horizontal.kernel;
    }

    /** Output pixels for a batch of images with that many values. */
    public int pixels(int values) {
        return values / (vertical.input * horizontal.input * channels) * vertical.output * horizontal.output;
    }

    /** Visits the taps outside the padding, for a range of the batch's output pixels. */
    public void forEachTap(int from, int to, TapVisitor visitor) {
        for (int pixel = from; pixel < to; pixel++) {
            int line = pixel / horizontal.output;
            int firstLine = line / vertical.output * vertical.input;
            int top = vertical.source(line % vertical.output, 0);
            int left = horizontal.source(pixel % horizontal.output, 0);
            for (int i = 0; i < vertical.kernel; i++) {
                int y = top + i * vertical.dilation;
                for (int j = 0; y >= 0 && y < vertical.input && j < horizontal.kernel; j++) {
                    int x = left + j * horizontal.dilation;
                    if (x >= 0 && x < horizontal.input) {
                        visitor.visit(
                                pixel, i * horizontal.kernel + j, ((firstLine + y) * horizontal.input + x) * channels);
                    }
                }
            }
        }
    }
}
