package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.RulesFeature;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdleNetworkTest {
    @ParameterizedTest
    @CsvSource({"4, 0", "5, 4", "6, 4"})
    void cert22AnIdleNetworkStaysProvableAndCertifiesTheNextWriteAtOnce(int rulesVersion, int heartbeats) {
        var idle = new ProvedNetwork(rulesVersion, 2);
        NetworkClient client = idle.validators.client(idle.network.gateway(), Verification.Listener.NONE);
        long before = idle.checkpoints();
        idle.network.elapse(4 * ProvedNetwork.HEARTBEAT + 75_000);
        assertThat(idle.checkpoints() - before).isEqualTo(heartbeats);
        assertThat(idle.get(client.account(ProvedNetwork.PAYEE)).state().balance())
                .isEqualTo(Amount.ofTokens(1));

        Receipt paid = idle.pay();
        idle.get(client.proofs().confirm(paid));
        assertThat(idle.network.clock.millis() - paid.timestampMillis())
                .as("virtual time")
                .isLessThan(5_000);
    }

    /** Prints the figures of docs/operate/capacity.md. */
    @Tag("faults")
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 8})
    void aDayOfHeartbeatsCostsLittle(int validators) {
        var idle = new ProvedNetwork(RulesFeature.LATEST_VERSION, validators);
        idle.validators.certify();
        long before = idle.checkpoints();
        long beganMillis = idle.network.clock.millis();
        int from = idle.network.log(idle.committee).size();
        Set<Hash> batches = new HashSet<>();
        idle.network.onUpload(batches::add);
        for (int beat = 0; beat < 144; beat++) {
            idle.network.pass(ProvedNetwork.HEARTBEAT - 5_000);
            long last = idle.checkpoints();
            idle.network.run("a heartbeat", () -> idle.checkpoints() > last);
            idle.network.elapse(1_000);
        }

        var journal = idle.network.log(idle.committee).stream()
                .skip(from)
                .mapToInt(entry -> entry.stored().size())
                .summaryStatistics();
        System.out.printf(
                "%d validators: %d checkpoints, %d entries, %d bytes of journal, %d of batches%n",
                validators,
                idle.checkpoints() - before,
                journal.getCount(),
                journal.getSum(),
                batches.stream().mapToInt(id -> idle.network.blob(id).length).sum());
        assertThat((idle.network.clock.millis() - beganMillis) / ProvedNetwork.HEARTBEAT)
                .isBetween(143L, 144L);
        assertThat(journal.getSum()).isLessThan(300_000L * validators);
    }
}
