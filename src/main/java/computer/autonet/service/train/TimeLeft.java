package computer.autonet.service.train;

import java.util.Collection;

/**
 * Estimates the time left in a training. Its warm-up does not predict the other rounds, so each is estimated on its own.
 * The warm-up is the first round or, for a model that caches the output of its frozen layers, the first pass over the data.
 */
final class TimeLeft {
    /** The share of a round that is assumed to be training; verification and averaging take the rest. */
    private static final double TRAINING_SHARE = 0.8;

    private final int firstRound;
    private final int solvers;
    private final int cachedShards;
    private int phaseRound;
    private long phaseMillis;
    private long expectedEndMillis;

    /** @param cachedShards the number of shards whose features are computed once; 0 if the model caches nothing */
    TimeLeft(int firstRound, int solvers, int cachedShards, long nowMillis) {
        this.firstRound = firstRound;
        this.solvers = solvers;
        this.cachedShards = cachedShards;
        this.phaseRound = firstRound;
        this.phaseMillis = nowMillis;
    }

    private boolean warmingUp() {
        return phaseRound == firstRound;
    }

    /** @param trained the share of its steps that each started solver has done in this round */
    void update(int round, int lastRound, Collection<Double> trained, long nowMillis) {
        if (warmingUp() && round > firstRound && (round - firstRound) * solvers >= cachedShards) {
            phaseRound = round;
            phaseMillis = nowMillis;
            expectedEndMillis = 0;
        }
        int finished = round - phaseRound;
        int rounds = lastRound + 1 - phaseRound;
        double trainings = trained.stream().mapToDouble(share -> share).sum();
        if (!warmingUp() || cachedShards == 0) {
            extrapolate(finished + TRAINING_SHARE * trainings / solvers, warmingUp() ? 1 : rounds, nowMillis);
        } else if (trained.stream().allMatch(share -> share == 1)) {
            // A solver computes its shard's features in its first steps, so only whole trainings show the speed.
            extrapolate(finished * solvers + trainings, Math.min(cachedShards, rounds * solvers), nowMillis);
        }
    }

    private void extrapolate(double done, int total, long nowMillis) {
        if (done > 0) {
            expectedEndMillis = phaseMillis + Math.round((nowMillis - phaseMillis) * total / done);
        }
    }

    /** A clause of the status line; empty without an estimate. */
    String describe(long nowMillis) {
        long seconds = (expectedEndMillis - nowMillis) / 1_000;
        String left = seconds < 120 ? seconds + " s" : seconds / 60 + " min";
        String warmUp = cachedShards == 0 ? " in this round" : " to compute features";
        return seconds > 0 ? ", about " + left + " left" + (warmingUp() ? warmUp : "") : "";
    }
}
