package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.chain.BridgeChainTools;
import computer.autonet.app.demo.DemoLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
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

    @Test
    void theComparisonCompletesAProjectWithAndWithoutABridge(@TempDir Path folder) throws InterruptedException {
        BridgeChainTools.anvilOrSkip();
        var figures = new TreeMap<String, Object>();
        SettlementBenchmark.compare(figures, "rounds", folder, Duration.ZERO, () -> new DemoLoad(new NoTraining(), 1));
        assertThat((Double) figures.get("roundsRatio")).isPositive().isFinite();
        assertThat(folder.resolve("rounds-bridged/chain/state.json")).exists();
        assertThat(folder.resolve("rounds-plain/chain")).doesNotExist();
    }
}
