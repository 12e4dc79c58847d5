package computer.autonet.adapter.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private static final Pattern OF_THE_JVM = Pattern.compile("\\b(?:jvm|process)_[a-z_]+");

    @Test
    void whatDashboardAndAlertsAskOfTheJvmIsThereBeforeAnythingHappened() throws IOException {
        Path monitoring = Path.of("deploy", "monitoring");
        String asked = Files.readString(monitoring.resolve("dashboard.json"))
                + Files.readString(monitoring.resolve("alerts.yaml"));
        try (var metrics = new Metrics()) {
            String offered = metrics.scrape();
            assertThat(OF_THE_JVM.matcher(asked).results().map(MatchResult::group))
                    .isNotEmpty()
                    .allSatisfy(series -> assertThat(offered).contains("\n" + series));
        }
    }

    @Test
    void aHistogramExistsBeforeItsFirstValueAndCountsInSeconds() {
        try (var metrics = new Metrics()) {
            var durations = metrics.histogram("autonet.wait", "Waits");
            assertThat(metrics.scrape()).contains("autonet_wait_seconds_bucket{le=\"+Inf\"} 0");

            durations.accept(3_000_000);
            durations.accept(7_000_000_000L);
            assertThat(metrics.scrape())
                    .contains(
                            "autonet_wait_seconds_bucket{le=\"0.002\"} 0",
                            "autonet_wait_seconds_bucket{le=\"5.0\"} 1",
                            "autonet_wait_seconds_bucket{le=\"10.0\"} 2",
                            "autonet_wait_seconds_sum 7.003");
        }
    }

    @Test
    void aTableHasASeriesForEachRowThatIsThereAtAScrape() {
        var scrapes = new AtomicInteger();
        try (var metrics = new Metrics()) {
            metrics.beforeScrapes(scrapes::incrementAndGet);
            metrics.table(
                    "autonet.entities.of",
                    "Processes by kind",
                    () -> scrapes.get() == 1
                            ? Map.of(Map.of("kind", "task", "shard", "3"), 7, Map.of("kind", "task", "shard", "4"), 1)
                            : Map.of(Map.of("kind", "task", "shard", "4"), 2));

            assertThat(metrics.scrape())
                    .contains("autonet_entities_of{kind=\"task\",shard=\"3\"} 7.0")
                    .contains("autonet_entities_of{kind=\"task\",shard=\"4\"} 1.0");
            assertThat(metrics.scrape())
                    .doesNotContain("shard=\"3\"")
                    .contains("autonet_entities_of{kind=\"task\",shard=\"4\"} 2.0");
        }
    }
}
