package computer.autonet.protocol.learning;

/**
 * How a project's rounds differ from plain federated averaging of Adam runs.
 *
 * @param momentumMicros the {@link OuterMomentum} in millionths; 0 for none
 * @param relativeEpsilonMicros Adam's epsilon, in millionths of the gradient's root mean square (KERNEL-10); 0 for a fixed epsilon
 * @param eightBit whether solvers send a {@link QuantizedDelta} instead of their parameters
 */
public record Optimization(int momentumMicros, int relativeEpsilonMicros, boolean eightBit) implements UpdateFormat {
    public static final Optimization PLAIN = new Optimization(0, 0, false);

    /** At this limit an update is applied twenty times over the following rounds. */
    public static final int MAX_MOMENTUM_MICROS = 950_000;

    /** Adam is already SGD with normalised gradients at this limit. */
    public static final int MAX_RELATIVE_EPSILON_MICROS = 100_000_000;

    /** Whether the numbers are in range. The constructor accepts any, so that rules can refuse them. */
    public boolean isValid() {
        return momentumMicros >= 0
                && momentumMicros <= MAX_MOMENTUM_MICROS
                && relativeEpsilonMicros >= 0
                && relativeEpsilonMicros <= MAX_RELATIVE_EPSILON_MICROS;
    }

    @Override
    public long updateSize(int count) {
        return eightBit ? QuantizedDelta.size(count) : Parameters.size(count);
    }

    @Override
    public byte[] encodeUpdate(Parameters start, Parameters trained) {
        return eightBit ? QuantizedDelta.between(start, trained).encode() : trained.encode();
    }

    @Override
    public Parameters decodeUpdate(Parameters start, byte[] update) {
        if (eightBit) {
            return QuantizedDelta.decode(update).applyTo(start);
        }
        Parameters trained = Parameters.decode(update);
        start.requireCount(trained.count());
        return trained;
    }
}
