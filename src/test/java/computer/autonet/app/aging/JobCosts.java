package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Compares what the first and the last jobs of each kind have cost. */
final class JobCosts {
    private static final double MAX_GROWTH = 1.5;
    private static final int MIN_JOBS = 9;

    private final Map<String, List<Map<String, Double>>> kinds = new TreeMap<>();

    void add(String kind, Map<String, Double> figures) {
        kinds.computeIfAbsent(kind, absent -> new ArrayList<>()).add(figures);
    }

    /**
     * Prints the medians of the first and the last third. Draws and outages make single jobs vary, so a cost has grown if the lower
     * quartile of the last third is well above the upper quartile of the first. CPU time depends on the machine's load, and is only printed.
     */
    void assertLevel() {
        List<String> grown = new ArrayList<>();
        kinds.forEach((kind, jobs) -> {
            int third = Math.max(1, jobs.size() / 3);
            boolean comparable = jobs.size() >= MIN_JOBS;
            List<String> changes = new ArrayList<>();
            for (String figure : jobs.get(0).keySet()) {
                double[] first = sorted(jobs.subList(0, third), figure);
                double[] last = sorted(jobs.subList(jobs.size() - third, jobs.size()), figure);
                String change =
                        String.format(Locale.ROOT, "%.1f to %.1f %s", first[third / 2], last[third / 2], figure);
                changes.add(change);
                if (comparable
                        && !figure.equals(GrowthReport.CPU)
                        && last[third / 4] > MAX_GROWTH * first[third - 1 - third / 4]) {
                    grown.add(kind + ": " + change);
                }
            }
            System.out.println("autonet.soak " + jobs.size() + " " + kind + (comparable ? "" : ", too few to check")
                    + ", each " + String.join(", ", changes));
        });
        assertThat(grown).as("costs that grow with age").isEmpty();
    }

    private static double[] sorted(List<Map<String, Double>> jobs, String figure) {
        return jobs.stream().mapToDouble(job -> Tables.at(job, figure)).sorted().toArray();
    }
}
