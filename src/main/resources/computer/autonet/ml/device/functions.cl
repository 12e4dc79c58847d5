// The scalar functions of KERNEL-02, in OpenCL C 1.2 without binary64. Every program of programs.txt begins with this file.

// By default a compiler may turn a * b + c into a fused multiply-add.
#pragma OPENCL FP_CONTRACT OFF

// Every work-group of a program has LANES items.
#define KERNEL kernel __attribute__((reqd_work_group_size(LANES, 1, 1))) void
#define INLINE static inline __attribute__((always_inline))
#define OUTLINE static __attribute__((noinline))
#define LOCAL local __attribute__((aligned(16)))
#define LANE ((int) get_local_id(0))
#define GROUP(axis) ((int) get_group_id(axis))
#define FENCE barrier(CLK_LOCAL_MEM_FENCE | CLK_GLOBAL_MEM_FENCE)

// A loop of constant length. Unrolling keeps its arrays in registers, which a CPU does not need and takes long to compile.
#ifdef ROLLED
#define EACH(i, count) _Pragma("nounroll") for (int i = 0; i < (count); i++)
#else
#define EACH(i, count) _Pragma("unroll") for (int i = 0; i < (count); i++)
#endif
#define PART(vector, i) ((i) == 0 ? (vector).x : (i) == 1 ? (vector).y : (i) == 2 ? (vector).z : (vector).w)

// Adding this rounds a small float to an integer, which lands in the low bits of the sum.
#define ROUNDER 0x1.8p23f

// Writes a finite, non-zero |x| as significand * 2^(exponent - 150), with bit 23 of the significand set.
INLINE uint unpack(float x, int *exponent) {
    uint bits = as_uint(x) & 0x7fffffff;
    int shift = bits < 0x800000 ? clz(bits) - 8 : 0;
    bits <<= shift;
    *exponent = (int) (bits >> 23) - shift;
    return (bits & 0x7fffff) | 0x800000;
}

// Whether x is zero, infinite or NaN.
INLINE bool is_special(float x) {
    return (as_uint(x) & 0x7fffffff) - 1 >= 0x7f7fffff;
}

// Correctly rounded. OpenCL's own division is so only with a build option that a device need not offer.
INLINE float quotient(float a, float b) {
#ifdef EXACT_DIVIDE
    return a / b;
#else
    if (is_special(b)) return a * (isnan(b) ? b : copysign(isinf(b) ? 0.0f : INFINITY, b));
    if (is_special(a)) return a * copysign(1.0f, b);
    int ea, eb;
    uint ma = unpack(a, &ea), mb = unpack(b, &eb);
    int smaller = ma < mb, exponent = ea - eb + 127 - smaller;
    ulong wide = (ulong) ma << (25 + smaller);
    uint q = (uint) (wide / mb);
    q |= (ulong) q * mb != wide;
    int drop = min(28, 2 + max(0, 1 - exponent));
    q = (q + (1u << (drop - 1)) - 1 + ((q >> drop) & 1)) >> drop;
    uint bits = exponent > 254 ? 0x7f800000 : ((uint) max(0, exponent - 1) << 23) + q;
    return as_float(bits | ((as_uint(a) ^ as_uint(b)) & 0x80000000));
#endif
}

// Java's (float) (1 / Math.sqrt(x)). Integers correct an estimate: (2y +- 1)^2 m is close to 2^73,
// so its low 64 bits, read as signed, say on which side it lies.
INLINE float inverse_root(float x) {
    if (is_special(x) || as_int(x) < 0) return x == 0 ? copysign(INFINITY, x) : x > 0 ? 0.0f : NAN;
    int exponent;
    uint m = unpack(x, &exponent);
    exponent -= 127;
    m <<= exponent & 1;
    ulong y = (uint) (rsqrt(m * 0x1p-23f) * 0x1p24f);
    while ((long) ((2 * y + 1) * (2 * y + 1) * m) < 0) y++;
    while ((long) ((2 * y - 1) * (2 * y - 1) * m) > 0) y--;
    return (uint) y * as_float((103 - (exponent >> 1)) << 23);
}

// Not fmax, which drops a NaN.
INLINE float at_least(float x, float least) {
    return x < least ? least : x;
}

