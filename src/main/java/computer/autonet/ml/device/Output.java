package computer.autonet.ml.device;

import computer.autonet.ml.tensor.Activation;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a product does with each finished chain before it stores it, in the codes of output.cl. */
record Output(int activation, int combination, @Nullable DeviceBuffer other) {
    static final Output PLAIN = new Output(0, 0, null);

    static Output activated(Activation activation) {
        int code = switch (activation) {
            case GELU -> 1;
            case TANH_GELU -> 2;
            case SILU -> 3;
        };
        return new Output(code, 0, null);
    }

    static Output addedTo(DeviceBuffer other) {
        return new Output(0, 1, other);
    }

    static Output multipliedBy(DeviceBuffer other) {
        return new Output(0, 2, other);
    }

    /** The arguments of the macro {@code OUTPUT}. */
    List<@Nullable Object> arguments(int rows, int columns, DeviceBuffer target, int offset) {
        return Arrays.asList(rows, columns, target, offset, activation, combination, other);
    }
}
