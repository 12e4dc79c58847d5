package computer.autonet.app.aging;

import computer.autonet.base.Tables;
import computer.autonet.codec.StateCodec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints what the latest projects cost each, and how large the states have become. A figure that keeps rising depends on age. */
final class GrowthReport {
    static final String CPU = "ms CPU";

    private final AgingNetwork network;
    private final AgingLedger ledger;
    private final long startMillis;
    private final long startNanos = JvmCosts.cpuNanos();
    private Map<String, Double> reportedTotals;
    private int reportedProjects;

    GrowthReport(AgingNetwork network) {
        this.network = network;
        ledger = network.ledger;
        startMillis = ledger.nowMillis();
        reportedTotals = totals();
    }

    int unreported() {
        return network.finished() - reportedProjects;
    }

    /** Runs other work, and returns what it has cost. The figures of projects leave that out. */
    Map<String, Double> measureApart(Runnable work) {
        Map<String, Double> before = totals();
        work.run();
        Map<String, Double> cost = totals();
        cost.replaceAll((figure, total) -> total - Tables.at(before, figure));
        reportedTotals.replaceAll((figure, total) -> total + Tables.at(cost, figure));
        return cost;
    }

    private Map<String, Double> totals() {
        Map<String, Double> totals = new LinkedHashMap<>();
        totals.put(CPU, JvmCosts.cpuNanos() / 1e6);
        totals.put("checkpoints", (double) ledger.checkpoints());
        totals.put("entries", (double) ledger.audit.entries());
        totals.put("kB journal", ledger.journal.storedBytes() / 1e3);
        totals.put("kB blobs", ledger.blobBytes() / 1e3);
        AgingNetwork.ROLES.forEach(
                role -> totals.put("kB traffic of " + role.label() + "s", network.bytes(role) / 1e3));
        return totals;
    }

    void print() {
        String costs = totals().entrySet().stream()
                .map(total -> String.format(
                        Locale.ROOT,
                        "%.1f %s",
                        (total.getValue() - Tables.at(reportedTotals, total.getKey())) / unreported(),
                        total.getKey()))
                .collect(Collectors.joining(", "));
        System.out.println("autonet.soak day " + days() + ", " + network.finished() + " projects, each " + costs);
        System.out.println("autonet.soak   heap of node and workers " + JvmCosts.liveHeapBytes() / 1_000_000 + " MB, "
                + ledger.watches() + " watches, " + ledger.hosts.size() + " processes; largest states in bytes "
                + largestStates());
        reportedProjects = network.finished();
        reportedTotals = totals();
    }

    private Map<String, Integer> largestStates() {
        Map<String, Integer> largest = new TreeMap<>();
        ledger.hosts
                .values()
                .forEach(host -> largest.merge(
                        host.id.kind().label(), StateCodec.encode(host.state()).size(), Math::max));
        return largest;
    }

    private long days() {
        return Duration.ofMillis(ledger.nowMillis() - startMillis).toDays();
    }

    String summary() {
        return String.format(
                Locale.ROOT,
                "%d days, %d projects, %d checkpoints, %d entries, %.1f MB of journal, %.1f MB of blobs, %.1f CPU minutes; %s",
                days(),
                network.finished(),
                ledger.checkpoints(),
                ledger.audit.entries(),
                ledger.journal.storedBytes() / 1e6,
                ledger.blobBytes() / 1e6,
                (JvmCosts.cpuNanos() - startNanos) / 60e9,
                ledger.audit.counts().entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey())
                        .collect(Collectors.joining(", ")));
    }
}