// The constants are those of ScalarKernels.exp.
INLINE float exponential(float value) {
    float x = at_least(value, -50.0f);
    float rounded = fma(x, 0x1.715476p+0f, ROUNDER);
    float n = rounded - ROUNDER;
    float r = fma(n, 0x1.bd0106p-13f, fma(n, -0x1.63p-1f, x));
    float sum = fma(r, 0x1.6c16c2p-10f, 0x1.111112p-7f);
    sum = fma(fma(fma(sum, r, 0x1.555556p-5f), r, 0x1.555556p-3f), r, 0.5f);
    return fma(fma(sum, r, 1.0f), r, 1.0f) * as_float((as_uint(rounded) + 127) << 23);
}

INLINE float sigmoid(float x) {
    return quotient(1, 1 + exponential(-at_least(x, -50.0f)));
}

// The constants are those of ScalarKernels.gelu.
INLINE float gelu_of(float v, float *slope) {
    float density = exponential(v * v * -0.5f) * 0x1.988454p-2f;
    float t = quotient(1, fma(fabs(v), 0x1.da6712p-3f, 1.0f));
    float sum = fma(fma(t, 0x1.548cdep+0f, -0x1.d23dd4p+0f), t, 0x1.c80efp+0f);
    float tail = fma(fma(sum, t, -0x1.6d1f0ep-2f), t, 0x1.470bf4p-2f) * t * density;
    float probability = v < 0 ? tail : 1 - tail;
    *slope = fma(v, density, probability);
    return v * probability;
}

// The constants are those of TanhGeluOp.
INLINE float tanh_gelu_of(float v, float *slope) {
    const float linear = 0x1.988454p+0f, cubic = 0x1.2444f2p-4f;
    float gate = sigmoid(v * (linear + cubic * v * v));
    *slope = gate * (1 + v * (1 - gate) * (linear + 3 * cubic * v * v));
    return gate * v;
}

INLINE float4 fma4(float a, float4 b, float4 c) {
    return (float4) (fma(a, b.x, c.x), fma(a, b.y, c.y), fma(a, b.z, c.z), fma(a, b.w, c.w));
}

// KERNEL-03: continues the interleaved sum number `part` of four by `count` terms. A remainder goes to the first sum.
INLINE float add_interleaved(float sum, int part, local const float *terms, int stride, int count) {
#pragma unroll 16
    for (int j = part; j < (count & ~3); j += 4) sum += terms[j * stride];
    for (int j = count & ~3; part == 0 && j < count; j++) sum += terms[j * stride];
    return sum;
}

// The codes of FrozenRows.format.
#define BF16 0
#define F16 1
#define F32 2

// Widens the low 16 bits. No stored F16 value is infinite or NaN.
INLINE float widen(int format, uint bits) {
    if (format == BF16) return as_float(bits << 16);
    return as_float((bits & 0x8000) << 16 | (bits & 0x7fff) << 13) * 0x1p112f;
}

INLINE float load_one(global const float *values, int format, size_t at) {
    return format == F32 ? values[at] : widen(format, ((global const ushort *) values)[at]);
}

// The bits of four values from a multiple of four on. They are widened later, so that other work can overlap the load.
INLINE uint4 fetch_quad(global const float *values, int format, size_t at) {
    if (format == F32) return *(global const uint4 *) (values + at);
    uint2 pairs = *(global const uint2 *) ((global const ushort *) values + at);
    return (uint4) (pairs.x, pairs.y, 0, 0);
}

INLINE float4 widen_quad(int format, uint4 bits) {
    if (format == F32) return as_float4(bits);
    return (float4) (widen(format, bits.x), widen(format, bits.x >> 16), widen(format, bits.y), widen(format, bits.y >> 16));
}

// Four consecutive values, of which `count` exist.
INLINE float4 load_row(global const float *values, int format, size_t at, int count, float padding) {
    if (count >= 4 && at % 4 == 0) return widen_quad(format, fetch_quad(values, format, at));
    float4 row = padding;
    if (count > 0) row.x = load_one(values, format, at);
    if (count > 1) row.y = load_one(values, format, at + 1);
    if (count > 2) row.z = load_one(values, format, at + 2);
    if (count > 3) row.w = load_one(values, format, at + 3);
    return row;
}
