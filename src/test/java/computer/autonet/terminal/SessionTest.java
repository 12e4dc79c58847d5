package computer.autonet.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.HostPort;
import computer.autonet.client.Timer;
import computer.autonet.engine.work.Town;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SessionTest {
    @Test
    void aTransferOutlastsTheTimeoutOfARequest() {
        try (var town = new Town(1, 1, 3);
                var session =
                        new Session(town.network.gateway(), new HostPort("localhost", 1), Duration.ZERO, () -> {})) {
            var transfer = new CompletableFuture<String>();
            assertThatThrownBy(() -> session.await(transfer)).hasMessageStartingWith("TIMED_OUT");

            Timer.MACHINE.after(50).execute(() -> transfer.complete("blob"));
            assertThat(session.awaitTransfer(transfer)).isEqualTo("blob");
        }
    }
}
