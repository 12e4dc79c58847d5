package computer.autonet.protocol.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AggregationTest {
    private static final Parameters BASE = Parameters.of(0, 0);

    private static SortedMap<Identity, Parameters> bySolver(List<Parameters> updates) {
        var table = new TreeMap<Identity, Parameters>();
        updates.forEach(update -> table.put(new Identity(Hash.digest("solver " + table.size())), update));
        return table;
    }

    private static Parameters of(Aggregation rule, List<Parameters> updates) {
        return rule.rule(Law.WHOLE).aggregate(BASE, bySolver(updates));
    }

    @Test
    void learn08EachRuleGivesTheWorkedExample() {
        var updates = List.of(
                Parameters.of(1, 9),
                Parameters.of(2, -50),
                Parameters.of(3, 0),
                Parameters.of(7, 1),
                Parameters.of(90, 5));
        assertThat(of(Aggregation.MEDIAN, updates)).isEqualTo(Parameters.of(3, 1));
        assertThat(of(Aggregation.MEDIAN, updates.subList(0, 4))).isEqualTo(Parameters.of(2.5f, 0.5f));
        assertThat(of(Aggregation.TRIMMED_MEAN, updates)).isEqualTo(Parameters.of(4, 2));
        assertThat(Aggregation.TRIMMED_MEAN.rule(Law.WHOLE / 2).aggregate(BASE, bySolver(updates)))
                .isEqualTo(Parameters.of(2, 1));
        // All of length 5, so nothing is clipped; the last points away from the rest.
        assertThat(of(
                        Aggregation.MULTI_KRUM,
                        List.of(
                                Parameters.of(5, 0),
                                Parameters.of(4, 3),
                                Parameters.of(3, 4),
                                Parameters.of(0, 5),
                                Parameters.of(-3, -4))))
                .isEqualTo(Parameters.of(3, 3));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "APPEND")
    void learn08TooFewUpdatesAreHandledAndAnotherSizeIsRefused(Aggregation rule) {
        assertThat(of(rule, List.of())).isEqualTo(BASE);
        assertThat(of(rule, List.of(Parameters.of(1, 2)))).isEqualTo(Parameters.of(1, 2));
        assertThatThrownBy(() -> of(rule, List.of(BASE, Parameters.of(1)))).hasMessageContaining("has 1 parameters");
    }

    @ParameterizedTest
    @CsvSource({"MEDIAN", "TRIMMED_MEAN", "MULTI_KRUM"})
    void learn08TwoExtremeUpdatesOfTenChangeNeitherTheRangeNorTheBitsInAnyOrder(Aggregation rule) {
        var random = new Random(1);
        for (int trial = 0; trial < 100; trial++) {
            List<Parameters> updates = new ArrayList<>(
                    List.of(Parameters.of(Float.MAX_VALUE, -1e9f), Parameters.of(1e9f, -Float.MAX_VALUE)));
            while (updates.size() < 10) {
                updates.add(Parameters.of(10 + random.nextInt(3), 10 + random.nextInt(3)));
            }
            Parameters result = of(rule, updates);
            assertThat(result.toArray()).containsExactly(new float[] {11, 11}, within(1.5f));
            Collections.shuffle(updates, random);
            assertThat(of(rule, updates)).isEqualTo(result);
        }
    }
}
