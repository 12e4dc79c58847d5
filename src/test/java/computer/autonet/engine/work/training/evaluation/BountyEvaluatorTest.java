package computer.autonet.engine.work.training.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.model.LabelLoss;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.protocol.learning.WeightedSteps;
import computer.autonet.protocol.scoring.FittedWeights;
import computer.autonet.protocol.task.BountyFit;
import computer.autonet.testkit.TinyBounty;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** FIT-05 and FIT-06, with the real families. */
class BountyEvaluatorTest {
    private static final EncodedExamples TEST = TinyBounty.rows(1, 200);

    private final TinyBounty.DirectTrainer trainer = new TinyBounty.DirectTrainer();

    private static Identity solver(int index) {
        return Identity.ofHex("%064x".formatted(index));
    }

    private Parameters trained(BountyRecipe recipe, EncodedExamples rows) {
        return trainer.trained(recipe.plan(), recipe.initial().parameters(), rows);
    }

    private BountyFit fit(BountyRecipe recipe, Aggregation kind, Parameters... models) {
        var updates = new TreeMap<Identity, Parameters>();
        Arrays.stream(models).forEach(model -> updates.put(solver(updates.size()), model));
        return Town.get(new BountyEvaluator(
                                Law.FIRST, kind, trainer, recipe.initial().manifest(), TEST, Runnable::run)
                        .evaluate(recipe.initial().parameters(), updates))
                .fit();
    }

    /** The numbers are recorded, so a machine or a change that computes other bits fails here. */
    @Test
    void everyCoordinatorFindsTheSameWeightsForTrees() {
        BountyRecipe recipe = TinyBounty.recipe("trees", TEST);
        Parameters twice = trained(recipe, TinyBounty.rows(2, 300));

        BountyFit fit = fit(
                recipe,
                Aggregation.APPEND,
                twice,
                recipe.initial().parameters(),
                twice,
                trained(recipe, TinyBounty.rows(3, 300)),
                trained(recipe, TinyBounty.rows(4, 300, true)));

        assertThat(fit.weights()).containsOnlyKeys(solver(0), solver(2), solver(3));
        assertThat(List.of(fit.weights().values(), fit.shares().values(), fit.removedMicros()))
                .hasToString("[[796119, 796119, 1131541], [289016, 289016, 421967], 488737]");
    }

    @Test
    void withoutAUsefulUpdateNobodyIsPaid() {
        BountyRecipe recipe = TinyBounty.recipe("mlp", TEST);
        float[] huge = trained(recipe, TinyBounty.rows(2, 300)).toArray();
        huge[0] = Float.MAX_VALUE;

        assertThat(fit(
                        recipe,
                        Aggregation.FEDAVG,
                        Parameters.of(huge),
                        recipe.initial().parameters()))
                .isEqualTo(fit(recipe, Aggregation.FEDAVG))
                .isEqualTo(new BountyFit(0, Tables.empty(), Tables.empty(), List.of()));
    }

    @Test
    void aGainThatChanceCouldExplainKeepsTheBase() {
        BountyRecipe recipe = TinyBounty.recipe("trees", TEST);
        var updates = new TreeMap<>(Map.of(solver(0), trained(recipe, TinyBounty.rows(2, 300))));
        List<BountyFit> fits = IntStream.range(0, 200)
                .mapToObj(seed -> new BountyEvaluator(
                        Law.FIRST,
                        Aggregation.APPEND,
                        trainer,
                        recipe.initial().manifest(),
                        unrelated(seed),
                        Runnable::run))
                .map(evaluator -> Town.get(evaluator.evaluate(recipe.initial().parameters(), updates))
                        .fit())
                .toList();

        long admittedInVain =
                fits.stream().filter(fit -> !fit.redundant().isEmpty()).count();
        assertThat(fits.stream().filter(fit -> fit.removedMicros() > 0).count()).isLessThan(admittedInVain);
    }

    @Test
    void separableClassesDoNotMakeTheModelCertain() {
        float[][] perfect = new float[TEST.count()][2];
        IntStream.range(0, TEST.count()).forEach(row -> perfect[row][TEST.label(row)] = 1);

        FittedWeights fitted = FittedWeights.fit(
                new LabelLoss(TEST, ClassWeights.UNIFORM), new float[TEST.count()][2], List.<float[][]>of(perfect), 2);

        assertThat(fitted.loss() * TEST.count()).isBetween(2.99, 3.1);
    }

    /** The test rows' labels, with random inputs. */
    private static EncodedExamples unrelated(long seed) {
        var random = new Random(seed);
        var rows = EncodedExamples.builder(TEST.schema());
        for (int row = 0; row < TEST.count(); row++) {
            rows.addFeatures(new float[] {(float) random.nextGaussian(), 0}, new int[1], TEST.label(row));
        }
        return rows.build();
    }

    @Test
    void aNetworkWhoseStepDoesNotAddUpCannotSpoilTheRound() {
        BountyRecipe usual = TinyBounty.recipe("mlp", TEST);
        var recipe = new BountyRecipe(usual.initial(), usual.plan().withSteps(40));
        Parameters honest = trained(recipe, TinyBounty.rows(2, 300));
        // A ReLU network's outputs stay the same if one layer is multiplied and the next divided.
        float[] rescaled = honest.toArray();
        List<TrainableModel.TensorShape> tensors = recipe.initial().outline().tensors();
        int firstLayer = tensors.get(0).size() + tensors.get(1).size();
        for (int i = 0; i < firstLayer + tensors.get(2).size(); i++) {
            rescaled[i] *= i < firstLayer ? 256 : 1f / 256;
        }

        BountyFit fit = fit(recipe, Aggregation.FEDAVG, honest, Parameters.of(rescaled));

        assertThat(fit.redundant()).hasSize(1);
        assertThat(fit.removedMicros())
                .isPositive()
                .isGreaterThanOrEqualTo(fit(recipe, Aggregation.FEDAVG, honest).removedMicros());
    }

    @Test
    void aWeightedModelStaysWithinTheBoundsOfItsKind() {
        var weights = new TreeMap<>(Map.of(solver(0), 3_000_000L));
        var empty = new TreeEnsemble(new TreeEnsemble.Shape(1, 2, 1, 1), List.of());
        Function<float[], Parameters> stump = leaves -> Parameters.of(
                empty.append(List.of(new Tree.Builder(2).split(0, 0, 5, false).build(leaves)))
                        .toArray());

        assertThat(WeightedSteps.apply(
                        Aggregation.APPEND,
                        Parameters.of(empty.toArray()),
                        weights,
                        any -> stump.apply(new float[] {2, -9_000})))
                .isEqualTo(stump.apply(new float[] {6, -10_000}));
        assertThat(WeightedSteps.apply(
                        Aggregation.FEDAVG, Parameters.of(1, 0), weights, any -> Parameters.of(2, 9_000)))
                .isEqualTo(Parameters.of(4, 10_000));
    }
}
