// Kernels with one item for each element. A null `start` stands for +0, so no buffer has to be cleared first.

#define EACH_ELEMENT \
    int i = (int) get_global_id(0); \
    if (i >= size) return

KERNEL add_scaled(int size, global const float *start, global const float *x, float factor, global float *y) {
    EACH_ELEMENT;
    y[i] = (start ? start[i] : 0.0f) + factor * x[i];
}

// Each factor, from the one at `first` on, applies to `span` consecutive values.
KERNEL multiply(int size, int span, float scale, global const float *factors, int first, global float *y) {
    EACH_ELEMENT;
    y[i] *= scale * factors[first + i / span];
}

KERNEL element_product(int size, global const float *a, global const float *b, global float *y) {
    EACH_ELEMENT;
    y[i] = a[i] * b[i];
}

// Lays four buffers end to end, from y[offset] on.
KERNEL concatenate(int size, global const float *a, int a_end, global const float *b, int b_end, global const float *c, int c_end,
                   global const float *d, global float *y, int offset) {
    EACH_ELEMENT;
    y[offset + i] = i < a_end ? a[i] : i < b_end ? b[i - a_end] : i < c_end ? c[i - b_end] : d[i - c_end];
}

KERNEL select_rows(int size, int columns, global const int *rows, global const float *x, global float *y) {
    EACH_ELEMENT;
    int row = rows[i / columns];
    y[i] = row < 0 ? 0.0f : x[row * columns + i % columns];
}

// Adds weighted rows of x, in order. The terms of row r are the pairs (row of x, weight) from table[table[r]] to table[table[r + 1]].
KERNEL add_rows(int size, int columns, global const int *table, global const float *x, global const float *start, global float *y) {
    EACH_ELEMENT;
    int row = i / columns;
    float sum = start ? start[i] : 0.0f;
    for (int e = table[row]; e < table[row + 1]; e += 2) sum += as_float(table[e + 1]) * x[table[e] * columns + i % columns];
    y[i] = sum;
}

// One item for each pair of values.
KERNEL rotary(int size, int columns, int pairs, float direction, global const float *cosines, global const float *sines,
              global const float *x, global float *y) {
    EACH_ELEMENT;
    int at = i / pairs * 2 * pairs + i % pairs, angle = at / columns * pairs + i % pairs;
    float cosine = cosines[angle], sine = direction * sines[angle], first = x[at], second = x[at + pairs];
    y[at] = first * cosine - second * sine;
    y[at + pairs] = second * cosine + first * sine;
}

KERNEL swiglu(int size, global const float *gate, global const float *x, global float *y) {
    EACH_ELEMENT;
    y[i] = sigmoid(gate[i]) * gate[i] * x[i];
}

// Turns dy into the gradient of x.
KERNEL swiglu_back(int size, global const float *gate, global const float *x, global float *dy, global float *dg) {
    EACH_ELEMENT;
    float s = sigmoid(gate[i]), d = dy[i] * s;
    dg[i] = (1 + gate[i] * (1 - s)) * d * x[i];
    dy[i] = d * gate[i];
}

// The constants are those of ScalarKernels.gelu.
KERNEL gelu(int size, global const float *x, global float *y, global float *slope) {
    EACH_ELEMENT;
    float v = x[i], density = exponential(v * v * -0.5f) * 0x1.988454p-2f;
    float t = quotient(1, fma(fabs(v), 0x1.da6712p-3f, 1.0f));
    float sum = fma(fma(t, 0x1.548cdep+0f, -0x1.d23dd4p+0f), t, 0x1.c80efp+0f);
    float tail = fma(fma(sum, t, -0x1.6d1f0ep-2f), t, 0x1.470bf4p-2f) * t * density;
    float probability = v < 0 ? tail : 1 - tail;
    slope[i] = fma(v, density, probability);
    y[i] = v * probability;
}

// The constants are those of TanhGeluOp.
KERNEL tanh_gelu(int size, global const float *x, global float *y, global float *slope) {
    EACH_ELEMENT;
    const float linear = 0x1.988454p+0f, cubic = 0x1.2444f2p-4f;
    float v = x[i], gate = sigmoid(v * (linear + cubic * v * v));
    slope[i] = gate * (1 + v * (1 - gate) * (linear + 3 * cubic * v * v));
    y[i] = gate * v;
}

// As in Java, -0 becomes +0, and a NaN stays in both results.
KERNEL relu(int size, global const float *x, global float *y, global float *slope) {
    EACH_ELEMENT;
    float v = as_int(x[i]) < 0 && !isnan(x[i]) ? 0.0f : x[i];
    slope[i] = v > 0 ? 1.0f : v;
    y[i] = v;
}

KERNEL squared_error(int size, global const float *x, global const float *targets, global float *y, global float *errors) {
    EACH_ELEMENT;
    float error = x[i] - targets[i];
    errors[i] = error;
    y[i] = error * error;
}
