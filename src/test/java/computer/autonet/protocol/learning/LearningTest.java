package computer.autonet.protocol.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.MalformedParameters.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules LEARN-01 to LEARN-06, each by its sentence. */
class LearningTest {
    private static final AggregationRule FEDAVG = new FedAvg();

    private static Identity solver(int i) {
        return new Identity(Hash.digest("solver " + i));
    }

    private static Reason refusal(String hex) {
        return catchThrowableOfType(
                        MalformedParameters.class,
                        () -> Parameters.decode(HexFormat.of().parseHex(hex)))
                .reason();
    }

    @Test
    void learn01TheBytesAreTheSpecifiedOnesAndComeBack() {
        var parameters = Parameters.of(1.0f, -0.0f, Float.MIN_VALUE);
        assertThat(HexFormat.of().formatHex(parameters.encode()))
                .isEqualTo("41544e50" + "01000000" + "03000000" + "0000803f" + "00000080" + "01000000");
        assertThat(Parameters.decode(parameters.encode())).isEqualTo(parameters);
        assertThat(parameters.id().hash()).isEqualTo(Hash.digest(parameters.encode()));
        assertThat(parameters).isNotEqualTo(Parameters.of(1.0f, 0.0f, Float.MIN_VALUE));
    }

    @Test
    void learn01WhateverDecodesEncodesToTheSameBytes() {
        long seed = 21;
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 2_000; round++) {
            var parameters = Parameters.of(random(random, random.nextInt(40)));
            byte[] bytes = parameters.encode();
            assertThat(Parameters.decode(bytes).encode())
                    .as("seed %d, round %d", seed, round)
                    .isEqualTo(bytes);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                assertThat(Parameters.decode(bytes).encode())
                        .as("seed %d, round %d", seed, round)
                        .isEqualTo(bytes);
            } catch (MalformedParameters refused) {
                assertThat(refused.reason()).isNotNull();
            }
        }
    }

    @Test
    void learn07WhatNobodyCanRepeatMovesTheBaseHalfAsFar() {
        var base = Parameters.of(1, 1);
        var updates = new TreeMap<Identity, Parameters>();
        updates.put(solver(1), Parameters.of(3, 5));
        updates.put(solver(2), Parameters.of(3, 5));
        assertThat(FedAvg.of(Law.WHOLE).aggregate(base, updates)).isEqualTo(Parameters.of(3, 5));
        assertThat(FedAvg.of(Law.WHOLE / 2).aggregate(base, updates)).isEqualTo(Parameters.of(2, 3));
    }

    private static float[] random(SplittableRandom random, int count) {
        float[] values = new float[count];
        for (int i = 0; i < count; i++) {
            float value = Float.intBitsToFloat(random.nextInt());
            values[i] = Float.isFinite(value) ? value : 1;
        }
        return values;
    }

    @Test
    void learn02OtherBytesAreRefusedByReason() {
        assertThat(refusal("")).isEqualTo(Reason.LENGTH);
        assertThat(refusal("41544e5100000000" + "00000000")).isEqualTo(Reason.MAGIC);
        assertThat(refusal("41544e50" + "02000000" + "00000000")).isEqualTo(Reason.VERSION);
        assertThat(refusal("41544e50" + "01000000" + "01000000")).isEqualTo(Reason.LENGTH);
        assertThat(refusal("41544e50" + "01000000" + "00000000" + "00")).isEqualTo(Reason.LENGTH);
        assertThat(refusal("41544e50" + "01000000" + "ffffffff")).isEqualTo(Reason.TOO_MANY);
        assertThat(refusal("41544e50" + "01000000" + "01000000" + "0000c07f")).isEqualTo(Reason.NOT_FINITE);
        assertThat(refusal("41544e50" + "01000000" + "01000000" + "000080ff")).isEqualTo(Reason.NOT_FINITE);
        assertThatThrownBy(() -> Parameters.of(Float.NaN)).hasMessageContaining("smaller learning rate");
    }

    @Test
    void learn03TheMeanIsRoundedOnceAndTheOrderOfArrivalDoesNotMatter() {
        long seed = 22;
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 300; round++) {
            var forwards = new TreeMap<Identity, Parameters>();
            var backwards = new TreeMap<Identity, Parameters>(Comparator.reverseOrder());
            int count = 1 + random.nextInt(30);
            int solvers = 1 + random.nextInt(9);
            for (int s = 0; s < solvers; s++) {
                forwards.put(solver(s), Parameters.of(random(random, count)));
            }
            backwards.putAll(forwards);
            var base = Parameters.of(new float[count]);
            assertThat(FEDAVG.aggregate(base, backwards))
                    .as("seed %d, round %d", seed, round)
                    .isEqualTo(FEDAVG.aggregate(base, forwards));
        }
    }

    @Test
    void learn03TheSumIsTakenInFloat64() {
        List<Identity> order =
                Stream.of(solver(1), solver(2), solver(3)).sorted().toList();
        // In binary32 the first would be lost in the second.
        var updates = Tables.copyOf(Map.of(
                order.get(0), Parameters.of(1f),
                order.get(1), Parameters.of(33_554_432f),
                order.get(2), Parameters.of(-33_554_432f)));
        assertThat(FEDAVG.aggregate(Parameters.of(0f), updates)).isEqualTo(Parameters.of(1f / 3));
        var largest = new TreeMap<>(
                Map.of(solver(1), Parameters.of(Float.MAX_VALUE), solver(2), Parameters.of(Float.MAX_VALUE)));
        assertThat(FEDAVG.aggregate(Parameters.of(0f), largest).at(0)).isEqualTo(Float.MAX_VALUE);
    }

    @Test
    void learn03TheSameUpdatesGiveTheSameIdEverywhere() {
        var random = new SplittableRandom(23);
        var updates = new TreeMap<Identity, Parameters>();
        for (int s = 0; s < 5; s++) {
            float[] values = new float[1_000];
            for (int i = 0; i < values.length; i++) {
                values[i] = (float) (random.nextDouble() - 0.5);
            }
            updates.put(solver(s), Parameters.of(values));
        }
        assertThat(FEDAVG.aggregate(Parameters.of(new float[1_000]), updates)
                        .id()
                        .toString())
                .isEqualTo("492fe40fb08ea899358913eed320e7c54705994202ad3d56de2d560d4744cc68");
    }

    @Test
    void learn04NoUpdateLeavesTheBaseAndAnotherSizeIsRefused() {
        var base = Parameters.of(1f, 2f);
        assertThat(FEDAVG.aggregate(base, Tables.empty())).isEqualTo(base);
        assertThatThrownBy(() -> FEDAVG.aggregate(base, Tables.copyOf(Map.of(solver(1), Parameters.of(1f)))))
                .hasMessageContaining("train the recipe's model");
        assertThat(FEDAVG.name()).isEqualTo("fedavg");
    }

    @Test
    void learn05NoStepIsLongerThanTheLowerMedian() {
        var base = Parameters.of(1f, 1f);
        var updates = Tables.copyOf(Map.of(
                solver(1), Parameters.of(1f, 2f),
                solver(2), Parameters.of(1f, 3f),
                solver(3), Parameters.of(301f, 401f),
                solver(4), Parameters.of(1f, -3f)));
        var steps = new ClippedSteps(base, updates);
        assertThat(steps.of(solver(1))).containsExactly(0, 1);
        assertThat(steps.of(solver(2))).containsExactly(0, 2);
        assertThat(steps.of(solver(3))).containsExactly(1.2, 1.6);
        assertThat(steps.of(solver(4))).containsExactly(0, -2);
        assertThat(FEDAVG.aggregate(base, updates)).isEqualTo(Parameters.of(1.3f, 1.65f));
    }

    @Test
    void learn05AMinorityMovesTheAverageNoFurtherThanOthersDo() {
        long seed = 24;
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 300; round++) {
            int honest = 2 + random.nextInt(5);
            var updates = new TreeMap<Identity, Parameters>();
            for (int s = 0; s < 2 * honest - 1; s++) {
                double scale = s < honest ? 1 : Math.pow(10, random.nextInt(30));
                updates.put(solver(s), Parameters.of((float) (scale * random.nextDouble(-1, 1)), (float)
                        (scale * random.nextDouble(-1, 1))));
            }
            Parameters mean = FEDAVG.aggregate(Parameters.of(0f, 0f), updates);
            assertThat(Math.hypot(mean.at(0), mean.at(1)))
                    .as("seed %d, round %d", seed, round)
                    .isLessThanOrEqualTo(Math.sqrt(2));
        }
    }

    @Test
    void learn06NothingIsLeftOfWhatLeadsToPublicModels() {
        long seed = 25;
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 200; round++) {
            int count = 20 + random.nextInt(100);
            Parameters base = normal(random, count);
            List<Parameters> known = new ArrayList<>();
            for (int i = 0; i < 1 + random.nextInt(8); i++) {
                known.add(normal(random, count));
            }
            double[] own = minus(normal(random, count), base);
            double[] mixed = own.clone();
            for (Parameters model : known) {
                double scale = random.nextDouble(-3, 3);
                double[] free = minus(model, base);
                for (int i = 0; i < count; i++) {
                    mixed[i] += scale * free[i];
                }
            }
            // A model that follows from the others changes nothing, and neither does the base itself.
            known.add(FEDAVG.aggregate(base, Tables.copyOf(Map.of(solver(1), known.get(0)))));
            known.add(base);
            var directions = new FreeDirections(base, known);
            String at = "seed " + seed + ", round " + round;
            assertThat(directions.removedFrom(mixed)).as(at).containsExactly(directions.removedFrom(own), within(1e-5));
            for (Parameters model : known) {
                assertThat(directions.removedFrom(minus(model, base)))
                        .as(at)
                        .containsExactly(new double[count], within(1e-5));
            }
        }
    }

    private static Parameters normal(SplittableRandom random, int count) {
        float[] values = new float[count];
        for (int i = 0; i < count; i++) {
            values[i] = (float) random.nextDouble(-1, 1);
        }
        return Parameters.of(values);
    }

    private static double[] minus(Parameters model, Parameters base) {
        double[] direction = new double[base.count()];
        for (int i = 0; i < direction.length; i++) {
            direction[i] = (double) model.at(i) - base.at(i);
        }
        return direction;
    }

    @Test
    void learn06WhereNoModelIsPublicOnlySmallerOrLargerWeightsAreFree() {
        var directions = new FreeDirections(Parameters.of(2f, 0f), List.of());
        assertThat(directions.removedFrom(new double[] {3, 4})).containsExactly(0, 4);
        assertThat(new FreeDirections(Parameters.of(0f, 0f), List.of()).removedFrom(new double[] {3, 4}))
                .containsExactly(3, 4);
    }
}
