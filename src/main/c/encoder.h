/*
 * The operators of a text encoder, on blocks of tokens. A block has one line of BLOCK_TOKENS values for each feature, so
 * that each lane of a vector computes one token: every sum keeps its order, and weights need no packing. An operator
 * computes whole vectors, and so also up to 15 tokens after the first `count`.
 */
#ifndef AUTONET_ENCODER_H
#define AUTONET_ENCODER_H

#include "kernels.h"

/* As in EncoderCalls.java and RoundedLinear.java. A rounded group has its levels, four in a word, and then two floats. */
enum { BLOCK_TOKENS = 64, LEVELS = 128, LEVEL_WORDS = LEVELS / 4, GROUP_WORDS = LEVEL_WORDS + 2 };

/* Where a linear layer writes: a line for each of its rows, after GELU if that is asked for. */
typedef struct {
    float *values;
    ptrdiff_t stride;
    int gelu;
} target;

/* One head of one sequence. */
typedef struct {
    int size, length;
    /* From the sequence's first token, with a line for each feature of the head. */
    const float *keys, *values;
    ptrdiff_t stride;
    float scale;
    /* Null, or the bias for each distance from -reach to reach, divided by the scale. */
    const float *bias;
    int reach;
} attention_head;

/* encoder.c */
KERNEL(void, load_block, int count, int width, const float *rows, float *block);
KERNEL(void, store_block, int count, int width, const float *block, float *rows);
KERNEL(void, normalize_block, int count, int width, const float *branch, const float *gain, const float *bias, float epsilon,
       float *x);
KERNEL(void, project_block, int count, int rows, int depth, const float *weights, const float *bias, const float *x, target y);
KERNEL(void, attend_block, int from, int to, int position, attention_head head, float *queries, float *scratch);

/* int8_encoder.c */
INTEGER_KERNEL(void, round_block, int count, int depth, const float *x, float *rounded);
INTEGER_KERNEL(void, project_rounded, int count, int rows, int groups, const float *weights, const float *bias,
               const float *rounded, target y);

#endif
