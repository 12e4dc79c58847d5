package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.weights.StoredTensor;
import java.util.HashMap;
import java.util.Map;

/** A backbone's tensors in the forms that the kernels read. Each is decoded on first use, so opening a model copies nothing. */
final class BackboneWeights {
    private final FrozenWeights frozen;
    private final Map<String, FloatMatrix> rows = new HashMap<>();
    private final Map<String, FrozenMatrix> matrices = new HashMap<>();

    BackboneWeights(FrozenWeights frozen) {
        this.frozen = frozen;
    }

    /** A small tensor as one row. */
    FloatMatrix row(String name) {
        return rows.computeIfAbsent(name, absent -> {
            float[] values = frozen.stored(name).values();
            return new FloatMatrix(1, values.length, values);
        });
    }

    /** A tensor [outputs, channels, taps] as the matrix [outputs, taps × channels]. */
    FrozenMatrix matrix(String name, int outputs, int channels, int taps) {
        return matrices.computeIfAbsent(name, absent -> {
            StoredTensor tensor = frozen.stored(name);
            int columns = channels * taps;
            return new FrozenMatrix(outputs, columns, (row, target, offset) -> {
                float[] filter = tensor.slice(row * columns, columns).values();
                for (int tap = 0; tap < taps; tap++) {
                    for (int channel = 0; channel < channels; channel++) {
                        target[offset + tap * channels + channel] = filter[channel * taps + tap];
                    }
                }
            });
        });
    }
}
