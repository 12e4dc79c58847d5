package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.TestWorkloads;
import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("models")
class CloudBenchmarkTest {
    @Test
    void theSmallestRunFetchesTwoSegmentsAndAnswersEveryRequest(@TempDir Path folder) throws Exception {
        TestWorkloads.sandbox();
        SortedMap<String, Object> figures = new CloudBenchmark().measure(folder, 1);
        System.out.println(figures);
        assertThat(figures).containsEntry("fileMiB", 128).containsEntry("requests", 10_000);
        assertThat((Double) figures.get("fetchedMiB")).isBetween(2.0, 2.1);
    }
}
