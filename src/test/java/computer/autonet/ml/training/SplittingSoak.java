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
 * What one set of images earns where data is public and its owner divides it between several solvers, on five seeds a trial. TASK-20
 * lets that pass. It prints the table of docs/spec/task.md, and fails where a seat earns much more by it than an honest one.
 */
@Tag("soak")
class SplittingSoak {
    private static final int ROUNDS = 10;

    /** Times the lowest honest pay: the bound of any deviation that trains. */
    private static final double MOST_FOR_A_SEAT = 1.3;

    private static final List<Adversary> PARTS = List.of(
            Adversary.WHOLE, Adversary.HALVES, Adversary.QUARTERS, Adversary.THIRTY_IMAGES, Adversary.ONE_IMAGE);

    private final LoopSimulation simulation =
            new LoopSimulation(new PyTorchTrainer(PyTorchTrainer.defaultCache()), Data.PUBLIC);
    private final DataSet digits = DataSets.digits();
    private final TrainingPlan recipe = TrainingPlan.standard(LoopSimulation.model("mlp", digits), 0);

    @Test
    void aSeatWithAPartOfASetEarnsLittleMoreThanAnHonestOneAtMost() throws Exception {
        Campaign.run("splitting", trial -> {
            var bounds = new SoftAssertions();
            for (Adversary parts : PARTS) {
                List<Outcome> outcomes = LoopSimulation.seeds(trial)
                        .mapToObj(seed -> simulation.run(digits, recipe, ROUNDS, new Split.Iid(), parts, seed, false))
                        .toList();
                List<Double> seat = outcomes.stream().map(Outcome::ratio).toList();
                List<Double> group = outcomes.stream()
                        .map(outcome -> outcome.groupPay() / outcome.lowestHonestPay())
                        .toList();
                System.out.printf(
                        Locale.ROOT,
                        "%s: the best seat %.2f, at worst %.2f; all seats %.2f, at worst %.2f; accepted %d of %d; accuracy %.2f %%%n",
                        parts,
                        LoopSimulation.median(seat),
                        Collections.max(seat),
                        LoopSimulation.median(group),
                        Collections.max(group),
                        outcomes.stream().mapToInt(Outcome::adversaryAccepted).sum(),
                        outcomes.size() * ROUNDS * parts.solvers,
                        100
                                * LoopSimulation.median(
                                        outcomes.stream().map(Outcome::accuracy).toList()));
                bounds.assertThat(Collections.max(seat)).as("%s", parts).isLessThanOrEqualTo(MOST_FOR_A_SEAT);
            }
            bounds.assertAll();
            return "no seat above " + MOST_FOR_A_SEAT;
        });
    }
}
