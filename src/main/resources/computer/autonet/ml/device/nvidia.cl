// All instructions that are particular to NVIDIA, and their emulation for other devices, which lets a CPU test the kernels' indices.
//
// `mma` multiplies 16 rows of weights by 8 tokens, with operands spread over a warp of 32 items. Item 4 g + t gives, in a.x to a.w, word
// t of rows g and g + 8 and then their word t + 4, and in b.x and b.y the words t and t + 4 of token g. It gets the sums of row g and
// then of row g + 8, each for the tokens 2 t and 2 t + 1. A sum is an integer below 2^24, so its order does not matter.

#define WARP (LANE / 32)
#define ITEM (LANE % 32)

#ifdef INT8
typedef float Dot;
#define NO_DOT 0.0f
#define DOT_VALUE(dot) (dot)
#else
// An integer that starts from the bits of ROUNDER stays the float ROUNDER + n while |n| < 2^22, which saves a slow conversion.
typedef uint Dot;
#define NO_DOT as_uint(ROUNDER)
#define DOT_VALUE(dot) (as_float(dot) - ROUNDER)
#endif

#ifdef PTX

#define EXCHANGE local uint *exchange = 0

#if defined INT4
#define MMA "m16n8k32.row.col.s32.s8.s8.s32"
#define DOT "+r"
#elif defined INT8
#define MMA "m16n8k16.row.col.f32.f16.f16.f32"
#define DOT "+f"
#else
#define MMA "m16n8k32.row.col.s32.s8.u8.s32"
#define DOT "+r"
#endif

INLINE void mma(Dot *dots, uint4 a, uint2 b, local uint *exchange) {
    __asm__("mma.sync.aligned." MMA " {%0,%1,%2,%3}, {%4,%5,%6,%7}, {%8,%9}, {%0,%1,%2,%3};"
            : DOT(dots[0]), DOT(dots[1]), DOT(dots[2]), DOT(dots[3])
            : "r"(a.x), "r"(a.y), "r"(a.z), "r"(a.w), "r"(b.x), "r"(b.y));
}

INLINE uint permute(uint low, uint high, uint selectors) {
    uint bytes;
    __asm__("prmt.b32 %0, %1, %2, %3;" : "=r"(bytes) : "r"(low), "r"(high), "r"(selectors));
    return bytes;
}

INLINE uint subtract_halves(uint a, uint b) {
    uint difference;
    __asm__("sub.rn.f16x2 %0, %1, %2;" : "=r"(difference) : "r"(a), "r"(b));
    return difference;
}

INLINE void prefetch_line(global const uchar *line) {
    __asm__ volatile("prefetch.global.L2 [%0];" : : "l"(line));
}

#else

#define EXCHANGE local uint exchange[6 * LANES]

// The dot product of a word of weights and a word of inputs.
INLINE int word_dot(uint a, uint b) {
#if defined INT8
    return (int) (widen(F16, a) * widen(F16, b) + widen(F16, a >> 16) * widen(F16, b >> 16));
#else
#ifdef INT4
    int4 products = convert_int4(as_char4(a)) * convert_int4(as_char4(b));
#else
    int4 products = convert_int4(as_char4(a)) * convert_int4(as_uchar4(b));
#endif
    return products.x + products.y + products.z + products.w;
#endif
}

// All items of the work-group must call it.
INLINE void mma(Dot *dots, uint4 a, uint2 b, local uint *exchange) {
    vstore4(a, 0, exchange + 6 * LANE);
    vstore2(b, 0, exchange + 6 * LANE + 4);
    barrier(CLK_LOCAL_MEM_FENCE);
    EACH(i, 4) {
        local const uint *row = exchange + 6 * (LANE / 4 * 4) + i / 2, *token = exchange + 6 * (32 * WARP + 4 * (ITEM % 4 * 2 + i % 2)) + 4;
        EACH(t, 4) dots[i] += word_dot(row[6 * t], token[6 * t]) + word_dot(row[6 * t + 2], token[6 * t + 1]);
    }
    barrier(CLK_LOCAL_MEM_FENCE);
}

// Each of the four low nibbles selects one of the eight bytes. No caller sets a nibble's top bit, which has another meaning.
INLINE uint permute(uint low, uint high, uint selectors) {
    uint bytes = 0;
    EACH(i, 4) bytes |= (uint) (upsample(high, low) >> (selectors >> 4 * i & 7) * 8 & 0xff) << 8 * i;
    return bytes;
}

INLINE uint subtract_halves(uint a, uint b) {
    uint difference = 0;
    EACH(i, 2) {
        uint bits = as_uint((widen(F16, a >> 16 * i) - widen(F16, b >> 16 * i)) * 0x1p-112f);
        difference |= ((bits >> 16 & 0x8000) | (bits >> 13 & 0x7fff)) << 16 * i;
    }
    return difference;
}

INLINE void prefetch_line(global const uchar *line) {}

#endif
