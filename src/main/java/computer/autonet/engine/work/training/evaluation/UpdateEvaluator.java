package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.AggregationRule;
import computer.autonet.protocol.learning.ClippedSteps;
import computer.autonet.protocol.learning.FreeDirections;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.scoring.EvidenceDigest;
import computer.autonet.protocol.scoring.Gains;
import computer.autonet.protocol.scoring.Usefulness;
import computer.autonet.protocol.task.RoundReport;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Evaluates and scores a round's updates, one model at a time (WORK-08). Single use. */
public final class UpdateEvaluator {
    /**
     * What it found.
     *
     * @param scores of the accepted updates, in millionths (SCORE-09, SCORE-10)
     * @param unaveraged solvers of those of them that are left out of the average, ascending
     * @param evidence digest of all that was predicted
     * @param baseAccuracy share of the truth that the base classifies rightly
     * @param accuracy the same of the average
     * @param odd places of the truths on which the base or the average does far worse than on the others (SCORE-11)
     * @param report the metric and loss of the average over all held-out sets (OWNED-07)
     */
    public record Result(
            SortedMap<Identity, Long> scores,
            List<Identity> unaveraged,
            Hash evidence,
            double baseAccuracy,
            double accuracy,
            List<Integer> odd,
            RoundReport report) {
        public Result {
            scores = Tables.copyOf(scores);
            unaveraged = List.copyOf(unaveraged);
            odd = List.copyOf(odd);
        }
    }

    /** Follows the measurement: the n-th of so many models; up to three averages follow them. */
    @FunctionalInterface
    public interface Progress {
        void measuring(int model, int models);
    }

    /** What one model made of all held-out sets. */
    private record Seen(List<double[]> losses, double accuracy, RoundReport report) {}

    /** Whose updates are averaged, and what their average made of the held-out sets. */
    private record Chosen(List<Identity> averaged, Seen seen) {}

    private final Law law;
    private final Trainer trainer;
    private final ModelDefinition model;
    private final List<Examples> truths;
    private final Executor executor;
    private final AggregationRule rule;
    private final List<int[]> predicted = new ArrayList<>();

    public UpdateEvaluator(
            Law law,
            AggregationRule rule,
            Trainer trainer,
            ModelDefinition model,
            List<Examples> truths,
            Executor executor) {
        this.rule = rule;
        this.law = law;
        this.trainer = trainer;
        this.model = model;
        this.truths = List.copyOf(truths);
        this.executor = executor;
    }

    /** SCORE-03: the base, two models for each update, and three averages. */
    public static int maxModels(int solvers) {
        return 1 + 2 * solvers + 3;
    }

    /**
     * Measures and judges.
     *
     * @param known models that were public when the updates were made (SCORE-09); none in a first round
     */
    public CompletionStage<Result> of(
            Parameters base, SortedMap<Identity, Parameters> updates, List<Parameters> known, Progress progress) {
        return model instanceof ModelManifest manifest && manifest.schema().learnsEmbeddings()
                ? new CollapseCheck(trainer, manifest, truths, executor)
                        .withoutCollapsed(updates)
                        .thenCompose(rest -> evaluate(base, rest, known, progress))
                : evaluate(base, updates, known, progress);
    }

