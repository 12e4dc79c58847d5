/* The float32 operators of encoder.h, with the bits of LinearOp.java, LayerNormOp.java and AttentionOp.java. */
#include "encoder_tiles.h"

/* The inputs of one pass over the weights, which should stay in the L2 cache. */
enum { PASS_DEPTH = 768, CACHE_LINE_VALUES = 16 };

static const float ZEROS[TILE_ROWS];

/* Lines of vectors. */
typedef struct {
    float *values;
    ptrdiff_t line_stride, vector_stride;
} lines;

/* C = start + A B for a tile. Without `start`, which has one value for each row, the chains continue from C. */
typedef struct {
    int depth;
    matrix a;
    const float *start;
    panels b;
    lines c;
} product;

void VARIANT(load_block)(int count, int width, const float *rows, float *block) {
    for (int t = 0; t < count; t += LANES) {
        int f = 0;
        for (; t + LANES <= count && f + LANES <= width; f += LANES) {
            vec columns[LANES];
            load_transposed(rows + t * width + f, width, columns);
            UNROLLED for (int i = 0; i < LANES; i++) store(block + (f + i) * BLOCK_TOKENS + t, columns[i]);
        }
        for (; f < width; f++) {
            for (int i = t; i < t + LANES; i++) block[f * BLOCK_TOKENS + i] = i < count ? rows[i * width + f] : 0;
        }
    }
}

void VARIANT(store_block)(int count, int width, const float *block, float *rows) {
    for (int t = 0; t < count; t += LANES) {
        int f = 0, height = min(LANES, count - t);
        for (; f + LANES <= width; f += LANES) {
            vec tokens[LANES];
            load_transposed(block + f * BLOCK_TOKENS + t, BLOCK_TOKENS, tokens);
            for (int i = 0; i < height; i++) store(rows + (t + i) * width + f, tokens[i]);
        }
        for (; f < width; f++) {
            for (int i = t; i < t + height; i++) rows[i * width + f] = block[f * BLOCK_TOKENS + i];
        }
    }
}

/* Sets `total` to the sum of `term`, an expression of i, over `count` values of i, in the order of Reductions.sum. */
#define ORDERED_SUM(total, count, term)                                            \
    do {                                                                           \
        vec parts[4] = {splat(0), splat(0), splat(0), splat(0)};                   \
        int whole = (count) / 4 * 4;                                               \
        for (int first = 0; first < whole; first += 4) {                           \
            UNROLLED for (int part = 0; part < 4; part++) {                        \
                int i = first + part;                                              \
                parts[part] += (term);                                             \
            }                                                                      \
        }                                                                          \
        for (int i = whole; i < (count); i++) parts[0] += (term);                  \
        total = (parts[0] + parts[1]) + (parts[2] + parts[3]);                     \
    } while (0)

INLINE vec stored(float *to, vec value) {
    store(to, value);
    return value;
}

INLINE vec square(vec value) { return value * value; }

/* Layer normalization of x in place, after `branch` is added if there is one. */
void VARIANT(normalize_block)(int count, int width, const float *branch, const float *gain, const float *bias, float epsilon,
                              float *x) {
    for (int t = 0; t < count; t += LANES) {
        float *own = x + t;
        vec mean, variance, inverse = splat(0);
        if (branch) {
            ORDERED_SUM(mean, width,
                        stored(own + i * BLOCK_TOKENS, load(branch + t + i * BLOCK_TOKENS) + load(own + i * BLOCK_TOKENS)));
        } else {
            ORDERED_SUM(mean, width, load(own + i * BLOCK_TOKENS));
        }
        mean /= (float)width;
        ORDERED_SUM(variance, width, square(load(own + i * BLOCK_TOKENS) - mean));
        variance = variance / (float)width + epsilon;
        for (int i = 0; i < LANES; i++) inverse[i] = (float)(1 / __builtin_sqrt((double)variance[i]));
        for (int i = 0; i < width; i++) {
            store(own + i * BLOCK_TOKENS, (load(own + i * BLOCK_TOKENS) - mean) * inverse * gain[i] + bias[i]);
        }
    }
}

INLINE void sized_tile(int rows, int vectors, const product *work) {
    vec sums[TILE_ROWS][TILE_VECTORS];
    matrix a = work->a;
    panels b = work->b;
    lines c = work->c;
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) {
            sums[i][v] = work->start ? splat(work->start[i]) : load(c.values + i * c.line_stride + v * c.vector_stride);
        }
    }
    for (int left = work->depth; left > 0; left -= CACHE_LINE_VALUES) {
        /* The rows of the next tile arrive while this one is computed. */
        UNROLLED for (int i = 0; i < rows; i++) prefetch(a.values, (rows + i) * a.row_stride * (ptrdiff_t)sizeof(float));
        for (int p = min(left, CACHE_LINE_VALUES); p > 0; p--, a.values += a.column_stride, b.values += b.row_stride) {
            vec line[TILE_VECTORS];
            if (LANES < 16) prefetch(b.values, 8 * b.row_stride * (ptrdiff_t)sizeof(float));
            UNROLLED for (int v = 0; v < vectors; v++) line[v] = load(b.values + v * b.panel_stride);
            UNROLLED for (int i = 0; i < rows; i++) {
                vec factor = splat(a.values[i * a.row_stride]);
                UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = fused(factor, line[v], sums[i][v]);
            }
        }
    }
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) store(c.values + i * c.line_stride + v * c.vector_stride, sums[i][v]);
    }
}

