package computer.autonet.ml.tensor;

/**
 * The rotary position embedding (Su et al., 2021) for a batch: one row per token and one column per frequency. Frequency
 * {@code j} rotates the values {@code j} and {@code j + headSize / 2} of each head, as in transformers.
 */
public record RotaryAngles(FloatMatrix cosines, FloatMatrix sines) {
    public static RotaryAngles of(int[] positions, float[] frequencies) {
        FloatMatrix cosines = FloatMatrix.zeros(positions.length, frequencies.length);
        FloatMatrix sines = FloatMatrix.zeros(positions.length, frequencies.length);
        for (int i = 0; i < sines.values().length; i++) {
            float angle = positions[i / frequencies.length] * frequencies[i % frequencies.length];
            cosines.values()[i] = (float) StrictMath.cos(angle);
            sines.values()[i] = (float) StrictMath.sin(angle);
        }
        return new RotaryAngles(cosines, sines);
    }

    /** Rotates in place; a direction of -1 gives the inverse, which is also the gradient. */
    public void rotate(FloatMatrix matrix, float direction) {
        int half = sines.columns();
        for (int head = 0; head < matrix.values().length; head += 2 * half) {
            rotateHead(matrix.values(), head, head / matrix.columns() * half, half, direction);
        }
    }

    private void rotateHead(float[] x, int head, int angles, int half, float direction) {
        for (int j = 0; j < half; j++) {
            float cosine = cosines.values()[angles + j];
            float sine = direction * sines.values()[angles + j];
            float first = x[head + j];
            float second = x[head + half + j];
            x[head + j] = first * cosine - second * sine;
            x[head + half + j] = second * cosine + first * sine;
        }
    }
}
