package computer.autonet.app.bench.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimulatedMachineTest {
    private static final SigningKey KEY = Ed25519Key.ofSeed(new byte[32]);

    private long meterNanos;
    private final SimulatedNode node = new SimulatedNode(
            1,
            new Genesis(
                    "test",
                    Law.FIRST,
                    1,
                    new TreeMap<>(Map.of(KEY.identity(), Amount.ofTokens(1))),
                    Tables.empty(),
                    KEY.identity(),
                    List.of(KEY.identity())),
            new ProtocolCosts(() -> meterNanos, 0, 0, 1),
            () -> {});
    private final SimulatedMachine machine = new SimulatedMachine(node);

    private long millisUntil(CompletionStage<?>... stages) {
        long began = node.nowMillis();
        for (CompletionStage<?> stage : stages) {
            while (!stage.toCompletableFuture().isDone()) {
                assertThat(node.step(began + 60_000)).isTrue();
            }
            assertThat(stage).isCompleted();
        }
        return node.nowMillis() - began;
    }

    private static CompletionStage<?> second(SimulatedMachine on) {
        return on.compute(Duration.ofSeconds(1), () -> true);
    }

    @Test
    void computationsQueueOnOneMachineAndOverlapOnTwo() {
        assertThat(millisUntil(second(machine), second(machine))).isEqualTo(2_000);
        assertThat(millisUntil(second(machine), second(new SimulatedMachine(node))))
                .isEqualTo(1_000);
        assertThat(machine.cpuSeconds()).isEqualTo(3);
    }

    @Test
    void aMeteredTaskDelaysItsOwnMessagesAndTheRunningComputation() {
        CompletionStage<?> computation = second(machine);
        var sent = new CompletableFuture<Boolean>();
        machine.after(100).execute(() -> {
            meterNanos += 300_000_000;
            machine.upload(0, () -> sent.complete(true));
        });

        assertThat(millisUntil(sent)).isEqualTo(400);
        assertThat(millisUntil(computation)).isEqualTo(900);
    }

    @Test
    void aBlobTravelsAtTwentyMegabitsUpAndAHundredDown() {
        byte[] blob = new byte[5_000_000];

        assertThat(millisUntil(machine.client().putBlob(KEY, blob))).isBetween(2_050L, 2_200L);
        assertThat(millisUntil(
                        machine.client().readBlob(BlobId.of(blob), blob.length, machine.executor(), read -> read)))
                .isBetween(450L, 455L);
    }

    @Test
    void fortyDownloadsShareTheNodesGigabit() {
        CompletionStage<?>[] downloads = Stream.generate(() -> CompletableFuture.runAsync(
                        () -> {}, done -> new SimulatedMachine(node).download(12_500_000, done)))
                .limit(40)
                .toArray(CompletionStage<?>[]::new);

        assertThat(millisUntil(downloads)).isBetween(4_000L, 4_020L);
    }
}
