/* The native methods of EncoderCalls.java. This is a part of bindings.c, and uses its definitions. */
#include "encoder.h"

#define ENCODER_METHOD(type, name, ...)                                         \
    JNIEXPORT type JNICALL Java_computer_autonet_ml_tensor_cpu_EncoderCalls_##name( \
        __attribute__((unused)) JNIEnv *env, __attribute__((unused)) jclass owner, __VA_ARGS__)

ENCODER_METHOD(void, load, jint count, jint width, jfloatArray rows_array, jint from, jlong block) {
    PIN(rows);
    CHOSEN(load_block)(count, width, rows + from, at(block));
}

ENCODER_METHOD(void, store, jint count, jint width, jlong block, jfloatArray rows_array, jint from) {
    PIN(rows);
    CHOSEN(store_block)(count, width, at(block), rows + from);
}

ENCODER_METHOD(void, normalize, jint count, jint width, jlong branch, jfloatArray gain_array, jfloatArray bias_array,
               jfloat epsilon, jlong x) {
    PIN(gain);
    PIN(bias);
    CHOSEN(normalize_block)(count, width, at(branch), gain, bias, epsilon, at(x));
}

ENCODER_METHOD(void, project, jint count, jint first_row, jint rows, jint depth, jarray weights_array, jlong offset,
               jfloatArray bias_array, jlong x, jlong y, jint y_stride, jboolean activates) {
    PIN(bias);
    ptrdiff_t first = (ptrdiff_t)first_row * depth;
    target lines = {at(y) + (ptrdiff_t)first_row * y_stride, y_stride, activates};
    if (weights_array) {
        PIN(weights);
        CHOSEN(project_block)(count, rows, depth, weights + offset / (jlong)sizeof(float) + first, bias + first_row, at(x), lines);
    } else {
        CHOSEN(project_block)(count, rows, depth, at(offset) + first, bias + first_row, at(x), lines);
    }
}

ENCODER_METHOD(void, round, jint count, jint depth, jlong x, jlong rounded) {
    CHOSEN_INTEGER(round_block)(count, depth, at(x), at(rounded));
}

ENCODER_METHOD(void, projectRounded, jint count, jint first_row, jint rows, jint groups, jlong weights,
               jfloatArray bias_array, jlong rounded, jlong y, jint y_stride, jboolean activates) {
    PIN(bias);
    CHOSEN_INTEGER(project_rounded)(count, rows, groups, at(weights) + (ptrdiff_t)first_row * groups * GROUP_WORDS, bias + first_row,
                                    at(rounded), (target){at(y) + (ptrdiff_t)first_row * y_stride, y_stride, activates});
}

ENCODER_METHOD(void, attend, jint from, jint to, jint position, jint size, jint length, jlong keys, jlong values, jint stride,
               jfloat scale, jlong bias, jint reach, jlong queries, jlong scratch) {
    CHOSEN(attend_block)(from, to, position,
                         (attention_head){size, length, at(keys), at(values), stride, scale, at(bias), reach}, at(queries),
                         at(scratch));
}
