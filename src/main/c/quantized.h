/*
 * What the products with 8-bit and 4-bit weights share. Before it includes this file, a format defines GROUP, GROUP_BYTES,
 * GROUP_WORDS (the size of a group of rounded inputs), MAX_INPUT and STREAMS. Afterwards it defines these three functions.
 */

/* Writes GROUP_WORDS words. */
INLINE void store_levels(const mask levels[GROUP / LANES], int32_t *words);

/* Some rows times one block. Both are read once and in order. A group of weights and the results stay in the L1 cache. */
static void multiply_block(int rows, int groups, const int32_t *words, const float *scales, const int8_t *group, float *c);

/* One row times STREAMS blocks, `gap` blocks apart. Memory is the limit, and a core reads it faster from several places. */
static void stream_blocks(int groups, int gap, const int32_t *words, const float *scales, const int8_t *group, float *c);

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
INLINE float round_group(const float *x, int count, int32_t *words) {
    vec values[GROUP / LANES];
    UNROLLED for (int j = 0; j < GROUP; j += LANES) values[j / LANES] = j < count ? load_up_to(x + j, count - j) : splat(0);
    float largest = largest_magnitude(values);
    if (!(largest >= 0x1p-100f && largest < __builtin_inff())) {
        __builtin_memset(words, 0, sizeof(int32_t[GROUP_WORDS]));
        return largest * 0;
    }
    mask levels[GROUP / LANES];
    UNROLLED for (int v = 0; v < GROUP / LANES; v++) {
        levels[v] = (mask)(values[v] * ((float)MAX_INPUT / largest) + ROUNDER) - (mask)splat(ROUNDER);
    }
    store_levels(levels, words);
    return largest / (float)MAX_INPUT;
}

INLINE void round_rows(int rows, int depth, matrix a, int32_t *words, float *scales) {
    for (int i = 0; i < rows; i++) {
        for (int p = 0, index = i; p < depth; p += GROUP, index += rows) {
            scales[index] = round_group(a.values + i * a.row_stride + p, depth - p, words + index * GROUP_WORDS);
        }
    }
}

/* C += A Wᵀ for at most MAX_INPUT_ROWS rounded rows of A, and `columns` rows of W from the start of a block. */
INLINE void multiply_rows(int rows, int groups, int columns, const int32_t *words, const float *scales, const int8_t *weights,
                          float *c, ptrdiff_t c_stride) {
    ptrdiff_t block_bytes = (ptrdiff_t)groups * GROUP_BYTES;
    int gap = rows == 1 ? columns / BLOCK_ROWS / STREAMS : 0;
    for (int j = 0; j < gap; j++) stream_blocks(groups, gap, words, scales, weights + j * block_bytes, c + j * BLOCK_ROWS);
    _Alignas(64) float sums[MAX_INPUT_ROWS * BLOCK_ROWS];
    for (int j = gap * STREAMS * BLOCK_ROWS; j < columns; j += BLOCK_ROWS) {
        int width = min(BLOCK_ROWS, columns - j);
        if (width < BLOCK_ROWS) __builtin_memset(sums, 0, sizeof sums);
        copy_rows(rows, width, c + j, c_stride, sums, BLOCK_ROWS);
        multiply_block(rows, groups, words, scales, weights + j / BLOCK_ROWS * block_bytes, sums);
        copy_rows(rows, width, sums, BLOCK_ROWS, c + j, c_stride);
    }
}
