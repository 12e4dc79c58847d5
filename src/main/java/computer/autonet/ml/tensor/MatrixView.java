package computer.autonet.ml.tensor;

/** A strided window into an array: element (i, j) is at {@code offset + i * rowStride + j * columnStride}. */
record MatrixView(float[] values, int offset, int rows, int columns, int rowStride, int columnStride) {
    int index(int row, int column) {
        return offset + row * rowStride + column * columnStride;
    }

    MatrixView transpose() {
        int newRows = columns;
        int newRowStride = columnStride;
        return new MatrixView(
                values, offset, newRows, /* columns= */ rows, newRowStride, /* columnStride= */ rowStride);
    }

    MatrixView block(int row, int column, int height, int width) {
        return new MatrixView(values, index(row, column), height, width, rowStride, columnStride);
    }

    /** Copies the window to the start of {@code target}, whose rows are {@code stride} apart. */
    void copyTo(float[] target, int stride) {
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
