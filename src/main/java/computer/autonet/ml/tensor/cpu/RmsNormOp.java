package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.Reductions;
import java.util.List;

/** Root mean square normalization (Zhang and Sennrich, 2019) with a frozen gain. Rows are copied as in {@link LayerNormOp}. */
final class RmsNormOp {
    private final CpuTensor x;
    private final float[] gain;
    private final float[] inverses;
    private final float[] input;
    private final float[] row;
    private final float[] products;

    RmsNormOp(CpuTensor x, float[] gain) {
        this.x = x;
        this.gain = gain;
        this.inverses = new float[x.rows()];
        this.input = new float[x.columns()];
        this.row = new float[x.columns()];
        this.products = new float[x.columns()];
    }

    CpuTensor apply(Tape tape, float epsilon) {
        FloatMatrix y = FloatMatrix.zeros(x.rows(), x.columns());
        for (int i = 0; i < x.rows(); i++) {
            forward(i, epsilon, y.values());
        }
        return tape.record(y, List.of(x), dy -> {
            for (int i = 0; i < x.rows(); i++) {
                backward(i, dy.values());
            }
            x.accumulate(dy.values());
        });
    }

    private void forward(int index, float epsilon, float[] y) {
        System.arraycopy(x.values(), index * row.length, input, 0, row.length);
        float inverse = (float) (1 / Math.sqrt(meanProduct(input) + epsilon));
        inverses[index] = inverse;
        for (int j = 0; j < row.length; j++) {
            row[j] = input[j] * inverse * gain[j];
        }
        System.arraycopy(row, 0, y, index * row.length, row.length);
    }

    private void backward(int index, float[] gradient) {
        System.arraycopy(x.values(), index * row.length, input, 0, row.length);
        System.arraycopy(gradient, index * row.length, row, 0, row.length);
        ElementwiseOps.multiply(row, gain, row, 0, row.length);
        float inverse = inverses[index];
        float projection = meanProduct(row) * inverse * inverse;
        for (int j = 0; j < row.length; j++) {
            row[j] = (row[j] - input[j] * projection) * inverse;
        }
        System.arraycopy(row, 0, gradient, index * row.length, row.length);
    }

    private float meanProduct(float[] other) {
        ElementwiseOps.multiply(input, other, products, 0, products.length);
        return Reductions.sum(products, 0, products.length) / products.length;
    }
}
