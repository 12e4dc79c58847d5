/* Activations and softmax (KERNEL-02, KERNEL-03). ScalarKernels.java explains the formulas and constants. */
#include "functions.h"
#include "kernels.h"
#include "simd.h"

INLINE vec sigmoid(vec x) { return 1 / (1 + exponential(-greater(splat(EXP_MIN), x))); }

void VARIANT(exponentials)(float *values, int count) {
    for (int i = 0; i < count; i += LANES) {
        store_up_to(values + i, exponential(load_up_to(values + i, count - i)), count - i);
    }
}

/* The maximum, except that it ignores NaNs and may give either zero. */
INLINE float largest_number(const float *values, int count) {
    float result = -__builtin_inff();
    if (count < LANES) {
        for (int i = 0; i < count; i++) result = values[i] > result ? values[i] : result;
        return result;
    }
    vec largest = greater(load(values + count - LANES), splat(result));
    for (int i = 0; i < count - LANES; i += LANES) largest = greater(load(values + i), largest);
    UNROLLED for (int i = 0; i < LANES; i++) result = largest[i] > result ? largest[i] : result;
    return result;
}

/* As Java's Math.max: a NaN wins, and 0 is above -0. */
float VARIANT(maximum)(const float *values, int count) {
    float result = largest_number(values, count);
    for (int i = 0; result == 0 && i < count; i++) {
        if (values[i] == 0) result += values[i];
    }
    mask unordered = {0};
    for (int i = 0; i < count; i += LANES) {
        vec x = load_up_to(values + i, count - i);
        unordered |= x != x;
    }
    for (int i = 0; i < LANES; i++) {
        if (unordered[i]) return __builtin_nanf("");
    }
    return result;
}

void VARIANT(shift_and_scale)(float *values, int count, float shift, float scale) {
    for (int i = 0; i < count; i += LANES) {
        store_up_to(values + i, (load_up_to(values + i, count - i) - shift) * scale, count - i);
    }
}

/* As Reductions.sum: four interleaved partial sums, with the remainder in the first. */
INLINE float ordered_sum(const float *values, int count) {
    typedef float quad __attribute__((vector_size(16), aligned(4), may_alias));
    quad sums = {0};
    int i = 0;
    for (; i + 4 <= count; i += 4) sums += *(const quad *)(values + i);
    float first = sums[0];
    for (; i < count; i++) first += values[i];
    return (first + sums[1]) + (sums[2] + sums[3]);
}

/* A NaN reaches every result through the sum, and both zeros have one exponential, so largest_number is enough. */
void VARIANT(softmax)(float *values, int count, float scale) {
    float shift = largest_number(values, count);
    for (int i = 0; i < count; i += LANES) {
        store_up_to(values + i, exponential((load_up_to(values + i, count - i) - shift) * scale), count - i);
    }
    VARIANT(shift_and_scale)(values, count, 0, 1 / ordered_sum(values, count));
}

void VARIANT(relu)(float *values, int count) {
    for (int i = 0; i < count; i += LANES) {
        vec x = load_up_to(values + i, count - i);
        store_up_to(values + i, choose(x <= 0, splat(0), x), count - i);
    }
}

void VARIANT(relu_gradient)(const float *y, float *gradient, int count) {
    for (int i = 0; i < count; i += LANES) {
        vec output = load_up_to(y + i, count - i);
        store_up_to(gradient + i, load_up_to(gradient + i, count - i) * choose(output > 0, splat(1), output), count - i);
    }
}

/* Two short loops over a chunk are faster than one whose chain of dependent operations fills the scheduler. */
enum { CHUNK = 512 };

void VARIANT(gelu)(const float *x, float *y, float *slope, int count) {
    for (int start = 0; start < count; start += CHUNK) {
        int end = min(count, start + CHUNK);
        for (int i = start; i < end; i += LANES) {
            vec value = load_up_to(x + i, end - i);
            store_up_to(y + i, gaussian(value), end - i);
        }
        for (int i = start; i < end; i += LANES) {
            vec value = load_up_to(x + i, end - i);
            vec density = load_up_to(y + i, end - i) * DENSITY, probability = normal_probability(value, density);
            store_up_to(slope + i, fused(value, density, probability), end - i);
            store_up_to(y + i, value * probability, end - i);
        }
    }
}

void VARIANT(swiglu)(const float *gate, const float *x, float *y, int count) {
    for (int i = 0; i < count; i += LANES) {
        vec g = load_up_to(gate + i, count - i);
        store_up_to(y + i, sigmoid(g) * g * load_up_to(x + i, count - i), count - i);
    }
}

void VARIANT(swiglu_gradient)(const float *gate, const float *x, float *gate_gradient, float *gradient, int count) {
    for (int i = 0; i < count; i += LANES) {
        vec g = load_up_to(gate + i, count - i), s = sigmoid(g);
        vec scaled = load_up_to(gradient + i, count - i) * s;
        store_up_to(gate_gradient + i, (1 + g * (1 - s)) * scaled * load_up_to(x + i, count - i), count - i);
        store_up_to(gradient + i, scaled * g, count - i);
    }
}
