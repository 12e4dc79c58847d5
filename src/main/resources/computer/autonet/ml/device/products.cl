// Matrix products (KERNEL-01). A work-group computes a tile of 32 x 32 results through local memory, and each item a patch of
// 4 x 4. No chain of multiply-adds is split, so a small tile is what keeps many compute units busy.

#define TILE 32
#define PATCHES (TILE / 4)

// A staged operand has a row for each inner index. The spare column spreads the rows over the banks of local memory.
#define STAGE_STRIDE (PATCHES + 1)
#define STAGE_SIZE (TILE * STAGE_STRIDE)

// The first row and column of this item's patch in its tile.
#define PATCH_ROW (LANE / PATCHES * 4)
#define PATCH_COLUMN (LANE % PATCHES * 4)

// The codes of FrozenRows.format.
#define BF16 0
#define F16 1
#define F32 2

// Padding multiplies -0 by +0. A product of +0 would turn a sum of -0 into +0.
#define LEFT_PADDING as_float(0x80000000)

typedef struct {
    float4 r0, r1, r2, r3;
} Patch;

// The part of a factor that one tile needs. The outer index is the tile's row for the left factor, and its column for the right.
typedef struct {
    global const float *values;
    int format;
    int offset;
    int stride;
    // Whether a stored row runs along the inner index.
    int inner_rows;
    // The outer indices that exist, from the tile's first on.
    int outer;
} Factor;

INLINE float load_one(global const float *values, int format, int at) {
    if (format == BF16) return as_float((uint) ((global const ushort *) values)[at] << 16);
    return format == F16 ? vload_half(at, (global const half *) values) : values[at];
}

INLINE float4 load_four(global const float *values, int format, int at) {
    if (format == BF16) return as_float4(convert_uint4(vload4(0, (global const ushort *) values + at)) << 16);
    return format == F16 ? vload_half4(0, (global const half *) values + at) : vload4(0, values + at);
}

INLINE float4 load_row(global const float *values, int format, int at, int count, float padding) {
    if (count >= 4) return load_four(values, format, at);
    float4 row = padding;
    if (count > 0) row.x = load_one(values, format, at);
    if (count > 1) row.y = load_one(values, format, at + 1);
    if (count > 2) row.z = load_one(values, format, at + 2);
    return row;
}

INLINE Patch filled(float value) {
    Patch patch = {(float4) value, (float4) value, (float4) value, (float4) value};
    return patch;
}

// This item's patch of the tile that starts at `at`, where the matrix has `rows` and `columns` left.
INLINE Patch load_patch(global const float *values, int format, int at, int stride, int rows, int columns, float padding) {
    at += PATCH_ROW * stride + PATCH_COLUMN;
    rows -= PATCH_ROW;
    columns -= PATCH_COLUMN;
    Patch patch = filled(padding);
    if (rows > 0) patch.r0 = load_row(values, format, at, columns, padding);
    if (rows > 1) patch.r1 = load_row(values, format, at + stride, columns, padding);
    if (rows > 2) patch.r2 = load_row(values, format, at + 2 * stride, columns, padding);
    if (rows > 3) patch.r3 = load_row(values, format, at + 3 * stride, columns, padding);
    return patch;
}

// The values from which the chains start: +0 if `start` is null.
INLINE Patch start_patch(global const float *start, int at, int stride, int rows, int columns) {
    return load_patch(start, F32, at, stride, start ? rows : 0, columns, 0.0f);
}

INLINE void store_row(float4 row, global float *values, int at, int count) {
    if (count > 0) values[at] = row.x;
    if (count > 1) values[at + 1] = row.y;
    if (count > 2) values[at + 2] = row.z;
    if (count > 3) values[at + 3] = row.w;
}

INLINE void store_patch(Patch patch, global float *values, int at, int stride, int rows, int columns) {
    at += PATCH_ROW * stride + PATCH_COLUMN;
    rows -= PATCH_ROW;
    columns -= PATCH_COLUMN;
    if (rows > 0) store_row(patch.r0, values, at, columns);
    if (rows > 1) store_row(patch.r1, values, at + stride, columns);
    if (rows > 2) store_row(patch.r2, values, at + 2 * stride, columns);
    if (rows > 3) store_row(patch.r3, values, at + 3 * stride, columns);
}

