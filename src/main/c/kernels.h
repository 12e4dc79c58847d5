/*
 * Kernels with the bits of the Java ones (docs/spec/kernels.md). They allocate nothing, keep no state and check no
 * bounds: their Java callers do that. Sizes and strides count values, not bytes.
 */
#ifndef AUTONET_KERNELS_H
#define AUTONET_KERNELS_H

#include <stddef.h>

/* As in NativeCalls.java and FrozenBlock.java. */
enum { PANEL_COLUMNS = 16, MAX_DEPTH = 576, MAX_BLOCKS = 12, BLOCK_ROWS = 32, PAIRS = BLOCK_ROWS / 2 };
typedef enum { BF16, F16, F32 } block_format;

typedef struct {
    const float *values;
    ptrdiff_t row_stride, column_stride;
} matrix;

/* A right operand, in panels of PANEL_COLUMNS columns. The last panel is readable in its whole width. */
typedef struct {
    const float *values;
    ptrdiff_t row_stride, panel_stride;
} panels;

/* product.c */
void pack(matrix source, int depth, int columns, float *target, ptrdiff_t panel_stride);
void multiply_add(int rows, int depth, int columns, matrix a, panels b, float *c, ptrdiff_t c_stride);

/* frozen.c. The words of a block are typed as floats, but only moved until they are widened. */
void widen_transposed(block_format format, const float *words, int depth, float *target, ptrdiff_t panel_stride);
void widen(block_format format, const float *words, int columns, float *target, ptrdiff_t panel_stride);
void multiply_blocks(int rows, int depth, int count, matrix a, block_format format, float *const *blocks, float *c,
                     ptrdiff_t c_stride);

/* functions.c */
void exponentials(float *values, int count);
float maximum(const float *values, int count);
void shift_and_scale(float *values, int count, float shift, float scale);
void softmax(float *values, int count, float scale);
void relu(float *values, int count);
void relu_gradient(const float *y, float *gradient, int count);
void gelu(const float *x, float *y, float *slope, int count);
void swiglu(const float *gate, const float *x, float *y, int count);
void swiglu_gradient(const float *gate, const float *x, float *gate_gradient, float *gradient, int count);

#endif
