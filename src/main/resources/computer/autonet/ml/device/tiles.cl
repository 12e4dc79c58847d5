// Tiles of matrix products (KERNEL-01). A work-group of 64 computes 32 x 32 results through local memory, and each item a patch of
// 4 x 4. No chain of multiply-adds is split, so a small tile is what keeps many compute units busy.

#define TILE 32
#define PATCHES (TILE / 4)

// A staged operand has a row for each inner index. The spare column spreads the rows over the banks of local memory.
#define STAGE_STRIDE (PATCHES + 1)
#define STAGE_SIZE (TILE * STAGE_STRIDE)

// The first row and column of this item's patch in its tile.
#define PATCH_ROW (LANE / PATCHES * 4)
#define PATCH_COLUMN (LANE % PATCHES * 4)

// Padding multiplies -0 by +0. A product of +0 would turn a sum of -0 into +0.
#define LEFT_PADDING as_float(0x80000000)

typedef struct {
    float4 rows[4];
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

INLINE Patch filled(float value) {
    Patch patch = {{(float4) value, (float4) value, (float4) value, (float4) value}};
    return patch;
}

// This item's patch of the tile that starts at `at`, where the matrix has `rows` and `columns` left.
INLINE Patch load_patch(global const float *values, int format, int at, int stride, int rows, int columns, float padding) {
    at += PATCH_ROW * stride + PATCH_COLUMN;
    rows -= PATCH_ROW;
    columns -= PATCH_COLUMN;
    Patch patch;
    if (rows >= 4 && columns >= 4 && (at | stride) % 4 == 0) {
        EACH(i, 4) patch.rows[i] = widen_quad(format, fetch_quad(values, format, at + i * stride));
    } else {
        EACH(i, 4) patch.rows[i] = load_row(values, format, at + i * stride, i < rows ? columns : 0, padding);
    }
    return patch;
}

// The values from which the chains start: +0 if `start` is null.
INLINE Patch start_patch(global const float *start, int at, int stride, int rows, int columns) {
    return load_patch(start, F32, at, stride, start ? rows : 0, columns, 0.0f);
}

INLINE void store_patch(Patch patch, global float *values, int at, int stride, int rows, int columns) {
    at += PATCH_ROW * stride + PATCH_COLUMN;
    rows -= PATCH_ROW;
    columns -= PATCH_COLUMN;
    if (columns >= 4 && (at | stride) % 4 == 0) {
        EACH(i, 4) if (i < rows) *(global float4 *) (values + at + i * stride) = patch.rows[i];
    } else {
        EACH(i, 4) EACH(j, 4) if (i < rows && j < columns) values[at + i * stride + j] = PART(patch.rows[i], j);
    }
}

// Puts this item's patch of a factor into local memory.
INLINE void stage_patch(Patch p, int inner_rows, local float4 *staged) {
    if (inner_rows) {
        EACH(j, 4) staged[(PATCH_COLUMN + j) * STAGE_STRIDE + PATCH_ROW / 4] =
            (float4) (PART(p.rows[0], j), PART(p.rows[1], j), PART(p.rows[2], j), PART(p.rows[3], j));
    } else {
        EACH(i, 4) staged[(PATCH_ROW + i) * STAGE_STRIDE + PATCH_COLUMN / 4] = p.rows[i];
    }
}

// This item's share of the next TILE inner indices. Neighbouring items read neighbouring addresses.
INLINE Patch share(Factor f, int from, int depth, float padding) {
    int inner = depth - from;
    return load_patch(f.values, f.format, f.offset + from * (f.inner_rows ? 1 : f.stride), f.stride,
                      f.inner_rows ? f.outer : inner, f.inner_rows ? inner : f.outer, padding);
}

INLINE void stage(Factor a, Factor b, int from, int depth, local float4 *staged) {
    Patch left = share(a, from, depth, LEFT_PADDING), right = share(b, from, depth, 0.0f);
    stage_patch(left, a.inner_rows, staged);
    stage_patch(right, b.inner_rows, staged + STAGE_SIZE);
    barrier(CLK_LOCAL_MEM_FENCE);
}

#define STAGED_LEFT(p) staged[(p) * STAGE_STRIDE + PATCH_ROW / 4]
#define STAGED_RIGHT(p) staged[STAGE_SIZE + (p) * STAGE_STRIDE + PATCH_COLUMN / 4]

INLINE Patch add_staged(Patch sums, local const float4 *staged) {
    EACH(p, TILE) {
        float4 l = STAGED_LEFT(p), r = STAGED_RIGHT(p);
        sums.rows[0] = fma4(l.x, r, sums.rows[0]);
        sums.rows[1] = fma4(l.y, r, sums.rows[1]);
        sums.rows[2] = fma4(l.z, r, sums.rows[2]);
        sums.rows[3] = fma4(l.w, r, sums.rows[3]);
    }
    return sums;
}

// Continues this item's chains by the next TILE of `depth` terms. All items of the group must call it.
INLINE Patch multiply_stage(Patch sums, Factor a, Factor b, int from, int depth, local float4 *staged) {
    stage(a, b, from, depth, staged);
    if (PATCH_ROW < a.outer && PATCH_COLUMN < b.outer) sums = add_staged(sums, staged);
    barrier(CLK_LOCAL_MEM_FENCE);
    return sums;
}

INLINE Patch multiply_tile(Patch sums, Factor a, Factor b, int depth, local float4 *staged) {
    for (int from = 0; from < depth; from += TILE) sums = multiply_stage(sums, a, b, from, depth, staged);
    return sums;
}

// The attention biases of four offsets between a key and a query, `step` apart. Larger offsets count as `reach`.
INLINE float4 biases(global const float *centre, int reach, int offset, int step) {
    float values[4];
    EACH(j, 4) values[j] = centre[max(-reach, min(reach, offset + j * step))];
    return (float4) (values[0], values[1], values[2], values[3]);
}
