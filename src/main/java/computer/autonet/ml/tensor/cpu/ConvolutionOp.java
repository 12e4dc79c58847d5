package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import java.util.List;

/** A 3×3 convolution as a linear layer over each pixel's neighbourhood (im2col), ordered by row, column and channel. */
final class ConvolutionOp {
    private static final int SIDE = 3;
    private static final int TAPS = SIDE * SIDE;

    /** A run of values that is contiguous both in the images and in the patches. */
    private interface Span {
        void visit(int imageIndex, int patchIndex, int length);
    }

    private ConvolutionOp() {}

    static CpuTensor apply(Tape tape, CpuTensor images, CpuTensor weight, CpuTensor bias, int height, int width) {
        return LinearOp.apply(tape, patches(tape, images, height, width), channelsLast(tape, weight), bias);
    }

    private static CpuTensor patches(Tape tape, CpuTensor images, int height, int width) {
        FloatMatrix patches = FloatMatrix.zeros(images.rows(), TAPS * images.columns());
        forEachSpan(
                tape,
                images,
                height,
                width,
                (image, patch, length) -> System.arraycopy(images.values(), image, patches.values(), patch, length));
        return tape.record(patches, List.of(images), dy -> {
            float[] source = dy.values();
            float[] target = images.gradient().values();
            forEachSpan(tape, images, height, width, (image, patch, length) -> {
                for (int i = 0; i < length; i++) {
                    target[image + i] += source[patch + i];
                }
            });
        });
    }

    /** Threads take whole images, because the patches of one image overlap. */
    private static void forEachSpan(Tape tape, CpuTensor images, int height, int width, Span span) {
        int channels = images.columns();
        tape.loop().run(images.rows() / (height * width), (long) TAPS * images.values().length, (from, to) -> {
            for (int line = from * height; line < to * height; line++) {
                int top = line % height == 0 ? 1 : 0;
                int bottom = line % height == height - 1 ? SIDE - 1 : SIDE;
                for (int x = 0; x < width; x++) {
                    int pixel = line * width + x;
                    int left = x == 0 ? 1 : 0;
                    int right = x == width - 1 ? SIDE - 1 : SIDE;
                    for (int row = top; row < bottom; row++) {
                        span.visit(
                                (pixel + (row - 1) * width + left - 1) * channels,
                                (pixel * TAPS + row * SIDE + left) * channels,
                                (right - left) * channels);
                    }
                }
            }
        });
    }

    private static CpuTensor channelsLast(Tape tape, CpuTensor weight) {
        int channels = weight.columns() / TAPS;
        var reordered =
                new FloatMatrix(weight.rows(), weight.columns(), transposeEach(weight.values(), channels, TAPS));
        return tape.record(
                reordered, List.of(weight), dy -> weight.accumulate(transposeEach(dy.values(), TAPS, channels)));
    }

    private static float[] transposeEach(float[] matrices, int rows, int columns) {
        float[] result = new float[matrices.length];
        for (int start = 0; start < result.length; start += rows * columns) {
            for (int i = 0; i < rows; i++) {
                for (int j = 0; j < columns; j++) {
                    result[start + j * rows + i] = matrices[start + i * columns + j];
                }
            }
        }
        return result;
    }
}
