// Quantized products on tensor cores. A warp takes a block of 32 rows of weights. Item 4 g + t holds the lines t, t + 4 and so on of
// four of these rows, and of token g of an octet. It gets their sums for the tokens 2 t and 2 t + 1.

// An item's rows are a quad.
#ifdef INT4
#define FIRST_ROW (ITEM / 4 * 2)
#define GAP 16
#else
#define FIRST_ROW (ITEM / 4 * 4)
#define GAP 2
#endif

// An item's part of a group of weights, as it is stored.
typedef struct {
#ifdef ENCODER
    uint4 lines[WORDS];
    float4 scales, sums;
#else
    uint2 lines[WORDS], scales;
#endif
} Stored;

// The same part for `mma`: word i of row j is PART(words[i], j).
typedef struct {
    uint4 words[WORDS];
    float2 scales[4];
} Weights;

typedef struct {
    uint words[WORDS];
    float2 scales, lowest;
} Inputs;

INLINE Stored load_weights(global const uchar *group) {
    Stored stored;
#ifdef ENCODER
    EACH(i, WORDS) stored.lines[i] = AT(uint4, group, 512 * i + ITEM % 4 * 128 + ITEM / 4 * 16);
    stored.scales = AT(float4, group, 32 * 128 + ITEM / 4 * 16);
    stored.sums = AT(float4, group, 33 * 128 + ITEM / 4 * 16);
#else
    EACH(i, WORDS) stored.lines[i] = AT(uint2, group, 64 + 256 * i + ITEM % 4 * 64 + ITEM / 4 * 8);
    stored.scales = AT(uint2, group, ITEM / 4 * 8);
#endif
    return stored;
}

#ifdef INT4
// The levels of a word's low nibbles, and of its high nibbles.
INLINE uint2 levels(uint codes) {
    uint index = codes & 0x77777777u, table = 0x32103210u | (codes >> 1 & 0x44444444u);
    uint first = permute(permute(LEVELS_0, LEVELS_4, index), permute(LEVELS_8, LEVELS_12, index), table);
    uint second = permute(permute(LEVELS_0, LEVELS_4, index >> 16), permute(LEVELS_8, LEVELS_12, index >> 16), table >> 16);
    return (uint2) (permute(first, second, 0x6420), permute(first, second, 0x7531));
}
#endif

#ifdef INT8
// The two pairs of signed bytes in a word, as binary16. A byte b + 128 below 0x64 is the number 1152 + b.
INLINE uint2 levels(uint bytes) {
    bytes ^= 0x80808080u;
    return (uint2) (subtract_halves(permute(bytes, 0x64, 0x4140), 0x64806480u), subtract_halves(permute(bytes, 0x64, 0x4342), 0x64806480u));
}
#endif

INLINE Weights decode(Stored stored) {
    Weights w;
#ifdef ENCODER
    EACH(i, WORDS / 2) {
        w.words[2 * i] = (uint4) (stored.lines[2 * i].xy, stored.lines[2 * i + 1].xy);
        w.words[2 * i + 1] = (uint4) (stored.lines[2 * i].zw, stored.lines[2 * i + 1].zw);
    }
    EACH(j, 4) w.scales[j] = (float2) (PART(stored.scales, j), PART(stored.sums, j));
#else
    float4 scales = widen_quad(BF16, stored.scales.xyxy);
    EACH(i, WORDS) w.words[i] = (uint4) (levels(stored.lines[i].x), levels(stored.lines[i].y));
#ifdef INT4
    EACH(i, WORDS) w.words[i] = w.words[i].xzyw;
    scales = scales.xzyw;
#endif
    EACH(j, 4) w.scales[j] = (float2) (PART(scales, j), 0.0f);
#endif
    return w;
}

