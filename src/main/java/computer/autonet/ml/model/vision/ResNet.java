package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.vision.Layers.Window;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A residual network (He et al., 2016) that strides in its 3×3 convolutions. Batch normalization is folded into the weights. */
final class ResNet extends Backbone {
    static final String NAME = "resnet";
    static final String STEM = "conv1";
    static final int EXPANSION = 4;
    static final int MAX_STAGES = 5;

    private record Stage(int blocks, int width) {}

    private record FeatureMap<T>(T values, int side, int channels) {
        FeatureMap<T> convolve(Layers<T> layers, String name, int kernel, int stride, int outputs) {
            Window window = Window.padded(side, channels, kernel, stride);
            return new FeatureMap<>(layers.convolution(name, values, window, outputs), window.outputSide(), outputs);
        }

        FeatureMap<T> map(UnaryOperator<T> layer) {
            return new FeatureMap<>(layer.apply(values), side, channels);
        }
    }

    private final int stemWidth;
    private final boolean bottleneck;
    private final List<Stage> stages;

    ResNet(ModelSettings settings) {
        stemWidth = settings.integer("stem", 1, 256);
        bottleneck = settings.integer("bottleneck", 0, 1) == 1;
        stages = IntStream.rangeClosed(1, settings.integer("stages", 1, MAX_STAGES))
                .mapToObj(i -> new Stage(
                        settings.integer("blocks." + i, 1, 64), settings.integer("width." + i, EXPANSION, 4_096)))
                .toList();
    }

    /** The settings for these numbers of blocks and output channels in each stage. */
    static Map<String, String> settings(int stem, boolean bottleneck, List<Integer> blocks, List<Integer> widths) {
        Map<String, String> settings = new HashMap<>(Map.of(
                KIND, NAME, "stem", "" + stem, "bottleneck", bottleneck ? "1" : "0", "stages", "" + blocks.size()));
        for (int i = 0; i < blocks.size(); i++) {
            settings.put("blocks." + (i + 1), "" + blocks.get(i));
            settings.put("width." + (i + 1), "" + widths.get(i));
        }
        return settings;
    }

    @Override
    int width() {
        return stages.get(stages.size() - 1).width;
    }

    @Override
    int patchSide() {
        return 1;
    }

    @Override
    <T> T features(Layers<T> layers, T images, int side) {
        FeatureMap<T> stem = new FeatureMap<>(layers.normalizePixels(INPUT, images), side, CHANNELS)
                .convolve(layers, STEM, 7, 2, stemWidth);
        Window pool = Window.padded(stem.side, stemWidth, 3, 2);
        var x = new FeatureMap<>(layers.relu(layers.maxPool(stem.values, pool)), pool.outputSide(), stemWidth);
        for (int i = 0; i < stages.size(); i++) {
            for (int j = 0; j < stages.get(i).blocks; j++) {
                x = block(layers, "layer" + (i + 1) + "." + j, x, i > 0 && j == 0 ? 2 : 1, stages.get(i).width);
            }
        }
        return layers.averagePool(x.values, x.side);
    }

    private <T> FeatureMap<T> block(Layers<T> layers, String name, FeatureMap<T> x, int stride, int width) {
        FeatureMap<T> branch = bottleneck
                ? x.convolve(layers, name + ".conv1", 1, 1, width / EXPANSION)
                        .map(layers::relu)
                        .convolve(layers, name + ".conv2", 3, stride, width / EXPANSION)
                        .map(layers::relu)
                        .convolve(layers, name + ".conv3", 1, 1, width)
                : x.convolve(layers, name + ".conv1", 3, stride, width)
                        .map(layers::relu)
                        .convolve(layers, name + ".conv2", 3, 1, width);
        FeatureMap<T> shortcut =
                stride == 1 && x.channels == width ? x : x.convolve(layers, name + ".downsample.0", 1, stride, width);
        return branch.map(values -> layers.relu(layers.add(values, shortcut.values)));
    }
}
