package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.chain.BridgeChainTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("contracts-long")
class SettlementBenchmarkTest {
    @Test
    void aHundredRoundsPerCheckpointCostAThousandthOfStandaloneRounds(@TempDir Path folder) throws IOException {
        BridgeChainTools.anvilOrSkip();
        SortedMap<String, Object> figures = SettlementBenchmark.gas(folder);
        System.out.println(figures);
        assertThat((Double) figures.get("timesLessGasAt100"))
                .isGreaterThan(1_000)
                .isFinite();
    }
}
