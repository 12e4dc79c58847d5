package computer.autonet.ml.model.vision;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ModelSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The {@code config.json} of a supported image model of timm or transformers (VISION-02). */
public final class BackboneConfig {
    private static final Map<String, List<Integer>> TIMM_BLOCKS = Map.of(
            "resnet18", List.of(2, 2, 2, 2),
            "resnet34", List.of(3, 4, 6, 3),
            "resnet50", List.of(3, 4, 6, 3),
            "resnet101", List.of(3, 4, 23, 3),
            "resnet152", List.of(3, 8, 36, 3));

    /** How a checkpoint names its tensors and describes its input. */
    enum Format {
        TIMM_RESNET,
        RESNET,
        VIT,
        DINOV2
    }

    private final ConfigFields fields;
    private final Format format;
    private final Map<String, String> settings;
    private final Backbone backbone;

    private BackboneConfig(ConfigFields fields) {
        this.fields = fields;
        fields.require(fields.has("architecture") || fields.has("model_type"), "model_type");
        fields.oneOf("num_channels", "3");
        this.format = fields.has("architecture")
                ? Format.TIMM_RESNET
                : Format.valueOf(
                        fields.oneOf("model_type", "resnet", "vit", "dinov2").toUpperCase(Locale.ROOT));
        this.settings = switch (format) {
            case TIMM_RESNET -> timmResNet(fields);
            case RESNET -> resNet(fields);
            case VIT -> transformer(fields, fields.size("intermediate_size"));
            case DINOV2 -> transformer(fields, (int) (fields.size("hidden_size") * fields.number("mlp_ratio", 1, 16)));
        };
        this.backbone = Backbone.read(new ModelSettings(settings));
    }

    /** Whether a {@code config.json} is that of timm, or has the type of a supported image model. */
    public static boolean describesImages(JsonNode config) {
        return config.has("pretrained_cfg")
                || config.path("model_type").asText().matches("resnet|vit|dinov2");
    }

    /** Throws RECIPE_INVALID, naming what is supported, for any other model. */
    public static BackboneConfig read(Path folder) {
        return new BackboneConfig(ConfigFields.read(folder, "config.json"));
    }

    private static Map<String, String> timmResNet(ConfigFields fields) {
        String name = fields.get("architecture").asText();
        fields.require(TIMM_BLOCKS.containsKey(name), "architecture");
        fields.require(fields.get("model_args").isEmpty(), "model_args");
        fields.oneOf("global_pool", "avg");
        boolean bottleneck = !name.equals("resnet18") && !name.equals("resnet34");
        return ResNet.settings(
                64,
                bottleneck,
                Objects.requireNonNull(TIMM_BLOCKS.get(name)),
                bottleneck ? List.of(256, 512, 1_024, 2_048) : List.of(64, 128, 256, 512));
    }

    private static Map<String, String> resNet(ConfigFields fields) {
        fields.oneOf("hidden_act", "relu");
        fields.oneOf("downsample_in_first_stage", "false");
        fields.oneOf("downsample_in_bottleneck", "false");
        List<Integer> blocks = fields.sizes("depths", 1, ResNet.MAX_STAGES);
        return ResNet.settings(
                fields.size("embedding_size"),
                fields.oneOf("layer_type", "bottleneck", "basic").equals("bottleneck"),
                blocks,
                fields.sizes("hidden_sizes", blocks.size(), blocks.size()));
    }

    private static Map<String, String> transformer(ConfigFields fields, int hidden) {
        fields.oneOf("hidden_act", "gelu");
        fields.oneOf("qkv_bias", "true");
        fields.oneOf("use_swiglu_ffn", "false");
        return VisionTransformer.settings(
                fields.size("num_hidden_layers"),
                fields.size("hidden_size"),
                fields.size("num_attention_heads"),
                hidden,
                fields.size("patch_size"),
                (float) fields.number("layer_norm_eps", 1e-20, 1));
    }

    /** Whether {@link #processor} reads {@link ImageProcessor#FILE}. */
    public boolean needsProcessorFile() {
        return format != Format.TIMM_RESNET;
    }

    /** How the model in {@code folder} prepares an image. */
    public ImageProcessor processor(Path folder) {
        return needsProcessorFile()
                ? ImageProcessor.ofTransformers(ConfigFields.read(folder, ImageProcessor.FILE), format)
                : ImageProcessor.ofTimm(fields);
    }

    /** The model reads a multiple of this many pixels in each direction. */
    public int patchSide() {
        return backbone.patchSide();
    }

    /** Throws unless the model can read images of this side within the heap. */
    public void requireFits(int side) {
        var unused = VisionNetwork.requireFits(backbone, side);
    }

    /** A transformer's patches per side in pretraining. */
    int pretrainedGrid() {
        fields.require(fields.size("image_size") >= patchSide(), "image_size");
        return fields.size("image_size") / patchSide();
    }

    Format format() {
        return format;
    }

    Map<String, String> settings() {
        return settings;
    }
}
