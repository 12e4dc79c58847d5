package computer.autonet.ml.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.evaluation.UpdateEvaluator;
import computer.autonet.ml.data.DataSet;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Partition;
import computer.autonet.ml.data.Split;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.AggregationRule;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectTerms;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The figures of docs/measurements.md for private data: the real trainer, scoring and aggregation, without a network. */
@Tag("models")
class PrivateDataTest {
    private static final int ROUNDS = 10;

    private final Trainer trainer = new PyTorchTrainer(PyTorchTrainer.defaultCache());

    /** The final accuracy, and the mean score of the solvers in each round, from 0 to 1. */
    private record Run(double accuracy, double[] scores) {}

    /** The undefended control: FedAvg without clipping, with the same step size as the other rules. */
    private static final class PlainMean implements AggregationRule {
        @Override
        public String name() {
            return "plain mean";
        }

        @Override
        public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates) {
            float weight = (float) ProjectTerms.USUAL_SHARE / Law.WHOLE / updates.size();
            float[] mean = base.toArray();
            for (Parameters update : updates.values()) {
                for (int i = 0; i < mean.length; i++) {
                    mean[i] += weight * (update.at(i) - base.at(i));
                }
            }
            return Parameters.of(mean);
        }
    }

    /** A project in which the first {@code extreme} solvers send their step times −100. Without held-out sets, no update is screened. */
    private Run run(
            DataSet set,
            List<GreyImages> shares,
            IntFunction<List<Examples>> heldOut,
            AggregationRule rule,
            int extreme) {
        TrainingPlan plan = TrainingPlan.standard(LoopSimulation.model("mlp", set), 1);
        Parameters base = Parameters.of(trainer.initial(plan.model(), 1));
        List<Parameters> known = new ArrayList<>();
        double[] scores = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            var updates = new TreeMap<Identity, Parameters>();
            for (int solver = 0; solver < shares.size(); solver++) {
                float[] trained = trainer.train(
                                plan.withSteps(plan.steps() * 3 / shares.size()).withSeed(round),
                                base.toArray(),
                                shares.get(solver))
                        .toCompletableFuture()
                        .join()
                        .parameters();
                for (int i = 0; solver < extreme && i < trained.length; i++) {
                    trained[i] = base.at(i) - 100 * (trained[i] - base.at(i));
                }
                updates.put(new Identity(Hash.digest("solver " + solver)), Parameters.of(trained));
            }
            List<Examples> sets = heldOut.apply(round);
            if (sets.isEmpty()) {
                base = rule.aggregate(base, updates);
                continue;
            }
            UpdateEvaluator.Result found = new UpdateEvaluator(
                            Law.FIRST, rule, trainer, plan.model(), sets, Runnable::run)
                    .of(base, updates, known, (model, models) -> {})
                    .toCompletableFuture()
                    .join();
            scores[round] = found.scores().values().stream()
                            .mapToDouble(Long::doubleValue)
                            .sum()
                    / Law.WHOLE
                    / shares.size();
            known = new ArrayList<>(List.of(base));
            known.addAll(updates.values());
            base = rule.aggregate(
                    base,
                    updates,
                    found.scores().keySet().stream()
                            .filter(solver -> !found.unaveraged().contains(solver))
                            .toList());
        }
        return new Run(
                trainer.measure(
                                plan.model(),
                                base.toArray(),
                                Partition.of(set, 1).test())
                        .toCompletableFuture()
                        .join()
                        .accuracy(),
                scores);
    }

    @Test
    void learn08EveryRuleSurvivesExtremeUpdatesThatDestroyAPlainMean() {
        DataSet set = DataSets.named("fashion");
        Partition data = Partition.of(set, 1);
        List<GreyImages> shares = data.shares(10, Split.parse("iid"));
        IntFunction<List<Examples>> screening = round -> List.of(data.truth(round));
        IntFunction<List<Examples>> noScreening = round -> List.of();
        double controlClean = run(set, shares, noScreening, new PlainMean(), 0).accuracy();
        double controlAttacked =
                run(set, shares, noScreening, new PlainMean(), 2).accuracy();
        System.out.printf(Locale.ROOT, "| plain mean | %.1f | %.1f | |%n", 100 * controlClean, 100 * controlAttacked);
        var lost = new TreeMap<Aggregation, Double>();
        List<Double> unscreened = new ArrayList<>();
        for (Aggregation aggregation : EnumSet.complementOf(EnumSet.of(Aggregation.APPEND))) {
            AggregationRule rule = aggregation.rule(ProjectTerms.USUAL_SHARE);
            double clean = run(set, shares, screening, rule, 0).accuracy();
            double alone = run(set, shares, noScreening, rule, 2).accuracy();
            double screened = run(set, shares, screening, rule, 2).accuracy();
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.1f | %.1f | %.1f |%n",
                    aggregation.label(),
                    100 * clean,
                    100 * alone,
                    100 * screened);
            lost.put(aggregation, clean - screened);
            unscreened.add(alone);
        }
        assertThat(controlClean).isGreaterThan(0.8);
        assertThat(controlAttacked).isLessThan(0.2);
        assertThat(unscreened).allMatch(accuracy -> accuracy > 0.75);
        // The trimmed mean and FedAvg lose more than a point.
        assertThat(List.of(Aggregation.MEDIAN, Aggregation.MULTI_KRUM))
                .map(lost::get)
                .allMatch(points -> points < 0.01);
    }

    /** The data has only 4,000 held-out images, so each round draws from them again. No solver trains on them. */
    @Test
    void evenLargeHeldOutSetsPayLittleAfterTheFirstRound() {
        DataSet set = DataSets.named("fashion");
        Partition data = Partition.of(set, 1);
        GreyImages pool = GreyImages.union(
                IntStream.range(0, data.maxRounds()).mapToObj(data::truth).toList());
        List<Double> pay = new ArrayList<>();
        for (int size : List.of(20, 200, 2_000)) {
            double[] scores = run(
                            set,
                            data.shares(3, Split.parse("iid")),
                            round -> List.of(pool.select(new SplittableRandom(round)
                                    .ints(0, pool.count())
                                    .distinct()
                                    .limit(size)
                                    .toArray())),
                            Aggregation.FEDAVG.rule(ProjectTerms.USUAL_SHARE),
                            0)
                    .scores();
            // At the demo's reward of 1,000 ATN, a full score earns 100.
            pay.add(100 * Arrays.stream(scores).sum());
            System.out.printf(
                    Locale.ROOT,
                    "| %d | %.0f | %s |%n",
                    size,
                    pay.get(pay.size() - 1),
                    Arrays.stream(scores)
                            .mapToObj(score -> Math.round(100 * score))
                            .toList());
        }
        assertThat(pay).isSorted().allMatch(total -> total > 90 && total < 120);
    }
}
