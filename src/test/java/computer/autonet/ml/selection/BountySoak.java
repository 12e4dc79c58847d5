package computer.autonet.ml.selection;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The figures of bench bounty. A trial measures the seeds 1 to 3, and three further ones: 10 to 12 in trial 1. For a shorter
 * run, {@code -Dautonet.soak.splits=N} uses only the first N of these seeds.
 */
@Tag("soak")
class BountySoak {
    private static final int SPLITS = Integer.getInteger("autonet.soak.splits", 6);

    @Test
    void theSharePaidFollowsTheLossThatIsRemoved(@TempDir Path scratch) throws Exception {
        assertThat(SPLITS).as("autonet.soak.splits").isBetween(1, 6);
        Campaign.run("bounty", trial -> {
            int first = 3 * (int) trial + 7;
            List<Integer> seeds = List.of(1, 2, 3, first, first + 1, first + 2).subList(0, SPLITS);
            Map<String, Double> figures = new TreeMap<>();
            BountyFigures few =
                    BountyFigures.measure(BountyData.load(scratch, BountyFigures.FEW_ROWS, seeds), List.of(), false);
            add(figures, "fewRows", few);
            add(
                    figures,
                    "manyRows",
                    BountyFigures.measure(
                            BountyData.load(scratch, BountyFigures.REPORTED, seeds),
                            List.of(BountyStrategy.values()),
                            true));
            Path file = Path.of("target", "soak", "bounty.json");
            JsonMappers.JSON.writeValue(file.toFile(), figures);
            assertThat(few.gap()).isLessThan(0.1);
            return "with few rows, the shares paid and removed differ by " + few.gap() + " on average";
        });
    }

    private static void add(Map<String, Double> figures, String prefix, BountyFigures all) {
        all.toMap().forEach((name, value) -> figures.put(prefix + ".all." + name, value));
        for (String set : BountyFigures.REPORTED) {
            all.only(run -> run.name().startsWith(set))
                    .toMap()
                    .forEach((name, value) -> figures.put(prefix + "." + set + "." + name, value));
        }
    }
}
