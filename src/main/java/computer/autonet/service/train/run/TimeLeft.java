package computer.autonet.service.train.run;

import computer.autonet.support.Activity;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Estimates the time left in a training. Its warm-up does not predict the other rounds, so each is estimated on its own.
 * The warm-up is the first round or, for a model that caches the output of its frozen layers, the first pass over the data.
 */
public final class TimeLeft {
    /** The share of a round that is assumed to be training; verification and averaging take the rest. */
    private static final double TRAINING_SHARE = 0.8;

    private final int firstRound;
    private final int solvers;
    private final int cachedShards;
    private int phaseRound;
    private long phaseMillis;
    private long expectedEndMillis;

    /** @param cachedShards the number of shards whose features are computed once; 0 if the model caches nothing */
    public TimeLeft(int firstRound, int solvers, int cachedShards, long nowMillis) {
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
    public void update(int round, int lastRound, Collection<Double> trained, long nowMillis) {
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

    /** The time until the warm-up ends, or after it the training. */
    Optional<Duration> left(long nowMillis) {
        return Optional.of(Duration.ofMillis(expectedEndMillis - nowMillis)).filter(time -> time.toSeconds() > 0);
    }

    /** The share of the same period that has passed. */
    OptionalDouble fraction(long nowMillis) {
        return left(nowMillis).isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        Math.max(0, (double) (nowMillis - phaseMillis) / (expectedEndMillis - phaseMillis)));
    }

    /** A clause of the status line; empty without an estimate. */
    public String describe(long nowMillis) {

        String warmUp = cachedShards == 0 ? " in this round" : " to compute features";
        return left(nowMillis)
                .map(time -> Activity.clause(time) + (warmingUp() ? warmUp : ""))
                .orElse("");
    }
}