INLINE Inputs load_inputs(global const uchar *octet) {
    Inputs x;
#if WORDS == 2
    uint2 pair = AT(uint2, octet, word_offset(ITEM, 0));
    x.words[0] = pair.x, x.words[1] = pair.y;
#else
    EACH(i, 2) {
        uint4 quad = AT(uint4, octet, word_offset(ITEM, 4 * i));
        EACH(j, 4) x.words[4 * i + j] = PART(quad, j);
    }
#endif
    x.scales = AT(float2, octet, OCTET_SCALES + ITEM % 4 * 8);
#ifdef ENCODER
    x.lowest = AT(float2, octet, OCTET_LOWEST + ITEM % 4 * 8);
#else
    x.lowest = 0.0f;
#endif
    return x;
}

// The dot products of a group: that of row j and token e is dots[2 j + e].
INLINE void multiply_group(const Weights *w, const Inputs *x, float *dots, local uint *exchange) {
    EACH(h, 2) {
        Dot sums[4] = {NO_DOT, NO_DOT, NO_DOT, NO_DOT};
        EACH(i, WORDS / 2) {
            uint4 first = w->words[2 * i], second = w->words[2 * i + 1];
            uint4 a = h ? (uint4) (first.zw, second.zw) : (uint4) (first.xy, second.xy);
            mma(sums, a, (uint2) (x->words[2 * i], x->words[2 * i + 1]), exchange);
        }
        EACH(i, 4) dots[4 * h + i] = DOT_VALUE(sums[i]);
    }
}

// Asks for a range of a block's bytes long before its loads, because few warps cannot keep the memory busy by loads alone.
INLINE void prefetch_range(global const uchar *block, int from, int to, int item, int items) {
    for (int at = from + 128 * item; at < to; at += 128 * items) prefetch_line(block + at);
}

#ifdef OCTETS

// A work-group has DOWN x ACROSS warps, each with OCTETS octets. Registers hold the weights of the next AHEAD groups, and the next
// WINDOW octets of inputs. Work-groups that run together share the larger operand.
KERNEL product(OPERANDS, OUTPUT) {
    EXCHANGE;
#ifdef ENCODER
    int tiles = (n + 32 * DOWN - 1) / (32 * DOWN), down = GROUP(0) % tiles, across = GROUP(0) / tiles;
#else
    int tiles = (m + 8 * OCTETS * ACROSS - 1) / (8 * OCTETS * ACROSS), down = GROUP(0) / tiles, across = GROUP(0) % tiles;
#endif
    int block = down * DOWN + WARP % DOWN, octet = (across * ACROSS + WARP / DOWN) * OCTETS, last = groups - 1;
    int stride = octets * OCTET_BYTES;
    weights += (size_t) min(block, (n - 1) / 32) * groups * GROUP_BYTES;
    inputs += octet * OCTET_BYTES;
    float4 sums[2 * OCTETS], start = bias_quad(bias, 32 * block + FIRST_ROW, GAP, n);
    Stored stored[AHEAD];
    Inputs window[WINDOW];
    EACH(i, 2 * OCTETS) sums[i] = start;
    EACH(u, AHEAD) stored[u] = load_weights(weights + min(u, last) * GROUP_BYTES);
    EACH(i, WINDOW) window[i] = load_inputs(inputs + (size_t) min(i / OCTETS, last) * stride + i % OCTETS * OCTET_BYTES);
    if (FAR) prefetch_range(weights, 0, min(FAR, groups) * GROUP_BYTES, LANE / (32 * DOWN) * 32 + ITEM, 32 * ACROSS);
    for (int first = 0; first < groups; first += AHEAD) {
        if (FAR) {
            int at = (first + FAR) * GROUP_BYTES + 128 * (LANE / (32 * DOWN) * 32 + ITEM);
            if (at < min(first + FAR + AHEAD, groups) * GROUP_BYTES) prefetch_line(weights + at);
        }
        EACH(u, AHEAD) {
            Weights w = decode(stored[u]);
            stored[u] = load_weights(weights + min(first + u + AHEAD, last) * GROUP_BYTES);
            EACH(i, OCTETS) {
                int slot = (u * OCTETS + i) % WINDOW, next = u * OCTETS + i + WINDOW;
                Inputs x = window[slot];
                float dots[8];
                multiply_group(&w, &x, dots, exchange);
                if (u == 0 || first + u < groups) EACH(e, 2) {
                    float2 input = e ? (float2) (x.scales.y, x.lowest.y) : (float2) (x.scales.x, x.lowest.x);
                    float chains[4];
                    EACH(j, 4) chains[j] = add_group(PART(sums[2 * i + e], j), dots[2 * j + e], w.scales[j], input);
                    sums[2 * i + e] = (float4) (chains[0], chains[1], chains[2], chains[3]);
                }
                window[slot] = load_inputs(inputs + (size_t) min(first + next / OCTETS, last) * stride + next % OCTETS * OCTET_BYTES);
            }
        }
    }
    FINISH(sums, 2 * OCTETS, 8 * octet + ITEM % 4 * 2, 2, 8, 32 * block + FIRST_ROW, GAP);
}

