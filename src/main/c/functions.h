/* The functions of KERNEL-02, for one vector. ScalarKernels.java explains the formulas and constants. */
#ifndef AUTONET_FUNCTIONS_H
#define AUTONET_FUNCTIONS_H

#include "simd.h"

static const float DENSITY = (float)0.3989422804014327;
static const float EXP_MIN = -50;

INLINE vec exponential(vec value) {
    vec x = greater(splat(EXP_MIN), value);
    vec rounded = fused(x, splat((float)1.4426950408889634), splat(ROUNDER));
    vec n = rounded - ROUNDER;
    vec r = fused(n, splat(-(float)(0.6931471805599453 - 355.0 / 512)), fused(n, splat(-355.f / 512), x));
    vec sum = fused(r, splat(1.f / 720), splat(1.f / 120));
    sum = fused(sum, r, splat(1.f / 24));
    sum = fused(sum, r, splat(1.f / 6));
    sum = fused(sum, r, splat(0.5f));
    sum = fused(sum, r, splat(1));
    sum = fused(sum, r, splat(1));
    return sum * (vec)(((bits)rounded + 127) << 23);
}

/* The standard normal density is this times DENSITY. */
INLINE vec gaussian(vec value) { return exponential(value * value * -0.5f); }

/* The standard normal distribution function, given the density there. */
INLINE vec normal_probability(vec value, vec density) {
    vec t = 1 / fused((vec)((bits)value & 0x7FFFFFFFu), splat((float)0.2316419), splat(1));
    vec tail = fused(t, splat((float)1.330274429), splat((float)-1.821255978));
    tail = fused(tail, t, splat((float)1.781477937));
    tail = fused(tail, t, splat((float)-0.356563782));
    tail = fused(tail, t, splat((float)0.319381530)) * t * density;
    return choose(value < 0, tail, 1 - tail);
}

#endif
