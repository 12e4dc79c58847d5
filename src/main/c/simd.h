/* The vector type and its operations, for AVX-512, AVX2 and NEON. Each lane rounds exactly as Java's float does. */
#ifndef AUTONET_SIMD_H
#define AUTONET_SIMD_H

#include <stddef.h>
#include <stdint.h>

#ifdef __FAST_MATH__
#error "fast math changes the results"
#endif

#ifdef AVX512
#include <immintrin.h>
enum { LANES = 16 };
#elif defined(__AVX2__) && defined(__FMA__)
#include <immintrin.h>
enum { LANES = 8 };
#elif defined(__aarch64__)
#include <arm_neon.h>
enum { LANES = 4 };
#else
#error "the kernels need AVX2 with FMA, or NEON"
#endif

/* Inlining with constant sizes, and unrolling, keep an array of vectors in registers. */
#define INLINE static inline __attribute__((always_inline))
#ifdef __clang__
#define UNROLLED _Pragma("clang loop unroll(full)")
#else
#define UNROLLED _Pragma("GCC unroll 16")
#endif

typedef float vec __attribute__((vector_size(4 * LANES)));
typedef uint32_t bits __attribute__((vector_size(4 * LANES)));
typedef int32_t mask __attribute__((vector_size(4 * LANES)));
typedef float unaligned_vec __attribute__((vector_size(4 * LANES), aligned(4), may_alias));

/* Adding this rounds a small value to an integer, which is then in the low bits. */
#define ROUNDER 0x1.8p23f

INLINE int min(int a, int b) { return a < b ? a : b; }
INLINE vec load(const void *from) { return *(const unaligned_vec *)from; }
INLINE void store(float *to, vec value) { *(unaligned_vec *)to = value; }

/* The address may lie outside every array: a prefetch never faults. */
INLINE void prefetch(const void *base, ptrdiff_t bytes) {
    __builtin_prefetch((const void *)((uintptr_t)base + (uintptr_t)bytes));
}

#ifdef AVX512
INLINE vec splat(float value) { return _mm512_set1_ps(value); }
INLINE vec fused(vec a, vec b, vec c) { return _mm512_fmadd_ps(a, b, c); }
INLINE vec choose(mask condition, vec yes, vec no) { return (vec)((condition & (mask)yes) | (~condition & (mask)no)); }
INLINE vec greater(vec a, vec b) { return _mm512_max_ps(a, b); }
INLINE vec load_bf16(const void *from) { return (vec)((bits)_mm512_cvtepu16_epi32(_mm256_loadu_si256(from)) << 16); }

INLINE void load_transposed(const float *from, ptrdiff_t stride, vec columns[LANES]) {
    UNROLLED for (int j = 0; j < LANES; j += 4) {
        vec rows[4];
        UNROLLED for (int i = 0; i < 4; i++) {
            rows[i] = _mm512_broadcast_f32x4(_mm_loadu_ps(from + i * stride + j));
            rows[i] = _mm512_insertf32x4(rows[i], _mm_loadu_ps(from + (i + 4) * stride + j), 1);
            rows[i] = _mm512_insertf32x4(rows[i], _mm_loadu_ps(from + (i + 8) * stride + j), 2);
            rows[i] = _mm512_insertf32x4(rows[i], _mm_loadu_ps(from + (i + 12) * stride + j), 3);
        }
        vec a = _mm512_unpacklo_ps(rows[0], rows[1]), b = _mm512_unpacklo_ps(rows[2], rows[3]);
        vec c = _mm512_unpackhi_ps(rows[0], rows[1]), d = _mm512_unpackhi_ps(rows[2], rows[3]);
        columns[j] = _mm512_shuffle_ps(a, b, 0x44);
        columns[j + 1] = _mm512_shuffle_ps(a, b, 0xEE);
        columns[j + 2] = _mm512_shuffle_ps(c, d, 0x44);
        columns[j + 3] = _mm512_shuffle_ps(c, d, 0xEE);
    }
}
#elif defined(__AVX2__)
INLINE vec splat(float value) { return _mm256_set1_ps(value); }
INLINE vec fused(vec a, vec b, vec c) { return _mm256_fmadd_ps(a, b, c); }
INLINE vec choose(mask condition, vec yes, vec no) { return _mm256_blendv_ps(no, yes, (vec)condition); }

