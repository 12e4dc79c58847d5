// KERNEL-01 for any shape.
KERNEL product(FACTORS, OUTPUT) {
    LOCAL float4 staged[2 * STAGE_SIZE];
    int top = GROUP(1) * TILE, first = GROUP(0) * TILE;
    Factor left = {a, F32, a_offset + (a_transposed ? top : top * k), a_transposed ? m : k, !a_transposed, m - top};
    Factor right = {b, b_format, b_transposed ? first * k : first, b_transposed ? k : n, b_transposed, n - first};
    Patch sums = start_patch(start, offset + top * start_stride + first, start_stride, m - top, n - first);
    sums = multiply_tile(sums, left, right, k, staged);
    FINISH(sums.rows, 4, top + PATCH_ROW, 4, 4, first + PATCH_COLUMN, 2);
}
