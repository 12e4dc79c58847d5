// The scalar functions of KERNEL-02, in OpenCL C 1.2 without binary64. KernelProgram puts this file before the others.

// By default a compiler may turn a * b + c into a fused multiply-add.
#pragma OPENCL FP_CONTRACT OFF

// Every work-group has this many items.
#define LANES 64
#define KERNEL kernel __attribute__((reqd_work_group_size(LANES, 1, 1))) void
#define INLINE static inline __attribute__((always_inline))
#define LANE ((int) get_local_id(0))
#define GROUP(axis) ((int) get_group_id(axis))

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
    float rounded = fma(x, 0x1.715476p+0f, 0x1.8p23f);
    float n = rounded - 0x1.8p23f;
    float r = fma(n, 0x1.bd0106p-13f, fma(n, -0x1.63p-1f, x));
    float sum = fma(r, 0x1.6c16c2p-10f, 0x1.111112p-7f);
    sum = fma(fma(fma(sum, r, 0x1.555556p-5f), r, 0x1.555556p-3f), r, 0.5f);
    return fma(fma(sum, r, 1.0f), r, 1.0f) * as_float((as_uint(rounded) + 127) << 23);
}

INLINE float sigmoid(float x) {
    return quotient(1, 1 + exponential(-at_least(x, -50.0f)));
}
