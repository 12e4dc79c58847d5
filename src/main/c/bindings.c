/*
 * The native methods of NativeCalls.java. They work on Java's arrays in place, and garbage collection waits meanwhile.
 * The library is loaded only into a JVM that pins an array without copying it, so pinning cannot fail.
 */
#include <jni.h>
#include <stdint.h>

#include "kernels.h"

#define METHOD(type, name, ...)                                                \
    JNIEXPORT type JNICALL Java_computer_autonet_ml_tensor_kernel_NativeCalls_##name( \
        JNIEnv *env, __attribute__((unused)) jclass owner, __VA_ARGS__)

#ifdef __x86_64__
#include <cpuid.h>

/* Set once, before any kernel runs. */
static int avx512, vnni;
#define CHOSEN(name) (avx512 ? name##_avx512 : name)
#define CHOSEN_INTEGER(name) (!vnni ? CHOSEN(name) : avx512 ? name##_avx512_vnni : name##_vnni)

/* The JVM has checked the foundation of AVX-512 and the system's support, but not these extensions. */
METHOD(jint, chooseVectorBits, jboolean allow_avx512) {
    (void)env;
    unsigned a, b, c, d, needed = bit_AVX512BW | bit_AVX512DQ | bit_AVX512VL;
    avx512 = allow_avx512 && __get_cpuid_count(7, 0, &a, &b, &c, &d) && (b & needed) == needed;
    return avx512 ? 512 : 256;
}

METHOD(jboolean, chooseVnni, jboolean allow) {
    (void)env;
    unsigned a, b, c, d;
    /* AVX512_VNNI is bit 11 of ECX in leaf 7.0, and AVX-VNNI is bit 4 of EAX in leaf 7.1. */
    int known = __get_cpuid_count(7, 0, &a, &b, &c, &d);
    if (avx512) vnni = allow && known && (c >> 11 & 1);
    else vnni = allow && known && a >= 1 && __get_cpuid_count(7, 1, &a, &b, &c, &d) && (a >> 4 & 1);
    return (jboolean)vnni;
}
#else
#define CHOSEN(name) name
#define CHOSEN_INTEGER(name) name
#endif

typedef struct {
    JNIEnv *env;
    jarray array;
    float *values;
} pinned;

#ifdef EXACT_COPIES
/* AddressSanitizer sees no bounds inside Java's heap, so its build works on copies of exactly the arrays' sizes. */
#include <stdlib.h>
#include <string.h>

static size_t size_of(JNIEnv *env, jarray array) { return sizeof(float) * (size_t)(*env)->GetArrayLength(env, array); }

static float *pin(JNIEnv *env, jarray array) {
    size_t size = size_of(env, array);
    void *original = (*env)->GetPrimitiveArrayCritical(env, array, NULL);
    float *copy = memcpy(malloc(size), original, size);
    (*env)->ReleasePrimitiveArrayCritical(env, array, original, 0);
    return copy;
}

static void unpin(const pinned *p) {
    size_t size = size_of(p->env, p->array);
    void *original = (*p->env)->GetPrimitiveArrayCritical(p->env, p->array, NULL);
    (*p->env)->ReleasePrimitiveArrayCritical(p->env, p->array, memcpy(original, p->values, size), 0);
    free(p->values);
}
#else
static float *pin(JNIEnv *env, jarray array) { return (*env)->GetPrimitiveArrayCritical(env, array, NULL); }
static void unpin(const pinned *p) { (*p->env)->ReleasePrimitiveArrayCritical(p->env, p->array, p->values, 0); }
#endif

