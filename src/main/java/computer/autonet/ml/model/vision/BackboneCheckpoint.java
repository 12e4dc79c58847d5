package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.IoFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the weights of a timm or transformers folder to the tensors of a {@link Backbone} (VISION-02). */
final class BackboneCheckpoint {
    private static final double BATCH_NORM_EPSILON = 1e-5;
    private static final Pattern RESNET_LAYER = Pattern.compile("layer(\\d+)\\.(\\d+)\\.(?:conv(\\d)|downsample\\.0)");

    private final Path path;
    private final BackboneConfig config;
    private final ImageProcessor processor;
    private final Safetensors file;
    private final String prefix;
    private final Set<String> unread;

    BackboneCheckpoint(Path folder, BackboneConfig config) {
        this.path = folder.resolve("model.safetensors");
        this.config = config;
        this.processor = config.processor(folder);
        try {
            this.file = Safetensors.open(path);
        } catch (IOException e) {
            throw ConfigFile.invalid(path, "cannot be read: " + IoFailure.reason(e));
        }
        // A model that was saved with a classifier has its backbone under its type's name.
        String type = config.format().name().toLowerCase(Locale.ROOT) + ".";
        this.prefix = file.names().stream().anyMatch(name -> name.startsWith(type)) ? type : "";
        this.unread = new TreeSet<>(file.names());
    }

    float[] read(String name, int[] shape) {
        if (name.equals(VisionTransformer.POSITIONS)) {
            return positions((int) Math.sqrt(shape[0] - 1.0), shape[1]);
        }
        String layer = name.substring(0, name.lastIndexOf('.'));
        boolean bias = name.endsWith(Layers.BIAS);
        if (layer.equals(Backbone.INPUT)) {
            return scaleRows(
                    new float[] {1, 1, 1},
                    shape[0],
                    c -> (bias ? -processor.mean().get(c) : 1)
                            / processor.deviation().get(c));
        }
        return switch (config.format()) {
            case TIMM_RESNET ->
                folded(layer, layer.replace("conv", "bn").replace("downsample.0", "downsample.1"), bias, shape);
            case RESNET ->
                folded(resNetModule(layer) + ".convolution", resNetModule(layer) + ".normalization", bias, shape);
            case VIT -> tensor(vitName(name), shape);
            case DINOV2 -> withLayerScale(layer, tensor(name, shape), shape[0]);
        };
    }

    static String vitName(String name) {
        return name.replace("norm1", "layernorm_before")
                .replace("norm2", "layernorm_after")
                .replace("mlp.fc1", "intermediate.dense")
                .replace("mlp.fc2", "output.dense");
    }

    /** The weight or bias of the linear layer that classifies the features. */
    float[] readClassifier(String suffix, int[] shape) {
        String name = switch (config.format()) {
                    case TIMM_RESNET -> "fc";
                    case RESNET -> "classifier.1";
                    case VIT, DINOV2 -> "classifier";
                }
                + suffix;
        DeclaredHead.require(file.names().contains(name), "the weights lack " + Safetensors.quote(name));
        return file.tensor(name, shape).values();
    }

    /** Refuses weights of a deeper model, whose first layers alone would give useless features. */
    void requireAllLayersRead() {
        for (String name : unread) {
            if (name.endsWith(Layers.WEIGHT) && (name.startsWith(prefix + "encoder.") || name.startsWith("layer"))) {
                throw ConfigFile.invalid(
                        path, "has tensor " + Safetensors.quote(name) + ", but config.json has no such layer");
            }
        }
    }

    private float[] tensor(String name, int... shape) {
        unread.remove(prefix + name);
        return file.tensor(prefix + name, shape).values();
    }

    private static String resNetModule(String layer) {
        Matcher parts = RESNET_LAYER.matcher(layer);
        if (!parts.matches()) {
            return "embedder.embedder";
        }
        return "encoder.stages." + (Integer.parseInt(parts.group(1)) - 1) + ".layers." + parts.group(2)
                + (parts.group(3) == null ? ".shortcut" : ".layer." + (Integer.parseInt(parts.group(3)) - 1));
    }

    /** The weight or bias of one convolution that replaces a convolution and its batch normalization. */
    private float[] folded(String convolution, String norm, boolean bias, int[] shape) {
        int outputs = shape[0];
        float[] gain = tensor(norm + Layers.WEIGHT, outputs);
        float[] variance = tensor(norm + ".running_var", outputs);
        IntToDoubleFunction scale = c -> gain[c] / Math.sqrt(variance[c] + BATCH_NORM_EPSILON);
        if (!bias) {
            return scaleRows(tensor(convolution + Layers.WEIGHT, shape), outputs, scale);
        }
        float[] shift = tensor(norm + Layers.BIAS, outputs);
        float[] mean = scaleRows(tensor(norm + ".running_mean", outputs), outputs, scale);
        for (int c = 0; c < outputs; c++) {
            shift[c] -= mean[c];
        }
        return shift;
    }

    private float[] withLayerScale(String layer, float[] values, int outputs) {
        String scaleLayer =
                layer.replace("attention.output.dense", "layer_scale1").replace("mlp.fc2", "layer_scale2");
        if (scaleLayer.equals(layer)) {
            return values;
        }
        float[] scale = tensor(scaleLayer + ".lambda1", outputs);
        return scaleRows(values, outputs, row -> scale[row]);
    }

    /** Scales in place. Subnormal results, which dead channels have, become zero: they are slow on some processors. */
    private static float[] scaleRows(float[] values, int rows, IntToDoubleFunction scale) {
        int columns = values.length / rows;
        for (int row = 0; row < rows; row++) {
            double factor = scale.applyAsDouble(row);
            for (int i = row * columns; i < (row + 1) * columns; i++) {
                float scaled = (float) (values[i] * factor);
                values[i] = Math.abs(scaled) < Float.MIN_NORMAL ? 0 : scaled;
            }
        }
        return values;
    }

    private float[] positions(int grid, int width) {
        int stored = config.pretrainedGrid();
        float[] positions = PositionGrid.resize(
                tensor(VisionTransformer.POSITIONS, 1, 1 + stored * stored, width), stored, grid, width);
        float[] classToken = tensor("embeddings.cls_token", 1, 1, width);
        for (int i = 0; i < width; i++) {
            positions[i] += classToken[i];
        }
        return positions;
    }
}