// Copies this item's share of the next TILE inner indices to local memory. Neighbouring items read neighbouring addresses.
INLINE void stage(Factor f, int from, int depth, float padding, local float4 *staged) {
    int inner = depth - from;
    Patch p = load_patch(f.values, f.format, f.offset + from * (f.inner_rows ? 1 : f.stride), f.stride,
                         f.inner_rows ? f.outer : inner, f.inner_rows ? inner : f.outer, padding);
    if (f.inner_rows) {
        staged += PATCH_COLUMN * STAGE_STRIDE + PATCH_ROW / 4;
        staged[0] = (float4) (p.r0.x, p.r1.x, p.r2.x, p.r3.x);
        staged[STAGE_STRIDE] = (float4) (p.r0.y, p.r1.y, p.r2.y, p.r3.y);
        staged[2 * STAGE_STRIDE] = (float4) (p.r0.z, p.r1.z, p.r2.z, p.r3.z);
        staged[3 * STAGE_STRIDE] = (float4) (p.r0.w, p.r1.w, p.r2.w, p.r3.w);
    } else {
        staged += PATCH_ROW * STAGE_STRIDE + PATCH_COLUMN / 4;
        staged[0] = p.r0;
        staged[STAGE_STRIDE] = p.r1;
        staged[2 * STAGE_STRIDE] = p.r2;
        staged[3 * STAGE_STRIDE] = p.r3;
    }
}

// Continues this item's chains by the next TILE of `depth` terms. All items of the group must call it.
INLINE Patch multiply_stage(Patch sums, Factor a, Factor b, int from, int depth, local float4 *staged) {
    stage(a, from, depth, LEFT_PADDING, staged);
    stage(b, from, depth, 0.0f, staged + STAGE_SIZE);
    barrier(CLK_LOCAL_MEM_FENCE);
    if (PATCH_ROW < a.outer && PATCH_COLUMN < b.outer) {
        local const float4 *left = staged + PATCH_ROW / 4, *right = staged + STAGE_SIZE + PATCH_COLUMN / 4;
#pragma unroll
        for (int p = 0; p < TILE; p++) {
            float4 l = left[p * STAGE_STRIDE], r = right[p * STAGE_STRIDE];
            sums.r0 = fma((float4) l.x, r, sums.r0);
            sums.r1 = fma((float4) l.y, r, sums.r1);
            sums.r2 = fma((float4) l.z, r, sums.r2);
            sums.r3 = fma((float4) l.w, r, sums.r3);
        }
    }
    barrier(CLK_LOCAL_MEM_FENCE);
    return sums;
}

INLINE Patch multiply_tile(Patch sums, Factor a, Factor b, int depth, local float4 *staged) {
    for (int from = 0; from < depth; from += TILE) sums = multiply_stage(sums, a, b, from, depth, staged);
    return sums;
}

// c = start + a b for a [m, k] and b [k, n], either of which may be stored as its transpose. A start_stride of 0 repeats a bias.
KERNEL product(int m, int n, int k, global const float *a, int a_offset, int a_transposed, global const float *b, int b_format,
               int b_transposed, global const float *start, int start_stride, global float *c, int c_offset) {
    local float4 staged[2 * STAGE_SIZE];
    int top = GROUP(1) * TILE, first = GROUP(0) * TILE;
    Factor left = {a, F32, a_offset + (a_transposed ? top : top * k), a_transposed ? m : k, !a_transposed, m - top};
    Factor right = {b, b_format, b_transposed ? first * k : first, b_transposed ? k : n, b_transposed, n - first};
    Patch sums = start_patch(start, c_offset + top * start_stride + first, start_stride, m - top, n - first);
    store_patch(multiply_tile(sums, left, right, k, staged), c, c_offset + top * n + first, n, m - top, n - first);
}
