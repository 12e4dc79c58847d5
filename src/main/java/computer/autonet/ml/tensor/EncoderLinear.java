package computer.autonet.ml.tensor;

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

    EncoderLinear(FloatMatrix weight, float[] bias) {
        if (bias.length != weight.rows()) {
            throw new IllegalArgumentException(bias.length + " biases for " + weight.rows() + " outputs");
        }
        this.outputs = weight.rows();
        this.inputs = weight.columns();
        this.bias = bias;
    }

    /** It shares the arrays. The weight is [outputs, inputs]. */
    public static EncoderLinear exact(FloatMatrix weight, float[] bias) {
        return new Exact(weight, bias);
    }

    /** The layer as an operator of a pass without gradients. */
    public abstract <T> T apply(Ops<T> ops, T x);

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
        private final FloatMatrix weight;

        private Exact(FloatMatrix weight, float[] bias) {
            super(weight, bias);
            this.weight = weight;
        }

        @Override
        public <T> T apply(Ops<T> ops, T x) {
            return ops.linear(x, ops.frozen(weight), ops.frozen(new FloatMatrix(1, outputs, bias)));
        }

        @Override
        long prepare(int count, long block, long scratch) {
            return block;
        }

        @Override
        void projectRows(int count, int first, int rows, long prepared, Target y) {
            EncoderCalls.project(
                    count, first, rows, inputs, weight.values(), bias, prepared, y.address, y.stride, y.gelu);
        }
    }
}
