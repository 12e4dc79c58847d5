package computer.autonet.app.bench;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A benchmark that the campaign of the same name in the tests measures, with these further arguments. */
record CampaignBenchmark(String name, List<String> arguments) implements Benchmark {
    /** Then one collection is enough to measure the live heap. */
    private static final String COMPACT_ALWAYS = "-Dtests.flags=-XX:MarkSweepAlwaysCompactCount=1";

    /** The cost of everyday actions on a network, and on one with ten times its history. */
    static final CampaignBenchmark HISTORY = new CampaignBenchmark("history", List.of(COMPACT_ALWAYS));

    /** The test errors of a federation's models beside pooled LightGBM. */
    static final CampaignBenchmark STUDY = new CampaignBenchmark("study", List.of());

    /** The time of tree explanations beside LightGBM's. */
    static final CampaignBenchmark EXPLAIN = new CampaignBenchmark("explain", List.of());

    /** What bounties pay honest holders and cheats, and how good their models are. */
    static final CampaignBenchmark BOUNTY = new CampaignBenchmark("bounty", List.of());

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Path home = Path.of(System.getProperty("autonet.home", ""));
        Path script = home.toAbsolutePath().resolve("src/test/soak");
        Path figures = home.resolve("target/soak/" + name + ".json");
        Files.deleteIfExists(figures);
        var builder = new ProcessBuilder(script.toString(), name, "--seed", "1");
        builder.command().addAll(arguments);
        Process campaign = builder.redirectErrorStream(true).start();
        campaign.getInputStream().transferTo(System.err);
        if (campaign.waitFor() != 0 || !Files.exists(figures)) {
            throw new UserError(
                    "PROGRAM_FAILED", "the measurement failed, as shown above", "see target/test-logs/soak.log");
        }
        return JsonMappers.JSON.readValue(figures.toFile(), new TypeReference<TreeMap<String, Object>>() {});
    }
}
