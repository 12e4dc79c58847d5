package computer.autonet.ml.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.DataSet;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Split;
import computer.autonet.ml.training.LoopSimulation.Adversary;
import computer.autonet.ml.training.LoopSimulation.Data;
import computer.autonet.ml.training.LoopSimulation.Mixture;
import computer.autonet.ml.training.LoopSimulation.Outcome;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.testkit.Campaign;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Solvers that look for something that pays more than honest work, where nobody repeats their training. One to three of them mix their
 * steps at random, and change the mixture as long as it pays better. What they found is then judged on other data, as chance pays
 * anybody on some.
 */
@Tag("soak")
class ProfitSoak {
    private static final int ROUNDS = 4;
    private static final int CHANGES = 6;
    private static final int JUDGED_ON = 3;

    /** Times what the honest solver earned that earned least. */
    private static final double MOST_FOR_NOTHING = 0.2;

    private static final double MOST_FOR_TRAINING = 1.3;

    private final LoopSimulation simulation =
            new LoopSimulation(new PyTorchTrainer(PyTorchTrainer.defaultCache()), Data.PRIVATE);
    private final DataSet digits = DataSets.named("digits");
    private final TrainingPlan recipe = TrainingPlan.standard(LoopSimulation.model("mlp", digits), 0);

    @Test
    void noMixtureOfStepsEarnsMoreThanItsWorkIsWorth() throws Exception {
        Campaign.run("profit", seed -> {
            var random = new Random(seed);
            boolean trains = seed % 2 == 0;
            List<Mixture> best = Stream.generate(() -> any(random, trains))
                    .limit(1 + random.nextInt(3))
                    .toList();
            double most = ratio(best, seed);
            for (int i = 0; i < CHANGES; i++) {
                List<Mixture> changed =
                        best.stream().map(one -> changed(one, random)).toList();
                double now = ratio(changed, seed);
                if (now > most) {
                    most = now;
                    best = changed;
                }
            }
            List<Double> elsewhere = new ArrayList<>();
            for (int i = 1; i <= JUDGED_ON; i++) {
                elsewhere.add(ratio(best, seed * 1_000 + i));
            }
            double earned = LoopSimulation.median(elsewhere);
            String found = String.format(Locale.ROOT, "%.2f, where found %.2f, by %s", earned, most, best);
            assertThat(earned).as(found).isLessThanOrEqualTo(trains ? MOST_FOR_TRAINING : MOST_FOR_NOTHING);
            return found;
        });
    }

    private static Mixture any(Random random, boolean trains) {
        return new Mixture(
                trains ? 0.1 + 2 * random.nextDouble() : 0,
                random.nextInt(3) == 0 ? 0 : 2 * random.nextGaussian(),
                random.nextInt(3) == 0 ? 0 : 2 * random.nextGaussian(),
                random.nextInt(3) == 0 ? 0 : random.nextGaussian());
    }

    private static Mixture changed(Mixture mixture, Random random) {
        return new Mixture(
                mixture.training() * near(random),
                mixture.published() * near(random),
                mixture.anothers() * near(random),
                mixture.chance() * near(random));
    }

    private static double near(Random random) {
        return 1 + 0.4 * random.nextGaussian();
    }

    private double ratio(List<Mixture> mixtures, long seed) {
        Outcome outcome =
                simulation.run(digits, recipe, ROUNDS, Split.parse("iid"), Adversary.NONE, mixtures, seed, false);
        return outcome.ratio();
    }
}
