package computer.autonet.ml.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.model.trees.TreeShap;
import computer.autonet.ml.model.vision.SampleBackbone;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.RawOutputs;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.testkit.TinyBounty;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BountyRecipeTest {
    private static final ExampleSchema.Features COLUMNS = new ExampleSchema.Features(2, List.of(3));
    private static final ExampleSchema.Tokens TEXT = new ExampleSchema.Tokens(30, 7);
    private static final EncoderShape ENCODER = new EncoderShape(1, 10, 2, 27, 30, 7, 1e-12f);
    private static final ExampleSchema.Target CLASSES = new ExampleSchema.Classes(3);

    private static EncodedExamples random(ExampleSchema.Input input, ExampleSchema.Target target) {
        return RandomExamples.of(new ExampleSchema(input, target), 60, 1);
    }

    /** FIT-01, FIT-07. */
    @Test
    void treesAndTheMlpStartFromTheBestConstantForEveryKindOfLabel() {
        List<ExampleSchema.Target> targets =
                new ArrayList<>(List.of(new ExampleSchema.Classes(2), CLASSES, new ExampleSchema.Tags(3)));
        Arrays.stream(Distribution.values()).forEach(noise -> targets.add(new ExampleSchema.Regression(0, 1, noise)));
        for (ExampleSchema.Target target : targets) {
            EncodedExamples rows = random(COLUMNS, target);
            assertBestConstant(TinyBounty.recipe("trees", rows), rows);
            assertBestConstant(TinyBounty.recipe("mlp", rows), rows);
        }
    }

    @Test
    void aHeadOnAFrozenEncoderStartsFromTheBestConstantAndLoraIsRefused() {
        for (ExampleSchema.Input input : List.of(TEXT, new ExampleSchema.TextAndFeatures(TEXT, COLUMNS))) {
            EncodedExamples rows = random(input, CLASSES);
            assertBestConstant(TinyBounty.recipe(new BertFamily().withRandomWeights(ENCODER, rows, 0), rows), rows);
            assertThatThrownBy(() -> TinyBounty.recipe(new BertFamily().withRandomWeights(ENCODER, rows, 2), rows))
                    .hasMessageContaining("without --lora");
        }
        EncodedExamples images = random(new ExampleSchema.Pixels(3, 9, 9), CLASSES);
        assertBestConstant(
                TinyBounty.recipe(
                        new VisionFamily().withRandomWeights(SampleBackbone.TINY_TRANSFORMER, images), images),
                images);
    }

    /** Also compares the raw outputs' loss with the measured one, and its gradient with a finite difference. */
    private static void assertBestConstant(BountyRecipe recipe, EncodedExamples rows) {
        TrainableModel model = recipe.initial().open(1);
        float[] start = recipe.initial().parameters().toArray();
        RawOutputs raw = model.outputs(start, rows);
        assertThat(raw.loss().total(raw.values()) / rows.count())
                .isCloseTo(model.evaluate(start, rows).loss(), within(1e-5));
        double[] constant = IntStream.range(0, raw.values()[0].length)
                .mapToDouble(i -> raw.values()[0][i])
                .toArray();
        double[] moved = constant.clone();
        moved[0] += 1e-7;
        double sum = 0;
        for (int row = 0; row < rows.count(); row++) {
            assertThat(raw.values()[row]).isEqualTo(raw.values()[0]);
            double gradient = raw.loss().derivatives(row, constant).gradient()[0];
            assertThat(gradient)
                    .isCloseTo((raw.loss().of(row, moved) - raw.loss().of(row, constant)) / 1e-7, within(1e-4));
            sum += gradient;
        }
        assertThat(sum / rows.count())
                .as(recipe.initial().manifest().toString())
                .isCloseTo(0, within(0.025));
    }

    /** FIT-08. */
    @Test
    void aHoldersLeavesHaveTwentyRowsWhateverTheManifestAsks() {
        EncodedExamples rows = TinyBounty.rows(1, 400);
        SavedModel start = TinyBounty.recipe("trees", rows).initial();
        ModelManifest prying = start.manifest().withSetting("min-rows", "1").withSetting("l2-millis", "1");
        var trainer = new TinyBounty.DirectTrainer();
        Function<TrainingPlan, Integer> smallestLeaf =
                plan -> TreeShap.leafCounts(
                                TreeEnsemble.parse(trainer.trained(plan, start.parameters(), rows)
                                        .toArray()),
                                rows)
                        .stream()
                        .flatMapToInt(Arrays::stream)
                        .min()
                        .orElseThrow();

        for (String percent : List.of("100", "70")) {
            var asked = new TrainingPlan(prying.withSetting("row-percent", percent), 1, 60, 1, 900_000);
            TrainingPlan own = BoostedFamily.forPrivateRows(asked);
            assertThat(smallestLeaf.apply(asked)).isLessThan(3);
            assertThat(smallestLeaf.apply(own)).isBetween(20, 25);
            assertThatThrownBy(() -> trainer.trained(own, start.parameters(), TinyBounty.rows(1, 19)))
                    .hasMessageContaining("needs 20 rows");
        }
    }

    /** FIT-09. */
    @Test
    void theFirstRoundGetsHalfOfTheTestRowsAndNoRowIsUsedTwice() {
        EncodedExamples rows = TinyBounty.rows(1, 203);
        SlicedHoldout sets = SlicedHoldout.forBounty(rows, 4);
        List<Examples> used = new ArrayList<>();
        for (int round : List.of(1, 2, 3, 4, 4)) {
            used.add(sets.truth(
                    round, used.size() + 1, used.stream().map(Examples::id).toList()));
        }

        assertThat(used).extracting(Examples::count).containsExactly(103, 25, 25, 25, 25);
        assertThat(BountyData.union(
                        used.stream().map(EncodedExamples.class::cast).toList()))
                .isEqualTo(rows);
        assertThat(SlicedHoldout.forBounty(TinyBounty.rows(1, 6_000), 4).sizes())
                .containsExactly(2_000, 1_000, 1_000, 1_000, 1_000);
    }
}
