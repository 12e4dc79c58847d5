/* How the products of encoder.h are cut into tiles, whose sums stay in registers. */
#ifndef AUTONET_ENCODER_TILES_H
#define AUTONET_ENCODER_TILES_H

#include "encoder.h"
#include "functions.h"

enum { TILE_ROWS = 6, TILE_VECTORS = LANES == 8 ? 2 : 4, TILE_TOKENS = TILE_VECTORS * LANES };

INLINE int vectors_for(int tokens) { return min(TILE_VECTORS, (tokens + LANES - 1) / LANES); }

/* The height of the next tile: 6, 4 or 1. */
INLINE int height_for(int rows) { return rows >= 10 || rows == 6 || rows == 7 ? TILE_ROWS : rows >= 4 ? 4 : 1; }

/* Calls tile(height, vectors, work) with both sizes as constants. */
#define SIZED_TILE(tile, height, vectors, work)                           \
    (height == TILE_ROWS ? TILE_OF_HEIGHT(tile, TILE_ROWS, vectors, work) \
     : height == 4       ? TILE_OF_HEIGHT(tile, 4, vectors, work)         \
                         : TILE_OF_HEIGHT(tile, 1, vectors, work))

#define TILE_OF_HEIGHT(tile, height, vectors, work)             \
    (vectors == TILE_VECTORS ? tile(height, TILE_VECTORS, work) \
     : vectors == 1          ? tile(height, 1, work)            \
     : vectors == 2          ? tile(height, 2, work)            \
                             : tile(height, TILE_VECTORS - 1, work))

/* GELU for the lines of a tile, while they are in the L1 cache. Two short loops are faster than one long one. */
INLINE void activate(int count, int rows, float *lines, ptrdiff_t stride) {
    vec densities[TILE_ROWS][BLOCK_TOKENS / LANES];
    for (int i = 0; i < rows; i++) {
        for (int t = 0; t < count; t += LANES) densities[i][t / LANES] = gaussian(load(lines + i * stride + t)) * DENSITY;
    }
    for (int i = 0; i < rows; i++) {
        for (int t = 0; t < count; t += LANES) {
            vec value = load(lines + i * stride + t);
            store(lines + i * stride + t, value * normal_probability(value, densities[i][t / LANES]));
        }
    }
}

#endif
