package computer.autonet.app.aging;

import computer.autonet.base.Tables;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cost of everyday actions after 50 and after 500 projects, for bench history. The property {@code autonet.soak.projects} sets the
 * smaller number, and {@code autonet.soak.samples} how often each action is timed. The two networks take turns in one warm JVM.
 */
@Tag("soak")
class HistorySoak {
    private static final int PROJECTS = Integer.getInteger("autonet.soak.projects", 50);
    private static final int SAMPLES = Integer.getInteger("autonet.soak.samples", 7);
    private static final int PROJECTS_A_DAY = 5;
    private static final double AIM = 1.2;

    @Test
    void everyActionSucceedsAtOneAndTenTimesTheHistory(@TempDir Path folder) throws Exception {
        Campaign.run("history", seed -> {
            // With one seed they would have one id, and overwrite each other's entry in the account cache of train.
            try (var young = new AgingNetwork(seed, folder);
                    var old = new AgingNetwork(seed + 1, folder)) {
                age(young, PROJECTS);
                age(old, 10 * PROJECTS);
                SortedMap<String, Double> figures = compare(young, old);
                JsonMappers.JSON.writeValue(
                        Path.of("target", "soak", "history.json").toFile(), figures);
                return "ratios above " + AIM + ": "
                        + figures.keySet().stream()
                                .filter(name -> name.endsWith("Ratio") && Tables.at(figures, name) > AIM)
                                .toList();
            }
        });
    }

    private static void age(AgingNetwork network, int projects) throws IOException, InterruptedException {
        var growth = new GrowthReport(network);
        new Workload(Math.max(1, projects / PROJECTS_A_DAY), projects, Workload.USUAL_INCIDENTS).run(network, () -> {
            if (growth.unreported() >= 5 * PROJECTS) {
                growth.print();
            }
        });
        System.out.println("autonet.soak " + growth.summary());
        // The first calls are not typical: they meet projects that train did not create, and an empty backup.
        var owner = new OwnerActions(network, false);
        owner.train();
        owner.backup();
    }

    private static SortedMap<String, Double> compare(AgingNetwork young, AgingNetwork old)
            throws IOException, InterruptedException {
        List<Map<String, Cost>> before = new ArrayList<>();
        List<Map<String, Cost>> after = new ArrayList<>();
        // The first day measures the heap of validators that have never restarted, and is the warm-up for the times.
        for (int day = 0; day <= SAMPLES; day++) {
            before.add(day(young, day == 0));
            after.add(day(old, day == 0));
        }
        SortedMap<String, Double> figures = new TreeMap<>();
        for (String action : before.get(0).keySet()) {
            put(
                    figures,
                    action + "Cpu",
                    "Ms",
                    median(before, action, Cost::cpuNanos) / 1e6,
                    median(after, action, Cost::cpuNanos) / 1e6);
            put(
                    figures,
                    action + "Traffic",
                    "Kb",
                    median(before, action, Cost::bytes) / 1e3,
                    median(after, action, Cost::bytes) / 1e3);
            put(
                    figures,
                    action + "Heap",
                    "Kb",
                    Tables.at(before.get(0), action).heapBytes() / 1e3,
                    Tables.at(after.get(0), action).heapBytes() / 1e3);
        }
        return figures;
    }

    /** Each action once. The backup covers the others. */
    private static Map<String, Cost> day(AgingNetwork network, boolean measuresHeap)
            throws IOException, InterruptedException {
        var workers = new WorkerActions(network, measuresHeap);
        var owner = new OwnerActions(network, measuresHeap);
        Map<String, Cost> costs = new LinkedHashMap<>();
        costs.put("train", owner.train());
        costs.put("checkpoint", workers.checkpoint());
        costs.put("restart", workers.restart());
        costs.put("newWorker", workers.newWorker());
        costs.put("newValidator", workers.newValidator());
        network.pass(Duration.ofDays(1));
        costs.put("backup", owner.backup());
        System.out.println("autonet.soak after " + network.finished() + " projects: " + costs);
        return costs;
    }

    private static long median(List<Map<String, Cost>> days, String action, ToLongFunction<Cost> figure) {
        return days.stream()
                .skip(1)
                .map(day -> Tables.at(day, action))
                .mapToLong(figure)
                .sorted()
                .toArray()[SAMPLES / 2];
    }

    private static void put(Map<String, Double> figures, String name, String unit, double young, double old) {
        figures.put(name + "1x" + unit, young);
        figures.put(name + "10x" + unit, old);
        figures.put(name + "Ratio", old / young);
        System.out.printf(
                Locale.ROOT, "autonet.soak %-22s %10.1f %10.1f %6.2f%n", name + unit, young, old, old / young);
    }
}
