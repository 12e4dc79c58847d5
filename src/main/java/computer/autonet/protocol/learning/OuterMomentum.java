package computer.autonet.protocol.learning;

/**
 * Nesterov momentum between rounds, as in DiLoCo (Douillard et al., 2023). In this look-ahead form its only state is the last two
 * published models (LEARN-09).
 */
public final class OuterMomentum {
    private OuterMomentum() {}

    /**
     * The parameters that a round's solvers train from, and from which their steps are measured.
     *
     * @param base the latest published model
     * @param previous the base of the round that produced {@code base}; {@code base} itself if there was none
     */
    public static Parameters start(Parameters base, Parameters previous, int momentumMicros) {
        base.requireCount(previous.count());
        if (momentumMicros == 0 || base.equals(previous)) {
            return base;
        }
        double momentum = momentumMicros / 1e6;
        Parameters start = base.moved(i -> momentum * ((double) base.at(i) - previous.at(i)));
        return start.isTrainable() ? start : base;
    }
}
