package computer.autonet.protocol.scoring;

import java.util.Arrays;

/** The loss of labelled rows as a convex function of a model's raw outputs, with the same bits on every machine (FIT-01). */
public interface OutputLoss {
    /**
     * One row's derivatives by each output.
     *
     * @param softmax if so, the Hessian is that of {@code curvature} after a change has been centred on its weighted mean; otherwise
     *     {@code curvature} is the Hessian's diagonal
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Derivatives(double[] gradient, double[] curvature, boolean softmax) {}

    double of(int row, double[] outputs);

    Derivatives derivatives(int row, double[] outputs);

    /** The lowest total loss that a fit may aim for (FIT-03). */
    default double floor() {
        return 0;
    }

    /** The sum over all rows, given outputs by row. */
    default double total(float[][] outputs) {
        double sum = 0;
        for (int row = 0; row < outputs.length; row++) {
            float[] values = outputs[row];
            double[] widened = new double[values.length];
            Arrays.setAll(widened, output -> values[output]);
            sum += of(row, widened);
        }
        return sum;
    }

    /** The squared error of a single output. */
    static OutputLoss squared(double[] labels) {
        return new OutputLoss() {
            @Override
            public double of(int row, double[] outputs) {
                return (outputs[0] - labels[row]) * (outputs[0] - labels[row]);
            }

            @Override
            public Derivatives derivatives(int row, double[] outputs) {
                return new Derivatives(new double[] {2 * (outputs[0] - labels[row])}, new double[] {2}, false);
            }
        };
    }
}
