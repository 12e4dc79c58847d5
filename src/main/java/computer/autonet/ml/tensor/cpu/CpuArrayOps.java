package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.ArrayOps;
import computer.autonet.ml.tensor.BinaryFunction;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.StridedView;
import computer.autonet.ml.tensor.UnaryFunction;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.Reductions;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** The general operators of class {@code cpu-2}. Gradients that meet in one element are added in the order of the output. */
record CpuArrayOps(Tape tape) implements ArrayOps<CpuTensor> {
    private CpuTensor result(float[] values, List<CpuTensor> operands, Consumer<float[]> backward) {
        return tape.record(new FloatMatrix(1, values.length, values), operands, dy -> backward.accept(dy.values()));
    }

    @Override
    public CpuTensor copy(CpuTensor x, StridedView view) {
        float[] values = x.values();
        float[] y = new float[view.size()];
        view.forEachRun((source, stride, position, length) -> {
            if (stride == 1) {
                System.arraycopy(values, source, y, position, length);
                return;
            }
            for (int i = 0; i < length; i++) {
                y[position + i] = values[source + i * stride];
            }
        });
        GradientAccumulator gradient = x.accumulator();
        return result(y, List.of(x), dy -> {
            float[] dx = gradient.sum().values();
            view.forEachRun((source, stride, position, length) -> {
                for (int i = 0; i < length; i++) {
                    dx[source + i * stride] += dy[position + i];
                }
            });
        });
    }

    @Override
    public CpuTensor takeRows(CpuTensor table, int width, int[] rows) {
        float[] y = new float[rows.length * width];
        for (int i = 0; i < rows.length; i++) {
            System.arraycopy(table.values(), rows[i] * width, y, i * width, width);
        }
        return result(y, List.of(table), dy -> {
            for (int i = 0; i < rows.length; i++) {
                tape.kernels().addTo(dy, i * width, table.gradient().values(), rows[i] * width, width);
            }
        });
    }

    @Override
    public CpuTensor concat(List<CpuTensor> parts, int rows) {
        float[] y =
                new float[parts.stream().mapToInt(part -> part.values().length).sum()];
        int position = 0;
        for (int row = 0; row < rows; row++) {
            for (CpuTensor part : parts) {
                int width = part.values().length / rows;
                System.arraycopy(part.values(), row * width, y, position, width);
                position += width;
            }
        }
        return result(y, parts, dy -> {
            int start = 0;
            for (CpuTensor part : parts) {
                int width = part.values().length / rows;
                for (int row = 0; part.needsGradient() && row < rows; row++) {
                    tape.kernels()
                            .addTo(
                                    dy,
                                    start + row * (dy.length / rows),
                                    part.gradient().values(),
                                    row * width,
                                    width);
                }
                start += width;
            }
        });
    }

    @Override
    public CpuTensor apply(UnaryFunction function, CpuTensor x) {
        float[] values = x.values();
        float[] y = new float[values.length];
        tape.loop().run(y.length, 8L * y.length, (from, to) -> {
            for (int i = from; i < to; i++) {
                y[i] = function.value(values[i]);
            }
        });
        return result(y, List.of(x), dy -> {
            for (int i = 0; i < y.length; i++) {
                dy[i] *= function.slope(values[i], y[i]);
            }
            x.accumulate(dy);
        });
    }

    @Override
    public CpuTensor apply(BinaryFunction function, CpuTensor a, CpuTensor b) {
        float[] left = a.values();
        float[] right = b.values();
        float[] y = new float[left.length];
        for (int i = 0; i < y.length; i++) {
            y[i] = function.value(left[i], right[i]);
        }
        List<CpuTensor> operands = function.isComparison() ? List.of() : List.of(a, b);
        return result(y, operands, dy -> {
            for (int side = 0; side < operands.size(); side++) {
                if (operands.get(side).needsGradient()) {
                    float[] dx = operands.get(side).gradient().values();
                    for (int i = 0; i < dx.length; i++) {
                        dx[i] += dy[i] * function.slope(side == 0, left[i], right[i]);
                    }
                }
            }
        });
    }

    @Override
    public CpuTensor select(CpuTensor condition, CpuTensor a, CpuTensor b) {
        float[] mask = condition.values();
        return result(choose(mask, a.values(), b.values()), List.of(a, b), dy -> {
            float[] zeros = new float[dy.length];
            a.accumulate(choose(mask, dy, zeros));
            b.accumulate(choose(mask, zeros, dy));
        });
    }

    private static float[] choose(float[] mask, float[] a, float[] b) {
        float[] y = new float[mask.length];
        for (int i = 0; i < y.length; i++) {
            y[i] = mask[i] != 0 ? a[i] : b[i];
        }
        return y;
    }

