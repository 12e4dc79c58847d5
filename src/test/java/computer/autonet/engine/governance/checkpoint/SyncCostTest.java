package computer.autonet.engine.governance.checkpoint;

import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.GUEST;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.LONG_HISTORY;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.copy;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.machine;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Tables;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.MemorySnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The traffic and memory of validators and workers on long histories. */
@Tag("faults")
@Tag("computing")
class SyncCostTest {
    private final CheckpointedNetwork network = new CheckpointedNetwork();

    /** Means over consecutive checkpoints, because a start replays those since the last save. */
    private Map<String, Long> bytesAt(int checkpoints) {
        int starts = 16;
        network.grow(checkpoints - network.checkpoints.size());
        Map<String, Long> bytes = new TreeMap<>();
        for (int i = 0; i < starts; i++) {
            bytes.merge("restart", network.bytesToSign(network.gateway(network.disk), copy(network.disk)), Long::sum);
        }
        for (int i = 0; i < starts; i++) {
            bytes.merge(
                    "new validator",
                    network.bytesToSign(network.gateway(network.disk), new MemorySnapshot()),
                    Long::sum);
        }
        for (int i = 0; i < starts; i++) {
            MeteredGateway gateway = network.gateway(network.disk);
            assertThat(network
                            .new Worker(
                                    gateway,
                                    Optional.of(network.checkpoints.get(i).id()))
                            .trustsNextCheckpoint())
                    .isTrue();
            bytes.merge("worker with an early checkpoint", gateway.bytes, Long::sum);
        }
        bytes.replaceAll((who, sum) -> sum / starts);
        System.out.println("bytes at " + checkpoints + " checkpoints: " + bytes);
        return bytes;
    }

    @Test
    void tenTimesTheCheckpointsCostAStartLessThanAFifthMoreBytes() {
        network.openAccounts(400);
        Map<String, Long> young = bytesAt(200);
        bytesAt(2_000).forEach((who, bytes) -> assertThat(bytes).as(who).isLessThan(Tables.at(young, who) * 6 / 5));
    }

    @Test
    void cert19AValidatorWith256MiBCertifiesTwoThousandFinishedProjects(@TempDir Path folder) throws Exception {
        try (Forked validator = Forked.start(
                folder.resolve("output"),
                List.of("env", "_JAVA_OPTIONS=-Xmx256m"),
                FinishedProjects.class,
                folder.resolve("certified").toString(),
                "2000")) {
            assertThat(validator.await("certified processes", 600)).isEqualTo("20000");
            System.out.println(validator.text());
            assertThat(Long.parseLong(validator.await("heap per project", 1)))
                    .as("the heads of ten logs, for the validator and for the test")
                    .isLessThan(16_000);
        }
    }

    @Test
    void cert17WithTenThousandRestingProcessesACheckpointReadsUnderAHundredRowsAlsoAfterARestart() {
        network.openAccounts(10_000);
        network.grow(2);
        long most = 0;
        for (int i = 0; i < 40; i++) {
            long before = network.gateway.rows;
            network.grow(1);
            most = Math.max(most, network.gateway.rows - before);
        }
        MeteredGateway restarted = network.gateway();
        network.bytesToSign(restarted, copy(network.disk));
        System.out.println("rows per checkpoint: at most " + most + ", with a restart " + restarted.rows);
        assertThat(List.of(most, restarted.rows)).allMatch(rows -> rows < 100);

        MeteredGateway newcomer = network.gateway(network.disk);
        network.grow(LONG_HISTORY);
        var feed = new CommitteeFeed();
        try (var machine = new Certifier(newcomer.client(), () -> List.of(GUEST), () -> true, new MemorySnapshot())
                .sharing(feed)) {
            machine.turn();
            assertThat(feed.caughtUp())
                    .as("after one slice of a newcomer's first scan")
                    .isNotDone();
            IntStream.range(0, 10).forEach(turn -> machine.turn());
            assertThat(feed.caughtUp()).isDone();
        }
    }
}
