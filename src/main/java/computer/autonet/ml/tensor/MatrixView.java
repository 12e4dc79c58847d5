package computer.autonet.ml.tensor;

/** A strided window into an array: element (i, j) is at {@code offset + i * rowStride + j * columnStride}. */
public record MatrixView(float[] values, int offset, int rows, int columns, int rowStride, int columnStride) {
    public static MatrixView row(float[] values, int offset, int length) {
        return new MatrixView(values, offset, 1, length, length, 1);
    }

    /** Throws unless the window has elements, and all are inside the array. */
    public void checkBounds() {
        long last = offset + (rows - 1L) * rowStride + (columns - 1L) * columnStride;
        if (rows < 1 || columns < 1 || (offset | rowStride | columnStride) < 0 || last >= values.length) {
            throw new IndexOutOfBoundsException("%d x %d values at %d with strides %d and %d in an array of %d"
                    .formatted(rows, columns, offset, rowStride, columnStride, values.length));
        }
    }

    /** As {@link #checkBounds}, and each row must be contiguous. */
    public void checkContiguousRows() {
        checkBounds();
        if (columnStride != 1) {
            throw new IllegalArgumentException("the values of a row are " + columnStride + " apart");
        }
    }

    public int index(int row, int column) {
        return offset + row * rowStride + column * columnStride;
    }

    public MatrixView transpose() {
        int newRows = columns;
        int newRowStride = columnStride;
        return new MatrixView(
                values, offset, newRows, /* columns= */ rows, newRowStride, /* columnStride= */ rowStride);
    }

    public MatrixView block(int row, int column, int height, int width) {
        return new MatrixView(values, index(row, column), height, width, rowStride, columnStride);
    }

    /** Copies the window to the start of {@code target}, whose rows are {@code stride} apart. */
    public void copyTo(float[] target, int stride) {
        if (columnStride == 1) {
            for (int i = 0; i < rows; i++) {
                System.arraycopy(values, offset + i * rowStride, target, i * stride, columns);
            }
            return;
        }
        for (int i = 0; i < rows; i++) {
            int from = offset + i * rowStride;
            int to = i * stride;
            for (int j = 0; j < columns; j++) {
                target[to + j] = values[from + j * columnStride];
            }
        }
    }
}
