package computer.autonet.ml.model.vision;

import computer.autonet.ml.tensor.FrozenMatrix;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds a backbone's tensors, cost and memory without running it. A value is the number of pixels or tokens of one image. */
final class LayerSizes implements Layers<Long> {
    /** A block's input, its shortcut, and the operands and result of one layer. */
    private static final int LIVE_ACTIVATIONS = 6;

    private final Map<String, int[]> tensors = new LinkedHashMap<>();
    private long cost;
    private long packedValues;
    private long largestActivation;

    LayerSizes(Backbone backbone, int side) {
        var unused = backbone.features(this, (long) side * side, side);
    }

    /** The shapes of the frozen tensors by name. */
    Map<String, int[]> tensors() {
        return Collections.unmodifiableMap(tensors);
    }

    /** Multiply-adds per image. */
    long cost() {
        return cost;
    }

    /** Peak bytes for passes over that many images. The weights are held as blobs, packed, and once more for an export. */
    long memory(int images) {
        long weights = tensors.values().stream()
                .mapToLong(shape -> Arrays.stream(shape).reduce(1, Math::multiplyExact))
                .sum();
        return Float.BYTES * (2 * weights + packedValues + LIVE_ACTIVATIONS * largestActivation * images);
    }

    private void declare(String name, int... shape) {
        tensors.put(name + WEIGHT, shape);
        tensors.put(name + BIAS, new int[] {shape[0]});
    }

    private long multiply(long rows, int inputs, int outputs) {
        cost += rows * inputs * outputs;
        packedValues += FrozenMatrix.packedSize(outputs, inputs);
        largestActivation = Math.max(largestActivation, rows * outputs);
        return rows;
    }

    private static long pixels(Window window) {
        return (long) window.outputSide() * window.outputSide();
    }

    @Override
    public Long normalizePixels(String name, Long images) {
        declare(name, Backbone.CHANNELS);
        return images;
    }

    @Override
    public Long convolution(String name, Long x, Window window, int outputs) {
        declare(name, outputs, window.channels(), window.kernel(), window.kernel());
        return multiply(pixels(window), window.size(), outputs);
    }

    @Override
    public Long maxPool(Long x, Window window) {
        return pixels(window);
    }

    @Override
    public Long averagePool(Long x, int side) {
        return 1L;
    }

    @Override
    public Long tokens(String positions, Long x, int tokens, int width) {
        tensors.put(positions, new int[] {tokens, width});
        return x + 1;
    }

    @Override
    public Long firstToken(Long x, int tokens) {
        return 1L;
    }

    @Override
    public Long linear(String name, Long x, int inputs, int outputs) {
        declare(name, outputs, inputs);
        return multiply(x, inputs, outputs);
    }

    @Override
    public Long layerNorm(String name, Long x, int width, float epsilon) {
        declare(name, width);
        return x;
    }

    @Override
    public Long attention(Long queries, Long keys, Long values, int tokens, int width, int heads) {
        cost += 2 * queries * keys * width;
        largestActivation = Math.max(largestActivation, queries * keys * heads);
        return queries;
    }

    @Override
    public Long add(Long a, Long b) {
        return a;
    }

    @Override
    public Long relu(Long x) {
        return x;
    }

    @Override
    public Long gelu(Long x) {
        return x;
    }
}
