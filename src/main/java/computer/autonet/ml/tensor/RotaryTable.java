package computer.autonet.ml.tensor;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the {@link RotaryAngles} of each position once it has occurred, because a fast back end would wait for them. Thread-safe. */
public final class RotaryTable {
    private final float[] frequencies;
    private final Map<Integer, RotaryAngles> known = new ConcurrentHashMap<>();

    public RotaryTable(float[] frequencies) {
        this.frequencies = frequencies;
    }

    public RotaryAngles angles(int[] positions) {
        int width = frequencies.length;
        FloatMatrix cosines = FloatMatrix.zeros(positions.length, width);
        FloatMatrix sines = FloatMatrix.zeros(positions.length, width);
        for (int i = 0; i < positions.length; i++) {
            RotaryAngles row =
                    known.computeIfAbsent(positions[i], position -> RotaryAngles.of(new int[] {position}, frequencies));
            System.arraycopy(row.cosines().values(), 0, cosines.values(), i * width, width);
            System.arraycopy(row.sines().values(), 0, sines.values(), i * width, width);
        }
        return new RotaryAngles(cosines, sines);
    }
}
