package computer.autonet.ml.model.vision;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a pretrained model's library prepares an image (VISION-03).
 *
 * @param side of the square that the model reads
 * @param shorterSide to which an image is scaled before its centre is cropped; 0 if it is stretched to the square
 * @param bicubic false for bilinear interpolation
 * @param mean of each channel, for values from 0 to 1
 */
public record ImageProcessor(int side, int shorterSide, boolean bicubic, List<Double> mean, List<Double> deviation) {
    public static final String FILE = "preprocessor_config.json";

    /** From this size on, the processor of transformers' ResNets stretches instead of cropping. */
    private static final int MIN_STRETCHED_SIDE = 384;

    private static final double MIN_CROP = 0.25;
    private static final double MIN_DEVIATION = 1e-3;

    /** Pillow's numbers for its filters. */
    private static final String BILINEAR = "2";

    private static final String BICUBIC = "3";

    static ImageProcessor ofTimm(ConfigFields fields) {
        List<Integer> shape = fields.sizes("pretrained_cfg.input_size", 3, 3);
        int side = shape.get(1);
        fields.require(shape.equals(List.of(Backbone.CHANNELS, side, side)), "pretrained_cfg.input_size");
        fields.oneOf("pretrained_cfg.crop_mode", "center");
        return new ImageProcessor(
                side,
                uncropped(fields, "pretrained_cfg.crop_pct", side),
                fields.oneOf("pretrained_cfg.interpolation", "bicubic", "bilinear")
                        .equals("bicubic"),
                perChannel(fields, "pretrained_cfg.mean", 0),
                perChannel(fields, "pretrained_cfg.std", MIN_DEVIATION));
    }

    static ImageProcessor ofTransformers(ConfigFields fields, BackboneConfig.Format format) {
        Stream.of("do_resize", "do_rescale", "do_normalize").forEach(step -> fields.oneOf(step, "true"));
        fields.require(Math.abs(255 * fields.get("rescale_factor").asDouble(1.0 / 255) - 1) < 1e-6, "rescale_factor");
        String typeKey = fields.has("image_processor_type") ? "image_processor_type" : "feature_extractor_type";
        String usual = switch (format) {
            case VIT -> "ViT";
            case DINOV2 -> "Bit";
            case RESNET, TIMM_RESNET -> "ConvNext";
        };
        String type = fields.get(typeKey).asText(usual).replaceFirst("(ImageProcessor(Fast)?|FeatureExtractor)$", "");
        int side;
        int shorterSide;
        if (type.equals("ViT")) {
            side = square(fields, "size");
            shorterSide = 0;
        } else if (type.equals("ConvNext")) {
            side = shortestEdge(fields);
            shorterSide = side < MIN_STRETCHED_SIDE ? uncropped(fields, "crop_pct", side) : 0;
        } else {
            fields.require(type.equals("Bit"), typeKey);
            fields.oneOf("do_center_crop", "true");
            side = square(fields, "crop_size");
            shorterSide = shortestEdge(fields);
            fields.require(side <= shorterSide && side >= MIN_CROP * shorterSide, "crop_size");
        }
        String filter = fields.oneOf("resample", type.equals("Bit") ? BICUBIC : BILINEAR, BILINEAR, BICUBIC);
        return new ImageProcessor(
                side,
                shorterSide,
                filter.equals(BICUBIC),
                perChannel(fields, "image_mean", 0),
                perChannel(fields, "image_std", MIN_DEVIATION));
    }

    private static int uncropped(ConfigFields fields, String key, int side) {
        return (int) (side / (fields.has(key) ? fields.number(key, MIN_CROP, 1) : 0.875));
    }

    private static int shortestEdge(ConfigFields fields) {
        return fields.size(fields.get("size").isObject() ? "size.shortest_edge" : "size");
    }

    private static int square(ConfigFields fields, String key) {
        fields.require(fields.get(key + ".height").equals(fields.get(key + ".width")), key);
        return fields.size(fields.get(key).isObject() ? key + ".height" : key);
    }

    private static List<Double> perChannel(ConfigFields fields, String key, double min) {
        fields.require(fields.get(key).size() == Backbone.CHANNELS, key);
        return IntStream.range(0, Backbone.CHANNELS)
                .mapToObj(i -> fields.number(key + "." + i, min, 1))
                .toList();
    }
}
