/*
 * The integer operations of the quantized products. Their sums are exact, so every instruction set gives the same bits.
 *
 *   load_byte_pairs     widens signed bytes to 16 bits, two for each lane
 *   add_pair_products   adds the two products of the signed halves of a and b to each lane of c
 *   add_quad_products   adds the four products of the bytes of a (0 to 127) and b (-127 to 127) to each lane of c;
 *                       on x86, a may reach 255 if the sum of each pair of products fits 16 bits
 *   look_up             replaces each byte, which must be below 16, by that entry of a table
 */
#ifndef AUTONET_INTEGERS_H
#define AUTONET_INTEGERS_H

#include "kernels.h"
#include "simd.h"

/* As in QuantizedMatrix.java. */
enum { LINE = 2 * BLOCK_ROWS };

#ifdef AVX512
INLINE mask load_byte_pairs(const void *from) { return (mask)_mm512_cvtepi8_epi16(_mm256_loadu_si256(from)); }

INLINE mask look_up(const void *table, bits indices) {
    return (mask)_mm512_shuffle_epi8(_mm512_broadcast_i32x4(_mm_loadu_si128(table)), (__m512i)indices);
}

#ifdef __AVX512VNNI__
INLINE mask add_pair_products(mask a, mask b, mask c) { return (mask)_mm512_dpwssd_epi32((__m512i)c, (__m512i)a, (__m512i)b); }
INLINE mask add_quad_products(mask a, mask b, mask c) { return (mask)_mm512_dpbusd_epi32((__m512i)c, (__m512i)a, (__m512i)b); }
#else
INLINE mask add_pair_products(mask a, mask b, mask c) { return c + (mask)_mm512_madd_epi16((__m512i)a, (__m512i)b); }

INLINE mask add_quad_products(mask a, mask b, mask c) {
    return add_pair_products((mask)_mm512_maddubs_epi16((__m512i)a, (__m512i)b), (mask){0} + 0x10001, c);
}
#endif
#elif defined(__AVX2__)
INLINE mask load_byte_pairs(const void *from) { return (mask)_mm256_cvtepi8_epi16(_mm_loadu_si128(from)); }

INLINE mask look_up(const void *table, bits indices) {
    return (mask)_mm256_shuffle_epi8(_mm256_broadcastsi128_si256(_mm_loadu_si128(table)), (__m256i)indices);
}

#ifdef __AVXVNNI__
INLINE mask add_pair_products(mask a, mask b, mask c) { return (mask)_mm256_dpwssd_avx_epi32((__m256i)c, (__m256i)a, (__m256i)b); }
INLINE mask add_quad_products(mask a, mask b, mask c) { return (mask)_mm256_dpbusd_avx_epi32((__m256i)c, (__m256i)a, (__m256i)b); }
#else
INLINE mask add_pair_products(mask a, mask b, mask c) { return c + (mask)_mm256_madd_epi16((__m256i)a, (__m256i)b); }

INLINE mask add_quad_products(mask a, mask b, mask c) {
    return add_pair_products((mask)_mm256_maddubs_epi16((__m256i)a, (__m256i)b), (mask){0} + 0x10001, c);
}
#endif
#else
INLINE mask load_byte_pairs(const void *from) { return (mask)vmovl_s8(vld1_s8(from)); }
INLINE mask look_up(const void *table, bits indices) { return (mask)vqtbl1q_u8(vld1q_u8(table), (uint8x16_t)indices); }

INLINE mask add_pair_products(mask a, mask b, mask c) {
    int16x8_t x = (int16x8_t)a, y = (int16x8_t)b;
    return c + (mask)vpaddq_s32(vmull_s16(vget_low_s16(x), vget_low_s16(y)), vmull_high_s16(x, y));
}

INLINE mask add_quad_products(mask a, mask b, mask c) {
    int8x16_t x = (int8x16_t)a, y = (int8x16_t)b;
    return (mask)vpadalq_s16((int32x4_t)c, vpaddq_s16(vmull_s8(vget_low_s8(x), vget_low_s8(y)), vmull_high_s8(x, y)));
}
#endif

#endif
