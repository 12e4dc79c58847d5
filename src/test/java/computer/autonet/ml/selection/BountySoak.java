package computer.autonet.ml.selection;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The figures of bench bounty. A trial measures the seeds 1 to 3, and three further ones: 10 to 12 in trial 1. */
@Tag("soak")
class BountySoak {
    @Test
    void theSharePaidFollowsTheLossThatIsRemoved(@TempDir Path scratch) throws Exception {
        Campaign.run("bounty", trial -> {
            Map<String, Double> figures = new TreeMap<>();
            List<BountyFigures> all = new ArrayList<>();
            for (int first : List.of(1, 3 * (int) trial + 7)) {
                List<BountyData> splits =
                        BountyData.load(scratch, BountyFigures.REPORTED, List.of(first, first + 1, first + 2));
                for (BountyFigures set : BountyFigures.measure(splits, List.of(BountyStrategy.values()), true)) {
                    String prefix = "seeds" + first + "to" + (first + 2) + "." + set.name() + ".";
                    set.toMap().forEach((name, value) -> figures.put(prefix + name, value));
                    all.add(set);
                }
            }
            JsonMappers.JSON.writeValue(Path.of("target", "soak", "bounty.json").toFile(), figures);
            double gap = all.stream()
                    .mapToDouble(set -> Math.abs(set.paid() - set.removed()))
                    .max()
                    .orElseThrow();
            assertThat(gap).isLessThan(0.1);
            return "the shares paid and removed differ by at most " + gap;
        });
    }
}
