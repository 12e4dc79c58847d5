// Attention without gradients, in one launch. A task's scores pass through its own part of `scratch`, because a softmax needs the
// maximum of all of them before the first term of its sum.
//
// A page holds 32 tokens of one layer. Each head has its keys with a column for each token, and then its values with a row for each.

// Consecutive queries of one sequence.
typedef struct {
    int row;
    int position;
    int queries;
    // The end of the keys that the last query sees.
    int end;
    // The row of the sequence's first token, or with pages where its page numbers start in `table`.
    int source;
    // Where its scores start within those of a head.
    int scores;
} Task;

// The tasks from `first_task` on run along axis 1, and their heads along axis 0. `group` query heads share a head of keys.
#define ATTENTION \
    int heads, int group, int head_size, int window, float scale, global const Task *tasks, int first_task, int scores_of_head, \
    global float *scratch, global const float *queries, global const float *keys, global const float *values, \
    global const int *table, global float *y

#define PAGE_OFFSET(position, head) ((table[task.source + (position) / 32] * (heads / group) + (head) / group) * 64 * head_size)

#if LANES == 64

// Up to 32 queries of one head. With a table of pages they are causal, and otherwise they see their whole sequence. The bias is null
// or [heads, 2 reach + 1].
KERNEL attend(ATTENTION, global const float *bias, int reach) {
    LOCAL float4 staged[2 * STAGE_SIZE];
    LOCAL float largest[2][TILE], partial[4][TILE];
    Task task = tasks[first_task + GROUP(1)];
    int head = GROUP(0), width = heads * head_size, at = task.row * width + head * head_size;
    int base = table ? max(0, task.position + 1 - window) / TILE * TILE : 0;
    // The scores have a row for each key from `base` on, and a column for each query.
    int scores = head * scores_of_head + task.scores - base * TILE;

    for (int key = base; key < task.end; key += TILE) {
        Factor left = {keys, F32, (task.source + key) * width + head * head_size, width, true, task.end - key};
        if (table) left.offset = PAGE_OFFSET(key, head), left.stride = TILE, left.inner_rows = false;
        Factor right = {queries, F32, at, width, true, task.queries};
        Patch sums = filled(0.0f);
        int offset = key + PATCH_ROW - task.position - PATCH_COLUMN;
        if (bias) EACH(i, 4) sums.rows[i] = biases(bias + head * (2 * reach + 1) + reach, reach, offset + i, -1);
        store_patch(multiply_tile(sums, left, right, head_size, staged), scratch, scores + key * TILE, TILE, task.end - key, TILE);
    }
    FENCE;

    // Two items share a query, each with two of the four interleaved sums.
    int query = LANE % TILE, side = LANE / TILE, to = table ? task.position + query + 1 : task.end;
    int from = table ? max(0, to - window) : 0, count = query < task.queries ? to - from : 0;
    global float *x = scratch + (scores + from * TILE + query);
    float own = -INFINITY;
#pragma unroll 8
    for (int j = side; j < count; j += 2) own = x[j * TILE] > own ? x[j * TILE] : own;
    largest[side][query] = own;
    FENCE;
    float shift = largest[0][query] > largest[1][query] ? largest[0][query] : largest[1][query];
    float2 pair = 0.0f;
#pragma unroll 4
    for (int j = 2 * side; j < (count & ~3); j += 4) {
        float2 terms = (float2) (exponential((x[j * TILE] - shift) * scale), exponential((x[(j + 1) * TILE] - shift) * scale));
        x[j * TILE] = terms.x, x[(j + 1) * TILE] = terms.y;
        pair += terms;
    }
    for (int j = count & ~3; side == 0 && j < count; j++) pair.x += x[j * TILE] = exponential((x[j * TILE] - shift) * scale);
    partial[2 * side][query] = pair.x, partial[2 * side + 1][query] = pair.y;
    FENCE;
    float inverses[4];
    EACH(j, 4) {
        int q = PATCH_COLUMN + j;
        inverses[j] = quotient(1, (partial[0][q] + partial[1][q]) + (partial[2][q] + partial[3][q]));
    }

    for (int column = 0; column < head_size; column += TILE) {
        Patch sums = filled(0.0f);
        for (int key = base; key < task.end; key += TILE) {
            Factor left = {scratch, F32, scores + key * TILE, TILE, false, TILE};
            Factor right = {values, F32, (task.source + key) * width + head * head_size + column, width, false, head_size - column};
            if (table) right.offset = PAGE_OFFSET(key, head) + TILE * head_size + column, right.stride = head_size;
            int depth = task.end - key;
            Patch weights = share(left, 0, depth, LEFT_PADDING), rows = share(right, 0, depth, 0.0f);
            EACH(i, 4) weights.rows[i] *= (float4) (inverses[0], inverses[1], inverses[2], inverses[3]);
            stage_patch(weights, false, staged);
            stage_patch(rows, false, staged + STAGE_SIZE);
            barrier(CLK_LOCAL_MEM_FENCE);
            // Query i of this patch sees key p if p - i is at most `newest`, and less than the window before it.
            int newest = task.position + PATCH_ROW - key;
            if (!table || (key + TILE <= task.position + 1 && task.position + TILE - 1 - key < window)) {
                if (PATCH_ROW < task.queries) sums = add_staged(sums, staged);
            } else {
#pragma unroll 4
                for (int p = 0; p < min(TILE, newest + 4); p++) {
                    float4 l = STAGED_LEFT(p), r = STAGED_RIGHT(p);
                    EACH(i, 4) if ((uint) (newest + i - p) < (uint) window) sums.rows[i] = fma4(PART(l, i), r, sums.rows[i]);
                }
            }
            barrier(CLK_LOCAL_MEM_FENCE);
        }
        store_patch(sums, y, at + column, width, task.queries, head_size - column);
    }
}

