// Kernels that treat each element by itself. A null `start` stands for +0, so no buffer has to be cleared first.

// An item takes four elements, because a GPU starts work-groups more slowly than it moves their values.
#define EACH_ELEMENT EACH(turn, 4) for (int i = (GROUP(0) * 4 + turn) * LANES + LANE; i < size; i = size)

KERNEL add_scaled(int size, global const float *start, global const float *x, float factor, global float *y) {
    EACH_ELEMENT y[i] = (start ? start[i] : 0.0f) + factor * x[i];
}

// Each factor, from the one at `first` on, applies to `span` consecutive values.
KERNEL multiply(int size, int span, float scale, global const float *factors, int first, global float *y) {
    EACH_ELEMENT y[i] *= scale * factors[first + i / span];
}

KERNEL element_product(int size, global const float *a, global const float *b, global float *y) {
    EACH_ELEMENT y[i] = a[i] * b[i];
}

// Lays four buffers end to end, from y[offset] on.
KERNEL concatenate(int size, global const float *a, int a_end, global const float *b, int b_end, global const float *c, int c_end,
                   global const float *d, global float *y, int offset) {
    EACH_ELEMENT y[offset + i] = i < a_end ? a[i] : i < b_end ? b[i - a_end] : i < c_end ? c[i - b_end] : d[i - c_end];
}

KERNEL select_rows(int size, int columns, global const int *rows, global const float *x, global float *y) {
    EACH_ELEMENT {
        int row = rows[i / columns];
        y[i] = row < 0 ? 0.0f : x[row * columns + i % columns];
    }
}

// Adds weighted rows of x, in order. The terms of row r are the pairs (row of x, weight) from table[table[r]] to table[table[r + 1]].
KERNEL add_rows(int size, int columns, global const int *table, global const float *x, global const float *start, global float *y) {
    EACH_ELEMENT {
        int row = i / columns;
        float sum = start ? start[i] : 0.0f;
        for (int e = table[row]; e < table[row + 1]; e += 2) sum += as_float(table[e + 1]) * x[table[e] * columns + i % columns];
        y[i] = sum;
    }
}

// An element is a pair of values.
KERNEL rotary(int size, int columns, int pairs, float direction, global const float *cosines, global const float *sines,
              global const float *x, global float *y) {
    EACH_ELEMENT {
        int at = i / pairs * 2 * pairs + i % pairs, angle = at / columns * pairs + i % pairs;
        float cosine = cosines[angle], sine = direction * sines[angle], first = x[at], second = x[at + pairs];
        y[at] = first * cosine - second * sine;
        y[at + pairs] = second * cosine + first * sine;
    }
}

KERNEL swiglu(int size, global const float *gate, global const float *x, global float *y) {
    EACH_ELEMENT y[i] = sigmoid(gate[i]) * gate[i] * x[i];
}

// Turns dy into the gradient of x.
KERNEL swiglu_back(int size, global const float *gate, global const float *x, global float *dy, global float *dg) {
    EACH_ELEMENT {
        float s = sigmoid(gate[i]), d = dy[i] * s;
        dg[i] = (1 + gate[i] * (1 - s)) * d * x[i];
        dy[i] = d * gate[i];
    }
}

// An activation writes its slope only if there is a buffer for it.
KERNEL gelu(int size, global const float *x, global float *y, global float *slopes) {
    EACH_ELEMENT {
        float slope;
        y[i] = gelu_of(x[i], &slope);
        if (slopes) slopes[i] = slope;
    }
}

KERNEL tanh_gelu(int size, global const float *x, global float *y, global float *slopes) {
    EACH_ELEMENT {
        float slope;
        y[i] = tanh_gelu_of(x[i], &slope);
        if (slopes) slopes[i] = slope;
    }
}

// As in Java, -0 becomes +0, and a NaN stays in both results.
KERNEL relu(int size, global const float *x, global float *y, global float *slopes) {
    EACH_ELEMENT {
        float v = as_int(x[i]) < 0 && !isnan(x[i]) ? 0.0f : x[i];
        if (slopes) slopes[i] = v > 0 ? 1.0f : v;
        y[i] = v;
    }
}

KERNEL squared_error(int size, global const float *x, global const float *targets, global float *y, global float *errors) {
    EACH_ELEMENT {
        float error = x[i] - targets[i];
        errors[i] = error;
        y[i] = error * error;
    }
}

// One term of an embedding: the first is scaled, and a later one is added.
KERNEL embed(int size, int columns, global const int *rows, global const float *table, int later, float scale, global float *y,
             int format) {
    EACH_ELEMENT {
        float term = load_one(table, format, (size_t) rows[i / columns] * columns + i % columns);
        y[i] = later ? y[i] + term : term * scale;
    }
}

KERNEL copy(int size, global const float *x, int from, global float *y, int to) {
    EACH_ELEMENT y[to + i] = x[from + i];
}

// Puts each row of keys and values at its place, which is its page times 32 plus its slot. attend.cl describes a page.
KERNEL store_in_pages(int size, int heads, int head_size, global const int *places, global const float *keys,
                      global const float *values, global float *pages) {
    EACH_ELEMENT {
        int place = places[i / head_size / heads], column = i % head_size;
        global float *head = pages + (place / 32 * heads + i / head_size % heads) * 64 * head_size;
        head[column * 32 + place % 32] = keys[i];
        head[(32 + place % 32) * head_size + column] = values[i];
    }
}
