package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.ModelSettings;

/** The architecture of an image model without its classifier (VISION-01). */
abstract sealed class Backbone permits ResNet, VisionTransformer {
    static final String KIND = "backbone";
    static final String INPUT = "pixels";
    static final int CHANNELS = 3;

    /** Validates a manifest's settings. */
    static Backbone read(ModelSettings settings) {
        return switch (settings.text(KIND)) {
            case ResNet.NAME -> new ResNet(settings);
            case VisionTransformer.NAME -> new VisionTransformer(settings);
            default -> throw ModelSettings.invalid("backbone is unknown");
        };
    }

    /** Features per image. */
    abstract int width();

    /** The smallest image side. Pixels beyond a multiple of it are not read. */
    abstract int patchSide();

    /** The features of images whose values are from 0 to 1. */
    abstract <T> T features(Layers<T> layers, T images, int side);
}
