package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import java.util.List;
import java.util.stream.IntStream;

/** Operators that merge or select rows. */
final class PoolingOps {
    private PoolingOps() {}

    static CpuTensor mean(Tape tape, CpuTensor x, int[] lengths) {
        int columns = x.columns();
        int[] sequenceOf = IntStream.range(0, lengths.length)
                .flatMap(sequence -> IntStream.range(0, lengths[sequence]).map(token -> sequence))
                .toArray();
        FloatMatrix y = FloatMatrix.zeros(lengths.length, columns);
        for (int row = 0; row < sequenceOf.length; row++) {
            addRow(x.matrix(), row, 1f / lengths[sequenceOf[row]], y, sequenceOf[row]);
        }
        return tape.record(y, List.of(x), dy -> {
            for (int row = 0; row < sequenceOf.length; row++) {
                addRow(dy, sequenceOf[row], 1f / lengths[sequenceOf[row]], x.gradient(), row);
            }
        });
    }

    static CpuTensor select(Tape tape, CpuTensor x, int[] rows) {
        int columns = x.columns();
        FloatMatrix y = FloatMatrix.zeros(rows.length, columns);
        for (int row = 0; row < rows.length; row++) {
            if (rows[row] >= 0) {
                System.arraycopy(x.values(), rows[row] * columns, y.values(), row * columns, columns);
            }
        }
        return tape.record(y, List.of(x), dy -> {
            for (int row = 0; row < rows.length; row++) {
                if (rows[row] >= 0) {
                    addRow(dy, row, 1, x.gradient(), rows[row]);
                }
            }
        });
    }

    private static void addRow(FloatMatrix source, int sourceRow, float factor, FloatMatrix target, int targetRow) {
        int columns = source.columns();
        for (int j = 0; j < columns; j++) {
            target.values()[targetRow * columns + j] += factor * source.values()[sourceRow * columns + j];
        }
    }

    /** Of equal values, the first in row-major order gets the gradient. */
    static CpuTensor max(Tape tape, CpuTensor images, int height, int width) {
        int channels = images.columns();
        int pooledHeight = height / 2;
        int pooledWidth = width / 2;
        float[] x = images.values();
        FloatMatrix y = FloatMatrix.zeros(images.rows() / (height * width) * pooledHeight * pooledWidth, channels);
        int[] sources = new int[y.values().length];
        tape.loop().run(y.rows(), 4L * x.length, (from, to) -> {
            for (int pixel = from; pixel < to; pixel++) {
                int line = pixel / pooledWidth;
                int sourceLine = line / pooledHeight * height + line % pooledHeight * 2;
                int corner = (sourceLine * width + pixel % pooledWidth * 2) * channels;
                for (int channel = 0; channel < channels; channel++) {
                    int upper = corner + channel;
                    int lower = upper + width * channels;
                    int best = larger(x, larger(x, upper, upper + channels), larger(x, lower, lower + channels));
                    sources[pixel * channels + channel] = best;
                    y.values()[pixel * channels + channel] = x[best];
                }
            }
        });
        return tape.record(y, List.of(images), dy -> {
            float[] gradient = images.gradient().values();
            for (int i = 0; i < sources.length; i++) {
                gradient[sources[i]] += dy.values()[i];
            }
        });
    }

    private static int larger(float[] values, int first, int second) {
        return values[second] > values[first] ? second : first;
    }
}