#else

#define WARPS (LANES / 32)
#define ROUND (WARPS * AHEAD)

// One octet of INT4 or INT8. The warps share the groups of one block, AHEAD each in a round, and then each item runs one chain.
KERNEL product(OPERANDS, OUTPUT) {
    EXCHANGE;
    LOCAL float all_dots[ROUND][8][36], weight_scales[ROUND][32], input_scales[ROUND][8];
    int tokens = min(8, m - 8 * GROUP(0)), column = 32 * GROUP(1) + ITEM, last = groups - 1, stride = octets * OCTET_BYTES;
    weights += (size_t) GROUP(1) * groups * GROUP_BYTES;
    inputs += GROUP(0) * OCTET_BYTES;
    float sum = bias ? bias[min(column, n - 1)] : 0.0f;
    Stored stored[AHEAD];
    Inputs x[AHEAD];
    EACH(u, AHEAD) {
        stored[u] = load_weights(weights + min(WARPS * u + WARP, last) * GROUP_BYTES);
        x[u] = load_inputs(inputs + (size_t) min(WARPS * u + WARP, last) * stride);
    }
    for (int first = 0; first < groups; first += ROUND) {
        prefetch_range(weights, (first + (first ? 3 : 1) * ROUND) * GROUP_BYTES, min(first + 4 * ROUND, groups) * GROUP_BYTES, LANE, LANES);
        EACH(u, AHEAD) {
            int own = WARPS * u + WARP, next = min(first + ROUND + own, last), token = ITEM % 4 * 2;
            Weights w = decode(stored[u]);
            float dots[8];
            multiply_group(&w, &x[u], dots, exchange);
            EACH(e, 2) if (token + e < tokens) EACH(j, 4) all_dots[own][token + e][FIRST_ROW + QUAD_COLUMN(j, GAP)] = dots[2 * j + e];
            if (token == 0) EACH(j, 4) weight_scales[own][FIRST_ROW + QUAD_COLUMN(j, GAP)] = w.scales[j].x;
            if (ITEM < 4) *(local float2 *) &input_scales[own][token] = x[u].scales;
            stored[u] = load_weights(weights + next * GROUP_BYTES);
            x[u] = load_inputs(inputs + (size_t) next * stride);
        }
        barrier(CLK_LOCAL_MEM_FENCE);
        int count = WARP < tokens ? min(ROUND, groups - first) : 0;
#pragma unroll 8
        for (int g = 0; g < count; g++) {
            sum = add_group(sum, all_dots[g][WARP][ITEM], (float2) weight_scales[g][ITEM], (float2) input_scales[g][WARP]);
        }
        barrier(CLK_LOCAL_MEM_FENCE);
    }
    if (WARP < tokens) finish_one(SAME_OUTPUT, sum, 8 * GROUP(0) + WARP, column);
}

#endif
