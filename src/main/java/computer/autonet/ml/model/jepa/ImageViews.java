package computer.autonet.ml.model.jepa;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.Arrays;
import java.util.SplittableRandom;

/** The inputs of a {@link ConvJepaNetwork}, with one row per pixel: whole images, or augmented and masked views (JEPA-09). */
record ImageViews(ExampleSchema.Pixels image) {
    /** Gives photos a standard deviation of about 1. */
    private static final float PIXEL_SCALE = 4;

    // Shares of each side of the image.
    private static final double MIN_CROP = 0.85;
    private static final double MAX_OVERHANG = 0.05;
    private static final double MASKED = 0.4;

    FloatMatrix whole(EncodedExamples examples, int[] indices) {
        FloatMatrix views = FloatMatrix.zeros(indices.length * area(), image.channels());
        float[] planes = new float[image.maxBytes()];
        for (int i = 0; i < indices.length; i++) {
            examples.copyImage(indices[i], planes, 0);
            centre(planes);
            for (int channel = 0; channel < image.channels(); channel++) {
                copyPlane(planes, channel, 1, views, i, channel);
            }
        }
        return views;
    }

    /** The first view of every image, then the second. Both show the same crop, so their cells correspond. */
    FloatMatrix pairs(EncodedExamples examples, int[] indices, SplittableRandom random) {
        FloatMatrix views = FloatMatrix.zeros(2 * indices.length * area(), image.channels());
        float[] planes = new float[image.maxBytes()];
        for (int i = 0; i < indices.length; i++) {
            examples.copyImage(indices[i], planes, 0);
            float[] crop = crop(planes, random);
            centre(crop);
            for (int view : new int[] {i, indices.length + i}) {
                // In a colour photo, an object may be lighter or darker than its background.
                boolean inverted = image.channels() > 1 && below(2, random) == 0;
                float contrast = (float) (0.5 + random.nextDouble()) * (inverted ? -1 : 1);
                for (int channel = 0; channel < image.channels(); channel++) {
                    copyPlane(crop, below(image.channels(), random), contrast, views, view, channel);
                }
                mask(views, view, random);
            }
        }
        return views;
    }

    private float[] crop(float[] planes, SplittableRandom random) {
        float[] rows = coordinates(image.height(), false, random);
        float[] columns = coordinates(image.width(), below(2, random) == 0, random);
        float[] crop = new float[planes.length];
        int next = 0;
        for (int plane = 0; plane < planes.length; plane += area()) {
            for (float y : rows) {
                int top = Math.min((int) y, image.height() - 2);
                for (float x : columns) {
                    int left = Math.min((int) x, image.width() - 2);
                    int upper = plane + top * image.width() + left;
                    int lower = upper + image.width();
                    crop[next++] = interpolate(
                            interpolate(planes[upper], planes[upper + 1], x - left),
                            interpolate(planes[lower], planes[lower + 1], x - left),
                            y - top);
                }
            }
        }
        return crop;
    }

    /** Where each pixel of a random crop lies along one axis. Beyond the image, the edge repeats. */
    private static float[] coordinates(int length, boolean mirrored, SplittableRandom random) {
        double share = MIN_CROP + (1 - MIN_CROP) * random.nextDouble();
        double start = length * ((1 - share + 2 * MAX_OVERHANG) * random.nextDouble() - MAX_OVERHANG);
        float[] coordinates = new float[length];
        for (int i = 0; i < length; i++) {
            coordinates[mirrored ? length - 1 - i : i] =
                    (float) Math.max(0, Math.min(length - 1, start + (i + 0.5) * share - 0.5));
        }
        return coordinates;
    }

    private static float interpolate(float from, float to, float share) {
        return from + share * (to - from);
    }

    private void centre(float[] planes) {
        int area = area();
        for (int plane = 0; plane < planes.length; plane += area) {
            double sum = 0;
            for (int i = plane; i < plane + area; i++) {
                sum += planes[i];
            }
            float mean = (float) (sum / area);
            for (int i = plane; i < plane + area; i++) {
                planes[i] = (planes[i] - mean) * PIXEL_SCALE;
            }
        }
    }

    private void copyPlane(float[] planes, int plane, float factor, FloatMatrix views, int view, int channel) {
        int area = area();
        for (int pixel = 0; pixel < area; pixel++) {
            views.values()[(view * area + pixel) * image.channels() + channel] = factor * planes[plane * area + pixel];
        }
    }

    private void mask(FloatMatrix views, int view, SplittableRandom random) {
        int height = (int) Math.round(MASKED * image.height());
        int width = (int) Math.round(MASKED * image.width());
        int top = below(image.height() - height + 1, random);
        int left = below(image.width() - width + 1, random);
        for (int y = top; y < top + height; y++) {
            int first = view * area() + y * image.width() + left;
            Arrays.fill(views.values(), first * image.channels(), (first + width) * image.channels(), 0);
        }
    }

    /** The algorithm of {@code nextInt(bound)} is not specified, so it could differ between JDKs. */
    private static int below(int bound, SplittableRandom random) {
        return (int) (random.nextDouble() * bound);
    }

    private int area() {
        return image.height() * image.width();
    }
}
