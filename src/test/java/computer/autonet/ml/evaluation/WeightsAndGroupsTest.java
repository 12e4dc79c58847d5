package computer.autonet.ml.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WeightsAndGroupsTest {
    private static final ExampleSchema.Target TWO_CLASSES = new ExampleSchema.Classes(2);

    /** The label of tags is a bit mask. */
    private record Row(int label, int weight, List<Float> prediction) {}

    private static HeldOutMetrics.Measured measure(ExampleSchema.Target target, List<Row> rows, List<Long> groups) {
        var schema = new ExampleSchema(new ExampleSchema.Features(1, List.of()), target);
        var examples = EncodedExamples.builder(schema);
        float[][] predictions = new float[rows.size()][rows.get(0).prediction().size()];
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            if (schema.hasTags()) {
                examples.withTags(BitSet.valueOf(new long[] {row.label()}));
            }
            examples.addFeatures(new float[1], new int[0], (float) row.label())
                    .weigh(Math.max(Float.MIN_NORMAL, (float) row.weight()));
            for (int output = 0; output < predictions[i].length; output++) {
                predictions[i][output] = row.prediction().get(output);
            }
        }
        return HeldOutMetrics.measure(schema, List.of(examples.build()), groups, part -> predictions)
                .orElseThrow();
    }

    private static Row binary(int label, int weight, float probability) {
        return new Row(label, weight, List.of(1 - probability, probability));
    }

    private static double[] figures(HeldOutMetrics metrics) {
        DoubleStream.Builder all =
                DoubleStream.builder().add(metrics.score().value()).add(metrics.baseline());
        metrics.classes()
                .forEach(each ->
                        all.add(each.recall().value()).add(each.precision().orElseThrow()));
        if (metrics instanceof ClassificationMetrics classes) {
            all.add(classes.logLoss())
                    .add(classes.baselineLogLoss())
                    .add(classes.macroF1())
                    .add(classes.auc().orElseThrow());
            classes.thresholds().forEach(cost -> all.add(cost.counts().recall().value()));
        } else if (metrics instanceof RegressionMetrics numbers) {
            all.add(numbers.meanAbsoluteError())
                    .add(numbers.rSquared().orElseThrow())
                    .add(numbers.deviance().orElseThrow().baseline());
        }
        return all.build().toArray();
    }

    @Test
    void aWeightCountsLikeCopiesOfItsRowButDoesNotNarrowTheInterval() {
        var random = new SplittableRandom(1);
        List<Row> rows = Stream.generate(
                        () -> binary(random.nextInt(2), random.nextInt(1, 9), random.nextInt(1, 16) / 16f))
                .limit(100)
                .toList();
        List<Row> copies = rows.stream()
                .flatMap(row -> Collections.nCopies(row.weight(), new Row(row.label(), 1, row.prediction())).stream())
                .toList();
        for (var target : List.of(TWO_CLASSES, new ExampleSchema.Regression(0, 1, Distribution.POISSON))) {
            var measured = measure(target, rows, List.of());
            HeldOutMetrics weighted = measured.weighted().orElseThrow();

            assertThat(figures(weighted))
                    .containsExactly(figures(measure(target, copies, List.of()).unweighted()), within(1e-9));
            assertThat(width(weighted)).isGreaterThan(width(measured.unweighted()));
        }
    }

    private static double width(HeldOutMetrics metrics) {
        return metrics.score().high() - metrics.score().low();
    }

    @Test
    void onlyAnIntervalThatCountsGroupsCoversTheTrueAccuracy() {
        var random = new SplittableRandom(1);
        List<Long> groups =
                LongStream.range(0, 300).map(row -> row / 20).boxed().toList();
        int grouped = 0;
        int independent = 0;
        for (int trial = 0; trial < 300; trial++) {
            double[] accuracies = random.doubles(15).toArray();
            List<Row> rows = groups.stream()
                    .map(group -> binary(1, 1, random.nextDouble() < accuracies[group.intValue()] ? 1 : 0))
                    .toList();
            grouped += coversHalf(measure(TWO_CLASSES, rows, groups));
            independent += coversHalf(measure(TWO_CLASSES, rows, List.of()));
        }
        assertThat(grouped / 300.0).isBetween(0.92, 0.99);
        assertThat(independent / 300.0).isLessThan(0.7);
    }

    @Test
    void aDominantGroupDoesNotNarrowTheInterval() {
        List<Row> rows = IntStream.range(0, 250)
                .mapToObj(row -> binary(1, 1, row % (row < 200 ? 5 : 2) > 0 ? 1 : 0))
                .toList();
        List<Long> groups =
                LongStream.range(0, 250).map(row -> Math.max(199, row)).boxed().toList();

        assertThat(coversHalf(measure(TWO_CLASSES, rows, groups))).isOne();
    }

    @Test
    void aClassWithoutWeightIsNotMeasured() {
        var measured = measure(TWO_CLASSES, List.of(binary(0, 0, 1), binary(1, 2, 1)), List.of());

        assertThat(measured.weighted().orElseThrow().presentClasses())
                .map(ClassCounts::label)
                .containsExactly(1);
    }

    private static int coversHalf(HeldOutMetrics.Measured measured) {
        ConfidenceInterval score = measured.unweighted().score();
        return score.low() <= 0.5 && score.high() >= 0.5 ? 1 : 0;
    }

    @Test
    void aPerfectScoreOnThreeGroupsIsWorthThreeRows() {
        var measured = measure(
                TWO_CLASSES,
                Collections.nCopies(90, binary(1, 1, 1)),
                LongStream.range(0, 90).map(row -> row % 3).boxed().toList());

        assertThat(measured.groups()).isEqualTo(3);
        assertThat(measured.unweighted().score().low())
                .isCloseTo(ConfidenceInterval.ofProportion(3, 3).low(), within(1e-9));
    }

    @Test
    void aThresholdIncludesItsOwnProbability() {
        List<Row> rows =
                List.of(binary(1, 1, 0.7f), binary(1, 1, 0.2f), binary(0, 1, 0.3f), binary(0, 1, 0), binary(0, 1, 0));

        assertThat(((ClassificationMetrics)
                                measure(TWO_CLASSES, rows, List.of()).unweighted())
                        .thresholds())
                .map(cost -> cost.threshold() + " " + cost.missed() + " " + cost.falseAlarms())
                .contains("0.2 0 1", "0.3 1 1", "0.4 1 0", "0.7 1 0", "0.8 2 0");
    }

    @Test
    void tagsAreScoredByRowAgainstTheBestConstantSet() {
        List<Row> rows = List.of(
                new Row(3, 1, List.of(0.9f, 0.1f)),
                new Row(1, 1, List.of(0.9f, 0.9f)),
                new Row(1, 1, List.of(0.9f, 0.5f)),
                new Row(0, 1, List.of(0f, 0f)));
        var metrics =
                (TagMetrics) measure(new ExampleSchema.Tags(2), rows, List.of()).unweighted();

        assertThat(figures(metrics)).containsExactly(new double[] {5 / 6.0, 2 / 3.0, 1, 1, 0, 0}, within(1e-9));
        assertThat(metrics.microF1()).isEqualTo(0.75);
    }

    @Test
    void theBaselineDevianceIsThatOfTheMeanLabel() {
        List<Row> rows =
                Stream.of(1, 2, 9).map(label -> new Row(label, 1, List.of(4f))).toList();
        for (var noise : List.of(Distribution.POISSON, Distribution.TWEEDIE, Distribution.GAMMA)) {
            var metrics = (RegressionMetrics) measure(new ExampleSchema.Regression(0, 1, noise), rows, List.of())
                    .unweighted();
            var deviance = metrics.deviance().orElseThrow();

            assertThat(deviance.baseline()).isPositive().isCloseTo(deviance.value(), within(1e-9));
        }
    }
}
