package computer.autonet.protocol.task;

import computer.autonet.protocol.learning.Optimization;
import java.time.Duration;
import java.util.Optional;

/**
 * The optional terms with which a project finishes sooner (SCALE-01). Each works without the others.
 *
 * @param momentumMicros the outer momentum in millionths; 0 for none
 * @param relativeEpsilonMicros the inner optimiser's epsilon in millionths of the root mean second moment; 0 for plain Adam
 * @param eightBit whether updates are eight-bit deltas
 * @param checkers whether checkers replay updates after publication, in place of the round's committee
 * @param quorum present if phases close without their slowest members
 * @param bestRound present if the result is the best round, and not the last
 * @param joiningMillis how long the first round waits for workers to join, before the network's time divisor (PROJ-33)
 * @param headStart whether solvers are drawn early, so that they can train while the previous round is validated (AHEAD-01)
 */
public record ScalingTerms(
        int momentumMicros,
        int relativeEpsilonMicros,
        boolean eightBit,
        boolean checkers,
        Optional<Quorum> quorum,
        Optional<BestRound> bestRound,
        long joiningMillis,
        boolean headStart) {
    public static final ScalingTerms NONE = new ScalingTerms(Optimization.PLAIN, false, Optional.empty());

    public ScalingTerms(Optimization optimization, boolean checkers, Optional<Quorum> quorum) {
        this(
                optimization.momentumMicros(),
                optimization.relativeEpsilonMicros(),
                optimization.eightBit(),
                checkers,
                quorum,
                Optional.empty(),
                0,
                false);
    }

    public ScalingTerms with(Optional<BestRound> result) {
        return new ScalingTerms(
                momentumMicros, relativeEpsilonMicros, eightBit, checkers, quorum, result, joiningMillis, headStart);
    }

    public ScalingTerms withJoiningTime(long millis) {
        return new ScalingTerms(
                momentumMicros, relativeEpsilonMicros, eightBit, checkers, quorum, bestRound, millis, headStart);
    }

    public ScalingTerms withHeadStart(boolean enabled) {
        return new ScalingTerms(
                momentumMicros, relativeEpsilonMicros, eightBit, checkers, quorum, bestRound, joiningMillis, enabled);
    }

    /** The joining time on a network with this time divisor, rounded down to whole seconds. */
    public Duration joiningTime(long timeDivisor) {
        return Duration.ofSeconds(Duration.ofMillis(joiningMillis / timeDivisor).toSeconds());
    }

    public Optimization optimization() {
        return new Optimization(momentumMicros, relativeEpsilonMicros, eightBit);
    }
}
