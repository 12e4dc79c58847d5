/*
 * Kernels with the bits of the Java ones (docs/spec/kernels.md). They allocate nothing, keep no state and check no
 * bounds: their Java callers do that. Sizes and strides count values, not bytes.
 */
#ifndef AUTONET_KERNELS_H
#define AUTONET_KERNELS_H

#include <stddef.h>
#include <stdint.h>

/* For x86-64 each kernel is compiled twice, under two names, and bindings.c chooses between them. */
#define KERNEL(type, name, ...) type name(__VA_ARGS__), name##_avx512(__VA_ARGS__)

/* The quantized products are compiled twice more, with VNNI. */
#define INTEGER_KERNEL(type, name, ...) KERNEL(type, name, __VA_ARGS__), name##_vnni(__VA_ARGS__), name##_avx512_vnni(__VA_ARGS__)

#if defined(AVX512) && defined(VNNI)
#define VARIANT(name) name##_avx512_vnni
#elif defined(VNNI)
#define VARIANT(name) name##_vnni
#elif defined(AVX512)
#define VARIANT(name) name##_avx512
#else
#define VARIANT(name) name
#endif

/* As in NativeCalls.java and FrozenBlock.java. */
enum { PANEL_COLUMNS = 16, MAX_DEPTH = 576, MAX_BLOCKS = 12, BLOCK_ROWS = 32, PAIRS = BLOCK_ROWS / 2 };
typedef enum { BF16, F16, F32 } block_format;

/* As in RoundedInputs.java. */
enum { MAX_INPUT_ROWS = 32 };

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
KERNEL(void, pack, matrix source, int depth, int columns, float *target, ptrdiff_t panel_stride);
KERNEL(void, multiply_add, int rows, int depth, int columns, matrix a, panels b, float *c, ptrdiff_t c_stride);

/* frozen.c. The words of a block are typed as floats, but only moved until they are widened. */
KERNEL(void, widen_transposed, block_format format, const float *words, int depth, float *target, ptrdiff_t panel_stride);
KERNEL(void, widen, block_format format, const float *words, int columns, float *target, ptrdiff_t panel_stride);
KERNEL(void, multiply_blocks, int rows, int depth, int count, matrix a, block_format format, float *const *blocks, float *c,
       ptrdiff_t c_stride);

/* int8.c */
INTEGER_KERNEL(void, round_for_int8, int rows, int depth, matrix a, int32_t *words, float *scales);
INTEGER_KERNEL(void, multiply_int8, int rows, int groups, int columns, const int32_t *words, const float *scales,
               const int8_t *weights, float *c, ptrdiff_t c_stride);

/* int4.c */
INTEGER_KERNEL(void, round_for_int4, int rows, int depth, matrix a, int32_t *words, float *scales);
INTEGER_KERNEL(void, multiply_int4, int rows, int groups, int columns, const int32_t *words, const float *scales,
               const int8_t *weights, float *c, ptrdiff_t c_stride);

/* functions.c */
KERNEL(void, exponentials, float *values, int count);
KERNEL(float, maximum, const float *values, int count);
KERNEL(void, shift_and_scale, float *values, int count, float shift, float scale);
KERNEL(void, softmax, float *values, int count, float scale);
KERNEL(void, relu, float *values, int count);
KERNEL(void, relu_gradient, const float *y, float *gradient, int count);
KERNEL(void, gelu, const float *x, float *y, float *slope, int count);
KERNEL(void, swiglu, const float *gate, const float *x, float *y, int count);
KERNEL(void, swiglu_gradient, const float *gate, const float *x, float *gate_gradient, float *gradient, int count);

#endif
