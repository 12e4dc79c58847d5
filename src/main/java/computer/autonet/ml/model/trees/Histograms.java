package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Sums packed {@link Gradients} by bin, for the columns of one tree. A histogram is one array with each column's bins in turn. */
final class Histograms {
    /** Columns per pass over the rows. They share the loads, and hide each other's latency when many rows have the same bin. */
    private static final int GROUP = 4;

    /** The indices and gradients of this many rows stay in the processor's cache between passes. */
    private static final int BLOCK_ROWS = 1_024;

    private final List<BinnedColumn> columns;
    private final Optional<PackedBins> packed;
    private final int[] offsets;
    private final long[] gradients;
    private final ParallelLoop loop;

    Histograms(List<BinnedColumn> columns, Gradients gradients, ParallelLoop loop) {
        this(columns, Optional.empty(), gradients, loop);
    }

    /** @param packed the same bins, which are faster to sum in a large table */
    Histograms(List<BinnedColumn> columns, Optional<PackedBins> packed, Gradients gradients, ParallelLoop loop) {
        this.packed = packed;
        this.columns = columns;
        this.gradients = gradients.packed();
        this.loop = loop;
        offsets = new int[columns.size() + 1];
        for (int i = 0; i < columns.size(); i++) {
            offsets[i + 1] = offsets[i] + columns.get(i).binCount();
        }
    }

    List<BinnedColumn> columns() {
        return columns;
    }

    /** The position of a column's bin 0. */
    int offset(int column) {
        return offsets[column];
    }

    int size() {
        return offsets[columns.size()];
    }

    /** Overwrites {@code histogram} with the sums of a range of {@code rows}. */
    void fill(long[] histogram, int[] rows, int from, int to) {
        Arrays.fill(histogram, 0, size(), 0);
        if (packed.isPresent()) {
            packed.get().sum(gradients, rows, from, to, loop);
            packed.get().drainTo(histogram, this);
        } else {
            addColumns(histogram, rows, from, to);
        }
    }

    private void addColumns(long[] histogram, int[] rows, int from, int to) {
        loop.run((columns.size() + GROUP - 1) / GROUP, (long) columns.size() * (to - from), (firstGroup, endGroup) -> {
            int endColumn = Math.min(columns.size(), GROUP * endGroup);
            for (int start = from; start < to; start += BLOCK_ROWS) {
                int end = Math.min(to, start + BLOCK_ROWS);
                int column = GROUP * firstGroup;
                for (; column + GROUP <= endColumn; column += GROUP) {
                    addGroup(histogram, column, rows, start, end);
                }
                for (; column < endColumn; column++) {
                    addColumn(histogram, column, rows, start, end);
                }
            }
        });
    }

    private void addGroup(long[] histogram, int first, int[] rows, int from, int to) {
        byte[] bins0 = columns.get(first).bins();
        byte[] bins1 = columns.get(first + 1).bins();
        byte[] bins2 = columns.get(first + 2).bins();
        byte[] bins3 = columns.get(first + 3).bins();
        int offset0 = offsets[first];
        int offset1 = offsets[first + 1];
        int offset2 = offsets[first + 2];
        int offset3 = offsets[first + 3];
        for (int i = from; i < to; i++) {
            int row = rows[i];
            long gradient = gradients[row];
            histogram[offset0 + (bins0[row] & 0xff)] += gradient;
            histogram[offset1 + (bins1[row] & 0xff)] += gradient;
            histogram[offset2 + (bins2[row] & 0xff)] += gradient;
            histogram[offset3 + (bins3[row] & 0xff)] += gradient;
        }
    }

    private void addColumn(long[] histogram, int column, int[] rows, int from, int to) {
        byte[] bins = columns.get(column).bins();
        int offset = offsets[column];
        for (int i = from; i < to; i++) {
            histogram[offset + (bins[rows[i]] & 0xff)] += gradients[rows[i]];
        }
    }

    /** Turns a parent's histogram into that of {@code child}'s sibling. */
    void subtract(long[] parent, long[] child) {
        int size = size();
        for (int i = 0; i < size; i++) {
            parent[i] -= child[i];
        }
    }
}
