package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.stream.IntStream;

/** Raw pixels as features: the baseline that an encoder has to beat. */
public final class PixelFeatures {
    /** A grey 28×28 image. Fitting a probe takes time cubic in the number of features. */
    private static final int MAX_FEATURES = 784;

    private PixelFeatures() {}

    /** The poolings to try: the finest within the limit, then doubling up to one block for the whole image. */
    public static IntStream blockSides(ExampleSchema.Pixels image) {
        int finest = IntStream.iterate(1, n -> n + 1)
                .filter(n -> image.channels() * blocks(image.height(), n) * blocks(image.width(), n) <= MAX_FEATURES)
                .findFirst()
                .orElseThrow();
        return IntStream.iterate(finest, side -> side < 2 * Math.max(image.height(), image.width()), side -> 2 * side);
    }

    /** One row per image, with the sums of square blocks of {@code side} pixels. */
    public static float[][] of(EncodedExamples images, int side) {
        var image = (ExampleSchema.Pixels) images.schema().input();
        int rows = blocks(image.height(), side);
        int columns = blocks(image.width(), side);
        float[][] features = new float[images.count()][image.channels() * rows * columns];
        float[] pixels = new float[image.maxBytes()];
        for (int i = 0; i < features.length; i++) {
            images.copyImage(i, pixels, 0);
            for (int at = 0; at < pixels.length; at++) {
                int x = at % image.width();
                int y = at / image.width() % image.height();
                int channel = at / image.width() / image.height();
                features[i][(channel * rows + y / side) * columns + x / side] += pixels[at];
            }
        }
        return features;
    }

    private static int blocks(int length, int side) {
        return (length + side - 1) / side;
    }
}
