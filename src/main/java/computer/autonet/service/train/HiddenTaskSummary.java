package computer.autonet.service.train;

import computer.autonet.port.training.Metric;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.task.HiddenTaskReport;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.support.Plural;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What {@code train} shows of a round's hidden tasks. They are chosen to be hard, so their reward is kept apart from the metric. */
public record HiddenTaskSummary(HiddenTaskReport report) {
    private static final int SHOWN_LEVELS = 3;

    public static Optional<HiddenTaskSummary> of(RoundSummary round) {
        return round.report().flatMap(RoundReport::hiddenTasks).map(HiddenTaskSummary::new);
    }

    /** Such as {@code reward 0.42 on 64 hidden tasks}. */
    String reward() {
        return report.reward()
                .map(reward ->
                        "reward " + Metric.REWARD.format(reward) + " on " + Plural.count(report.tasks(), "hidden task"))
                .orElse("no hidden task counted");
    }

    /** The reward, the proposers' scores, and the levels with the most weight in the next round. */
    public String describe() {
        List<Integer> weights = report.levelWeights();
        String levels = IntStream.range(0, weights.size())
                .filter(index -> weights.get(index) > 0)
                .boxed()
                .sorted(Comparator.comparing(weights::get, Comparator.reverseOrder()))
                .limit(SHOWN_LEVELS)
                .map(index -> Integer.toString(index + 1))
                .collect(Collectors.joining(", "));
        return reward() + "; proposers score "
                + scores().stream()
                        .map(score -> String.format(Locale.ROOT, "%.2f", score))
                        .collect(Collectors.joining(", "))
                + (levels.isEmpty() ? "" : "; top levels " + levels);
    }

    /** Each proposer's score, from 0 to 1. */
    public List<Double> scores() {
        return report.scores().values().stream()
                .map(score -> (double) score / Law.WHOLE)
                .toList();
    }
}
