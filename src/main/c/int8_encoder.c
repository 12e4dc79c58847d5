/* The 8-bit linear layer of an encoder (KERNEL-19). RoundedLinear.java defines it. The words of levels are typed as floats. */
#include "encoder_tiles.h"
#include "integers.h"

/* Without VNNI, products of bytes would saturate, so both operands are widened to 16 bits before they are multiplied. */
#if defined(__AVX512VNNI__) || defined(__AVXVNNI__)
enum { PER_WORD = 4 };
#define add_products add_quad_products
#else
enum { PER_WORD = 2 };
#define add_products add_pair_products
#endif

/*
 * Rounded inputs lie in the order in which a product reads them: by group, and then by tile of tokens. A tile has a line of
 * TILE_TOKENS values for each word of levels, one of scales and one of offsets.
 */
enum { WORDS = LEVELS / PER_WORD, STEP = WORDS, LOWEST = WORDS + 1, INPUT_LINES = WORDS + 2 };

/* The floats of a group of weights. */
enum { SCALE = LEVEL_WORDS, SUM = LEVEL_WORDS + 1 };

typedef int32_t word __attribute__((may_alias));

/* Rounds `size` features of a vector of tokens. A value that is not finite makes the scale NaN, and the levels irrelevant. */
static void round_group(int size, const float *x, float *rounded) {
    vec highest = load(x), negated = -highest, poison = splat(0);
    for (int k = 0; k < size; k++) {
        vec value = load(x + k * BLOCK_TOKENS);
        highest = greater(value, highest);
        negated = greater(-value, negated);
        poison += value * 0;
    }
    vec lowest = 0 - negated, range = highest - lowest;
    mask scalable = range >= 0x1p-100f;
    vec factor = choose(scalable, 255 / range, splat(0));
    for (int k = 0; k < LEVELS; k += PER_WORD) {
        bits levels = {0};
        UNROLLED for (int j = 0; j < PER_WORD; j++) {
            if (k + j >= size) continue;
            levels |= ((bits)((load(x + (k + j) * BLOCK_TOKENS) - lowest) * factor + ROUNDER) & 255) << 32 / PER_WORD * j;
        }
        store(rounded + k / PER_WORD * TILE_TOKENS, (vec)levels);
    }
    store(rounded + STEP * TILE_TOKENS, choose(scalable, range / 255, splat(0)) + (poison + range * 0));
    store(rounded + LOWEST * TILE_TOKENS, lowest);
}

void VARIANT(round_block)(int count, int depth, const float *x, float *rounded) {
    for (int p = 0; p < depth; p += LEVELS, x += LEVELS * BLOCK_TOKENS, rounded += INPUT_LINES * BLOCK_TOKENS) {
        for (int t = 0; t < count; t += LANES) {
            round_group(min(LEVELS, depth - p), x + t, rounded + t / TILE_TOKENS * TILE_TOKENS * INPUT_LINES + t % TILE_TOKENS);
        }
    }
}

/* One group of some rows of weights, and of a tile of inputs. `levels` has the weights with PER_WORD in a word. */
typedef struct {
    const float *weights, *levels, *rounded;
    ptrdiff_t stride;
    float *c;
    ptrdiff_t c_stride;
} product;

INLINE void sized_tile(int rows, int vectors, const product *work) {
    const float *weights = work->weights, *rounded = work->rounded;
    const word *levels = (const word *)work->levels;
    ptrdiff_t stride = work->stride, level_stride = PER_WORD == 4 ? stride : WORDS, c_stride = work->c_stride;
    float *c = work->c;
    mask sums[TILE_ROWS][TILE_VECTORS];
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = (mask){0};
    }
#pragma GCC unroll 1
    for (int p = 0; p < WORDS; p++) {
        mask inputs[TILE_VECTORS];
        UNROLLED for (int v = 0; v < vectors; v++) inputs[v] = (mask)load(rounded + p * TILE_TOKENS + v * LANES);
        UNROLLED for (int i = 0; i < rows; i++) {
            mask factors = (mask){0} + levels[i * level_stride + p];
            UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = add_products(inputs[v], factors, sums[i][v]);
        }
    }
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) {
            const float *own = rounded + v * LANES;
            float *sum = c + i * c_stride + v * LANES;
            vec dot = fused(__builtin_convertvector(sums[i][v], vec), load(own + STEP * TILE_TOKENS),
                            load(own + LOWEST * TILE_TOKENS) * weights[i * stride + SUM]);
            store(sum, fused(dot, splat(weights[i * stride + SCALE]), load(sum)));
        }
    }
}

static __attribute__((noinline)) void tile(int height, int vectors, const product *work) {
    SIZED_TILE(sized_tile, height, vectors, work);
}

/* Adds one group's share to the sums of some rows, for all tokens. */
INLINE void add_group(int count, int rows, product work) {
    vec widened[TILE_ROWS][WORDS / LANES];
    for (int i = 0; i < rows; i++) {
        const float *row = work.weights + i * work.stride;
        /* The same group of the next rows. */
        UNROLLED for (int at = 0; at < GROUP_WORDS; at += 16) prefetch(row, (rows * work.stride + at) * (ptrdiff_t)sizeof(float));
        if (PER_WORD == 4) continue;
        UNROLLED for (int v = 0; v < WORDS / LANES; v++) widened[i][v] = (vec)load_byte_pairs(row + v * LANES / 2);
    }
    if (PER_WORD != 4) work.levels = (const float *)widened;
    for (int t = 0; t < count; t += TILE_TOKENS, work.rounded += INPUT_LINES * TILE_TOKENS, work.c += TILE_TOKENS) {
        tile(rows, vectors_for(count - t), &work);
    }
}

void VARIANT(project_rounded)(int count, int rows, int groups, const float *weights, const float *bias, const float *rounded,
                              target y) {
    for (int i = 0, height; i < rows; i += height) {
        height = height_for(rows - i);
        float *sums = y.values + i * y.stride;
        for (int j = 0; j < height; j++) {
            for (int t = 0; t < count; t += LANES) store(sums + j * y.stride + t, splat(bias[i + j]));
        }
        for (int g = 0; g < groups; g++) {
            const float *group = weights + ((ptrdiff_t)i * groups + g) * GROUP_WORDS;
            add_group(count, height,
                      (product){group, group, rounded + g * INPUT_LINES * BLOCK_TOKENS, groups * GROUP_WORDS, sums, y.stride});
        }
        if (y.gelu) activate(count, height, sums, y.stride);
    }
}