#else

// One token in pages, for up to four query heads of a group, of at most LANES columns. An item takes a key, and later a column of
// the values.
KERNEL attend(ATTENTION) {
    LOCAL float4 own_queries[LANES], terms[LANES], partial[4];
    Task task = tasks[first_task + GROUP(1)];
    int quads = (group + 3) / 4, head = GROUP(0) / quads * group + GROUP(0) % quads * 4, count = min(4, group - GROUP(0) % quads * 4);
    int at = (task.row * heads + head) * head_size, from = max(0, task.end - window), base = from / 32 * 32;
    global float4 *scores = (global float4 *) (scratch + GROUP(0) * scores_of_head + task.scores) - base;
    for (int j = LANE; j < 4 * head_size; j += LANES) ((local float *) own_queries)[j] = queries[at + min(j % 4, count - 1) * head_size + j / 4];
    FENCE;

    float4 largest = -INFINITY;
    for (int key = base + LANE; key < task.end; key += LANES) {
        global const float *column = keys + PAGE_OFFSET(key, head) + key % 32;
        float4 score = 0.0f;
#pragma unroll 32
        for (int p = 0; p < head_size; p++) score = fma4(column[32 * p], own_queries[p], score);
        scores[key] = score;
        if (key >= from) largest = score > largest ? score : largest;
    }
    terms[LANE] = largest;
    FENCE;
    if (LANE < 4) {
        for (int i = LANE; i < LANES; i += 4) largest = terms[i] > largest ? terms[i] : largest;
        partial[LANE] = largest;
    }
    FENCE;
    EACH(i, 4) largest = partial[i] > largest ? partial[i] : largest;

    // Item 4 part + q adds one of the interleaved sums of query q.
    float sum = 0;
    for (int first = from; first < task.end; first += LANES) {
        if (first + LANE < task.end) {
            float4 x = (scores[first + LANE] - largest) * scale;
            scores[first + LANE] = terms[LANE] = (float4) (exponential(x.x), exponential(x.y), exponential(x.z), exponential(x.w));
        }
        FENCE;
        if (LANE < 16) {
            sum = add_interleaved(sum, LANE / 4, (local float *) terms + LANE % 4, 4, min(LANES, task.end - first));
            ((local float *) partial)[LANE] = sum;
        }
        FENCE;
    }
    float4 total = (partial[0] + partial[1]) + (partial[2] + partial[3]), sums = 0.0f;
    float4 inverses = (float4) (quotient(1, total.x), quotient(1, total.y), quotient(1, total.z), quotient(1, total.w));

    for (int first = base; first < task.end; first += LANES) {
        if (first + LANE < task.end) terms[LANE] = scores[first + LANE] * inverses;
        FENCE;
        for (int key = first; LANE < head_size && key < min(first + LANES, task.end); key += 32) {
            global const float *rows = values + PAGE_OFFSET(key, head) + 32 * head_size + LANE;
            float column[32];
            EACH(p, 32) column[p] = rows[p * head_size];
            EACH(p, 32) if (key + p >= from && key + p < task.end) sums = fma4(column[p], terms[key - first + p], sums);
        }
        FENCE;
    }
    EACH(i, 4) if (i < count && LANE < head_size) y[at + i * head_size + LANE] = PART(sums, i);
}

#endif
