/* Products with 8-bit weights (KERNEL-16). Int8Matrix.java and NativeRoundedInputs.java describe the layouts. */
#include "integers.h"

enum { GROUP = 64, STEPS = GROUP / 2, GROUP_BYTES = (1 + STEPS) * LINE, GROUP_WORDS = STEPS, MAX_INPUT = 2047 };
enum { VECTORS = BLOCK_ROWS / LANES, TILE_ROWS = LANES == 8 ? 4 : 8, TILE_VECTORS = 2, STREAMS = LANES == 16 ? 4 : 2 };

#include "quantized.h"

INLINE void store_levels(const mask levels[GROUP / LANES], int32_t *pairs) {
    typedef int16_t shorts __attribute__((vector_size(2 * LANES), aligned(4), may_alias));
    UNROLLED for (int v = 0; v < GROUP / LANES; v++) *(shorts *)(pairs + v * LANES / 2) = __builtin_convertvector(levels[v], shorts);
}

void VARIANT(round_for_int8)(int rows, int depth, matrix a, int32_t *words, float *scales) {
    round_rows(rows, depth, a, words, scales);
}

/* Adds the exact sums of a group to the results. `line` points into the group's first line. */
INLINE void add_scaled(mask sums, float scale, const int8_t *line, float *c) {
    store(c, fused(__builtin_convertvector(sums, vec), load_bf16(line) * scale, load(c)));
}

/* Some rows of inputs times one group of a block. */
INLINE void tile(int rows, const int32_t *pairs, const float *scales, const int8_t *group, float *c) {
    for (int j = 0; j < BLOCK_ROWS; j += TILE_VECTORS * LANES) {
        mask sums[TILE_ROWS][TILE_VECTORS];
        UNROLLED for (int i = 0; i < rows; i++) {
            UNROLLED for (int v = 0; v < TILE_VECTORS; v++) sums[i][v] = (mask){0};
        }
#pragma GCC unroll 2
        for (int p = 0; p < STEPS; p++) {
            const int8_t *line = group + (1 + p) * LINE + 2 * j;
            prefetch(line, 2 * GROUP_BYTES);
            mask weights[TILE_VECTORS];
            UNROLLED for (int v = 0; v < TILE_VECTORS; v++) weights[v] = load_byte_pairs(line + 2 * v * LANES);
            UNROLLED for (int i = 0; i < rows; i++) {
                mask inputs = (mask){0} + pairs[i * STEPS + p];
                UNROLLED for (int v = 0; v < TILE_VECTORS; v++) sums[i][v] = add_pair_products(inputs, weights[v], sums[i][v]);
            }
        }
        UNROLLED for (int i = 0; i < rows; i++) {
            UNROLLED for (int v = 0; v < TILE_VECTORS; v++) {
                add_scaled(sums[i][v], scales[i], group + 2 * (j + v * LANES), c + i * BLOCK_ROWS + j + v * LANES);
            }
        }
    }
}

static void multiply_block(int rows, int groups, const int32_t *pairs, const float *scales, const int8_t *group, float *c) {
    for (int g = 0; g < groups; g++, group += GROUP_BYTES) {
        for (int i = 0, height; i < rows; i += height, pairs += height * STEPS, scales += height) {
            float *sums = c + i * BLOCK_ROWS;
            if (rows - i >= TILE_ROWS) tile(height = TILE_ROWS, pairs, scales, group, sums);
            else if (rows - i >= 4) tile(height = 4, pairs, scales, group, sums);
            else if (rows - i >= 2) tile(height = 2, pairs, scales, group, sums);
            else tile(height = 1, pairs, scales, group, sums);
        }
    }
}

static void stream_blocks(int groups, int gap, const int32_t *pairs, const float *scales, const int8_t *group, float *c) {
    ptrdiff_t stride = (ptrdiff_t)gap * groups * GROUP_BYTES;
    for (int g = 0; g < groups; g++, group += GROUP_BYTES, pairs += STEPS) {
        mask sums[STREAMS][VECTORS];
        UNROLLED for (int s = 0; s < STREAMS; s++) {
            prefetch(group + s * stride, 1024);
            UNROLLED for (int v = 0; v < VECTORS; v++) sums[s][v] = (mask){0};
        }
        for (int p = 0; p < STEPS; p++) {
            mask inputs = (mask){0} + pairs[p];
            UNROLLED for (int s = 0; s < STREAMS; s++) {
                const int8_t *line = group + s * stride + (1 + p) * LINE;
                prefetch(line, 1024);
                UNROLLED for (int v = 0; v < VECTORS; v++) {
                    sums[s][v] = add_pair_products(inputs, load_byte_pairs(line + 2 * v * LANES), sums[s][v]);
                }
            }
        }
        UNROLLED for (int s = 0; s < STREAMS; s++) {
            UNROLLED for (int v = 0; v < VECTORS; v++) {
                add_scaled(sums[s][v], scales[g], group + s * stride + 2 * v * LANES, c + s * gap * BLOCK_ROWS + v * LANES);
            }
        }
    }
}

void VARIANT(multiply_int8)(int rows, int groups, int columns, const int32_t *words, const float *scales,
                            const int8_t *weights, float *c, ptrdiff_t c_stride) {
    multiply_rows(rows, groups, columns, words, scales, weights, c, c_stride);
}
