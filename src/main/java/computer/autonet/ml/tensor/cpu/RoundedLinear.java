package computer.autonet.ml.tensor.cpu;

import static computer.autonet.ml.tensor.quantized.RoundedMatrix.GROUP;
import static computer.autonet.ml.tensor.quantized.RoundedMatrix.MIN_RANGE;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.NativeCalls;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import computer.autonet.ml.tensor.quantized.RoundedMatrix;
import java.lang.ref.Reference;
import java.util.Arrays;

/**
 * A linear layer whose weights and inputs are rounded to 8 bits (KERNEL-19). It has no gradient.
 *
 * <p>The Java code defines the result. It multiplies the levels as floats, which is exact because a group's sum stays below 2²⁴.
 */
final class RoundedLinear extends EncoderLinear {
    private static final int MAX_INPUT = 255;

    private final RoundedMatrix weight;

    RoundedLinear(Linear layer, RoundedMatrix weight) {
        super(layer);
        this.weight = weight;
    }

    /** The lines that a rounded block of this many features takes. */
    static int lines(int features) {
        return Gemm.ceilDiv(features, GROUP) * RoundedMatrix.GROUP_WORDS;
    }

    FloatMatrix apply(Tape tape, FloatMatrix x) {
        return EncoderPass.runsOn(tape.kernels()) ? multiplyInBlocks(x, tape.loop()) : multiply(x, tape);
    }

    private FloatMatrix multiply(FloatMatrix x, Tape tape) {
        float[][] y = new float[x.rows()][];
        Arrays.setAll(y, row -> bias.clone());
        for (int group = 0; group < weight.groups(); group++) {
            addGroup(x, group, y, tape);
        }
        FloatMatrix result = FloatMatrix.zeros(x.rows(), outputs);
        for (int row = 0; row < y.length; row++) {
            System.arraycopy(y[row], 0, result.values(), row * outputs, outputs);
        }
        return result;
    }

    private void addGroup(FloatMatrix x, int group, float[][] y, Tape tape) {
        int size = weight.size(group);
        FloatMatrix weights = FloatMatrix.zeros(outputs, size);
        float[] scales = new float[outputs];
        float[] sums = new float[outputs];
        for (int row = 0; row < outputs; row++) {
            weight.readLevels(row, group, weights.values(), row * size);
            scales[row] = weight.scale(row, group);
            sums[row] = weight.sumOfLevels(row, group);
        }
        FloatMatrix levels = FloatMatrix.zeros(x.rows(), size);
        Grid[] grids = new Grid[x.rows()];
        Arrays.setAll(
                grids, row -> roundInputs(x.values(), row * inputs + group * GROUP, size, levels.values(), row * size));
        FloatMatrix dots = FloatMatrix.zeros(x.rows(), outputs);
        tape.kernels().operand(weights.view().transpose()).multiplyAdd(levels.view(), dots.view(), tape.loop());
        tape.loop().run(x.rows(), dots.values().length, (from, to) -> {
            // C2 vectorizes only loops whose arrays share one index.
            float[] dot = new float[outputs];
            for (int row = from; row < to; row++) {
                System.arraycopy(dots.values(), row * outputs, dot, 0, outputs);
                grids[row].addScaled(dot, sums, scales, y[row]);
            }
        });
    }

    /** The level n of an input stands for {@code lowest + n * step}. */
    private record Grid(float lowest, float step) {
        void addScaled(float[] dots, float[] sums, float[] scales, float[] y) {
            for (int j = 0; j < y.length; j++) {
                y[j] = Math.fma(Math.fma(dots[j], step, lowest * sums[j]), scales[j], y[j]);
            }
        }
    }

    private static Grid roundInputs(float[] values, int from, int size, float[] levels, int to) {
        float lowest = values[from];
        float highest = lowest;
        for (int k = 1; k < size; k++) {
            lowest = Math.min(lowest, values[from + k]);
            highest = Math.max(highest, values[from + k]);
        }
        // Turns -0 into 0, because processors disagree on which is lower.
        lowest += 0f;
        float range = highest - lowest;
        if (!Float.isFinite(range) || range < MIN_RANGE) {
            return new Grid(lowest, Float.isFinite(range) ? 0 : Float.NaN);
        }
        float factor = MAX_INPUT / range;
        for (int k = 0; k < size; k++) {
            levels[to + k] = ((values[from + k] - lowest) * factor + ScalarKernels.ROUNDER) - ScalarKernels.ROUNDER;
        }
        return new Grid(lowest, range / MAX_INPUT);
    }

    @Override
    long prepare(int count, long block, long scratch) {
        EncoderCalls.round(count, inputs, block, scratch);
        return scratch;
    }

    @Override
    void projectRows(int count, int first, int rows, long prepared, Target y) {
        try {
            EncoderCalls.projectRounded(
                    count,
                    first,
                    rows,
                    weight.groups(),
                    NativeCalls.address(weight.bytes()),
                    bias,
                    prepared,
                    y.address(),
                    y.stride(),
                    y.gelu());
        } finally {
            Reference.reachabilityFence(weight);
        }
    }
}
