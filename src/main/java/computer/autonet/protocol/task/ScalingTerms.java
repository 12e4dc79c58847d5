package computer.autonet.protocol.task;

import computer.autonet.protocol.learning.Optimization;
import java.util.Optional;

/**
 * The optional terms with which more solvers finish sooner (SCALE-01). Each works without the others.
 *
 * @param momentumMicros the outer momentum in millionths; 0 for none
 * @param relativeEpsilonMicros the inner optimiser's epsilon in millionths of the root mean second moment; 0 for plain Adam
 * @param eightBit whether updates are eight-bit deltas
 * @param checkers whether checkers replay updates after publication, in place of the round's committee
 * @param quorum present if phases close without their slowest members
 */
public record ScalingTerms(
        int momentumMicros, int relativeEpsilonMicros, boolean eightBit, boolean checkers, Optional<Quorum> quorum) {
    public static final ScalingTerms NONE = new ScalingTerms(Optimization.PLAIN, false, Optional.empty());

    public ScalingTerms(Optimization optimization, boolean checkers, Optional<Quorum> quorum) {
        this(
                optimization.momentumMicros(),
                optimization.relativeEpsilonMicros(),
                optimization.eightBit(),
                checkers,
                quorum);
    }

    public Optimization optimization() {
        return new Optimization(momentumMicros, relativeEpsilonMicros, eightBit);
    }
}
