/* Products with frozen weights, whose layout FrozenBlock.java describes. Widening is exact. */
#include "kernels.h"
#include "simd.h"

enum { GROUP_ROWS = LANES == 16 ? 8 : 4, STREAMS = 3, VECTORS = PAIRS / LANES };

/* The values of some rows of a block, and of the rows PAIRS further on. */
typedef struct {
    vec low, high;
} pair;

INLINE int column_words(block_format format) { return format == F32 ? BLOCK_ROWS : PAIRS; }

/* Widens the high half of each word, as FrozenBlock.fromF16 does. */
INLINE vec from_f16(bits words) {
    vec normal = (vec)(((words >> 3) & (0x7FFFu << 13)) + ((127u - 15) << 23));
    vec subnormal = normal + normal - 0x1p-14f;
    return (vec)((bits)choose(subnormal < normal, subnormal, normal) | (words & 0x80000000u));
}

INLINE pair split(block_format format, vec packed) {
    bits words = (bits)packed;
    if (format == F16) return (pair){from_f16(words << 16), from_f16(words)};
    return (pair){(vec)(words << 16), (vec)(words & 0xFFFF0000u)};
}

INLINE pair load_pair(block_format format, const float *words) {
    return format == F32 ? (pair){load(words), load(words + PAIRS)} : split(format, load(words));
}

/* The block's rows become the columns of two panels. */
void VARIANT(widen_transposed)(block_format format, const float *words, int depth, float *target, ptrdiff_t panel_stride) {
    for (int p = 0; p < depth; p++, words += column_words(format), target += PANEL_COLUMNS) {
        UNROLLED for (int v = 0; v < PAIRS; v += LANES) {
            prefetch(words + 2 * v, 2048);
            pair values = load_pair(format, words + v);
            store(target + v, values.low);
            store(target + panel_stride + v, values.high);
        }
    }
}

INLINE void widen_panel(block_format format, const float *words, float *panel) {
    int stride = column_words(format);
    for (int j = 0; j < PANEL_COLUMNS; j += LANES) {
        for (int row = 0; row < stride; row += LANES) {
            vec lines[LANES];
            load_transposed(words + j * stride + row, stride, lines);
            UNROLLED for (int i = 0; i < LANES; i++) {
                float *line = panel + (row + i) * PANEL_COLUMNS + j;
                prefetch(words + (j + i) * stride + row, 2048);
                if (format == F32) {
                    store(line, lines[i]);
                } else {
                    pair values = split(format, lines[i]);
                    store(line, values.low);
                    store(line + PAIRS * PANEL_COLUMNS, values.high);
                }
            }
        }
    }
}

/* The block's rows become BLOCK_ROWS lines of each panel. */
void VARIANT(widen)(block_format format, const float *words, int columns, float *target, ptrdiff_t panel_stride) {
    float padded[PANEL_COLUMNS * BLOCK_ROWS];
    int stride = column_words(format);
    for (int j = 0; j < columns; j += PANEL_COLUMNS, target += panel_stride) {
        const float *source = words + j * stride;
        if (columns - j < PANEL_COLUMNS) {
            for (int i = 0; i < PANEL_COLUMNS * stride; i += LANES) {
                store(padded + i, i < (columns - j) * stride ? load(source + i) : splat(0));
            }
            source = padded;
        }
        if (format == BF16) widen_panel(BF16, source, target);
        else widen_panel(format, source, target);
    }
}

/* Prefetches the next block at an even pace during the passes over this one, so that reading overlaps computing. */
typedef struct {
    const float *block;
    ptrdiff_t position, step;
} lookahead;

/* One pass over `vectors` vectors of each column of a block. Weights are widened in registers. */
INLINE void pass(block_format format, int rows, int vectors, int depth, matrix a, const float *words, float *c,
                 ptrdiff_t c_stride, lookahead *next) {
    vec low[GROUP_ROWS][VECTORS], high[GROUP_ROWS][VECTORS];
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) {
            low[i][v] = load(c + i * c_stride + v * LANES);
            high[i][v] = load(c + i * c_stride + v * LANES + PAIRS);
        }
    }
    for (int p = 0; p < depth; p++, words += column_words(format), next->position += next->step) {
        prefetch(next->block, next->position);
        UNROLLED for (int v = 0; v < vectors; v++) {
            pair weights = load_pair(format, words + v * LANES);
            UNROLLED for (int i = 0; i < rows; i++) {
                vec factor = splat(a.values[i * a.row_stride + p]);
                low[i][v] = fused(factor, weights.low, low[i][v]);
                high[i][v] = fused(factor, weights.high, high[i][v]);
            }
        }
    }
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) {
            store(c + i * c_stride + v * LANES, low[i][v]);
            store(c + i * c_stride + v * LANES + PAIRS, high[i][v]);
        }
    }
}

