package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.OpenClDriver;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("devices")
class GpuBenchmarkTest {
    @ParameterizedTest
    @CsvSource({
        "bert-int8, bertInt8, bertInt8CommandSeconds",
        "decoder, decoder, streamsTokensPerSecond",
        "lora, lora, loraStepSeconds"
    })
    void aTinyPartFindsEqualBytesOnPocl(String part, String name, String figure, @TempDir Path folder)
            throws Exception {
        try (var child = Forked.of(
                OpenClDriver.POCL.java(GpuBenchmark.class, folder.toString(), "1", "tiny", part),
                folder.resolve("output"))) {
            assertThat(child.status(900)).as(child.text()).isZero();
            JsonNode figures = JSON.readTree("{" + child.await("{", 1));

            assertThat(figures.get(name + "SameBytes").asBoolean()).isTrue();
            assertThat(figures.get(figure).asDouble()).isPositive();
        }
    }
}