static __attribute__((noinline)) void tile(int height, int vectors, const product *work) {
    SIZED_TILE(sized_tile, height, vectors, work);
}

void VARIANT(project_block)(int count, int rows, int depth, const float *weights, const float *bias, const float *x, target y) {
    for (int p = 0; p < depth; p += PASS_DEPTH) {
        for (int i = 0, height; i < rows; i += height) {
            height = height_for(rows - i);
            float *sums = y.values + i * y.stride;
            for (int t = 0; t < count; t += TILE_TOKENS) {
                tile(height, vectors_for(count - t),
                     &(product){min(PASS_DEPTH, depth - p),
                                {weights + (ptrdiff_t)i * depth + p, depth, 1},
                                p == 0 ? bias + i : NULL,
                                {x + p * BLOCK_TOKENS + t, BLOCK_TOKENS, LANES},
                                {sums + t, y.stride, LANES}});
            }
            if (y.gelu && p + PASS_DEPTH >= depth) activate(count, height, sums, y.stride);
        }
    }
}

static void column_of_tiles(int rows, int vectors, product work) {
    for (int height; rows > 0; rows -= height) {
        tile(height = height_for(rows), vectors, &work);
        work.a.values += height * work.a.row_stride;
        work.c.values += height * work.c.line_stride;
    }
}

/* The scores of a vector of queries, the first of which has this position in its sequence, start from their biases. */
static void fill_biases(const attention_head *head, int position, float *scores) {
    for (int key = 0; key < head->length; key++) {
        for (int i = 0; i < LANES; i++) {
            int distance = min(key - position - i, head->reach);
            scores[key * LANES + i] = head->bias[distance < -head->reach ? 0 : distance + head->reach];
        }
    }
}

/* As softmax in functions.c, for one query in each lane. */
static void softmax_lanes(int length, float scale, float *scores) {
    vec even = splat(-__builtin_inff()), odd = greater(load(scores + (length - 1) * LANES), even), sum;
    for (int i = 0; i + 1 < length; i += 2) {
        even = greater(load(scores + i * LANES), even);
        odd = greater(load(scores + (i + 1) * LANES), odd);
    }
    vec shift = greater(even, odd);
    ORDERED_SUM(sum, length, stored(scores + i * LANES, exponential((load(scores + i * LANES) - shift) * scale)));
    vec inverse = 1 / sum;
    for (int i = 0; i < length; i++) store(scores + i * LANES, load(scores + i * LANES) * inverse);
}

/*
 * Replaces the queries of the block's tokens `from` to `to` by their outputs. Token 0 has `position` in the sequence, which
 * may be negative. The scratch has length + 1 + size lines of BLOCK_TOKENS values.
 */
void VARIANT(attend_block)(int from, int to, int position, attention_head head, float *queries, float *scratch) {
    ptrdiff_t gap = (head.length + 1) * LANES;
    float *outputs = scratch + TILE_VECTORS * gap;
    mask lanes = {0};
    for (int i = 0; i < LANES; i++) lanes[i] = i;
    for (int t = from / LANES * LANES; t < to; t += TILE_TOKENS) {
        int vectors = vectors_for(to - t);
        for (int v = 0; head.bias && v < vectors; v++) fill_biases(&head, position + t + v * LANES, scratch + v * gap);
        column_of_tiles(head.length, vectors,
                        (product){head.size,
                                  {head.keys, 1, head.stride},
                                  head.bias ? NULL : ZEROS,
                                  {queries + t, BLOCK_TOKENS, LANES},
                                  {scratch, LANES, gap}});
        for (int v = 0; v < vectors; v++) softmax_lanes(head.length, head.scale, scratch + v * gap);
        column_of_tiles(
            head.size, vectors,
            (product){head.length, {head.values, head.stride, 1}, ZEROS, {scratch, LANES, gap}, {outputs, TILE_TOKENS, LANES}});
        for (int j = 0; j < vectors * LANES; j += LANES) {
            mask own = (lanes >= from - t - j) & (lanes < to - t - j);
            for (int f = 0; f < head.size; f++) {
                float *line = queries + f * BLOCK_TOKENS + t + j;
                store(line, choose(own, load(outputs + f * TILE_TOKENS + j), load(line)));
            }
        }
    }
}
