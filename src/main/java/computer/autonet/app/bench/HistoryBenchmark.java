package computer.autonet.app.bench;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** The cost of everyday actions on a network, and on one with ten times its history. A campaign of the tests does the measuring. */
record HistoryBenchmark(Path home) implements Benchmark {
    /** Then one collection is enough to measure the live heap. */
    private static final String COMPACT_ALWAYS = "-Dtests.flags=-XX:MarkSweepAlwaysCompactCount=1";

    @Override
    public String name() {
        return "history";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Path script = home.toAbsolutePath().resolve("src/test/soak");
        if (!Files.exists(script)) {
            throw new UserError("SOURCES_MISSING", "there is no " + script, "run this in a checkout of the repository");
        }
        Path figures = home.resolve("target/soak/history.json");
        Files.deleteIfExists(figures);
        Process campaign = new ProcessBuilder(script.toString(), "history", "--seed", "1", COMPACT_ALWAYS)
                .redirectErrorStream(true)
                .start();
        campaign.getInputStream().transferTo(System.err);
        if (campaign.waitFor() != 0 || !Files.exists(figures)) {
            throw new UserError(
                    "PROGRAM_FAILED", "the measurement failed, as shown above", "see target/test-logs/soak.log");
        }
        return JsonMappers.JSON.readValue(figures.toFile(), new TypeReference<TreeMap<String, Object>>() {});
    }
}
