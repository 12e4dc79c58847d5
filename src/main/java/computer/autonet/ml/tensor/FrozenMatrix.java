package computer.autonet.ml.tensor;

import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A large weight that stays in the encoding of its file, and is packed for each direction on first use. Thread-safe. */
public final class FrozenMatrix {
    /** Decodes rows. */
    public interface RowReader {
        void read(int row, float[] target, int offset);
    }

    private final int rows;
    private final int columns;
    private final RowReader reader;
    private final @Nullable FrozenPanels[] packed = new FrozenPanels[2];
    private @Nullable FloatMatrix dense;

    public FrozenMatrix(int rows, int columns, RowReader reader) {
        this.rows = rows;
        this.columns = columns;
        this.reader = reader;
    }

    /** The most values that one packed form of such a matrix holds, padding included. */
    public static long packedSize(int rows, int columns) {
        return (long) Gemm.ceilDiv(rows, Kernels.DEPTH)
                * Gemm.ceilDiv(columns, Kernels.DEPTH)
                * Kernels.DEPTH
                * Kernels.DEPTH;
    }

    public int rows() {
        return rows;
    }

    public int columns() {
        return columns;
    }

    /** The given rows, as in an embedding lookup. */
    public FloatMatrix select(int... indices) {
        FloatMatrix selected = FloatMatrix.zeros(indices.length, columns);
        for (int i = 0; i < indices.length; i++) {
            reader.read(Objects.checkIndex(indices[i], rows), selected.values(), i * columns);
        }
        return selected;
    }

    /** All rows, always as the same object, so that another back end can keep them on its device. */
    public synchronized FloatMatrix dense() {
        if (dense == null) {
            dense = select(IntStream.range(0, rows).toArray());
        }
        return dense;
    }

    synchronized FrozenPanels packed(Kernels kernels, boolean transposed) {
        FrozenPanels panels = packed[transposed ? 1 : 0];
        if (panels == null || !panels.kernels().equals(kernels)) {
            panels = new FrozenPanels(kernels, this, transposed);
            packed[transposed ? 1 : 0] = panels;
        }
        return panels;
    }
}
