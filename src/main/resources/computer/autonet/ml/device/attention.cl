// Attention with gradients, as tiled products. A launch covers the query heads from `first_head` on, along axis 2. For each of them the weights are
// `squares` values: a square matrix for each sequence.

// A row, or the first row of a tile.
typedef struct {
    int sequence_row;
    int length;
    // Where its sequence's weights start within a head.
    int square;
    int position;
} Place;

// `block` is 0 without a causal mask. With one, CausalAttentionOp multiplies masked zeros up to the end of each block of queries,
// which shows in signed zeros and NaNs. A block is a whole number of tiles.
#define LAYOUT int heads, int group, int head_size, int squares, int block, int first_head, global const Place *places
#define VISIBLE_KEYS (block ? place.position + 1 : place.length)
#define MULTIPLIED_KEYS (block ? min(place.length, (place.position / block + 1) * block) : place.length)

#define QUERY_WIDTH (heads * head_size)
#define KEY_WIDTH (heads / group * head_size)
#define QUERY(row, head) ((place.sequence_row + (row)) * QUERY_WIDTH + (first_head + (head)) * head_size)
#define KEY(row, head) ((place.sequence_row + (row)) * KEY_WIDTH + (first_head + (head)) / group * head_size)
#define WEIGHT(row, head) ((head) * squares + place.square + (row) * place.length)

// w = bias + queries keys'. The bias is null or [heads, 2 reach + 1].
KERNEL attention_scores(LAYOUT, global const float *queries, global const float *keys, global const float *bias, int reach,
                        global float *w) {
    local float4 staged[2 * STAGE_SIZE];
    Place place = places[GROUP(1)];
    int head = GROUP(2), top = place.position, first = GROUP(0) * TILE;
    int columns = MULTIPLIED_KEYS - first, rows = columns > 0 ? place.length - top : 0;
    Factor left = {queries, F32, QUERY(top, head), QUERY_WIDTH, true, rows};
    Factor right = {keys, F32, KEY(first, head), KEY_WIDTH, true, columns};
    Patch sums = filled(0.0f);
    if (bias) {
        global const float *centre = bias + (first_head + head) * (2 * reach + 1) + reach;
        int offset = first + PATCH_COLUMN - top - PATCH_ROW;
        EACH(i, 4) sums.rows[i] = biases(centre, reach, offset - i, 1);
    }
    store_patch(multiply_tile(sums, left, right, head_size, staged), w, WEIGHT(top, head) + first, place.length, rows, columns);
}

KERNEL attention_softmax(LAYOUT, float scale, global float *w) {
    ROW_PARTS;
    Place place = places[GROUP(0)];
    int visible = VISIBLE_KEYS, multiplied = MULTIPLIED_KEYS;
    global float *x = w + WEIGHT(place.position, GROUP(2));
    ROW_MAXIMUM(largest, visible, x);
    COLUMNS(visible) x[j] = exponential((x[j] - largest) * scale);
    ROW_SUM(sum, visible, x[j]);
    float factor = quotient(1, sum);
    COLUMNS(multiplied) x[j] = j < visible ? x[j] * factor : 0.0f;
}

// Turns the gradient of the weights into that of the scores.
KERNEL attention_softmax_back(LAYOUT, float scale, global const float *w, global float *dw) {
    ROW_PARTS;
    Place place = places[GROUP(0)];
    int visible = VISIBLE_KEYS, multiplied = MULTIPLIED_KEYS, at = WEIGHT(place.position, GROUP(2));
    COLUMNS(multiplied) dw[at + j] *= w[at + j];
    ROW_SUM(sum, visible, dw[at + j]);
    COLUMNS(visible) dw[at + j] = (dw[at + j] - w[at + j] * sum) * scale;
}

// y = start + w keys, in the shape of the queries.
KERNEL attention_to_queries(LAYOUT, global const float *w, global const float *keys, global const float *start, global float *y) {
    local float4 staged[2 * STAGE_SIZE];
    Place place = places[GROUP(1)];
    int head = GROUP(2), top = place.position, first = GROUP(0) * TILE;
    int rows = place.length - top, columns = head_size - first, at = QUERY(top, head) + first;
    Factor left = {w, F32, WEIGHT(top, head), place.length, true, rows};
    Factor right = {keys, F32, KEY(0, head) + first, KEY_WIDTH, false, columns};
    Patch sums = start_patch(start, at, QUERY_WIDTH, rows, columns);
    store_patch(multiply_tile(sums, left, right, MULTIPLIED_KEYS, staged), y, at, QUERY_WIDTH, rows, columns);
}

// y = start + w' queries, in the shape of the keys. Each chain runs through `chained` query heads that share their keys.
KERNEL attention_to_keys(LAYOUT, int chained, global const float *w, global const float *queries, global const float *start,
                         global float *y) {
    local float4 staged[2 * STAGE_SIZE];
    Place place = places[GROUP(1)];
    int top = place.position, first = GROUP(0) * TILE;
    int rows = place.length - top, columns = head_size - first, at = KEY(top, GROUP(2) * chained) + first;
    int first_query = block ? top / block * block : 0, depth = place.length - first_query, stages = (depth + TILE - 1) / TILE;
    Patch sums = start_patch(start, at, KEY_WIDTH, rows, columns);
    for (int i = 0; i < chained * stages; i++) {
        int head = GROUP(2) * chained + i / stages;
        Factor left = {w, F32, WEIGHT(first_query, head) + top, place.length, false, rows};
        Factor right = {queries, F32, QUERY(first_query, head) + first, QUERY_WIDTH, false, columns};
        sums = multiply_stage(sums, left, right, i % stages * TILE, depth, staged);
    }
    store_patch(sums, y, at, KEY_WIDTH, rows, columns);
}