/* Declares `name` as the values of `name_array`, until the end of the block. */
#define PIN(name)                         \
    float *name = pin(env, name##_array); \
    __attribute__((cleanup(unpin), unused)) const pinned name##_pin = {env, name##_array, name}

static float *at(jlong address) { return (float *)(intptr_t)address; }

METHOD(jlong, address, jobject buffer) { return (jlong)(intptr_t)(*env)->GetDirectBufferAddress(env, buffer); }

METHOD(void, pack, jfloatArray b_array, jint from, jint row_stride, jint column_stride, jint depth, jint columns,
       jlong target, jint panel_stride) {
    PIN(b);
    CHOSEN(pack)((matrix){b + from, row_stride, column_stride}, depth, columns, at(target), panel_stride);
}

METHOD(void, widen, jint format, jintArray words_array, jint from, jint columns, jboolean transposed, jlong target,
       jint panel_stride) {
    PIN(words);
    if (transposed) CHOSEN(widen_transposed)((block_format)format, words + from, columns, at(target), panel_stride);
    else CHOSEN(widen)((block_format)format, words + from, columns, at(target), panel_stride);
}

METHOD(void, multiplyPacked, jint rows, jint depth, jint columns, jfloatArray a_array, jint a_from, jint row_stride,
       jint column_stride, jlong b, jint panel_stride, jfloatArray c_array, jint c_from, jint c_stride) {
    PIN(a);
    PIN(c);
    CHOSEN(multiply_add)(rows, depth, columns, (matrix){a + a_from, row_stride, column_stride},
                         (panels){at(b), PANEL_COLUMNS, panel_stride}, c + c_from, c_stride);
}

METHOD(void, multiplyInPlace, jint rows, jint depth, jint columns, jfloatArray a_array, jint a_from, jint a_stride,
       jfloatArray b_array, jint b_from, jfloatArray c_array, jint c_from, jint c_stride) {
    PIN(a);
    PIN(b);
    PIN(c);
    CHOSEN(multiply_add)(rows, depth, columns, (matrix){a + a_from, a_stride, 1}, (panels){b + b_from, columns, PANEL_COLUMNS},
                         c + c_from, c_stride);
}

METHOD(void, multiplyBlocks, jint rows, jint depth, jint count, jfloatArray a_array, jint a_from, jint a_stride,
       jint format, jobjectArray words, jfloatArray c_array, jint c_from, jint c_stride) {
    /* JNI guarantees 16 local references, and allows no other call once an array is pinned. */
    jarray arrays[MAX_BLOCKS];
    float *blocks[MAX_BLOCKS] = {0};
    for (int j = 0; j < count; j++) arrays[j] = (*env)->GetObjectArrayElement(env, words, j);
    PIN(a);
    PIN(c);
    for (int j = 0; j < count; j++) blocks[j] = pin(env, arrays[j]);
    CHOSEN(multiply_blocks)(rows, depth, count, (matrix){a + a_from, a_stride, 1}, (block_format)format, blocks, c + c_from,
                            c_stride);
    for (int j = 0; j < count; j++) unpin(&(pinned){env, arrays[j], blocks[j]});
}

METHOD(void, roundInputs, jboolean int4, jint rows, jint depth, jfloatArray a_array, jint a_from, jint a_stride,
       jintArray words_array, jfloatArray scales_array) {
    PIN(a);
    PIN(words);
    PIN(scales);
    (int4 ? CHOSEN_INTEGER(round_for_int4) : CHOSEN_INTEGER(round_for_int8))(rows, depth, (matrix){a + a_from, a_stride, 1},
                                                                             (int32_t *)words, scales);
}

METHOD(void, multiplyQuantized, jboolean int4, jint rows, jint groups, jint columns, jintArray words_array,
       jfloatArray scales_array, jobject buffer, jint from, jfloatArray c_array, jint c_from, jint c_stride) {
    const int8_t *weights = (*env)->GetDirectBufferAddress(env, buffer);
    PIN(words);
    PIN(scales);
    PIN(c);
    (int4 ? CHOSEN_INTEGER(multiply_int4) : CHOSEN_INTEGER(multiply_int8))(rows, groups, columns, (int32_t *)words, scales,
                                                                           weights + from, c + c_from, c_stride);
}

METHOD(void, exp, jfloatArray x_array, jint from, jint count) {
    PIN(x);
    CHOSEN(exponentials)(x + from, count);
}

METHOD(jfloat, max, jfloatArray x_array, jint from, jint count) {
    PIN(x);
    return CHOSEN(maximum)(x + from, count);
}

METHOD(void, shiftAndScale, jfloatArray x_array, jint from, jint count, jfloat shift, jfloat scale) {
    PIN(x);
    CHOSEN(shift_and_scale)(x + from, count, shift, scale);
}

METHOD(void, softmax, jfloatArray x_array, jint from, jint rows, jint stride, jint first_length, jint growth,
       jfloat scale) {
    PIN(x);
    for (int i = 0; i < rows; i++) CHOSEN(softmax)(x + from + i * stride, first_length + i * growth, scale);
}

METHOD(void, relu, jfloatArray x_array, jint from, jint count) {
    PIN(x);
    CHOSEN(relu)(x + from, count);
}

METHOD(void, reluGradient, jfloatArray y_array, jfloatArray gradient_array, jint from, jint count) {
    PIN(y);
    PIN(gradient);
    CHOSEN(relu_gradient)(y + from, gradient + from, count);
}

METHOD(void, gelu, jfloatArray x_array, jfloatArray y_array, jfloatArray slope_array, jint from, jint count) {
    PIN(x);
    PIN(y);
    PIN(slope);
    CHOSEN(gelu)(x + from, y + from, slope + from, count);
}

METHOD(void, swiGlu, jfloatArray gate_array, jfloatArray x_array, jfloatArray y_array, jint from, jint count) {
    PIN(gate);
    PIN(x);
    PIN(y);
    CHOSEN(swiglu)(gate + from, x + from, y + from, count);
}

METHOD(void, swiGluGradient, jfloatArray gate_array, jfloatArray x_array, jfloatArray dg_array, jfloatArray dx_array,
       jint from, jint count) {
    PIN(gate);
    PIN(x);
    PIN(dg);
    PIN(dx);
    CHOSEN(swiglu_gradient)(gate + from, x + from, dg + from, dx + from, count);
}

#include "encoder_bindings.h"
