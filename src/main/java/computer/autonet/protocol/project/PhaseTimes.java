package computer.autonet.protocol.project;

import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;

/** How long each phase of a round stays open if not all have moved, in milliseconds; not scaled. */
public record PhaseTimes(
        long proposeMillis,
        long commitMillis,
        long revealMillis,
        long sealMillis,
        long openMillis,
        long aggregateMillis) {
    /** The base and at most three averages; of each solver there are two (SCORE-03). */
    private static final int OTHER_MODELS = 4;

    /** The same time for each phase. */
    public static PhaseTimes each(long millis) {
        return new PhaseTimes(millis, millis, millis, millis, millis, millis);
    }

    /** The longest that an attempt takes while beacons come: two committees, and the average computed and opened. */
    public long attemptMillis(Law law) {
        return proposeMillis
                + commitMillis
                + 2 * revealMillis
                + law.get(Parameter.COMMITTEES) * (revealMillis + sealMillis + openMillis)
                + aggregateMillis
                + openMillis
                + (1 + law.get(Parameter.COMMITTEES)) * law.get(Parameter.BEACON_TIME);
    }

    /**
     * PROJ-29: how many examples a held-out set can have, so that the slowest coordinator measures a round's models on all sets in half
     * of the time to seal a vote. The other half is for repeating the solvers' training.
     */
    public int examples(Law law, Recipe model, int solvers, int truths) {
        // In this order no law and no phase make it too large for a number of 64 bits.
        long pixels = sealMillis / 2 * (law.get(Parameter.MEASURING_SPEED) / 1_000);
        long passes = truths * (2L * solvers + OTHER_MODELS);
        return (int) Math.min(law.get(Parameter.TRUTH_EXAMPLES), pixels / model.measuringCost() / passes);
    }

    /** What is shorter no live participant can keep on a loaded machine; what is longer is the mark of a mistaken unit. */
    boolean fit(Law law) {
        for (long millis :
                new long[] {proposeMillis, commitMillis, revealMillis, sealMillis, openMillis, aggregateMillis}) {
            if (millis < law.get(Parameter.SHORTEST_PHASE) || millis > law.get(Parameter.LONGEST_PHASE)) {
                return false;
            }
        }
        return true;
    }
}
