package computer.autonet.ml.model;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.TrainableModel.TensorShape;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The named tensors of a flat parameter vector, with their initialization. */
public final class ParameterLayout {
    /** Training holds about ten copies of the parameters: 640 MiB at this limit. */
    public static final int MAX_PARAMETERS = 1 << 24;

    /**
     * One tensor.
     *
     * @param gain initial values are uniform with variance {@code gain / fan-in}
     * @param penalized whether the L2 penalty applies
     */
    public record Slot(String name, int[] shape, int offset, int size, double gain, boolean penalized) {
        int rows() {
            return shape.length <= 1 ? 1 : shape[0];
        }

        /** Copies this tensor out of the vector, with its first dimension as rows; a one-dimensional tensor is one row. */
        public FloatMatrix read(float[] parameters) {
            return new FloatMatrix(rows(), size / rows(), Arrays.copyOfRange(parameters, offset, offset + size));
        }

        /** Adds a tensor of this shape to its place in the vector. */
        public void addTo(float[] vector, float[] values) {
            for (int i = 0; i < size; i++) {
                vector[offset + i] += values[i];
            }
        }
    }

    private final List<Slot> slots = new ArrayList<>();
    private int size;

    /** Appends {@code name.weight}, which is penalized, and {@code name.bias}, which starts at zero. */
    public void addLayer(String name, double gain, int... shape) {
        add(name + ".weight", gain, true, shape);
        addUnpenalized(name + ".bias", 0, shape[0]);
    }

    /** Appends a tensor without L2 penalty. With a gain of 0 it starts at zero. */
    public void addUnpenalized(String name, double gain, int... shape) {
        add(name, gain, false, shape);
    }

    private void add(String name, double gain, boolean penalized, int[] shape) {
        long count = Arrays.stream(shape).asLongStream().reduce(1, Math::multiplyExact);
        if (size + count > MAX_PARAMETERS) {
            throw new TrainingException(
                    Reason.RECIPE_INVALID,
                    "tensor " + name + " takes the model past " + MAX_PARAMETERS + " trainable parameters",
                    "use fewer features or classes, or a lower LoRA rank");
        }
        slots.add(new Slot(name, shape, size, (int) count, gain, penalized));
        size += (int) count;
    }

    /** The tensors, in the order of the vector. */
    public List<Slot> slots() {
        return Collections.unmodifiableList(slots);
    }

    /** The length of the vector. */
    public int size() {
        return size;
    }

    /** The names and shapes under which the tensors are saved. */
    public List<TensorShape> shapes() {
        return slots.stream()
                .map(slot -> new TensorShape(
                        slot.name, Arrays.stream(slot.shape).boxed().toList()))
                .toList();
    }

    /** A seeded initial vector, scaled by each tensor's gain. */
    public float[] initial(long seed) {
        var random = new SplittableRandom(seed);
        float[] parameters = new float[size];
        for (Slot slot : slots) {
            if (slot.gain > 0) {
                int fanIn = slot.size / slot.rows();
                FloatMatrix values = FloatMatrix.uniform(slot.rows(), fanIn, Math.sqrt(3 * slot.gain / fanIn), random);
                System.arraycopy(values.values(), 0, parameters, slot.offset, slot.size);
            }
        }
        return parameters;
    }

    /** Converts every tensor once, and returns a lookup by name. */
    public <T> Function<String, T> bind(Function<Slot, T> conversion) {
        Map<String, T> byName = slots.stream().collect(Collectors.toMap(Slot::name, conversion));
        return name -> Objects.requireNonNull(byName.get(name), name);
    }
}
