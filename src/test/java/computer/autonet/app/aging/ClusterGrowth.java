package computer.autonet.app.aging;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.testkit.Local;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures what a cluster has stored since this was created. */
final class ClusterGrowth {
    private static final long SECONDS = 60;

    private final NetworkClient client;
    private final Path dataDir;
    private final Map<String, Double> initial;

    /** @param dataDir of a node that keeps its disk */
    ClusterGrowth(NetworkClient client, Path dataDir) {
        this.client = client;
        this.dataDir = dataDir;
        initial = totals();
    }

    String perProject(int projects) {
        return totals().entrySet().stream()
                .map(total -> String.format(
                        Locale.ROOT,
                        "%.1f %s",
                        (total.getValue() - initial.getOrDefault(total.getKey(), 0.0)) / projects,
                        total.getKey()))
                .filter(text -> !text.startsWith("0.0 "))
                .collect(Collectors.joining(", "));
    }

    private Map<String, Double> totals() {
        Map<String, Double> totals = new ConcurrentSkipListMap<>();
        totals.put("checkpoints", (double)
                Local.await(client.committee(), SECONDS).state().certification().number());
        for (ProcessId process : Local.await(client.processes(), SECONDS)) {
            totals.merge("processes", 1.0, Double::sum);
            Local.await(
                    client.entries(process, () -> 0, entry -> {
                        totals.merge("entries", 1.0, Double::sum);
                        totals.merge("kB of entries", entry.stored().size() / 1e3, Double::sum);
                    }),
                    SECONDS);
        }
        children(dataDir.toFile()).forEach(part -> totals.put("kB in one node's " + part.getName(), size(part) / 1e3));
        return totals;
    }

    /** Unlike a walk, this tolerates files that the node deletes meanwhile. */
    private static long size(File file) {
        return file.isFile()
                ? file.length()
                : children(file).mapToLong(ClusterGrowth::size).sum();
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Arrays::stream);
    }
}
