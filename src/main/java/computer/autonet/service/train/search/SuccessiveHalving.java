package computer.autonet.service.train.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The schedule of a search by successive halving: each rung keeps the better half of the trials, and doubles the rounds that they
 * have trained. Trials continue from rung to rung, so with enough machines a search takes as many serial rounds as one training.
 *
 * @param rounds of a trial that is never dropped
 */
public record SuccessiveHalving(int trials, int rounds) {
    /** A stage in which {@code trials} trials train until they have published {@code lastRound}. */
    public record Rung(int trials, int lastRound) {}

    public SuccessiveHalving {
        if (trials < 1 || rounds < 1) {
            throw new IllegalArgumentException("a search needs a trial and a round");
        }
    }

    /** The last rung has two trials, or more if there are too few rounds for every halving. */
    public List<Rung> rungs() {
        List<Integer> ends = new ArrayList<>(List.of(rounds));
        for (int left = trials; left > 2 && ends.get(0) > 1; left = half(left)) {
            ends.add(0, half(ends.get(0)));
        }
        List<Rung> rungs = new ArrayList<>();
        int left = trials;
        for (int end : ends) {
            rungs.add(new Rung(left, end));
            left = half(left);
        }
        return rungs;
    }

    /** The rounds of all trials together. */
    public int totalRounds() {
        int total = 0;
        int done = 0;
        for (Rung rung : rungs()) {
            total += rung.trials() * (rung.lastRound() - done);
            done = rung.lastRound();
        }
        return total;
    }

    /** Up to {@code count} trial numbers, by ascending loss. The lower number wins a tie, and a non-finite loss never qualifies. */
    public static List<Integer> best(Map<Integer, Double> losses, int count) {
        return losses.entrySet().stream()
                .filter(trial -> Double.isFinite(trial.getValue()))
                .sorted(Map.Entry.<Integer, Double>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .limit(count)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static int half(int count) {
        return (count + 1) / 2;
    }
}
