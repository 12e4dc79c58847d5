package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A frozen linear layer of an {@link EncoderStack}, in float32 or {@linkplain RoundedLinear at 8 bits}. Thread-safe. */
public abstract sealed class EncoderLinear permits EncoderLinear.Exact, RoundedLinear {
    /** Threads get whole tiles of the native kernels. */
    private static final int ROWS_PER_TASK = 24;

    /** Keeps a native call, during which garbage collection waits, to about a millisecond. */
    private static final int WEIGHTS_PER_CALL = 1 << 20;

    final int outputs;
    final int inputs;
    final float[] bias;

    /** Where the outputs for a block go: a line for each, {@code stride} values apart. */
    record Target(long address, int stride, boolean gelu) {
        static Target block(long address) {
            return new Target(address, EncoderCalls.BLOCK_TOKENS, false);
        }
    }

    EncoderLinear(int outputs, int inputs, float[] bias) {
        if (bias.length != outputs) {
            throw new IllegalArgumentException(bias.length + " biases for " + outputs + " outputs");
        }
        this.outputs = outputs;
        this.inputs = inputs;
        this.bias = bias;
    }

    /** It shares the arrays. The weight is [outputs, inputs]. */
    public static EncoderLinear exact(FloatMatrix weight, float[] bias) {
        return new Exact(weight.values(), 0, weight.columns(), weight.rows(), bias);
    }

    /** The same for little-endian float32 weights, which it uses where they lie. Empty unless they are aligned in an array. */
    public static Optional<EncoderLinear> inPlace(ByteBuffer weight, float[] bias) {
        if (!weight.hasArray() || (weight.arrayOffset() + weight.position()) % Float.BYTES != 0) {
            return Optional.empty();
        }
        int first = (weight.arrayOffset() + weight.position()) / Float.BYTES;
        return Optional.of(
                new Exact(weight.array(), first, weight.remaining() / Float.BYTES / bias.length, bias.length, bias));
    }

    /** The address of a block in the form that {@link #project} reads. {@code scratch} has room for its rounded form. */
    abstract long prepare(int count, long block, long scratch);

    abstract void projectRows(int count, int first, int rows, long prepared, Target y);

    final void project(int count, long prepared, Target y, ParallelLoop loop) {
        int step = Math.max(1, WEIGHTS_PER_CALL / inputs / ROWS_PER_TASK) * ROWS_PER_TASK;
        loop.run(Gemm.ceilDiv(outputs, ROWS_PER_TASK), (count + 16L) * outputs * inputs / 16, (from, to) -> {
            int end = Math.min(outputs, to * ROWS_PER_TASK);
            for (int first = from * ROWS_PER_TASK; first < end; first += step) {
                projectRows(count, first, Math.min(step, end - first), prepared, y);
            }
        });
    }

    static final class Exact extends EncoderLinear {
        /** An array of floats or bytes. */
        private final Object weights;

        /** Where the weights start in it, counted in floats. */
        private final int offset;

        private Exact(Object weights, int offset, int inputs, int outputs, float[] bias) {
            super(outputs, inputs, bias);
            this.weights = weights;
            this.offset = offset;
        }

        @Override
        long prepare(int count, long block, long scratch) {
            return block;
        }

        @Override
        void projectRows(int count, int first, int rows, long prepared, Target y) {
            EncoderCalls.project(
                    count, first, rows, inputs, weights, offset, bias, prepared, y.address, y.stride, y.gelu);
        }
    }
}
