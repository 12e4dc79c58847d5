// KERNEL-01 for large matrices: k is a multiple of DEPTH, n one of four, and a is not transposed. Each of 256 items computes
// SPAN x SPAN patches, which lie 64 apart. The next stage is loaded while the current one is multiplied.

#define DEPTH 16
#define SIDE (64 * SPAN)
#define PITCH (SIDE + 4)

KERNEL product(FACTORS, OUTPUT) {
    LOCAL float left[2][DEPTH][PITCH], right[2][DEPTH][PITCH];
    int top = GROUP(1) * SIDE, first = GROUP(0) * SIDE;
    // 32 neighbouring items cover 4 x 8 patches, so they share most of what they read.
    int down = LANE / 64 * 16 + LANE / 8 % 4 * 4, across = LANE / 32 % 2 * 32 + LANE % 8 * 4;
    int line = LANE / 4, quad = LANE % 4 * 4, b_step = b_transposed ? DEPTH : DEPTH * n;
    int a_at[SPAN], b_at[SPAN];
    uint4 next_a[SPAN], next_b[SPAN];
    float4 sums[SPAN][4 * SPAN];
    EACH(h, SPAN) {
        // Beyond an edge an item repeats the last row or column, and stores nothing.
        a_at[h] = a_offset + min(top + line + 64 * h, m - 1) * k + quad;
        b_at[h] = b_transposed ? min(first + line + 64 * h, n - 1) * k + quad : LANE / 16 * n + min(first + LANE % 16 * 4 + 64 * h, n - 4);
        next_a[h] = fetch_quad(a, F32, a_at[h]);
        next_b[h] = fetch_quad(b, b_format, b_at[h]);
        EACH(i, 4 * SPAN) {
            int at = offset + min(top + down + i / 4 * 64 + i % 4, m - 1) * start_stride + min(first + across + 64 * h, n - 4);
            sums[h][i] = start ? *(global const float4 *) (start + at) : (float4) 0.0f;
        }
    }
    for (int from = 0; from < k; from += DEPTH) {
        int side = from / DEPTH % 2;
        EACH(h, SPAN) {
            float4 l = as_float4(next_a[h]), r = widen_quad(b_format, next_b[h]);
            EACH(j, 4) left[side][quad + j][line + 64 * h] = PART(l, j);
            if (b_transposed) {
                EACH(j, 4) right[side][quad + j][line + 64 * h] = PART(r, j);
            } else {
                *(local float4 *) &right[side][LANE / 16][LANE % 16 * 4 + 64 * h] = r;
            }
        }
        barrier(CLK_LOCAL_MEM_FENCE);
        if (from + DEPTH < k) EACH(h, SPAN) {
            next_a[h] = fetch_quad(a, F32, a_at[h] += DEPTH);
            next_b[h] = fetch_quad(b, b_format, b_at[h] += b_step);
        }
        EACH(p, DEPTH) EACH(v, SPAN) EACH(h, SPAN) {
            float4 l = *(local float4 *) &left[side][p][down + 64 * v], r = *(local float4 *) &right[side][p][across + 64 * h];
            EACH(i, 4) sums[h][4 * v + i] = fma4(PART(l, i), r, sums[h][4 * v + i]);
        }
    }
    EACH(h, SPAN) {
        FINISH(sums[h], 4 * SPAN, top + down, 4, 64, first + across + 64 * h, 2);
    }
}
