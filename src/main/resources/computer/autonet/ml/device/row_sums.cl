// The macros of kernels with one work-group for each row. They use the kernel's local array, which ROW_PARTS declares.

#define CHUNK (16 * LANES)
#define ROW_PARTS LOCAL float parts[CHUNK + 4]
#define COLUMNS(count) _Pragma("unroll 4") for (int j = LANE; j < (count); j += LANES)

// KERNEL-03: the sum of `term`, an expression in j. All items compute a chunk of terms, and four of them add it.
#define ROW_SUM(name, count, term) \
    float name = 0; \
    for (int from = 0; from < (count); from += CHUNK) { \
        FENCE; \
        int end = min(from + CHUNK, count); \
        _Pragma("unroll 4") for (int j = from + LANE; j < end; j += LANES) parts[j - from] = term; \
        FENCE; \
        if (LANE < 4) parts[CHUNK + LANE] = name = add_interleaved(name, LANE, parts, 1, end - from); \
    } \
    FENCE; \
    name = (parts[CHUNK] + parts[CHUNK + 1]) + (parts[CHUNK + 2] + parts[CHUNK + 3])

// Skips a NaN, which reaches the whole row through its sum anyway.
#define ROW_MAXIMUM(name, count, x) \
    float own = -INFINITY; \
    COLUMNS(count) own = x[j] > own ? x[j] : own; \
    parts[LANE] = own; \
    FENCE; \
    float name = parts[0]; \
    for (int j = 1; j < LANES; j++) name = parts[j] > name ? parts[j] : name
