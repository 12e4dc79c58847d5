// KERNEL-01 for few rows or few columns: k is a multiple of four, b is transposed, and a is not. Memory limits such a product, so all
// 256 items load the operands of 8 x 32 results, and then each runs one chain.

#define QUADS 64

KERNEL product(FACTORS, OUTPUT) {
    LOCAL float4 left[8][QUADS], right[32][QUADS + 1];
    int top = GROUP(0) * 8, first = GROUP(1) * 32, row = top + LANE / 32, column = first + LANE % 32;
    int line = LANE / QUADS, quad = LANE % QUADS;
    float sum = start ? start[offset + min(row, m - 1) * start_stride + min(column, n - 1)] : 0.0f;
    uint4 next_a[2], next_b[8];
    for (int from = -4 * QUADS; from < k; from += 4 * QUADS) {
        if (from >= 0) {
            EACH(i, 2) left[line + 4 * i][quad] = as_float4(next_a[i]);
            EACH(i, 8) right[line + 4 * i][quad] = widen_quad(b_format, next_b[i]);
        }
        barrier(CLK_LOCAL_MEM_FENCE);
        int ahead = min(from + 4 * (QUADS + quad), k - 4), quads = from < 0 || row >= m ? 0 : min(QUADS, (k - from) / 4);
        EACH(i, 2) next_a[i] = fetch_quad(a, F32, a_offset + min(top + line + 4 * i, m - 1) * k + ahead);
        EACH(i, 8) next_b[i] = fetch_quad(b, b_format, min(first + line + 4 * i, n - 1) * k + ahead);
#pragma unroll 8
        for (int p = 0; p < quads; p++) {
            float4 l = left[LANE / 32][p], r = right[LANE % 32][p];
            sum = fma(l.w, r.w, fma(l.z, r.z, fma(l.y, r.y, fma(l.x, r.x, sum))));
        }
        barrier(CLK_LOCAL_MEM_FENCE);
    }
    finish_one(SAME_OUTPUT, sum, row, column);
}
