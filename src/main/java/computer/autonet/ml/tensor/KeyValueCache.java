package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.PageKernel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The attention keys and values of one sequence, in pages (Kwon et al., 2023). A full page never changes, so the caches of
 * sequences with a common prefix share it.
 */
public final class KeyValueCache {
    public static final int PAGE_TOKENS = PageKernel.COLUMNS;

    /**
     * Consecutive tokens in all layers; compared by identity. Each head has its keys, with a column for each token, and then
     * its values, with a row for each token, in strips of {@link PageKernel#COLUMNS} columns.
     */
    public static final class Page {
        private final float[][] layers;

        private Page(float[][] layers) {
            this.layers = layers;
        }

        private Page copy() {
            return new Page(Arrays.stream(layers).map(float[]::clone).toArray(float[][]::new));
        }
    }

    private final int layers;
    private final int heads;
    private final int headSize;
    private final List<Page> pages = new ArrayList<>();
    private int length;

    /** An empty cache for {@code heads} heads of keys and values in each layer. */
    public KeyValueCache(int layers, int heads, int headSize) {
        this.layers = layers;
        this.heads = heads;
        this.headSize = headSize;
    }

    public static int pagesFor(int tokens) {
        return Gemm.ceilDiv(tokens, PAGE_TOKENS);
    }

    public long bytesPerToken() {
        return (long) Float.BYTES * layers * keyOffset(heads) / PAGE_TOKENS;
    }

    public int length() {
        return length;
    }

    public List<Page> pages() {
        return Collections.unmodifiableList(pages);
    }

    /** An independent cache of the first {@code tokens}. It copies at most one page. */
    public KeyValueCache prefix(int tokens) {
        Objects.checkFromToIndex(0, tokens, length);
        var prefix = new KeyValueCache(layers, heads, headSize);
        prefix.pages.addAll(pages.subList(0, tokens / PAGE_TOKENS));
        if (tokens % PAGE_TOKENS != 0) {
            prefix.pages.add(pages.get(tokens / PAGE_TOKENS).copy());
        }
        prefix.length = tokens;
        return prefix;
    }

    /** Makes room for more tokens, which the caller must then store in each layer. */
    public void extend(int tokens) {
        length += tokens;
        while (pages.size() < pagesFor(length)) {
            pages.add(new Page(new float[layers][keyOffset(heads)]));
        }
    }

    /** Stores one token, whose heads begin at {@code from} in both arrays. */
    public void store(int layer, int position, float[] keys, float[] values, int from) {
        float[] page = page(layer, position);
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

    public int heads() {
        return heads;
    }

    public int headSize() {
        return headSize;
    }

    /** The head size in whole strips. */
    public int paddedHeadSize() {
        return Gemm.ceilDiv(headSize, PageKernel.COLUMNS) * PageKernel.COLUMNS;
    }

    public float[] page(int layer, int position) {
        return pages.get(position / PAGE_TOKENS).layers[layer];
    }

    public int keyOffset(int head) {
        return head * (headSize + paddedHeadSize()) * PAGE_TOKENS;
    }

    /** Where a token's values are in its page, in the strip that begins at {@code column}. */
    public int valueOffset(int head, int position, int column) {
        return keyOffset(head) + (headSize + column) * PAGE_TOKENS + position % PAGE_TOKENS * PageKernel.COLUMNS;
    }
}
