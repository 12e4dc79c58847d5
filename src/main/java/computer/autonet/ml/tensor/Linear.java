package computer.autonet.ml.tensor;

import org.jspecify.annotations.Nullable;

/** A frozen linear layer, {@code x weightᵀ + bias}, for weight [outputs, inputs]. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Linear(FrozenMatrix weight, float @Nullable [] bias) {
    public Linear(FrozenMatrix weight, float @Nullable [] bias) {
        if (bias != null && bias.length != weight.rows()) {
            throw new IllegalArgumentException(bias.length + " biases for " + weight.rows() + " outputs");
        }
        this.weight = weight;
        this.bias = bias;
    }

    public int outputs() {
        return weight.rows();
    }

    public int inputs() {
        return weight.columns();
    }
}
