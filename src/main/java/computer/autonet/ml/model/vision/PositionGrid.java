package computer.autonet.ml.model.vision;

/** Adapts a transformer's position embeddings to another image size, by PyTorch's bicubic interpolation. */
final class PositionGrid {
    private PositionGrid() {}

    /** Resizes the square grid of rows that follows the class token's row, from side {@code from} to side {@code to}. */
    static float[] resize(float[] positions, int from, int to, int width) {
        float[] resized = new float[(1 + to * to) * width];
        System.arraycopy(positions, 0, resized, 0, width);
        for (int patch = 0; patch < to * to; patch++) {
            int row = patch / to;
            double y = (row + 0.5) * from / to - 0.5;
            double x = (patch % to + 0.5) * from / to - 0.5;
            for (int i = (int) Math.floor(y) - 1; i < y + 2; i++) {
                for (int j = (int) Math.floor(x) - 1; j < x + 2; j++) {
                    float weight = (float) (CubicKernel.PYTORCH.weight(y - i) * CubicKernel.PYTORCH.weight(x - j));
                    int source = 1 + clamp(i, from) * from + clamp(j, from);
                    for (int c = 0; c < width; c++) {
                        resized[(1 + patch) * width + c] += weight * positions[source * width + c];
                    }
                }
            }
        }
        return resized;
    }

    private static int clamp(int index, int length) {
        return Math.max(0, Math.min(length - 1, index));
    }
}
