package computer.autonet.ml.model.vision;

/**
 * The layers that backbones are written in. Implementations compute them, count their cost, or export them to ONNX.
 * A named layer has the frozen tensors {@code NAME.weight} and {@code NAME.bias}, in PyTorch's layout. Images are square.
 *
 * @param <T> a batch of feature maps, token sequences or vectors
 */
interface Layers<T> {
    String WEIGHT = ".weight";
    String BIAS = ".bias";

    /** A square kernel on a feature map of {@code side} × {@code side} × {@code channels}. */
    record Window(int side, int channels, int kernel, int stride, int padding) {
        /** Padded so that only the stride changes the size. */
        static Window padded(int side, int channels, int kernel, int stride) {
            return new Window(side, channels, kernel, stride, kernel / 2);
        }

        int outputSide() {
            return (side + 2 * padding - kernel) / stride + 1;
        }

        /** The values under the kernel. */
        int size() {
            return kernel * kernel * channels;
        }
    }

    /** Scales and shifts each colour channel. */
    T normalizePixels(String name, T images);

    T convolution(String name, T x, Window window, int outputs);

    T maxPool(T x, Window window);

    /** The mean of each channel. */
    T averagePool(T x, int side);

    /** Turns a feature map into tokens, puts a token of zeros first, and adds the tensor {@code positions}. */
    T tokens(String positions, T x, int tokens, int width);

    T firstToken(T x, int tokens);

    T linear(String name, T x, int inputs, int outputs);

    T layerNorm(String name, T x, int width, float epsilon);

    T attention(T queries, T keys, T values, int tokens, int width, int heads);

    T add(T a, T b);

    T relu(T x);

    T gelu(T x);
}
