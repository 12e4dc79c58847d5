package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The kernels of a quantized format, with the sizes of formats.cl (KERNEL-20). */
@SuppressWarnings("ImmutableEnumChecker") // A program never changes.
enum DeviceFormat {
    INT4("int4", 32, 256 + 32),
    INT8("int8", 64, 1_024 + 32),
    ENCODER("encoder", 128, 1_024 + 64);

    static final int BLOCK_ROWS = 32;

    private static final int OCTET = 8;
    private static final int WARP = 32;

    /** Up to this many tokens, reading the weights once for each octet is faster than leaving warps without work. */
    private static final int MAX_NARROW_TOKENS = 2 * OCTET;

    private final int groupColumns;
    private final int octetBytes;
    private final KernelProgram portable;
    private final Optional<KernelProgram> narrow;
    private final Tiles medium;
    private final Tiles large;

    /** A program for tensor cores, with the tokens and rows of weights that a work-group takes. */
    private record Tiles(KernelProgram program, int tokens, int rows) {
        static Tiles of(KernelProgram program) {
            return new Tiles(
                    program,
                    OCTET * program.macro("OCTETS") * program.macro("ACROSS"),
                    BLOCK_ROWS * program.macro("DOWN"));
        }

        int count(int m, int n) {
            return Gemm.ceilDiv(m, tokens) * Gemm.ceilDiv(n, rows);
        }
    }

    DeviceFormat(String program, int groupColumns, int octetBytes) {
        this.groupColumns = groupColumns;
        this.octetBytes = octetBytes;
        this.portable = KernelProgram.named(program);
        this.narrow = Optional.ofNullable(KernelProgram.ALL.get(program + "_narrow"));
        this.medium = Tiles.of(KernelProgram.named(program + "_medium"));
        this.large = Tiles.of(KernelProgram.named(program + "_large"));
    }

    /** Empty if the matrix is not quantized. */
    static Optional<DeviceFormat> of(FrozenMatrix matrix) {
        return switch (matrix.format()) {
            case FLOAT -> Optional.empty();
            case INT4 -> Optional.of(INT4);
            case INT8 -> Optional.of(INT8);
            case ENCODER_INT8 -> Optional.of(ENCODER);
        };
    }

    int groups(int columns) {
        return Gemm.ceilDiv(columns, groupColumns);
    }

    /** A tile reads its octets without asking whether they exist. */
    private int paddedOctets(int tokens) {
        int tile = Math.max(medium.tokens(), large.tokens());
        return Gemm.ceilDiv(tokens, tile) * tile / OCTET;
    }

    /** Rounds the input of products into a new lease. */
    DeviceBuffer round(DeviceTape tape, DeviceTensor x) {
        int groups = groups(x.columns());
        int octets = paddedOctets(x.rows());
        DeviceBuffer rounded = tape.memory().lease(Math.multiplyExact(groups * octets, octetBytes / Float.BYTES));
        tape.queue()
                .launch(
                        portable,
                        "round_inputs",
                        Gemm.ceilDiv(x.rows(), OCTET),
                        Gemm.ceilDiv(groups, portable.lanes() / WARP),
                        1,
                        List.of(x.rows(), x.columns(), x.buffer(), octets, rounded));
        return rounded;
    }

    /** {@code y = bias + x weightᵀ} for the {@code m} rows that {@link #round} has rounded. */
    void multiply(
            DeviceTape tape,
            DeviceBuffer x,
            int m,
            FrozenMatrix weight,
            @Nullable DeviceBuffer bias,
            DeviceBuffer y,
            Output output) {
        int n = weight.rows();
        int blocks = Gemm.ceilDiv(n, BLOCK_ROWS);
        @Nullable
        Object[] arguments = {
            groups(weight.columns()),
            tape.weight(weight).buffer(),
            x,
            paddedOctets(m),
            bias,
            output.arguments(m, n, y, 0)
        };
        if (!tape.limits().tensorCores()) {
            tape.queue().launch(portable, "product", DeviceQueue.tiles(m), blocks, 1, arguments);
        } else if (m <= MAX_NARROW_TOKENS && narrow.isPresent()) {
            tape.queue().launch(narrow.get(), "product", Gemm.ceilDiv(m, OCTET), blocks, 1, arguments);
        } else {
            Tiles tiles =
                    m > medium.tokens() && large.count(m, n) >= tape.limits().units() ? large : medium;
            tape.queue().launch(tiles.program(), "product", tiles.count(m, n), 1, 1, arguments);
        }
    }

    /** @param term the arguments of the kernel {@code embed} */
    void embed(DeviceTape tape, int rows, List<Object> term) {
        tape.queue().launch(portable, "embed", rows, 1, 1, term);
    }
}
