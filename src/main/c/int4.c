/* Products with 4-bit weights (KERNEL-17). Int4Matrix.java and NativeRoundedInputs.java describe the layouts. */
#include "integers.h"

enum { GROUP = 32, STEPS = GROUP / 4, GROUP_BYTES = (1 + STEPS) * LINE, GROUP_WORDS = STEPS + 1, MAX_INPUT = 127 };
enum { TILE_ROWS = 4, STREAMS = 2, AHEAD = 8192 };

#include "quantized.h"

/* The dot products of x86 need one unsigned side, so each level is raised by OFFSET. */
enum { OFFSET = 64 };
static const uint8_t RAISED_LEVELS[16] = {64, 69, 74, 80, 87, 94, 104, 115, 0, 13, 24, 34, 41, 48, 54, 59};

/* The last word is where a sum starts, so that OFFSET cancels. */
INLINE void store_levels(const mask levels[GROUP / LANES], int32_t *words) {
    typedef int8_t bytes __attribute__((vector_size(LANES), aligned(4), may_alias));
    mask sums = {0};
    UNROLLED for (int v = 0; v < GROUP / LANES; v++) {
        *(bytes *)(words + v * LANES / 4) = __builtin_convertvector(levels[v], bytes);
        sums += levels[v];
    }
    int32_t sum = 0;
    for (int i = 0; i < LANES; i++) sum += sums[i];
    words[STEPS] = -OFFSET * sum;
}

void VARIANT(round_for_int4)(int rows, int depth, matrix a, int32_t *words, float *scales) {
    round_rows(rows, depth, a, words, scales);
}

/* One vector of each line of a group: LANES rows from each half of the block. */
typedef struct {
    vec scales[2];
    mask levels[STEPS][2];
} unpacked;

INLINE void unpack(const int8_t *line, ptrdiff_t ahead, unpacked *weights) {
    bits scales = (bits)load(line);
    prefetch(line, ahead);
    weights->scales[0] = (vec)(scales << 16);
    weights->scales[1] = (vec)(scales & 0xFFFF0000);
    UNROLLED for (int p = 0; p < STEPS; p++) {
        line += LINE;
        prefetch(line, ahead);
        bits codes = (bits)load(line);
        weights->levels[p][0] = look_up(RAISED_LEVELS, codes & 0x0F0F0F0F);
        weights->levels[p][1] = look_up(RAISED_LEVELS, codes >> 4 & 0x0F0F0F0F);
    }
}

INLINE void tile(int rows, const int32_t *words, const float *scales, const unpacked *weights, float *c) {
    mask sums[TILE_ROWS][2];
    UNROLLED for (int i = 0; i < rows; i++) sums[i][0] = sums[i][1] = (mask){0} + words[i * GROUP_WORDS + STEPS];
    UNROLLED for (int p = 0; p < STEPS; p++) {
        UNROLLED for (int i = 0; i < rows; i++) {
            mask inputs = (mask){0} + words[i * GROUP_WORDS + p];
            UNROLLED for (int h = 0; h < 2; h++) sums[i][h] = add_quad_products(weights->levels[p][h], inputs, sums[i][h]);
        }
    }
    UNROLLED for (int i = 0; i < rows; i++) {
        float scale = scales[i];
        UNROLLED for (int h = 0; h < 2; h++) {
            float *result = c + i * BLOCK_ROWS + h * PAIRS;
            store(result, fused(__builtin_convertvector(sums[i][h], vec), weights->scales[h] * scale, load(result)));
        }
    }
}

static void multiply_block(int rows, int groups, const int32_t *words, const float *scales, const int8_t *group, float *c) {
    for (int g = 0; g < groups; g++, group += GROUP_BYTES, words += rows * GROUP_WORDS, scales += rows) {
        for (int j = 0; j < PAIRS; j += LANES) {
            unpacked weights;
            unpack(group + 4 * j, AHEAD, &weights);
            int i = 0;
            for (; i + TILE_ROWS <= rows; i += TILE_ROWS) {
                tile(TILE_ROWS, words + i * GROUP_WORDS, scales + i, &weights, c + i * BLOCK_ROWS + j);
            }
            for (; i < rows; i++) tile(1, words + i * GROUP_WORDS, scales + i, &weights, c + i * BLOCK_ROWS + j);
        }
    }
}

static void stream_blocks(int groups, int gap, const int32_t *words, const float *scales, const int8_t *group, float *c) {
    ptrdiff_t stride = (ptrdiff_t)gap * groups * GROUP_BYTES;
    for (int g = 0; g < groups; g++, group += GROUP_BYTES, words += GROUP_WORDS) {
        for (int s = 0; s < STREAMS; s++) {
            for (int j = 0; j < PAIRS; j += LANES) {
                unpacked weights;
                unpack(group + s * stride + 4 * j, AHEAD / STREAMS, &weights);
                tile(1, words, scales + g, &weights, c + s * gap * BLOCK_ROWS + j);
            }
        }
    }
}

void VARIANT(multiply_int4)(int rows, int groups, int columns, const int32_t *words, const float *scales,
                            const int8_t *weights, float *c, ptrdiff_t c_stride) {
    multiply_rows(rows, groups, columns, words, scales, weights, c, c_stride);
}
