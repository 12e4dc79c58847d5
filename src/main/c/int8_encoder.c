/* The 8-bit linear layer of an encoder (KERNEL-19). RoundedLinear.java defines it. The words of levels are typed as floats. */
#include "encoder_tiles.h"
#include "integers.h"

enum { GROUP_VALUES = GROUP_WORDS * BLOCK_TOKENS, SCALE = LEVEL_WORDS, OFFSET = LEVEL_WORDS + 1 };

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
    for (int k = 0; k < LEVELS; k += 4) {
        bits levels = {0};
        UNROLLED for (int j = 0; j < 4; j++) {
            if (k + j < size) levels |= ((bits)((load(x + (k + j) * BLOCK_TOKENS) - lowest) * factor + ROUNDER) & 255) << 8 * j;
        }
        store(rounded + k / 4 * BLOCK_TOKENS, (vec)levels);
    }
    store(rounded + SCALE * BLOCK_TOKENS, choose(scalable, range / 255, splat(0)) + (poison + range * 0));
    store(rounded + OFFSET * BLOCK_TOKENS, lowest);
}

void VARIANT(round_block)(int count, int depth, const float *x, float *rounded) {
    for (int p = 0; p < depth; p += LEVELS, x += LEVELS * BLOCK_TOKENS, rounded += GROUP_VALUES) {
        for (int t = 0; t < count; t += LANES) round_group(min(LEVELS, depth - p), x + t, rounded + t);
    }
}

/* Adds the dot products of a group of weights with a vector of rounded tokens to `sum`. */
INLINE void add_scaled(mask dots, const float *weights, const float *rounded, float *sum) {
    vec dot = fused(__builtin_convertvector(dots, vec), load(rounded + SCALE * BLOCK_TOKENS),
                    load(rounded + OFFSET * BLOCK_TOKENS) * weights[OFFSET]);
    store(sum, fused(dot, splat(weights[SCALE]), load(sum)));
}

#if defined(__AVX2__) && !defined(AVX512) && !defined(__AVXVNNI__)
#include "int8_encoder_avx2.h"
#else
/* Adds the products of unsigned inputs and signed weights, for the bytes of one pass over a group. */
#if defined(__AVX512VNNI__) || defined(__AVXVNNI__)
enum { PASSES = 1 };

INLINE mask add_products(int pass, mask inputs, mask weights, mask sums) {
    (void)pass;
    return add_quad_products(inputs, weights, sums);
}
#else
/* Products of bytes would saturate, so the even and the odd bytes are widened in turn. */
enum { PASSES = 2 };

INLINE mask add_products(int pass, mask inputs, mask weights, mask sums) {
    typedef int16_t signed_pairs __attribute__((vector_size(4 * LANES)));
    typedef uint16_t unsigned_pairs __attribute__((vector_size(4 * LANES)));
    unsigned_pairs x = (unsigned_pairs)inputs, w = (unsigned_pairs)weights;
    if (pass == 1) x <<= 8, w <<= 8;
    return add_pair_products((mask)(x >> 8), (mask)((signed_pairs)w >> 8), sums);
}
#endif

typedef struct {
    int groups;
    const float *weights, *bias, *rounded;
    float *c;
    ptrdiff_t c_stride;
} product;

INLINE void add_group(int rows, int vectors, int pass, const float *weights, ptrdiff_t stride, const float *rounded,
                      mask sums[TILE_ROWS][TILE_VECTORS]) {
#pragma GCC unroll 1
    for (int p = 0; p < LEVEL_WORDS; p++) {
        mask inputs[TILE_VECTORS];
        UNROLLED for (int v = 0; v < vectors; v++) inputs[v] = (mask)load(rounded + p * BLOCK_TOKENS + v * LANES);
        UNROLLED for (int i = 0; i < rows; i++) {
            mask levels = (mask){0} + ((const word *)weights)[i * stride + p];
            UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = add_products(pass, inputs[v], levels, sums[i][v]);
        }
    }
}

INLINE void sized_tile(int rows, int vectors, const product *work) {
    const float *weights = work->weights, *rounded = work->rounded;
    ptrdiff_t stride = work->groups * GROUP_WORDS, c_stride = work->c_stride;
    float *c = work->c;
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) store(c + i * c_stride + v * LANES, splat(work->bias[i]));
    }
    for (int g = work->groups; g > 0; g--, weights += GROUP_WORDS, rounded += GROUP_VALUES) {
        mask sums[TILE_ROWS][TILE_VECTORS];
        UNROLLED for (int i = 0; i < rows; i++) {
            /* The same group of the next tile. */
            UNROLLED for (int at = 0; at < GROUP_WORDS; at += 16) {
                prefetch(weights, ((rows + i) * stride + at) * (ptrdiff_t)sizeof(float));
            }
            UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = (mask){0};
        }
        UNROLLED for (int pass = 0; pass < PASSES; pass++) add_group(rows, vectors, pass, weights, stride, rounded, sums);
        UNROLLED for (int i = 0; i < rows; i++) {
            UNROLLED for (int v = 0; v < vectors; v++) {
                add_scaled(sums[i][v], weights + i * stride, rounded + v * LANES, c + i * c_stride + v * LANES);
            }
        }
    }
}

static __attribute__((noinline)) void tile(int height, int vectors, const product *work) {
    SIZED_TILE(sized_tile, height, vectors, work);
}

void VARIANT(project_rounded)(int count, int rows, int groups, const float *weights, const float *bias, const float *rounded,
                              target y) {
    for (int i = 0, height; i < rows; i += height) {
        height = height_for(rows - i);
        float *sums = y.values + i * y.stride;
        for (int t = 0; t < count; t += TILE_TOKENS) {
            tile(height, vectors_for(count - t),
                 &(product){groups, weights + (ptrdiff_t)i * groups * GROUP_WORDS, bias + i, rounded + t, sums + t, y.stride});
        }
        if (y.gelu) activate(count, height, sums, y.stride);
    }
}
#endif
