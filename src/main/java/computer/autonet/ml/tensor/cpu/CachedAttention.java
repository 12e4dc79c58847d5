package computer.autonet.ml.tensor.cpu;

import static computer.autonet.ml.tensor.KeyValueCache.PAGE_TOKENS;
import static computer.autonet.ml.tensor.kernel.PageKernel.COLUMNS;
import static computer.autonet.ml.tensor.kernel.PageKernel.ROWS;

import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.CacheStep.Span;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.PageKernel;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Attention in one pass over the next tokens of several sequences. Each output has the bits of {@link
 * DecoderOps#causalAttention}, and depends on no later token and on no other sequence (LLAMA-05).
 */
public final class CachedAttention {
    /** This many queries use a page while it is in the L1 cache. */
    private static final int BLOCK_QUERIES = 4 * ROWS;

    private static final ThreadLocal<float[]> SCORES = ThreadLocal.withInitial(() -> new float[0]);

    private final Kernels kernels;
    private final PageKernel kernel;
    private final ParallelLoop loop;
    private final CacheStep step;
    private final HeapPages pages;

    /** The step's pages must be {@link HeapPages}. */
    public CachedAttention(CacheStep step) {
        this(step, CpuFeatures.kernels(), new ParallelLoop(((HeapPages) step.store()).threads));
    }

    CachedAttention(CacheStep step, Kernels kernels, ParallelLoop loop) {
        this.step = step;
        this.pages = (HeapPages) step.store();
        this.kernels = kernels;
        this.kernel = kernels.pageKernel();
        this.loop = loop;
    }

    /**
     * Stores a layer's keys and values, which have a row for each token of the pass, and returns the attention output. A
     * token sees at most {@code window} tokens.
     */
    public FloatMatrix attend(int layer, int window, float[] queries, float[] keys, float[] values) {
        int rows = step.rows();
        FloatMatrix output = FloatMatrix.zeros(rows, queries.length / rows);
        int group = queries.length / keys.length;
        List<Block> blocks = new ArrayList<>();
        long cost = 0;
        for (Span span : step.spans()) {
            for (int i = 0; i < span.tokens(); i++) {
                int position = span.firstPosition() + i;
                pages.store(
                        HeapPages.page(span, layer, position),
                        position,
                        keys,
                        values,
                        (span.firstRow() + i) * (keys.length / rows));
            }
            int count = span.tokens() * group;
            for (int head = 0; head < pages.heads; head++) {
                for (int first = 0; first < count; first += BLOCK_QUERIES) {
                    blocks.add(
                            new Block(span, layer, window, head, group, first, Math.min(BLOCK_QUERIES, count - first)));
                }
            }
            cost += 2L * span.tokens() * Math.min(window, span.firstPosition() + span.tokens()) * output.columns();
        }
        loop.runEach(blocks.size(), cost, index -> blocks.get(index).attend(queries, output.values()));
        return output;
    }

    /** Consecutive queries of one sequence on one head of keys and values, by token and then by query head. */
    private final class Block {
        private final Span span;
        private final int layer;
        private final int window;
        private final int head;
        private final int group;
        private final int first;
        private final int count;

        /** Of the scores; the padding keeps long rows out of the same cache set. */
        private final int stride;

        Block(Span span, int layer, int window, int head, int group, int first, int count) {
            this.span = span;
            this.layer = layer;
            this.window = window;
            this.head = head;
            this.group = group;
            this.first = first;
            this.count = count;
            this.stride = KeyValueCache.pagesFor(visible(count - 1)) * PAGE_TOKENS + PAGE_TOKENS / 2;
        }

        /** The first position that a query sees. */
        private int start(int query) {
            return Math.max(0, visible(query) - window);
        }

        /** The end of the positions that a query sees. */
        private int visible(int query) {
            return span.firstPosition() + (first + query) / group + 1;
        }

        /** Where a query is in the pass's queries and output. */
        private int offset(int query) {
            int row = span.firstRow() + (first + query) / group;
            return ((row * pages.heads + head) * group + (first + query) % group) * pages.headSize;
        }

        void attend(float[] queries, float[] output) {
            int width = pages.paddedHeadSize;
            int paddedCount = Gemm.ceilDiv(count, ROWS) * ROWS;
            float[] vectors = new float[paddedCount * width];
            for (int i = 0; i < count; i++) {
                System.arraycopy(queries, offset(i), vectors, i * width, pages.headSize);
            }
            float[] scores = zeroScores(paddedCount * stride);
            addScores(vectors, width, scores);
            softmax(scores);
            Arrays.fill(vectors, 0);
            int common = start(count - 1);
            for (int i = 0; i < count; i++) {
                addValues(i, start(i), Math.min(common, visible(i)), scores, vectors, width);
            }
            addCommonValues(common, scores, vectors, width);
            for (int i = 0; i < count; i++) {
                addValues(i, Math.max(common, visible(i - i % ROWS)), visible(i), scores, vectors, width);
                System.arraycopy(vectors, i * width, output, offset(i), pages.headSize);
            }
        }

        private void addScores(float[] queries, int width, float[] scores) {
            int end = visible(count - 1);
            int keys = pages.keyOffset(head);
            for (int position = pageStart(start(0)); position < end; position += PAGE_TOKENS) {
                float[] page = HeapPages.page(span, layer, position);
                kernel.multiplyRows(count, pages.headSize, queries, 0, width, page, keys, scores, position, stride);
            }
        }

        private void softmax(float[] scores) {
            float scale = (float) (1 / Math.sqrt(pages.headSize));
            for (int i = 0; i < count; i++) {
                kernels.softmax(MatrixView.row(scores, i * stride + start(i), visible(i) - start(i)), false, scale);
            }
        }

        /** The tokens that all rows of a kernel see. Zero weights for the others would let a later overflow spread to earlier tokens. */
        private void addCommonValues(int from, float[] weights, float[] sums, int width) {
            int end = visible(count - 1);
            for (int position = from; position < end; position = pageStart(position) + PAGE_TOKENS) {
                int rest = PAGE_TOKENS - position % PAGE_TOKENS;
                float[] page = HeapPages.page(span, layer, position);
                int height = visible(0) - position >= rest ? count : ROWS;
                for (int i = 0; i < count; i += height) {
                    int depth = Math.min(rest, visible(i) - position);
                    for (int j = 0; depth > 0 && j < width; j += COLUMNS) {
                        int values = pages.valueOffset(head, position, j);
                        kernel.multiplyRows(
                                Math.min(height, count - i),
                                depth,
                                weights,
                                i * stride + position,
                                stride,
                                page,
                                values,
                                sums,
                                i * width + j,
                                width);
                    }
                }
            }
        }

        private void addValues(int query, int from, int to, float[] weights, float[] sums, int width) {
            for (int position = from; position < to; position++) {
                for (int j = 0; j < width; j += COLUMNS) {
                    PageKernel.addMultiple(
                            weights[query * stride + position],
                            HeapPages.page(span, layer, position),
                            pages.valueOffset(head, position, j),
                            sums,
                            query * width + j);
                }
            }
        }
    }

    private static int pageStart(int position) {
        return position - position % PAGE_TOKENS;
    }

    private static float[] zeroScores(int size) {
        if (SCORES.get().length < size) {
            SCORES.set(new float[2 * size]);
        }
        float[] scores = SCORES.get();
        Arrays.fill(scores, 0, size, 0);
        return scores;
    }
}