#ifdef AVX512
INLINE void multiply_block(block_format format, int rows, int depth, matrix a, const float *words,
                           const float *following, float *c, ptrdiff_t c_stride) {
    int passes = rows / 8 + (rows % 8 + 3) / 4;
    lookahead next = {following, 0, (column_words(format) * (int)sizeof(float) + passes - 1) / passes};
    for (int height; rows > 0; rows -= height, a.values += height * a.row_stride, c += height * c_stride) {
        if (rows >= 8) pass(format, height = 8, VECTORS, depth, a, words, c, c_stride, &next);
        else if (rows >= 4) pass(format, height = 4, VECTORS, depth, a, words, c, c_stride, &next);
        else if (rows == 3) pass(format, height = 3, VECTORS, depth, a, words, c, c_stride, &next);
        else if (rows == 2) pass(format, height = 2, VECTORS, depth, a, words, c, c_stride, &next);
        else pass(format, height = 1, VECTORS, depth, a, words, c, c_stride, &next);
    }
}
#else
/* The sums of one or two rows fit the registers; three or four rows take two passes. */
INLINE void multiply_block(block_format format, int rows, int depth, matrix a, const float *words,
                           const float *following, float *c, ptrdiff_t c_stride) {
    int passes = (rows + 1) / 2;
    lookahead next = {following, 0, (column_words(format) * (int)sizeof(float) + passes - 1) / passes};
    for (; rows > 2; rows -= GROUP_ROWS, a.values += GROUP_ROWS * a.row_stride, c += GROUP_ROWS * c_stride) {
        for (int j = 0; j < PAIRS; j += PAIRS / 2) {
            if (rows == 3) pass(format, 3, VECTORS / 2, depth, a, words + j, c + j, c_stride, &next);
            else pass(format, 4, VECTORS / 2, depth, a, words + j, c + j, c_stride, &next);
        }
    }
    if (rows == 2) pass(format, 2, VECTORS, depth, a, words, c, c_stride, &next);
    if (rows == 1) pass(format, 1, VECTORS, depth, a, words, c, c_stride, &next);
}
#endif

/* One row is limited by memory, which a core reads faster from several blocks at once. */
INLINE void stream_blocks(block_format format, int depth, const float *row, float *const *blocks, float *c) {
    vec sums[STREAMS * 2 * VECTORS];
    UNROLLED for (int j = 0; j < STREAMS; j++) {
        UNROLLED for (int v = 0; v < 2 * VECTORS; v++) sums[j * 2 * VECTORS + v] = load(c + j * BLOCK_ROWS + v * LANES);
    }
    for (ptrdiff_t p = 0; p < depth; p++) {
        vec factor = splat(row[p]);
        UNROLLED for (int j = 0; j < STREAMS; j++) {
            const float *words = blocks[j] + p * column_words(format);
            prefetch(words, 512);
            UNROLLED for (int v = 0; v < VECTORS; v++) {
                pair weights = load_pair(format, words + v * LANES);
                int low = j * 2 * VECTORS + v, high = low + VECTORS;
                sums[low] = fused(factor, weights.low, sums[low]);
                sums[high] = fused(factor, weights.high, sums[high]);
            }
        }
    }
    UNROLLED for (int j = 0; j < STREAMS; j++) {
        UNROLLED for (int v = 0; v < 2 * VECTORS; v++) store(c + j * BLOCK_ROWS + v * LANES, sums[j * 2 * VECTORS + v]);
    }
}

INLINE void multiply_in_format(int rows, int depth, int count, matrix a, block_format format, float *const *blocks,
                               float *c, ptrdiff_t c_stride) {
    int j = 0;
    for (; rows == 1 && j + STREAMS <= count; j += STREAMS) {
        stream_blocks(format, depth, a.values, blocks + j, c + j * BLOCK_ROWS);
    }
    for (; j < count; j++) {
        multiply_block(format, rows, depth, a, blocks[j], blocks[min(j + 1, count - 1)], c + j * BLOCK_ROWS, c_stride);
    }
}

/* C += A Wᵀ for a few contiguous rows of A and `count` blocks of W, without packing. */
void VARIANT(multiply_blocks)(int rows, int depth, int count, matrix a, block_format format, float *const *blocks, float *c,
                              ptrdiff_t c_stride) {
    switch (format) {
        case BF16: multiply_in_format(rows, depth, count, a, BF16, blocks, c, c_stride); break;
        case F16: multiply_in_format(rows, depth, count, a, F16, blocks, c, c_stride); break;
        case F32: multiply_in_format(rows, depth, count, a, F32, blocks, c, c_stride); break;
    }
}