    private CompletionStage<Result> evaluate(
            Parameters base, SortedMap<Identity, Parameters> updates, List<Parameters> known, Progress progress) {
        var steps = new ClippedSteps(base, updates);
        var free = new FreeDirections(base, known);
        List<Identity> solvers = List.copyOf(updates.keySet());
        List<Supplier<Parameters>> models = new ArrayList<>();
        models.add(() -> base);
        for (Identity solver : solvers) {
            models.add(() -> base.moved(steps.of(solver), solvers.size()));
            models.add(() -> base.moved(free.removedFrom(steps.of(solver)), solvers.size()));
        }
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < models.size(); i++) {
            order.add(i);
        }
        return Sequentially.each(order, i -> {
                    progress.measuring(i + 1, models.size());
                    return measure(models.get(i));
                })
                .thenComposeAsync(seen -> judge(base, updates, known.isEmpty(), seen), executor);
    }

    /** @param first whether no round came before, whose sets would show solvers how to spoil the average for one proposer (SCORE-11) */
    private CompletionStage<Result> judge(
            Parameters base, SortedMap<Identity, Parameters> updates, boolean first, List<Seen> seen) {
        var gains = new Gains(law, seen.get(0).losses());
        var shown = new TreeMap<Identity, Usefulness.Shown>();
        int next = 1;
        for (Identity solver : updates.keySet()) {
            shown.put(
                    solver,
                    new Usefulness.Shown(
                            seen.get(next).losses(), seen.get(next + 1).losses()));
            next += 2;
        }
        Usefulness usefulness = Usefulness.of(law, gains, shown);
        var unchanged = new Chosen(List.of(), seen.get(0));
        return average(base, updates, gains, usefulness.candidates(), unchanged)
                .thenCompose(chosen -> orAll(base, updates, gains, chosen))
                .thenApplyAsync(
                        chosen -> {
                            SortedMap<Identity, Long> scores = usefulness.accepted(chosen.averaged());
                            return new Result(
                                    scores,
                                    scores.keySet().stream()
                                            .filter(solver -> !chosen.averaged().contains(solver))
                                            .toList(),
                                    EvidenceDigest.of(updates.keySet(), predicted),
                                    unchanged.seen().accuracy(),
                                    chosen.seen().accuracy(),
                                    first ? gains.odd(chosen.seen().losses()) : gains.odd(),
                                    chosen.seen().report());
                        },
                        executor);
    }

    /** SCORE-10: the first candidates whose average does no harm, else nobody. */
    private CompletionStage<Chosen> average(
            Parameters base,
            SortedMap<Identity, Parameters> updates,
            Gains gains,
            List<List<Identity>> candidates,
            Chosen otherwise) {
        if (candidates.isEmpty()) {
            return CompletableFuture.completedFuture(otherwise);
        }
        var averaged = new TreeMap<>(updates);
        averaged.keySet().retainAll(candidates.get(0));
        return measure(() -> rule.aggregate(base, averaged))
                .thenCompose(seen -> gains.isHarmless(seen.losses())
                        ? CompletableFuture.completedFuture(new Chosen(candidates.get(0), seen))
                        : average(base, updates, gains, candidates.subList(1, candidates.size()), otherwise));
    }

    /** SCORE-10: an update that harms alone may help beside others, above all where solvers have different data. */
    private CompletionStage<Chosen> orAll(
            Parameters base, SortedMap<Identity, Parameters> updates, Gains gains, Chosen chosen) {
        if (chosen.averaged().size() == updates.size()) {
            return CompletableFuture.completedFuture(chosen);
        }
        return measure(() -> rule.aggregate(base, updates))
                .thenApply(
                        seen -> gains.of(seen.losses()) > gains.of(chosen.seen().losses())
                                ? new Chosen(List.copyOf(updates.keySet()), seen)
                                : chosen);
    }

    private CompletionStage<Seen> measure(Supplier<Parameters> parameters) {
        return CompletableFuture.supplyAsync(() -> parameters.get().toArray(), executor)
                .thenCompose(values -> Sequentially.each(truths, truth -> trainer.measure(model, values, truth)))
                .thenApply(this::seen);
    }

    private Seen seen(List<Trainer.Measured> measured) {
        int examples = measured.stream().mapToInt(m -> m.predicted().length).sum();
        int[] classes = new int[examples];
        int next = 0;
        double right = 0;
        double loss = 0;
        for (Trainer.Measured set : measured) {
            right += set.accuracy() * set.predicted().length;
            loss += set.loss() * set.predicted().length;
            for (byte label : set.predicted()) {
                classes[next++] = Byte.toUnsignedInt(label);
            }
        }
        predicted.add(classes);
        Metric metric = model.schema().metric();
        return new Seen(
                measured.stream().map(Trainer.Measured::losses).toList(),
                right / examples,
                RoundReport.of(metric.label(), metric.over(measured), loss / examples, List.of()));
    }
}
