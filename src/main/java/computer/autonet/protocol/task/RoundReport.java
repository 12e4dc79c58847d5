package computer.autonet.protocol.task;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A committee's measurement of a round's model (OWNED-07).
 *
 * @param metric its name, such as {@code accuracy} or {@code rmse}
 * @param valueMicros the metric in millionths
 * @param lossMicros the mean loss in millionths
 * @param diverged solvers whose training diverges when it is replayed, ascending (OWNED-10)
 * @param baseLossMicros the mean loss of the model that the round started from; 0 unless the terms ask for it (BEST-02)
 * @param hiddenTasks present if a proposer's tasks were readable (PROPOSE-06)
 * @param bounty present in the rounds of a bounty (BOUNTY-04)
 */
public record RoundReport(
        String metric,
        long valueMicros,
        long lossMicros,
        List<Identity> diverged,
        long baseLossMicros,
        Optional<HiddenTaskReport> hiddenTasks,
        Optional<BountyFit> bounty) {
    private static final Pattern METRIC = Pattern.compile("[a-z][a-z0-9-]{0,31}");

    public RoundReport {
        diverged = List.copyOf(diverged);
    }

    /** Rounds both figures to millionths. */
    public static RoundReport of(String metric, double value, double loss, List<Identity> diverged) {
        return new RoundReport(
                metric,
                Math.round(value * Law.WHOLE),
                Math.round(loss * Law.WHOLE),
                diverged,
                0,
                Optional.empty(),
                Optional.empty());
    }

    /** Adds the base's loss if the task's terms ask for it. */
    public RoundReport withBaseLoss(TaskTerms terms, double loss) {
        return takesBaseLoss(terms)
                ? new RoundReport(
                        metric, valueMicros, lossMicros, diverged, Math.round(loss * Law.WHOLE), hiddenTasks, bounty)
                : this;
    }

    public RoundReport withHiddenTasks(Optional<HiddenTaskReport> report) {
        return new RoundReport(metric, valueMicros, lossMicros, diverged, baseLossMicros, report, bounty);
    }

    public RoundReport withBounty(BountyFit fit) {
        return new RoundReport(
                metric, valueMicros, lossMicros, diverged, baseLossMicros, hiddenTasks, Optional.of(fit));
    }

    private static boolean takesBaseLoss(TaskTerms terms) {
        return terms.scalingOrNone().bestRound().isPresent()
                || terms.verification().fitsWeights();
    }

    /** Whether a bounty's round left the model as it was. Its figures then differ from the previous ones only by their test rows. */
    public boolean keepsBase() {
        return bounty.filter(fit -> fit.removedMicros() == 0).isPresent();
    }

    public double value() {
        return (double) valueMicros / Law.WHOLE;
    }

    public double loss() {
        return (double) lossMicros / Law.WHOLE;
    }

    /** @param unaveraged the solvers that the same vote leaves out of the average, ascending */
    boolean isWellFormed(TaskTerms terms, List<Identity> unaveraged) {
        return METRIC.matcher(metric).matches()
                && valueMicros >= 0
                && lossMicros >= 0
                && bounty.isPresent() == terms.verification().fitsWeights()
                && (baseLossMicros == 0 || (baseLossMicros > 0 && takesBaseLoss(terms)))
                && hiddenTasks.stream()
                        .allMatch(report ->
                                terms.hiddenTasks().filter(report::isWellFormed).isPresent())
                && unaveraged.stream().filter(diverged::contains).toList().equals(diverged);
    }

    /** Extends a commitment to the rest of a vote by this report. */
    Hash extend(Hash commitment) {
        Hash plain = Commitment.tagged("autonet/report/1")
                .with(commitment)
                .with(metric)
                .with(valueMicros)
                .with(lossMicros)
                .withAll(Commitments.addresses(diverged))
                .hash();
        Hash measured = baseLossMicros == 0
                ? plain
                : Commitment.tagged("autonet/report/2")
                        .with(plain)
                        .with(baseLossMicros)
                        .hash();
        Hash withTasks = hiddenTasks.map(report -> report.extend(measured)).orElse(measured);
        return bounty.map(fit -> fit.extend(withTasks)).orElse(withTasks);
    }
}
