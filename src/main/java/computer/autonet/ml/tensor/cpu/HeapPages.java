package computer.autonet.ml.tensor.cpu;

import static computer.autonet.ml.tensor.KeyValueCache.PAGE_TOKENS;

import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.PageKernel;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Pages on the heap, with an array for each layer. Each head has its keys, with a column for each token, and then its values, with a
 * row for each token, in strips of {@link PageKernel#COLUMNS} columns.
 */
public final class HeapPages implements PageStore {
    private static final class HeapPage extends Page {
        private final float[][] layers;

        HeapPage(float[][] layers) {
            this.layers = layers;
        }

        @Override
        protected Page copy() {
            return new HeapPage(Arrays.stream(layers).map(float[]::clone).toArray(float[][]::new));
        }

        @Override
        protected void free() {}
    }

    final int heads;
    final int headSize;

    /** The head size in whole strips. */
    final int paddedHeadSize;

    final int threads;
    private final int layers;

    /** @param threads for attention on behalf of a back end that is not the CPU */
    public HeapPages(Shape shape, int threads) {
        this.layers = shape.layers();
        this.heads = shape.heads();
        this.headSize = shape.headSize();
        this.paddedHeadSize = padded(headSize);
        this.threads = threads;
    }

    private static int padded(int headSize) {
        return Gemm.ceilDiv(headSize, PageKernel.COLUMNS) * PageKernel.COLUMNS;
    }

    /** The heap that a page takes. */
    public static long pageBytes(Shape shape) {
        return (long) Float.BYTES
                * shape.layers()
                * shape.heads()
                * (shape.headSize() + padded(shape.headSize()))
                * PAGE_TOKENS;
    }

    @Override
    public Page allocate() {
        return new HeapPage(new float[layers][keyOffset(heads)]);
    }

    @Override
    public OptionalInt capacity() {
        return OptionalInt.empty();
    }

    @Override
    public void close() {}

    /** A layer's array in the page of this position. */
    static float[] page(CacheStep.Span span, int layer, int position) {
        return ((HeapPage) span.pages().get(position / PAGE_TOKENS)).layers[layer];
    }

    /** Stores one token, whose heads begin at {@code from} in both arrays. */
    void store(float[] page, int position, float[] keys, float[] values, int from) {
        for (int head = 0; head < heads; head++) {
            int source = from + head * headSize;
            int key = keyOffset(head) + position % PAGE_TOKENS;
            for (int i = 0; i < headSize; i++) {
                page[key + i * PAGE_TOKENS] = keys[source + i];
            }
            for (int column = 0; column < headSize; column += PageKernel.COLUMNS) {
                int count = Math.min(PageKernel.COLUMNS, headSize - column);
                System.arraycopy(values, source + column, page, valueOffset(head, position, column), count);
            }
        }
    }

    int keyOffset(int head) {
        return head * (headSize + paddedHeadSize) * PAGE_TOKENS;
    }

    /** Where a token's values are in its page, in the strip that begins at {@code column}. */
    int valueOffset(int head, int position, int column) {
        return keyOffset(head) + (headSize + column) * PAGE_TOKENS + position % PAGE_TOKENS * PageKernel.COLUMNS;
    }
}