/* a > b ? a : b, so a NaN on either side gives b. */
INLINE vec greater(vec a, vec b) { return _mm256_max_ps(a, b); }

INLINE vec load_bf16(const void *from) { return (vec)((bits)_mm256_cvtepu16_epi32(_mm_loadu_si128(from)) << 16); }

/* Reads a square of LANES rows, `stride` values apart, as its columns. */
INLINE void load_transposed(const float *from, ptrdiff_t stride, vec columns[LANES]) {
    UNROLLED for (int j = 0; j < LANES; j += 4) {
        vec rows[4];
        UNROLLED for (int i = 0; i < 4; i++) {
            vec low = _mm256_castps128_ps256(_mm_loadu_ps(from + i * stride + j));
            rows[i] = _mm256_insertf128_ps(low, _mm_loadu_ps(from + (i + 4) * stride + j), 1);
        }
        vec a = _mm256_unpacklo_ps(rows[0], rows[1]), b = _mm256_unpacklo_ps(rows[2], rows[3]);
        vec c = _mm256_unpackhi_ps(rows[0], rows[1]), d = _mm256_unpackhi_ps(rows[2], rows[3]);
        columns[j] = _mm256_shuffle_ps(a, b, 0x44);
        columns[j + 1] = _mm256_shuffle_ps(a, b, 0xEE);
        columns[j + 2] = _mm256_shuffle_ps(c, d, 0x44);
        columns[j + 3] = _mm256_shuffle_ps(c, d, 0xEE);
    }
}
#else
INLINE vec splat(float value) { return (vec)vdupq_n_f32(value); }
INLINE vec fused(vec a, vec b, vec c) { return (vec)vfmaq_f32((float32x4_t)c, (float32x4_t)a, (float32x4_t)b); }
INLINE vec choose(mask condition, vec yes, vec no) { return (vec)((condition & (mask)yes) | (~condition & (mask)no)); }
INLINE vec greater(vec a, vec b) { return choose(a > b, a, b); }
INLINE vec load_bf16(const void *from) { return (vec)vshll_n_u16(vreinterpret_u16_u8(vld1_u8(from)), 16); }

INLINE void load_transposed(const float *from, ptrdiff_t stride, vec columns[LANES]) {
    float32x4x2_t even = vzipq_f32(vld1q_f32(from), vld1q_f32(from + 2 * stride));
    float32x4x2_t odd = vzipq_f32(vld1q_f32(from + stride), vld1q_f32(from + 3 * stride));
    UNROLLED for (int j = 0; j < 2; j++) {
        columns[2 * j] = (vec)vzip1q_f32(even.val[j], odd.val[j]);
        columns[2 * j + 1] = (vec)vzip2q_f32(even.val[j], odd.val[j]);
    }
}
#endif

/* Reads at most `count` values, which must be positive; the other lanes are zero. */
INLINE vec load_up_to(const float *from, int count) {
    if (__builtin_expect(count >= LANES, 1)) return load(from);
#ifdef AVX512
    return _mm512_maskz_loadu_ps((__mmask16)((1 << count) - 1), from);
#else
    vec value = splat(0);
    UNROLLED for (int i = 0; i < LANES - 1; i++) {
        if (i < count) value[i] = from[i];
    }
    return value;
#endif
}

INLINE void store_up_to(float *to, vec value, int count) {
    if (__builtin_expect(count >= LANES, 1)) {
        store(to, value);
        return;
    }
#ifdef AVX512
    _mm512_mask_storeu_ps(to, (__mmask16)((1 << count) - 1), value);
#else
    UNROLLED for (int i = 0; i < LANES - 1; i++) {
        if (i < count) to[i] = value[i];
    }
#endif
}

INLINE void copy_rows(int rows, int columns, const float *from, ptrdiff_t from_stride, float *to, ptrdiff_t to_stride) {
    for (int i = 0; i < rows; i++, from += from_stride, to += to_stride) {
        for (int j = 0; j < columns; j += LANES) store_up_to(to + j, load_up_to(from + j, columns - j), columns - j);
    }
}

#endif
