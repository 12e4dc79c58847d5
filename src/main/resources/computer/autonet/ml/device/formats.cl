// The layouts of quantized operands. A program defines INT4 (KERNEL-17), INT8 (KERNEL-16) or ENCODER (KERNEL-19).
//
// Weights are ordered by block of 32 rows, and then by group of columns. A group consists of lines, each with LINE_COLUMNS columns of
// all rows. INT4 and INT8 have the bytes of Int4Matrix and Int8Matrix. ENCODER has a word for each row in 32 lines of levels, a line of
// scales and a line of sums. Its lines t and t + 4 of each eight have traded half their words, so that 16 bytes are an operand of `mma`.
//
// Rounded inputs are ordered by group, and then by octet of eight tokens. An octet has its levels, its scales, and for ENCODER its
// lowest values. Its levels are in the order in which tensor cores take them: item 4 token + t has WORDS words, which are the columns
// of the lines t, t + 4 and so on. They are bytes, or for INT8 binary16, which holds 12-bit integers exactly.

#if defined INT4
#define GROUP_COLUMNS 32
#define LINE_COLUMNS 4
#define GROUP_BYTES (9 * 64)
#define OCTET_BYTES (256 + 32)
#define MAX_LEVEL 127
#elif defined INT8
#define GROUP_COLUMNS 64
#define LINE_COLUMNS 2
#define GROUP_BYTES (33 * 64)
#define OCTET_BYTES (1024 + 32)
#define MAX_LEVEL 2047
#else
#define GROUP_COLUMNS 128
#define LINE_COLUMNS 4
#define GROUP_BYTES (34 * 128)
#define OCTET_BYTES (1024 + 64)
#define MAX_LEVEL 255
#endif

#define WORDS (GROUP_COLUMNS / LINE_COLUMNS / 4)
#define OCTET_SCALES (128 * WORDS)
#define OCTET_LOWEST (OCTET_SCALES + 32)
#define AT(type, bytes, offset) (*(global const type *) ((bytes) + (offset)))

// The arguments of a quantized product. The inputs have room for `octets` octets, a whole number of any kernel's tiles.
#define OPERANDS \
    int groups, global const uchar *restrict weights, global const uchar *restrict inputs, int octets, global const float *bias

// Where an item's word is in its octet. Words come in fours, so that a load of 32 items is contiguous.
INLINE int word_offset(int item, int word) {
    return WORDS == 2 ? 8 * item + 4 * word : word / 4 * 512 + 16 * item + word % 4 * 4;
}

// The levels of KERNEL-17 as bytes, for the codes 0 to 3, 4 to 7, 8 to 11 and 12 to 15.
#define LEVELS_0 0x100A0500u
#define LEVELS_4 0x33281E17u
#define LEVELS_8 0xE2D8CDC0u
#define LEVELS_12 0xFBF6F0E9u

INLINE float weight_level(global const uchar *group, int row, int column) {
#if defined INT4
    int code = group[64 + column / 4 * 64 + row % 16 * 4 + column % 4] >> (row / 16 * 4) & 15;
    return (char) ((code < 4 ? LEVELS_0 : code < 8 ? LEVELS_4 : code < 12 ? LEVELS_8 : LEVELS_12) >> (code % 4 * 8));
#elif defined INT8
    return (char) group[64 + column / 2 * 64 + 2 * row + column % 2];
#else
    int line = column / 4;
    return (char) group[(line / 8 * 8 + row / 2 % 2 * 4 + line % 4) * 128 + (row / 4 * 4 + line / 4 % 2 * 2 + row % 2) * 4 + column % 4];
#endif
}

// The scale of a row's group, and for ENCODER the sum of its levels.
INLINE float2 weight_scale(global const uchar *group, int row) {
#if defined INT4
    return (float2) (widen(BF16, AT(ushort, group, row % 16 * 4 + row / 16 * 2)), 0.0f);
#elif defined INT8
    return (float2) (widen(BF16, AT(ushort, group, 2 * row)), 0.0f);
#else
    return (float2) (AT(float, group, 32 * 128 + 4 * row), AT(float, group, 33 * 128 + 4 * row));
#endif
}

// The scale of a token's group, and for ENCODER its lowest value.
INLINE float2 input_scale(global const uchar *octet, int token) {
#ifdef ENCODER
    return (float2) (AT(float, octet, OCTET_SCALES + 4 * token), AT(float, octet, OCTET_LOWEST + 4 * token));
#else
    return (float2) (AT(float, octet, OCTET_SCALES + 4 * token), 0.0f);
#endif
}

// Continues a chain by a group whose integers have the dot product `dots`.
INLINE float add_group(float sum, float dots, float2 weight, float2 input) {
#ifdef ENCODER
    return fma(fma(dots, input.x, input.y * weight.y), weight.x, sum);
#else
    return fma(dots, weight.x * input.x, sum);
#endif
}

// The start of the chains of a quad.
INLINE float4 bias_quad(global const float *bias, int column, int gap, int n) {
    float values[4];
    EACH(j, 4) values[j] = bias ? bias[min(column + QUAD_COLUMN(j, gap), n - 1)] : 0.0f;
    return (float4) (values[0], values[1], values[2], values[3]);
}
