package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FederationBenchmarkTest {
    @Test
    void theDefaultFolderIsThatOfTheTests() {
        Path usual = Path.of("../shared/data/adult");
        if (Files.exists(usual.resolve("adult.data.gz")) && Files.exists(usual.resolve("adult.test.gz"))) {
            assertThat(FederationBenchmark.adultFolder(Map.of())).isEqualTo(usual);
        } else {
            assertThatThrownBy(() -> FederationBenchmark.adultFolder(Map.of())).hasMessageContaining(usual + " lacks");
        }
    }

    @Test
    void theNamedFolderNeedsBothFiles(@TempDir Path data) throws IOException {
        Map<String, String> environment = Map.of("AUTONET_TEST_DATA", data.toString());
        Path adult = Files.createDirectories(data.resolve("data/adult"));
        Files.createFile(adult.resolve("adult.data.gz"));
        assertThatThrownBy(() -> FederationBenchmark.adultFolder(environment)).hasMessageContaining(adult + " lacks");

        Files.createFile(adult.resolve("adult.test.gz"));
        assertThat(FederationBenchmark.adultFolder(environment)).isEqualTo(adult);
    }
}
