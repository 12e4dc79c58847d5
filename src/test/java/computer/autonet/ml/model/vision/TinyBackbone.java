package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.FloatMatrix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A DINOv2 with random weights for images of 16 pixels, as transformers would save it. */
public final class TinyBackbone {
    private static final int WIDTH = 16;

    private TinyBackbone() {}

    public static Path write(Path folder) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve("config.json"), """
                {"model_type": "dinov2", "num_hidden_layers": 2, "hidden_size": 16, "num_attention_heads": 2, "mlp_ratio": 2,
                 "patch_size": 4, "image_size": 20, "layer_norm_eps": 1e-6, "use_swiglu_ffn": false}
                """);
        Files.writeString(folder.resolve(ImageProcessor.FILE), """
                {"image_processor_type": "BitImageProcessor", "size": {"shortest_edge": 19}, "crop_size": {"height": 16, "width": 16},
                 "resample": 3, "image_mean": [0.5, 0.4, 0.5], "image_std": [0.2, 0.3, 0.25]}
                """);
        Backbone backbone =
                Backbone.read(new ModelSettings(BackboneConfig.read(folder).settings()));
        Map<String, int[]> shapes = new TreeMap<>(new LayerSizes(backbone, 20).tensors());
        shapes.keySet().removeIf(name -> name.startsWith(Backbone.INPUT));
        shapes.put(VisionTransformer.POSITIONS, new int[] {1, 26, WIDTH});
        shapes.put("embeddings.cls_token", new int[] {1, 1, WIDTH});
        for (int i = 0; i < 4; i++) {
            shapes.put("encoder.layer." + i / 2 + ".layer_scale" + (1 + i % 2) + ".lambda1", new int[] {WIDTH});
        }
        return writeWeights(folder, shapes);
    }

    /** A ViT for images of 16 pixels that tells a cat from two kinds of crane. */
    public static Path classifier(Path folder) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve("config.json"), """
                {"model_type": "vit", "num_hidden_layers": 1, "hidden_size": 16, "num_attention_heads": 2, "intermediate_size": 16,
                 "patch_size": 4, "image_size": 16, "layer_norm_eps": 1e-12, "architectures": ["ViTForImageClassification"],
                 "id2label": {"0": "cat", "1": "crane", "2": "crane"}}
                """);
        Files.writeString(folder.resolve(ImageProcessor.FILE), """
                {"size": 16, "image_mean": [0.5, 0.5, 0.5], "image_std": [0.5, 0.5, 0.5]}
                """);
        Map<String, int[]> shapes = new TreeMap<>();
        new LayerSizes(
                        Backbone.read(
                                new ModelSettings(BackboneConfig.read(folder).settings())),
                        16)
                .tensors()
                .forEach((name, shape) -> shapes.put("vit." + BackboneCheckpoint.vitName(name), shape));
        shapes.put("vit." + VisionTransformer.POSITIONS, new int[] {1, 17, WIDTH});
        shapes.put("vit.embeddings.cls_token", new int[] {1, 1, WIDTH});
        shapes.put("classifier.weight", new int[] {3, WIDTH});
        shapes.put("classifier.bias", new int[] {3});
        return writeWeights(folder, shapes);
    }

    private static Path writeWeights(Path folder, Map<String, int[]> shapes) throws IOException {
        var random = new SplittableRandom(1);
        Map<String, byte[]> blobs = FrozenWeights.encode(
                shapes,
                (name, shape) -> FloatMatrix.uniform(
                                1,
                                Arrays.stream(shape).reduce(1, Math::multiplyExact),
                                name.endsWith(Layers.BIAS) ? 0.01 : 0.5,
                                random)
                        .values());
        Files.write(
                folder.resolve("model.safetensors"), blobs.values().iterator().next());
        return folder;
    }
}
