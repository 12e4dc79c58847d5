package computer.autonet.ml.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.evaluation.PermutationImportance.ColumnEffect;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PermutationImportanceTest {
    @Test
    void aTextIsShuffledLikeAnyColumn() {
        var input = new ExampleSchema.TextAndFeatures(
                new ExampleSchema.Tokens(2, 1), new ExampleSchema.Features(1, List.of(3)));
        var builder = EncodedExamples.builder(new ExampleSchema(input, new ExampleSchema.Classes(2)));
        IntStream.range(0, 60)
                .forEach(i -> builder.addTextAndFeatures(new float[] {i}, new int[] {i % 3, i % 2}, i % 2));

        List<ColumnEffect> ranked = PermutationImportance.measure(
                builder.build(),
                List.of("age", "shop", "review"),
                1,
                rows -> IntStream.range(0, rows.count())
                        .mapToDouble(i -> rows.tokens(i)[0] == rows.label(i) ? 0 : 1)
                        .toArray());

        assertThat(ranked)
                .filteredOn(each -> each.lossIncrease().value() > 0)
                .extracting(ColumnEffect::column)
                .containsExactly("review");
    }

    @Test
    void aColumnThatMattersOnlyToARareClassIsMeasuredOnFewRows() {
        var builder = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Features(2, List.of()), new ExampleSchema.Classes(2)));
        for (int i = 0; i < 20_000; i++) {
            int fraud = i % 500 == 7 ? 1 : 0;
            builder.addFeatures(new float[] {i % 3, fraud}, new int[0], fraud);
        }

        ColumnEffect first = PermutationImportance.measure(
                        builder.build(),
                        List.of("noise", "risk"),
                        1_000_000_000,
                        rows -> IntStream.range(0, rows.count())
                                .mapToDouble(i -> rows.label(i) * (1 - rows.numeric(i, 1)))
                                .toArray())
                .get(0);

        assertThat(first.column()).isEqualTo("risk");
        assertThat(first.lossIncrease().low()).isPositive();
        assertThat(first.lossIncrease().value()).isCloseTo(0.002, within(0.0007));
    }

    @ParameterizedTest
    @CsvSource({"6, 7", "600, 180"})
    void theColumnsThatAModelUsesAreRankedInFewPasses(int numbers, int maxPasses) {
        var random = new SplittableRandom(1);
        var builder = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Features(numbers, List.of(2)), new ExampleSchema.Regression(0, 1)));
        for (int i = 0; i < 200; i++) {
            float[] row = FloatMatrix.uniform(1, numbers, 1, random).values();
            row[1] = row[0];
            builder.addFeatures(row, new int[] {i / 100}, 3 * row[4] + (i < 100 ? 0 : 1));
        }
        // The first two inputs belong to one column, and cancel unless they are separated.
        List<String> sources = IntStream.rangeClosed(0, numbers)
                .mapToObj(i -> "c" + Math.max(1, i))
                .toList();
        var passes = new AtomicInteger();

        List<ColumnEffect> ranked = PermutationImportance.measure(builder.build(), sources, 1_000_000, rows -> {
            passes.incrementAndGet();
            assertThat(rows.count()).isEqualTo(100);
            return IntStream.range(0, rows.count())
                    .mapToDouble(i -> rows.numeric(i, 0)
                            - rows.numeric(i, 1)
                            + 3 * rows.numeric(i, 4)
                            + rows.category(i, 0)
                            - rows.target(i))
                    .map(error -> error * error)
                    .toArray();
        });

        assertThat(ranked)
                .filteredOn(each -> each.lossIncrease().low() > 0)
                .extracting(ColumnEffect::column)
                .containsExactly("c4", "c" + numbers);
        assertThat(ranked.get(1).lossIncrease().value()).isCloseTo(0.5, within(0.15));
        assertThat(passes).hasValueLessThanOrEqualTo(maxPasses);
    }
}
