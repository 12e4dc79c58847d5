package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.NativeCalls;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.quantized.RoundedMatrix;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.Objects;

/** A frozen linear layer of an {@link EncoderPass}, in float32 or {@linkplain RoundedLinear at 8 bits}. Thread-safe. */
abstract sealed class EncoderLinear permits EncoderLinear.Exact, RoundedLinear {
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

    EncoderLinear(Linear layer) {
        this.outputs = layer.outputs();
        this.inputs = layer.inputs();
        this.bias = Objects.requireNonNullElseGet(layer.bias(), () -> new float[layer.outputs()]);
    }

    /** It shares the weights. Exact ones stay in their blob or mapped file if they are aligned there. */
    static EncoderLinear of(Linear layer) {
        if (layer.weight().storage() instanceof RoundedMatrix rounded) {
            return new RoundedLinear(layer, rounded);
        }
        if (!(layer.weight().storage() instanceof FrozenMatrix.PlainRows plain)) {
            throw new IllegalArgumentException("an encoder has the weights of a decoder");
        }
        long size = (long) Float.BYTES * layer.outputs() * layer.inputs();
        return plain.stored()
                .filter(bytes -> bytes.remaining() == size && isAligned(bytes))
                .map(bytes -> bytes.isDirect()
                        ? new Exact(layer, bytes, NativeCalls.address(bytes) + bytes.position())
                        : new Exact(layer, bytes.array(), (long) bytes.arrayOffset() + bytes.position()))
                .orElseGet(() -> new Exact(layer, layer.weight().dense().values(), 0));
    }

    private static boolean isAligned(ByteBuffer bytes) {
        return bytes.isDirect()
                ? bytes.alignmentOffset(bytes.position(), Float.BYTES) == 0
                : bytes.hasArray() && (bytes.arrayOffset() + bytes.position()) % Float.BYTES == 0;
    }

    /** The layer alone on the native kernels, without a gradient. */
    final FloatMatrix multiplyInBlocks(FloatMatrix x, ParallelLoop loop) {
        FloatMatrix y = FloatMatrix.zeros(x.rows(), outputs);
        EncoderPass.forEachBlock(
                x.rows(), inputs + outputs + RoundedLinear.lines(inputs), loop, (block, count, scratch, inner) -> {
                    EncoderCalls.load(
                            count, inputs, x.values(), block * EncoderCalls.BLOCK_TOKENS * inputs, scratch.line(0));
                    long rounded = prepare(count, scratch.line(0), scratch.line(inputs + outputs));
                    project(count, rounded, Target.block(scratch.line(inputs)), inner);
                    EncoderCalls.store(
                            count,
                            outputs,
                            scratch.line(inputs),
                            y.values(),
                            block * EncoderCalls.BLOCK_TOKENS * outputs);
                });
        return y;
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
        /** An array of floats or bytes, or a direct buffer. */
        private final Object weights;

        /** Where the weights start in an array, counted in bytes, or their address. */
        private final long offset;

        private Exact(Linear layer, Object weights, long offset) {
            super(layer);
            this.weights = weights;
            this.offset = offset;
        }

        @Override
        long prepare(int count, long block, long scratch) {
            return block;
        }

        @Override
        void projectRows(int count, int first, int rows, long prepared, Target y) {
            Object array = weights instanceof ByteBuffer ? null : weights;
            try {
                EncoderCalls.project(
                        count, first, rows, inputs, array, offset, bias, prepared, y.address, y.stride, y.gelu);
            } finally {
                Reference.reachabilityFence(weights);
            }
        }
    }
}
