/*
 * C += A B, each element as one ascending chain of fused multiply-adds (KERNEL-01). A few rows of A stay in the L1
 * cache while the packed panels of B stream from the L2 cache.
 */
#include "kernels.h"
#include "simd.h"

enum { TILE_ROWS = 6, VECTORS = PANEL_COLUMNS / LANES };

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

void pack(matrix source, int depth, int columns, float *target, ptrdiff_t panel_stride) {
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

INLINE void sized_tile(int rows, int vectors, int depth, const matrix *a, const float *b, ptrdiff_t b_stride, float *c,
                       ptrdiff_t c_stride) {
    vec sums[TILE_ROWS][VECTORS];
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = load(c + i * c_stride + v * LANES);
    }
    const float *column = a->values;
#pragma GCC unroll 2
    for (int p = 0; p < depth; p++, column += a->column_stride, b += b_stride) {
        vec line[VECTORS];
        UNROLLED for (int v = 0; v < vectors; v++) line[v] = load(b + v * LANES);
        UNROLLED for (int i = 0; i < rows; i++) {
            vec factor = splat(column[i * a->row_stride]);
            UNROLLED for (int v = 0; v < vectors; v++) sums[i][v] = fused(factor, line[v], sums[i][v]);
        }
    }
    UNROLLED for (int i = 0; i < rows; i++) {
        UNROLLED for (int v = 0; v < vectors; v++) store(c + i * c_stride + v * LANES, sums[i][v]);
    }
}

/* Up to TILE_ROWS rows times a panel, or its first half. */
static __attribute__((noinline)) void tile(int rows, int half, int depth, const matrix *a, const float *b,
                                           ptrdiff_t b_stride, float *c, ptrdiff_t c_stride) {
#define CASE(ROWS)                                                                   \
    case ROWS:                                                                       \
        if (half) sized_tile(ROWS, VECTORS / 2, depth, a, b, b_stride, c, c_stride); \
        else sized_tile(ROWS, VECTORS, depth, a, b, b_stride, c, c_stride);          \
        break;
    switch (rows) { CASE(1) CASE(2) CASE(3) CASE(4) CASE(5) CASE(6) }
#undef CASE
}

static void copy_rows(int rows, int columns, const float *from, ptrdiff_t from_stride, float *to, ptrdiff_t to_stride) {
    for (int i = 0; i < rows; i++, from += from_stride, to += to_stride) {
        for (int j = 0; j < columns; j += LANES) store_up_to(to + j, load_up_to(from + j, columns - j), columns - j);
    }
}

static void row_of_tiles(int rows, int depth, int columns, const matrix *a, panels b, float *c, ptrdiff_t c_stride) {
    for (int j = 0; j < columns; j += PANEL_COLUMNS, b.values += b.panel_stride) {
        int width = min(PANEL_COLUMNS, columns - j), half = width <= PANEL_COLUMNS / 2;
        /* A chain starts from C, so a tile can do nothing until its part of C has arrived. */
        UNROLLED for (int i = 0; i < TILE_ROWS; i++) {
            ptrdiff_t below = (rows + i) * c_stride * (ptrdiff_t)sizeof(float);
            if (j == 0) prefetch(c, below);
            prefetch(c + j + width - 1, below);
        }
        if (width % (PANEL_COLUMNS / 2) == 0) {
            tile(rows, half, depth, a, b.values, b.row_stride, c + j, c_stride);
        } else {
            float edge[TILE_ROWS * PANEL_COLUMNS] = {0};
            copy_rows(rows, width, c + j, c_stride, edge, PANEL_COLUMNS);
            tile(rows, half, depth, a, b.values, b.row_stride, edge, PANEL_COLUMNS);
            copy_rows(rows, width, edge, PANEL_COLUMNS, c + j, c_stride);
        }
    }
}

void multiply_add(int rows, int depth, int columns, matrix a, panels b, float *c, ptrdiff_t c_stride) {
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
