// What a product does with a finished chain: an activation, then a sum or product with another matrix, and then the store.

// The codes of the Java record Output.
#define GELU 1
#define TANH_GELU 2
#define SILU 3
#define ADD 1
#define MULTIPLY 2

// The result y has m rows and n columns from `offset` on, and `other` has the same shape.
#define OUTPUT int m, int n, global float *y, int offset, int activation, int combination, global const float *other
#define SAME_OUTPUT m, n, y, offset, activation, combination, other

INLINE float activate(int activation, float v) {
    float slope;
    return activation == GELU ? gelu_of(v, &slope) : activation == TANH_GELU ? tanh_gelu_of(v, &slope) : sigmoid(v) * v;
}

OUTLINE float4 activate_quad(int activation, float4 v) {
    return (float4) (activate(activation, v.x), activate(activation, v.y), activate(activation, v.z), activate(activation, v.w));
}

OUTLINE void finish_one(OUTPUT, float v, int row, int column) {
    if (row >= m || column >= n) return;
    int at = offset + row * n + column;
    if (activation) v = activate(activation, v);
    y[at] = combination == ADD ? other[at] + v : combination == MULTIPLY ? other[at] * v : v;
}

// A quad is two pairs of columns that begin `gap` apart.
#define QUAD_COLUMN(j, gap) ((j) / 2 * (gap) + (j) % 2)

// Finishes `count` quads of the same columns. Their rows come in runs of `run`, which begin `leap` apart.
#define FINISH(quads, count, row, run, leap, column, gap) \
    if (n % 4 == 0 && (column) + (gap) + 2 <= n) { \
        if (activation) EACH(q, count) (quads)[q] = activate_quad(activation, (quads)[q]); \
        if (combination) EACH(q, count) { \
            float4 v = load_pairs(other + offset + min((row) + q / (run) * (leap) + q % (run), m - 1) * n + (column), gap); \
            (quads)[q] = combination == ADD ? v + (quads)[q] : v * (quads)[q]; \
        } \
        EACH(q, count) { \
            int own = (row) + q / (run) * (leap) + q % (run); \
            if (own < m) store_pairs((quads)[q], y + offset + own * n + (column), gap); \
        } \
    } else EACH(q, count) finish_quad(SAME_OUTPUT, (quads)[q], (row) + q / (run) * (leap) + q % (run), column, gap)

OUTLINE void finish_quad(OUTPUT, float4 quad, int row, int column, int gap) {
    EACH(j, 4) finish_one(SAME_OUTPUT, PART(quad, j), row, column + QUAD_COLUMN(j, gap));
}

INLINE float4 load_pairs(global const float *at, int gap) {
    return gap == 2 ? *(global const float4 *) at : (float4) (*(global const float2 *) at, *(global const float2 *) (at + gap));
}

INLINE void store_pairs(float4 quad, global float *at, int gap) {
    if (gap == 2) {
        *(global float4 *) at = quad;
    } else {
        *(global float2 *) at = quad.xy;
        *(global float2 *) (at + gap) = quad.zw;
    }
}

// The arguments of a product in binary32: y = start + a b for a [m, k] and b [k, n], either of which may be stored as its transpose.
// A start_stride of 0 repeats a bias, and a null start stands for +0.
#define FACTORS \
    int k, global const float *a, int a_offset, int a_transposed, global const float *b, int b_format, int b_transposed, \
    global const float *start, int start_stride
