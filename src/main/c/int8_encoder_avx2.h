/*
 * The product of int8_encoder.c for AVX2 without VNNI. This is a part of that file, and uses its definitions.
 *
 * vpmaddubsw adds two products of bytes, and saturates if their weights sum to more than 128 in magnitude. Of such a pair, the
 * second weight w is negated and its input x is complemented, which is exact because x w = (255 - x) (-w) + 255 w. A word has two
 * pairs, so each line of inputs is held in four forms, and the weights select one.
 */
enum { VECTORS = BLOCK_TOKENS / LANES, FORMS = 4, FORM_BYTES = LEVEL_WORDS * BLOCK_TOKENS * 4 };

/* The forms of a group serve this many rows. */
enum { ROWS_PER_FORMS = 384 };

/*
 * One group of a row. `offsets` leads from each word's line in the first form to its line in the form that it needs. Each lane of
 * `start` has the sum of the terms 255 w.
 */
typedef struct {
    _Alignas(32) word levels[LEVEL_WORDS], offsets[LEVEL_WORDS];
    mask start;
} safe_weights;

INLINE void make_safe(const float *weights, safe_weights *safe) {
    __m256i steps = _mm256_unpacklo_epi16(_mm256_set1_epi16(-FORM_BYTES), _mm256_set1_epi16(-2 * FORM_BYTES));
    __m256i negated = _mm256_setzero_si256();
    UNROLLED for (int p = 0; p < LEVEL_WORDS; p += LANES) {
        __m256i levels = (__m256i)load(weights + p);
        __m256i sums = _mm256_maddubs_epi16(_mm256_set1_epi8(1), levels);
        __m256i saturates = _mm256_cmpgt_epi16(_mm256_abs_epi16(sums), _mm256_set1_epi16(128));
        __m256i second = _mm256_slli_epi16(saturates, 8);
        store((float *)safe->levels + p, (vec)_mm256_sub_epi8(levels ^ second, second));
        store((float *)safe->offsets + p, (vec)_mm256_madd_epi16(saturates, steps));
        negated = _mm256_add_epi16(negated, _mm256_srai_epi16(levels, 8) & saturates);
    }
    mask start = (mask)_mm256_madd_epi16(negated, _mm256_set1_epi16(255));
    start += (mask)_mm256_permute2x128_si256((__m256i)start, (__m256i)start, 1);
    start += (mask)_mm256_shuffle_epi32((__m256i)start, 0x4E);
    safe->start = start + (mask)_mm256_shuffle_epi32((__m256i)start, 0xB1);
}

/* Adds one group's share to the sums of some rows. */
INLINE void add_rows(int vectors, int rows, const float *weights, ptrdiff_t stride, const float *rounded, target y) {
    mask forms[FORMS][LEVEL_WORDS][VECTORS];
    for (int p = 0; p < LEVEL_WORDS; p++) {
        UNROLLED for (int v = 0; v < vectors; v++) {
            bits inputs = (bits)load(rounded + p * BLOCK_TOKENS + v * LANES);
            UNROLLED for (unsigned form = 0; form < FORMS; form++) {
                forms[form][p][v] = (mask)(inputs ^ ((form & 1) * 0xFF00u | (form >> 1) * 0xFF000000u));
            }
        }
    }
    /* A row is made safe while the one before it is multiplied. */
    safe_weights both[2];
    make_safe(weights, both);
    for (int i = 0; i < rows; i++, weights += stride, y.values += y.stride) {
        const safe_weights *safe = both + i % 2;
        UNROLLED for (int at = 0; at < GROUP_WORDS; at += 16) prefetch(weights, (4 * stride + at) * (ptrdiff_t)sizeof(float));
        if (i + 1 < rows) make_safe(weights + stride, both + (i + 1) % 2);
        mask sums[VECTORS];
        UNROLLED for (int v = 0; v < vectors; v++) sums[v] = safe->start;
#pragma GCC unroll 1
        for (int p = 0; p < LEVEL_WORDS; p++) {
            const mask *inputs = (const mask *)((const char *)forms + p * (ptrdiff_t)sizeof forms[0][0] + safe->offsets[p]);
            mask levels = (mask){0} + safe->levels[p];
            UNROLLED for (int v = 0; v < vectors; v++) sums[v] = add_quad_products(inputs[v], levels, sums[v]);
        }
        UNROLLED for (int v = 0; v < vectors; v++) add_scaled(sums[v], weights, rounded + v * LANES, y.values + v * LANES);
    }
}

static __attribute__((noinline)) void add_group(int count, int rows, const float *weights, ptrdiff_t stride,
                                                const float *rounded, target y) {
    switch ((count + LANES - 1) / LANES) {
    case 1: add_rows(1, rows, weights, stride, rounded, y); break;
    case 2: add_rows(2, rows, weights, stride, rounded, y); break;
    case 3: add_rows(3, rows, weights, stride, rounded, y); break;
    case 4: add_rows(4, rows, weights, stride, rounded, y); break;
    case 5: add_rows(5, rows, weights, stride, rounded, y); break;
    case 6: add_rows(6, rows, weights, stride, rounded, y); break;
    case 7: add_rows(7, rows, weights, stride, rounded, y); break;
    default: add_rows(VECTORS, rows, weights, stride, rounded, y);
    }
}

void VARIANT(project_rounded)(int count, int rows, int groups, const float *weights, const float *bias, const float *rounded,
                              target y) {
    ptrdiff_t stride = groups * GROUP_WORDS;
    for (int first = 0; first < rows; first += ROWS_PER_FORMS, y.values += ROWS_PER_FORMS * y.stride) {
        int height = min(ROWS_PER_FORMS, rows - first);
        for (int i = 0; i < height; i++) {
            for (int t = 0; t < count; t += LANES) store(y.values + i * y.stride + t, splat(bias[first + i]));
        }
        for (int g = 0; g < groups; g++) {
            add_group(count, height, weights + first * stride + g * GROUP_WORDS, stride, rounded + g * GROUP_VALUES, y);
        }
        for (int i = 0; y.gelu && i < height; i += TILE_ROWS) {
            activate(count, min(TILE_ROWS, height - i), y.values + i * y.stride, y.stride);
        }
    }
}
