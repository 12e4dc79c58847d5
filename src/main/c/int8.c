/* Products with 8-bit weights (KERNEL-16). Int8Matrix.java and NativeInt8Inputs.java describe the layouts. */
#include "kernels.h"
#include "simd.h"

enum { STEPS = GROUP / 2, LINE = 2 * BLOCK_ROWS, GROUP_BYTES = (1 + STEPS) * LINE, VECTORS = BLOCK_ROWS / LANES };
enum { TILE_ROWS = LANES == 8 ? 4 : 8, TILE_VECTORS = 2, STREAMS = LANES == 16 ? 4 : 2, MAX_INPUT = 2047 };

/* The magnitudes of floats are ordered as their bits, with NaN last. */
INLINE float largest_magnitude(const vec values[GROUP / LANES]) {
    mask largest = {0};
    UNROLLED for (int v = 0; v < GROUP / LANES; v++) {
        mask magnitude = (mask)values[v] & INT32_MAX;
        largest = (mask)choose(magnitude > largest, (vec)magnitude, (vec)largest);
    }
    union {
        int32_t bits;
        float value;
    } result = {0};
    for (int i = 0; i < LANES; i++) result.bits = largest[i] > result.bits ? largest[i] : result.bits;
    return result.value;
}

/* Rounds a group, of which `count` values exist, and returns its scale. */
INLINE float round_group(const float *x, int count, int32_t *pairs) {
    typedef int16_t shorts __attribute__((vector_size(2 * LANES), aligned(4), may_alias));
    vec values[GROUP / LANES];
    UNROLLED for (int j = 0; j < GROUP; j += LANES) values[j / LANES] = j < count ? load_up_to(x + j, count - j) : splat(0);
    float largest = largest_magnitude(values);
    if (!(largest >= 0x1p-100f && largest < __builtin_inff())) {
        __builtin_memset(pairs, 0, sizeof(int32_t[STEPS]));
        return largest * 0;
    }
    UNROLLED for (int j = 0; j < GROUP; j += LANES) {
        vec rounded = values[j / LANES] * ((float)MAX_INPUT / largest) + ROUNDER;
        *(shorts *)(pairs + j / 2) = __builtin_convertvector((mask)rounded, shorts);
    }
    return largest / (float)MAX_INPUT;
}

void VARIANT(round_inputs)(int rows, int depth, matrix a, int32_t *pairs, float *scales) {
    for (int i = 0; i < rows; i++) {
        for (int p = 0, index = i; p < depth; p += GROUP, index += rows) {
            scales[index] = round_group(a.values + i * a.row_stride + p, depth - p, pairs + index * STEPS);
        }
    }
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

/* Both operands are read once and in order. A group of weights and the results stay in the L1 cache. */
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

/* One row is limited by memory, which a core reads faster from several places at once: here `gap` blocks apart. */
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

/* C += A Wᵀ for at most MAX_INPUT_ROWS rounded rows of A, and `columns` rows of W from the start of a block. */
void VARIANT(multiply_int8)(int rows, int groups, int columns, const int32_t *pairs, const float *scales,
                            const int8_t *weights, float *c, ptrdiff_t c_stride) {
    ptrdiff_t block_bytes = (ptrdiff_t)groups * GROUP_BYTES;
    int gap = rows == 1 ? columns / BLOCK_ROWS / STREAMS : 0;
    for (int j = 0; j < gap; j++) stream_blocks(groups, gap, pairs, scales, weights + j * block_bytes, c + j * BLOCK_ROWS);
    _Alignas(64) float sums[MAX_INPUT_ROWS * BLOCK_ROWS];
    for (int j = gap * STREAMS * BLOCK_ROWS; j < columns; j += BLOCK_ROWS) {
        int width = min(BLOCK_ROWS, columns - j);
        if (width < BLOCK_ROWS) __builtin_memset(sums, 0, sizeof sums);
        copy_rows(rows, width, c + j, c_stride, sums, BLOCK_ROWS);
        multiply_block(rows, groups, pairs, scales, weights + j / BLOCK_ROWS * block_bytes, sums);
        copy_rows(rows, width, sums, BLOCK_ROWS, c + j, c_stride);
    }
}
