package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.Reductions;
import java.util.List;

/**
 * Layer normalization (Ba, Kiros and Hinton, 2016). Rows are copied to arrays of their own, because C2 vectorizes only
 * loops whose arrays share one index.
 */
final class LayerNormOp {
    private static final long COST_PER_VALUE = 4;

    private final float[] input;
    private final float[] gain;
    private final int columns;
    private final float[] means;
    private final float[] inverseDeviations;

    private LayerNormOp(CpuTensor x, float[] gain) {
        this.input = x.values();
        this.gain = gain;
        this.columns = x.columns();
        this.means = new float[x.rows()];
        this.inverseDeviations = new float[x.rows()];
    }

    static CpuTensor apply(Tape tape, CpuTensor x, CpuTensor gain, CpuTensor bias, float epsilon) {
        var op = new LayerNormOp(x, gain.values());
        long cost = COST_PER_VALUE * x.values().length;
        FloatMatrix y = FloatMatrix.zeros(x.rows(), x.columns());
        tape.loop().run(x.rows(), cost, (from, to) -> op.forward(bias.values(), epsilon, y.values(), from, to));
        return tape.record(y, List.of(x, gain, bias), dy -> {
            if (bias.needsGradient()) {
                Reductions.addRows(dy.values(), bias.gradient().values());
            }
            if (gain.needsGradient()) {
                op.addGainGradient(dy.values(), gain.gradient().values());
            }
            tape.loop().run(x.rows(), cost, (from, to) -> op.backward(dy.values(), from, to));
            x.accumulate(dy.values());
        });
    }

    private void forward(float[] bias, float epsilon, float[] y, int from, int to) {
        float[] row = new float[columns];
        float[] scratch = new float[columns];
        for (int i = from; i < to; i++) {
            means[i] = Reductions.sum(input, i * columns, (i + 1) * columns) / columns;
            centre(i, 1, row);
            float inverse = (float) (1 / Math.sqrt(meanProduct(row, row, scratch) + epsilon));
            inverseDeviations[i] = inverse;
            for (int j = 0; j < row.length; j++) {
                row[j] = row[j] * inverse * gain[j] + bias[j];
            }
            System.arraycopy(row, 0, y, i * columns, columns);
        }
    }

    /** Turns the gradient of the output into that of the input, in place. */
    private void backward(float[] gradient, int from, int to) {
        float[] row = new float[columns];
        float[] normalized = new float[columns];
        float[] scratch = new float[columns];
        for (int i = from; i < to; i++) {
            float inverse = inverseDeviations[i];
            centre(i, inverse, normalized);
            System.arraycopy(gradient, i * columns, row, 0, columns);
            ElementwiseOps.multiply(row, gain, row, 0, columns);
            float mean = Reductions.sum(row, 0, columns) / columns;
            float projection = meanProduct(row, normalized, scratch);
            for (int j = 0; j < row.length; j++) {
                row[j] = (row[j] - mean - normalized[j] * projection) * inverse;
            }
            System.arraycopy(row, 0, gradient, i * columns, columns);
        }
    }

    private void addGainGradient(float[] dy, float[] sum) {
        float[] normalized = new float[columns];
        for (int i = 0; i < means.length; i++) {
            centre(i, inverseDeviations[i], normalized);
            for (int j = 0; j < columns; j++) {
                sum[j] += dy[i * columns + j] * normalized[j];
            }
        }
    }

    private void centre(int index, float scale, float[] row) {
        System.arraycopy(input, index * columns, row, 0, columns);
        float mean = means[index];
        for (int j = 0; j < row.length; j++) {
            row[j] = (row[j] - mean) * scale;
        }
    }

    private float meanProduct(float[] a, float[] b, float[] scratch) {
        ElementwiseOps.multiply(a, b, scratch, 0, columns);
        return Reductions.sum(scratch, 0, columns) / columns;
    }
}