    @Override
    public CpuTensor scaleAndShift(CpuTensor x, CpuTensor scale, CpuTensor shift) {
        Kernels kernels = tape.kernels();
        int width = scale.values().length;
        float[] y = new float[x.values().length];
        for (int row = 0; row < y.length; row += width) {
            System.arraycopy(shift.values(), 0, y, row, width);
            kernels.addProducts(x.values(), row, scale.values(), 0, y, row, width);
        }
        return result(y, List.of(x, scale, shift), dy -> {
            for (int row = 0; row < dy.length; row += width) {
                if (shift.needsGradient()) {
                    kernels.addTo(dy, row, shift.gradient().values(), 0, width);
                }
                if (scale.needsGradient()) {
                    kernels.addProducts(
                            dy, row, x.values(), row, scale.gradient().values(), 0, width);
                }
                if (x.needsGradient()) {
                    kernels.addProducts(dy, row, scale.values(), 0, x.gradient().values(), row, width);
                }
            }
        });
    }

    @Override
    public CpuTensor sumOfEachRow(CpuTensor x, int columns) {
        float[] y = new float[x.values().length / columns];
        for (int row = 0; row < y.length; row++) {
            y[row] = Reductions.sum(x.values(), row * columns, (row + 1) * columns);
        }
        return result(y, List.of(x), dy -> {
            float[] dx = new float[dy.length * columns];
            for (int row = 0; row < dy.length; row++) {
                Arrays.fill(dx, row * columns, (row + 1) * columns, dy[row]);
            }
            x.accumulate(dx);
        });
    }

    @Override
    public CpuTensor softmax(CpuTensor x, int columns, boolean logarithm) {
        float[] y = x.values().clone();
        Reductions.subtractRowMaximum(tape.kernels(), y, columns, 1);
        float[] probabilities = logarithm ? y.clone() : y;
        tape.kernels().exp(probabilities, 0, y.length);
        float[] sums = Reductions.normalizeRows(tape.kernels(), probabilities, columns);
        for (int row = 0; logarithm && row < sums.length; row++) {
            float log = (float) StrictMath.log(sums[row]);
            for (int i = row * columns; i < (row + 1) * columns; i++) {
                y[i] -= log;
            }
        }
        return result(y, List.of(x), dy -> {
            if (!logarithm) {
                ElementwiseOps.multiply(dy, probabilities, dy, 0, dy.length);
            }
            for (int row = 0; row < dy.length; row += columns) {
                float sum = Reductions.sum(dy, row, row + columns);
                for (int i = row; i < row + columns; i++) {
                    dy[i] -= sum * probabilities[i];
                }
            }
            x.accumulate(dy);
        });
    }

    @Override
    public CpuTensor matmul(CpuTensor a, CpuTensor b, int rows, int depth, int columns) {
        int count = a.values().length / (rows * depth);
        float[] y = new float[count * rows * columns];
        for (int i = 0; i < count; i++) {
            multiplyAdd(
                    matrix(a.values(), i, rows, depth),
                    matrix(b.values(), i, depth, columns),
                    matrix(y, i, rows, columns));
        }
        return result(y, List.of(a, b), dy -> {
            for (int i = 0; i < count; i++) {
                MatrixView gradient = matrix(dy, i, rows, columns);
                if (a.needsGradient()) {
                    multiplyAdd(
                            gradient,
                            matrix(b.values(), i, depth, columns).transpose(),
                            matrix(a.gradient().values(), i, rows, depth));
                }
                if (b.needsGradient()) {
                    multiplyAdd(
                            matrix(a.values(), i, rows, depth).transpose(),
                            gradient,
                            matrix(b.gradient().values(), i, depth, columns));
                }
            }
        });
    }

    private static MatrixView matrix(float[] stack, int index, int height, int width) {
        return new MatrixView(stack, index * height * width, height, width, width, 1);
    }

    private void multiplyAdd(MatrixView a, MatrixView b, MatrixView c) {
        tape.kernels().operand(b).multiplyAdd(a, c, tape.loop());
    }

    @Override
    public CpuTensor convolution(CpuTensor images, CpuTensor weight, SlidingWindow window) {
        return new WindowOps(tape, images, window).convolution(weight);
    }

    @Override
    public CpuTensor depthwiseConvolution(CpuTensor images, CpuTensor weight, SlidingWindow window) {
        return new WindowOps(tape, images, window).depthwiseConvolution(weight);
    }

    @Override
    public CpuTensor maxPool(CpuTensor images, SlidingWindow window) {
        return new WindowOps(tape, images, window).maxPool();
    }
}
