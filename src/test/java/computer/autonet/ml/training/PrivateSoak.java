package computer.autonet.ml.training;

import computer.autonet.ml.data.DataSet;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Split;
import computer.autonet.ml.training.LoopSimulation.Adversary;
import computer.autonet.ml.training.LoopSimulation.Data;
import computer.autonet.ml.training.LoopSimulation.Outcome;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.testkit.Campaign;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What each known attack earns where data is private, on five seeds a trial. It prints figures for docs/measurements.md, and fails
 * where an attack on iid data earns more than its bound (SCORE-09, LEARN-07, REWARD-05).
 */
@Tag("soak")
class PrivateSoak {
    private static final int ROUNDS = 10;

    /** The most that these may earn, in the median of the seeds and at worst, in times the lowest honest pay. */
    private record Bound(double median, double worst, List<Adversary> adversaries) {}

    private static final List<Bound> BOUNDS = List.of(
            new Bound(
                    0.1,
                    0.2,
                    List.of(
                            Adversary.IDLE,
                            Adversary.SHRINK,
                            Adversary.MOMENTUM,
                            Adversary.PAIR,
                            Adversary.TRIO,
                            Adversary.RANDOM,
                            Adversary.SIGNFLIP)),
            new Bound(1.3, 1.3, List.of(Adversary.SCALED, Adversary.BOOSTED, Adversary.CLONES)),
            new Bound(1.5, 1.5, List.of(Adversary.INSIDER, Adversary.STUDIOUS)));

    private final LoopSimulation simulation =
            new LoopSimulation(new PyTorchTrainer(PyTorchTrainer.defaultCache()), Data.PRIVATE);
    private final DataSet digits = DataSets.digits();
    private final TrainingPlan recipe = TrainingPlan.standard(LoopSimulation.model("mlp", digits), 0);

    @Test
    void noAttackEarnsMoreThanItsBound() throws Exception {
        Campaign.run("private", trial -> {
            var bounds = new SoftAssertions();
            for (String split : List.of("iid", "dirichlet:0.5")) {
                var unused = ratios(split, Adversary.NONE, trial);
                for (Bound bound : BOUNDS) {
                    for (Adversary adversary : bound.adversaries()) {
                        List<Double> ratios = ratios(split, adversary, trial);
                        if (split.equals("iid")) {
                            bounds.assertThat(LoopSimulation.median(ratios))
                                    .as("%s in the median", adversary)
                                    .isLessThanOrEqualTo(bound.median());
                            bounds.assertThat(Collections.max(ratios))
                                    .as("%s at worst", adversary)
                                    .isLessThanOrEqualTo(bound.worst());
                        }
                    }
                }
            }
            bounds.assertAll();
            return "all within their bounds";
        });
    }

    /** Prints them too. */
    private List<Double> ratios(String split, Adversary adversary, long trial) {
        List<Outcome> outcomes = LoopSimulation.seeds(trial)
                .mapToObj(seed -> simulation.run(digits, recipe, ROUNDS, Split.parse(split), adversary, seed, false))
                .toList();
        List<Double> ratios = outcomes.stream().map(Outcome::ratio).toList();
        System.out.printf(
                Locale.ROOT,
                "%s %s: ratio %.2f, at worst %.2f, of %s; accuracy %.2f %%; honest updates rejected %d, unpaid %d; earned %.2f%n",
                split,
                adversary,
                LoopSimulation.median(ratios),
                Collections.max(ratios),
                ratios.stream()
                        .map(ratio -> String.format(Locale.ROOT, "%.2f", ratio))
                        .toList(),
                100
                        * LoopSimulation.median(
                                outcomes.stream().map(Outcome::accuracy).toList()),
                outcomes.stream().mapToInt(Outcome::honestRejected).sum(),
                outcomes.stream().mapToInt(Outcome::honestUnpaid).sum(),
                LoopSimulation.median(outcomes.stream().map(Outcome::earned).toList()));
        return ratios;
    }
}
