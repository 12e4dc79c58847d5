// Kernels with one work-group for each row. The macros use the kernel's local array `parts`.

#define COLUMNS(count) for (int j = LANE; j < (count); j += LANES)
#define FENCE barrier(CLK_LOCAL_MEM_FENCE | CLK_GLOBAL_MEM_FENCE)

// KERNEL-03: four interleaved sums of `term`, an expression in j. The remainder goes to the first.
#define ROW_SUM(name, count, term) \
    FENCE; \
    if (LANE < 4) { \
        float partial = 0; \
        for (int j = LANE; j < ((count) & ~3); j += 4) partial += term; \
        for (int j = (count) & ~3; LANE == 0 && j < (count); j++) partial += term; \
        parts[LANE] = partial; \
    } \
    FENCE; \
    float name = (parts[0] + parts[1]) + (parts[2] + parts[3])

// Skips a NaN, which reaches the whole row through its sum anyway.
#define ROW_MAXIMUM(name, count, x) \
    float own = -INFINITY; \
    COLUMNS(count) own = x[j] > own ? x[j] : own; \
    parts[LANE] = own; \
    FENCE; \
    float name = parts[0]; \
    for (int j = 1; j < LANES; j++) name = parts[j] > name ? parts[j] : name

KERNEL rms_norm(int n, float epsilon, global const float *gain, global const float *x, global float *y,
        global float *inverses) {
    local float parts[4];
    int row = GROUP(0), at = row * n;
    ROW_SUM(squares, n, x[at + j] * x[at + j]);
    float inverse = inverse_root(quotient(squares, n) + epsilon);
    if (LANE == 0) inverses[row] = inverse;
    COLUMNS(n) y[at + j] = x[at + j] * inverse * gain[j];
}

KERNEL rms_norm_back(int n, global const float *gain, global const float *x, global const float *inverses,
        global float *dy) {
    local float parts[4];
    int row = GROUP(0), at = row * n;
    ROW_SUM(sum, n, x[at + j] * (dy[at + j] * gain[j]));
    float inverse = inverses[row], projection = quotient(sum, n) * inverse * inverse;
    COLUMNS(n) dy[at + j] = (dy[at + j] * gain[j] - x[at + j] * projection) * inverse;
}

KERNEL layer_norm(int n, float epsilon, global const float *gain, global const float *bias, global const float *x,
        global float *y, global float2 *moments) {
    local float parts[4];
    int row = GROUP(0), at = row * n;
    ROW_SUM(sum, n, x[at + j]);
    float mean = quotient(sum, n);
    ROW_SUM(squares, n, (x[at + j] - mean) * (x[at + j] - mean));
    float inverse = inverse_root(quotient(squares, n) + epsilon);
    if (LANE == 0) moments[row] = (float2) (mean, inverse);
    COLUMNS(n) y[at + j] = (x[at + j] - mean) * inverse * gain[j] + bias[j];
}

KERNEL layer_norm_back(int n, global const float *gain, global const float *x, global const float2 *moments,
        global float *dy) {
    local float parts[4];
    int row = GROUP(0), at = row * n;
    float centre = moments[row].x, inverse = moments[row].y;
    ROW_SUM(sum, n, dy[at + j] * gain[j]);
    ROW_SUM(products, n, dy[at + j] * gain[j] * ((x[at + j] - centre) * inverse));
    float mean = quotient(sum, n), projection = quotient(products, n);
    COLUMNS(n) dy[at + j] = (dy[at + j] * gain[j] - mean - (x[at + j] - centre) * inverse * projection) * inverse;
}

// Writes the derivatives of the losses from number `first` on; `errors` may be `logits`. Each loss gets two terms, from which the
// host computes StrictMath.log(terms[0]) - terms[1].
KERNEL cross_entropy(int n, int first, global const int *labels, global const float *logits, global float *errors,
        global float *terms) {
    local float parts[LANES];
    int row = first + GROUP(0), label = labels[row];
    global const float *x = logits + GROUP(0) * n;
    global float *y = errors + GROUP(0) * n;
    ROW_MAXIMUM(largest, n, x);
    COLUMNS(n) {
        if (j == label) terms[2 * row + 1] = x[j] - largest;
        y[j] = exponential(x[j] - largest);
    }
    ROW_SUM(sum, n, y[j]);
    if (LANE == 0) terms[2 * row] = sum;
    float factor = quotient(1, sum);
    COLUMNS(n) y[j] = y[j] * factor - (j == label ? 1.0f : 0.0f);
}
