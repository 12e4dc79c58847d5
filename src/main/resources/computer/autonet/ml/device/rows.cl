// Kernels with one work-group for each row.

KERNEL rms_norm(int n, float epsilon, global const float *restrict gain, global const float *restrict x, global float *restrict y,
        global float *inverses) {
    ROW_PARTS;
    int row = GROUP(0), at = row * n;
    ROW_SUM(squares, n, x[at + j] * x[at + j]);
    float inverse = inverse_root(quotient(squares, n) + epsilon);
    if (inverses && LANE == 0) inverses[row] = inverse;
    COLUMNS(n) y[at + j] = x[at + j] * inverse * gain[j];
}

KERNEL rms_norm_back(int n, global const float *gain, global const float *x, global const float *inverses,
        global float *dy) {
    ROW_PARTS;
    int row = GROUP(0), at = row * n;
    ROW_SUM(sum, n, x[at + j] * (dy[at + j] * gain[j]));
    float inverse = inverses[row], projection = quotient(sum, n) * inverse * inverse;
    COLUMNS(n) dy[at + j] = (dy[at + j] * gain[j] - x[at + j] * projection) * inverse;
}

KERNEL layer_norm(int n, float epsilon, global const float *restrict gain, global const float *restrict bias,
        global const float *restrict x, global float *restrict y, global float2 *moments) {
    ROW_PARTS;
    int row = GROUP(0), at = row * n;
    ROW_SUM(sum, n, x[at + j]);
    float mean = quotient(sum, n);
    ROW_SUM(squares, n, (x[at + j] - mean) * (x[at + j] - mean));
    float inverse = inverse_root(quotient(squares, n) + epsilon);
    if (moments && LANE == 0) moments[row] = (float2) (mean, inverse);
    COLUMNS(n) y[at + j] = (x[at + j] - mean) * inverse * gain[j] + bias[j];
}

KERNEL layer_norm_back(int n, global const float *gain, global const float *x, global const float2 *moments,
        global float *dy) {
    ROW_PARTS;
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
    ROW_PARTS;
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

// These bits are no NaN, which a host might change.
#define NO_TOKEN 0x40000000

// NextToken.Best of each row: its token, which is NO_TOKEN if a logit is not finite, and its probability.
KERNEL best_token(int n, global const float *logits, global float2 *best) {
    ROW_PARTS;
    global const float *x = logits + GROUP(0) * n;
    float largest = -INFINITY;
    int token = 0;
    COLUMNS(n) {
        float logit = fabs(x[j]) < INFINITY ? x[j] : INFINITY;
        token = logit > largest ? j : token;
        largest = logit > largest ? logit : largest;
    }
    parts[LANE] = largest;
    ((local int *) parts)[LANES + LANE] = token;
    FENCE;
    for (int i = 0; i < LANES; i++) {
        int other = ((local int *) parts)[LANES + i];
        if (parts[i] > largest || (parts[i] == largest && other < token)) largest = parts[i], token = other;
    }
    ROW_SUM(sum, n, exponential(x[j] - largest));
    if (LANE == 0) best[GROUP(0)] = largest < INFINITY ? (float2) (as_float(token), quotient(1, sum)) : (float2) (as_float(NO_TOKEN), 0.0f);
}
