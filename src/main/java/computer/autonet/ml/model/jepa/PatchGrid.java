package computer.autonet.ml.model.jepa;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;

/** Cuts images into square patches of {@code side} pixels, and encodes the patches' positions (JEPA-01). */
record PatchGrid(ExampleSchema.Pixels image, int side) {
    private static final float PIXEL_MEAN = 0.3f;
    private static final float PIXEL_SCALE = 4;
    private static final double FREQUENCY_BASE = 100;

    int rows() {
        return (image.height() + side - 1) / side;
    }

    int columns() {
        return (image.width() + side - 1) / side;
    }

    int count() {
        return rows() * columns();
    }

    int valuesPerPatch() {
        return image.channels() * side * side;
    }

    /** One row per patch of each image, ordered by channel, row and column. Values beyond the image's edge are zero. */
    FloatMatrix cut(EncodedExamples examples, int[] indices) {
        FloatMatrix patches = FloatMatrix.zeros(indices.length * count(), valuesPerPatch());
        float[] pixels = new float[image.maxBytes()];
        for (int i = 0; i < indices.length; i++) {
            examples.copyImage(indices[i], pixels, 0);
            int next = 0;
            for (int channel = 0; channel < image.channels(); channel++) {
                for (int y = 0; y < image.height(); y++) {
                    for (int x = 0; x < image.width(); x++) {
                        int patch = i * count() + y / side * columns() + x / side;
                        int within = (channel * side + y % side) * side + x % side;
                        patches.values()[patch * valuesPerPatch() + within] =
                                (pixels[next++] - PIXEL_MEAN) * PIXEL_SCALE;
                    }
                }
            }
        }
        return patches;
    }

    /** For each patch, the sines and cosines of its row and column at {@code width / 4} frequencies. */
    FloatMatrix positions(int width) {
        FloatMatrix table = FloatMatrix.zeros(count(), width);
        int next = 0;
        for (int patch = 0; patch < count(); patch++) {
            for (int i = 0; i < width; i += 4) {
                double frequency = StrictMath.pow(FREQUENCY_BASE, -(double) i / width);
                for (int coordinate : new int[] {patch / columns(), patch % columns()}) {
                    table.values()[next++] = (float) StrictMath.sin(coordinate * frequency);
                    table.values()[next++] = (float) StrictMath.cos(coordinate * frequency);
                }
            }
        }
        return table;
    }
}
