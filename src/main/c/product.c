/*
 * C += A B, each element as one ascending chain of fused multiply-adds (KERNEL-01). A few rows of A stay in the L1
 * cache while the packed panels of B stream from the L2 cache.
 */
#include "kernels.h"
#include "simd.h"

/* A tile's width is a multiple of STRIP columns. */
enum { TILE_ROWS = 6, STRIP = LANES == 16 ? 16 : 8, STRIPS = LANES == 16 ? 4 : 2 };
enum { TILE_COLUMNS = STRIPS * STRIP, VECTORS = TILE_COLUMNS / LANES };

static void pack_rows(matrix source, int depth, int columns, float *target, ptrdiff_t panel_stride) {
    for (int p = 0; p < depth; p++) {
        const float *row = source.values + p * source.row_stride;
        float *line = target + p * PANEL_COLUMNS;
        for (int j = 0; j < columns; j += PANEL_COLUMNS, line += panel_stride) {
            prefetch(row + j, 4 * source.row_stride * (ptrdiff_t)sizeof(float));
            UNROLLED for (int v = 0; v < PANEL_COLUMNS; v += LANES) {
                store(line + v, j + v < columns ? load_up_to(row + j + v, columns - j - v) : splat(0));
            }
        }
    }
}

/* Fills one vector of each line of a panel, from `count` columns and then zeros. */
static void pack_strip(matrix source, int first, int count, int depth, float *strip) {
    int p = 0;
    for (; count == LANES && source.row_stride == 1 && p + LANES <= depth; p += LANES) {
        const float *square = source.values + first * source.column_stride + p;
        vec lines[LANES];
        load_transposed(square, source.column_stride, lines);
        UNROLLED for (int i = 0; i < LANES; i++) {
            prefetch(square, (LANES + i) * source.column_stride * (ptrdiff_t)sizeof(float));
            store(strip + (p + i) * PANEL_COLUMNS, lines[i]);
        }
    }
    for (; p < depth; p++) {
        store(strip + p * PANEL_COLUMNS, splat(0));
        for (int j = 0; j < count; j++) {
            strip[p * PANEL_COLUMNS + j] = source.values[p * source.row_stride + (first + j) * source.column_stride];
        }
    }
}

void VARIANT(pack)(matrix source, int depth, int columns, float *target, ptrdiff_t panel_stride) {
    if (source.column_stride == 1) {
        pack_rows(source, depth, columns, target, panel_stride);
        return;
    }
    for (int j = 0; j < columns; j += PANEL_COLUMNS, target += panel_stride) {
        for (int v = 0; v < PANEL_COLUMNS; v += LANES) {
            pack_strip(source, j + v, min(LANES, columns - j - v), depth, target + v);
        }
    }
}

INLINE void sized_tile(int rows, int vectors, int depth, const matrix *a, const panels *b, float *c, ptrdiff_t c_stride) {
    vec sums[TILE_ROWS][VECTORS];
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = load(c + i * c_stride + v * LANES);
    }
    const float *column = a->values, *row = b->values;
#pragma GCC unroll 2
    for (int p = 0; p < depth; p++, column += a->column_stride, row += b->row_stride) {
        vec line[VECTORS];
        UNROLLED for (int v = 0; v < vectors; v++) {
            const float *values = row + v * (LANES == 16 ? b->panel_stride : LANES);
            if (LANES == 16) prefetch(values, 384);
            line[v] = load(values);
        }
        UNROLLED for (int i = 0; i < rows; i++) {
            vec factor = splat(column[i * a->row_stride]);
            UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = fused(factor, line[v], sums[i][v]);
        }
    }
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) store(c + i * c_stride + v * LANES, sums[i][v]);
    }
}

INLINE void tile_of_height(int rows, int strips, int depth, const matrix *a, const panels *b, float *c, ptrdiff_t c_stride) {
    if (strips == 1) sized_tile(rows, STRIP / LANES, depth, a, b, c, c_stride);
    else if (strips == 2 && STRIPS > 2) sized_tile(rows, 2 * STRIP / LANES, depth, a, b, c, c_stride);
    else if (strips == 3 && STRIPS > 3) sized_tile(rows, 3 * STRIP / LANES, depth, a, b, c, c_stride);
    else sized_tile(rows, VECTORS, depth, a, b, c, c_stride);
}

static __attribute__((noinline)) void tile(int rows, int strips, int depth, const matrix *a, const panels *b, float *c,
                                           ptrdiff_t c_stride) {
#define CASE(ROWS) \
    case ROWS: tile_of_height(ROWS, strips, depth, a, b, c, c_stride); break;
    switch (rows) { CASE(1) CASE(2) CASE(3) CASE(4) CASE(5) CASE(6) }
#undef CASE
}

static void row_of_tiles(int rows, int depth, int columns, const matrix *a, panels b, float *c, ptrdiff_t c_stride) {
    for (int j = 0; j < columns; j += TILE_COLUMNS, b.values += TILE_COLUMNS / PANEL_COLUMNS * b.panel_stride) {
        int width = min(TILE_COLUMNS, columns - j), strips = (width + STRIP - 1) / STRIP;
        /* A chain starts from C, so a tile can do nothing until its part of C has arrived. */
        UNROLLED for (int i = 0; i < TILE_ROWS; i++) {
            ptrdiff_t below = (rows + i) * c_stride * (ptrdiff_t)sizeof(float);
            if (j == 0) prefetch(c, below);
            for (int last = width - 1; last >= 0; last -= PANEL_COLUMNS) prefetch(c + j + last, below);
        }
        if (width % STRIP == 0) {
            tile(rows, strips, depth, a, &b, c + j, c_stride);
        } else {
            float edge[TILE_ROWS * TILE_COLUMNS] = {0};
            copy_rows(rows, width, c + j, c_stride, edge, TILE_COLUMNS);
            tile(rows, strips, depth, a, &b, edge, TILE_COLUMNS);
            copy_rows(rows, width, edge, TILE_COLUMNS, c + j, c_stride);
        }
    }
}

void VARIANT(multiply_add)(int rows, int depth, int columns, matrix a, panels b, float *c, ptrdiff_t c_stride) {
    float gathered[MAX_DEPTH * TILE_ROWS];
    for (int i = 0, height; i < rows; i += height) {
        /* Fewer than four rows cannot hide the latency of a multiply-add, so the last two tiles share their rows. */
        int left = rows - i;
        height = left <= TILE_ROWS ? left : min(TILE_ROWS, (left + 1) / 2);
        matrix part = {a.values + i * a.row_stride, a.row_stride, a.column_stride};
        /* The distant columns of a transposed matrix would evict one another. */
        if (a.row_stride == 1 && height == TILE_ROWS && columns > 2 * PANEL_COLUMNS && depth <= MAX_DEPTH) {
            for (int p = 0; p < depth; p++) {
                __builtin_memcpy(gathered + p * TILE_ROWS, part.values + p * a.column_stride, sizeof(float[TILE_ROWS]));
            }
            part = (matrix){gathered, 1, TILE_ROWS};
        }
        row_of_tiles(height, depth, columns, &part, b, c + i * c_stride, c_stride);
    }
}
