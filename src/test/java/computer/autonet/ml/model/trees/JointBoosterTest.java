package computer.autonet.ml.model.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JointBoosterTest {
    private static final ExampleSchema SCHEMA =
            new ExampleSchema(new ExampleSchema.Features(4, List.of(3, 256, 256)), new ExampleSchema.Classes(3));
    private static final EncodedExamples ROWS = RandomExamples.of(SCHEMA, 600, 1);
    private static final int ROUNDS = 12;

    private static JointBooster booster(Optional<EncodedExamples> own, JointBins.Counter counter)
            throws InterruptedException {
        return new JointBooster(RandomExamples.request(ROWS, 0), new JointBins(SCHEMA, own, counter), ROUNDS);
    }

    @Test
    void fedt02ValuesThatShareOneCoarseCellStillGetTheirOwnBins() {
        float[] values = new float[5_000];
        for (int row = 0; row < values.length; row++) {
            values[row] = row < 5 ? 30 : -0.031f - 1e-4f * (row % 20);
        }
        QuantileGrid fine = QuantileGrid.COARSE.refined(QuantileGrid.COARSE.count(values));
        float[] thresholds = fine.thresholds(fine.count(values), 32);

        assertThat(fine.cells()).isLessThanOrEqualTo(QuantileGrid.MAX_CELLS);
        assertThat(IntStream.range(0, values.length)
                        .map(row -> Arrays.binarySearch(thresholds, values[row]))
                        .distinct())
                .hasSize(21);
    }

    /** With the most rows that a federation can have, each of these gradients is far below one unit. */
    @ParameterizedTest
    @ValueSource(ints = {10_000, 250_000, 1 << 25})
    void fedt03RoundingErrorsDoNotAddUp(int jointRows) {
        float[] gradients = new float[4_096];
        float[] hessians = new float[gradients.length];
        Arrays.fill(gradients, -0.01f);
        Arrays.fill(hessians, 0.009f);
        Gradients own = Gradients.quantize(gradients, hessians, new long[gradients.length]);
        JointUnits units = JointUnits.of(jointRows, 0.25);
        long[] cells = own.packed().clone();
        units.encode(cells, 0, cells.length, own);

        long sum = Arrays.stream(cells, 1_000, 2_000)
                .map(cell -> JointUnits.decode(2 * cell))
                .sum();
        assertThat(Gradients.gradient(sum) * units.gradient()).isCloseTo(-20, within(2 * units.gradient() + 1e-4));
        assertThat(Gradients.hessian(sum) * units.hessian()).isCloseTo(18, within(2 * units.hessian() + 1e-4));
    }

    @Test
    void fedt04AMemberWithoutRowsGrowsTheSameTreesFromTheTotals() throws InterruptedException {
        Queue<long[]> totals = new ArrayDeque<>();
        JointBooster owner = booster(Optional.of(ROWS), (name, length, own) -> {
            totals.add(own.get());
            return own.get();
        });
        JointBooster reader = booster(Optional.empty(), (name, length, own) -> totals.remove());
        for (int round = 0; round < ROUNDS; round++) {
            long[] total = owner.contribution();
            assertThat((long) total.length).isLessThanOrEqualTo(JointBooster.maxLength(3, 7));
            assertThat(reader.contribution()).isEqualTo(new long[total.length]);
            owner.advance(total);
            reader.advance(total);
        }
        assertThat(reader.parameters(ROUNDS)).isEqualTo(owner.parameters(ROUNDS));
        assertThat(TreesFamily.read(owner.manifest(), owner.parameters(ROUNDS)).trees())
                .anyMatch(tree -> tree.splits() > 6);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 30, 45, 62})
    void arbitraryTotalsStillGiveValidTreesAndContributions(int shift) throws InterruptedException {
        var random = new Random(shift);
        JointBins.Counter faulty = (name, length, own) ->
                random.longs(length).map(value -> value >> shift).toArray();
        JointBooster booster = booster(Optional.of(ROWS), faulty);
        for (int round = 0; round < ROUNDS; round++) {
            assertThat(Arrays.stream(booster.contribution())
                            .filter(value -> Math.abs(value) > SecureSums.MAX_MAGNITUDE))
                    .isEmpty();
            booster.advance(faulty.sum("round", booster.length(), booster::contribution));
        }
        assertThat(TreesFamily.read(booster.manifest(), booster.parameters(ROUNDS))
                        .steps())
                .isEqualTo(1 + ROUNDS);
    }
}
