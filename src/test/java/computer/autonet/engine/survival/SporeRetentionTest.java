package computer.autonet.engine.survival;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.engine.survival.SporeRetention.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Which spores are deleted, whatever the clock said when they were written. */
class SporeRetentionTest {
    private static final SporeName.Series SERIES = new SporeName.Series("ab", "cd");
    private static final List<Condition> CONDITIONS = List.of(Condition.values());

    @Test
    void audit16TheNewestGoodSporesAndAllIrreplaceableOnesStay() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            int keep = 1 + random.nextInt(4);
            Map<SporeName, Condition> spores = new HashMap<>();
            List<SporeName> good = new ArrayList<>();
            for (int number = random.nextInt(12); number > 0; number--) {
                var name = new SporeName(SERIES, Instant.ofEpochSecond(random.nextInt(2_000_000_000)), number);
                spores.put(name, CONDITIONS.get(random.nextInt(CONDITIONS.size())));
                if (spores.get(name) == Condition.GOOD) {
                    good.add(name);
                }
            }
            SporeRetention.expendable(spores, Map.of(), keep)
                    .forEach(name -> assertThat(spores.remove(name)).isNotEqualTo(Condition.IRREPLACEABLE));
            assertThat(spores.keySet().stream().filter(name -> spores.get(name) == Condition.GOOD))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(good.subList(0, Math.min(keep, good.size())));
        }
    }

    @Test
    void audit16OnlyTheExactFormOfANameIsASpore() {
        var name = new SporeName(SERIES, Instant.parse("2027-01-15T08:00:00Z"), 12);
        assertThat(name).hasToString("ab-20270115T080000Z-cd-12.spore");
        assertThat(SporeName.parse(name.toString())).contains(name);
        assertThat(List.of(
                        name + ".bak",
                        "copy of " + name,
                        "ab-20271315T080000Z-cd-12.spore",
                        "ab-20270231T080000Z-cd-12.spore",
                        "ab-20270115T080000Z-cd-012.spore"))
                .allSatisfy(other -> assertThat(SporeName.parse(other)).isEmpty());
    }
}
