// The kernels of a quantized format that every device runs.

#define VALUES (GROUP_COLUMNS / 4)
#define SMALLEST_RANGE 0x1p-100f

// The bits in which an octet holds a level.
INLINE uint level_bits(float scaled) {
    float rounded = scaled + ROUNDER;
#ifdef INT8
    uint bits = as_uint((rounded - ROUNDER) * 0x1p-112f);
    return (bits >> 16 & 0x8000) | (bits >> 13 & 0x7fff);
#else
    return as_uint(rounded) & 0xff;
#endif
}

// Rounds x [m, k]. 32 items take one group of an octet, and four of them a token. Beyond the edges they repeat the last group or token.
KERNEL round_inputs(int m, int k, global const float *restrict x, int octets, global uchar *restrict rounded) {
    LOCAL float2 ranges[LANES];
    int group = GROUP(1) * (LANES / 32) + LANE / 32, item = LANE % 32, token = item / 4;
    int first = group * GROUP_COLUMNS + item % 4 * LINE_COLUMNS, at = min(GROUP(0) * 8 + token, m - 1) * k + first;
    float values[VALUES];
    if (k % GROUP_COLUMNS == 0 && first < k) {
        EACH(word, WORDS) {
            global const float *line = x + at + 4 * LINE_COLUMNS * word;
            float4 v = LINE_COLUMNS == 4 ? *(global const float4 *) line : (*(global const float2 *) line).xyxy;
            EACH(j, LINE_COLUMNS) values[LINE_COLUMNS * word + j] = PART(v, j);
        }
    } else {
        // The row's last value belongs to its last group, so repeating it changes no range.
        EACH(i, VALUES) values[i] = x[at + min(i / LINE_COLUMNS * 4 * LINE_COLUMNS + i % LINE_COLUMNS, k - 1 - first)];
    }
    float lowest = INFINITY, highest = -INFINITY;
    EACH(i, VALUES) {
        lowest = values[i] < lowest ? values[i] : lowest;
        highest = values[i] <= highest ? highest : isnan(values[i]) ? INFINITY : values[i];
    }
    ranges[LANE] = (float2) (lowest, highest);
    barrier(CLK_LOCAL_MEM_FENCE);
    EACH(i, 4) {
        float2 range = ranges[LANE / 4 * 4 + i];
        lowest = range.x < lowest ? range.x : lowest;
        highest = range.y > highest ? range.y : highest;
    }
    if (group * GROUP_COLUMNS >= k) return;
    global uchar *octet = rounded + ((size_t) group * octets + GROUP(0)) * OCTET_BYTES;
#ifdef ENCODER
    float origin = lowest == 0 ? 0.0f : lowest, range = highest - origin;
    if (item % 4 == 0) *(global float *) (octet + OCTET_LOWEST + 4 * token) = origin;
#else
    float origin = 0, range = -lowest > highest ? -lowest : highest;
#endif
    bool finite = fabs(range) < INFINITY, scalable = finite && range >= SMALLEST_RANGE;
    if (item % 4 == 0) *(global float *) (octet + OCTET_SCALES + 4 * token) = scalable ? quotient(range, MAX_LEVEL) : finite ? 0.0f : NAN;
    float factor = quotient(MAX_LEVEL, range);
    uint words[WORDS];
    EACH(word, WORDS) {
        words[word] = 0;
        EACH(j, LINE_COLUMNS) if (scalable && first + 4 * LINE_COLUMNS * word + j < k) {
            words[word] |= level_bits((values[LINE_COLUMNS * word + j] - origin) * factor) << (32 / LINE_COLUMNS * j);
        }
    }
#if WORDS == 2
    *(global uint2 *) (octet + word_offset(item, 0)) = (uint2) (words[0], words[1]);
#else
    EACH(i, 2) *(global uint4 *) (octet + word_offset(item, 4 * i)) = (uint4) (words[4 * i], words[4 * i + 1], words[4 * i + 2], words[4 * i + 3]);
#endif
}

INLINE float input_level(global const uchar *octet, int token, int column) {
    int line = column / LINE_COLUMNS;
    uint bits = AT(uint, octet, word_offset(4 * token + line % 4, line / 4)) >> (32 / LINE_COLUMNS * (column % LINE_COLUMNS));
#if defined INT4
    return (char) bits;
#elif defined INT8
    return widen(F16, bits);
#else
    return (uchar) bits;
#endif
}

#define FOUR(level, bytes, row, column) \
    (float4) (level(bytes, row, column), level(bytes, row, column + 1), level(bytes, row, column + 2), level(bytes, row, column + 3))

// The portable product. It multiplies the levels as floats, which is exact because a group's sum stays below 2^24.
KERNEL product(OPERANDS, OUTPUT) {
    LOCAL float4 staged[2 * STAGE_SIZE];
    int token = GROUP(0) * TILE + PATCH_ROW, column = GROUP(1) * TILE + PATCH_COLUMN;
    Patch sums;
    EACH(i, 4) sums.rows[i] = bias_quad(bias, column, 2, n);
    for (int g = 0; g < groups; g++) {
        global const uchar *group = weights + ((size_t) GROUP(1) * groups + g) * GROUP_BYTES;
        global const uchar *octet = inputs + ((size_t) g * octets + token / 8) * OCTET_BYTES;
        Patch dots = filled(0.0f);
        for (int from = 0; from < GROUP_COLUMNS; from += TILE) {
            Patch left = filled(0.0f), right;
            if (token < m) EACH(i, 4) left.rows[i] = FOUR(input_level, octet, token % 8 + i, from + PATCH_COLUMN);
            EACH(i, 4) right.rows[i] = FOUR(weight_level, group, PATCH_ROW + i, from + PATCH_COLUMN);
            stage_patch(left, true, staged);
            stage_patch(right, true, staged + STAGE_SIZE);
            barrier(CLK_LOCAL_MEM_FENCE);
            if (token < m) dots = add_staged(dots, staged);
            barrier(CLK_LOCAL_MEM_FENCE);
        }
        if (token < m) EACH(i, 4) {
            float2 input = input_scale(octet, token % 8 + i);
            float next[4];
            EACH(j, 4) next[j] = add_group(PART(sums.rows[i], j), PART(dots.rows[i], j), weight_scale(group, PATCH_COLUMN + j), input);
            sums.rows[i] = (float4) (next[0], next[1], next[2], next[3]);
        }
    }
    FINISH(sums.rows, 4, token, 4, 4, column, 2);
}

// As in elements.cl, with a work-group for each row.
KERNEL embed(int columns, global const int *rows, global const uchar *table, int later, float scale, global float *y) {
    int row = rows[GROUP(0)], groups = (columns + GROUP_COLUMNS - 1) / GROUP_COLUMNS;
    y += GROUP(0) * columns;
#pragma unroll 4
    for (int j = LANE; j < columns; j += LANES) {
        global const uchar *group = table + ((size_t) (row / 32) * groups + j / GROUP_COLUMNS) * GROUP_BYTES;
        float term = weight_level(group, row % 32, j % GROUP_COLUMNS) * weight_scale(group, row % 32).x;
        y[j] = later ? y[j] + term : term * scale;
    }
}
