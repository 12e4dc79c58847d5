package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import java.util.List;

/** Operators that treat each element separately. */
public final class ElementwiseOps {
    private ElementwiseOps() {}

    static CpuTensor add(Tape tape, CpuTensor a, CpuTensor b, float factor) {
        if (a.rows() != b.rows() || a.columns() != b.columns()) {
            throw new IllegalArgumentException("cannot add matrices of different shapes");
        }
        FloatMatrix y = FloatMatrix.zeros(a.rows(), a.columns());
        addScaled(a.values(), b.values(), factor, y.values());
        GradientAccumulator da = a.accumulator();
        GradientAccumulator db = b.accumulator();
        return tape.record(y, List.of(a, b), dy -> {
            if (db.isNeeded()) {
                addScaled(db.sum().values(), dy.values(), factor, db.sum().values());
            }
            da.add(dy.values());
        });
    }

    private static void addScaled(float[] a, float[] b, float factor, float[] result) {
        for (int i = 0; i < result.length; i++) {
            result[i] = a[i] + factor * b[i];
        }
    }

    static CpuTensor relu(Tape tape, CpuTensor x) {
        float[] y = x.values().clone();
        tape.kernels().relu(y);
        return tape.record(new FloatMatrix(x.rows(), x.columns(), y), List.of(x), dy -> {
            float[] gradient = dy.values();
            tape.kernels().reluGradient(y, gradient);
            x.accumulate(gradient);
        });
    }

    static CpuTensor gelu(Tape tape, CpuTensor x) {
        int size = x.values().length;
        FloatMatrix y = FloatMatrix.zeros(x.rows(), x.columns());
        float[] slope = x.needsGradient() ? new float[size] : y.values();
        tape.loop().run(size, 4L * size, (from, to) -> tape.kernels().gelu(x.values(), y.values(), slope, from, to));
        GradientAccumulator dx = x.accumulator();
        return tape.record(y, List.of(x), dy -> {
            float[] gradient = dy.values();
            tape.loop().run(size, size, (from, to) -> multiply(gradient, slope, gradient, from, to));
            dx.add(gradient);
        });
    }

    static CpuTensor product(Tape tape, CpuTensor a, CpuTensor b) {
        if (a.rows() != b.rows() || a.columns() != b.columns()) {
            throw new IllegalArgumentException("cannot multiply matrices of different shapes");
        }
        int size = a.values().length;
        FloatMatrix y = FloatMatrix.zeros(a.rows(), a.columns());
        multiply(a.values(), b.values(), y.values(), 0, size);
        return tape.record(y, List.of(a, b), dy -> {
            float[] da = new float[size];
            float[] db = dy.values();
            multiply(db, b.values(), da, 0, size);
            multiply(db, a.values(), db, 0, size);
            a.accumulate(da);
            b.accumulate(db);
        });
    }

    public static void multiply(float[] a, float[] b, float[] product, int from, int to) {
        for (int i = from; i < to; i++) {
            product[i] = a[i] * b[i];
        }
    }
}
