package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** GATE-25: what one address may send. */
class TransportSettingsTest {
    private static final long SECOND = 1_000_000_000;

    private final AtomicLong nanos = new AtomicLong();
    private final TransportSettings wires = new TransportSettings(Optional.empty(), false, 5, nanos::get);

    private int taken(String address, int requests) throws UnknownHostException {
        InetAddress from = InetAddress.getByName(address);
        int taken = 0;
        for (int i = 0; i < requests; i++) {
            taken += wires.refusal(from).isEmpty() ? 1 : 0;
        }
        return taken;
    }

    @Test
    void gate25AnAddressHasSoManyRequestsASecondAndSavesUpForTen() throws UnknownHostException {
        assertThat(taken("192.0.2.1", 80)).isEqualTo(50);
        assertThat(taken("192.0.2.2", 80)).as("another one").isEqualTo(50);
        nanos.addAndGet(2 * SECOND);
        assertThat(taken("192.0.2.1", 80)).isEqualTo(10);
        nanos.addAndGet(1_000 * SECOND);
        assertThat(taken("192.0.2.1", 80)).isEqualTo(50);
        assertThat(wires.refusal(InetAddress.getByName("192.0.2.1"))
                        .orElseThrow()
                        .getMessage())
                .contains("192.0.2.1 sends more than 5");
    }

    @Test
    void gate25ANetworkOfIpv6IsOneCallerAndThisMachineIsNotCounted() throws UnknownHostException {
        assertThat(taken("2001:db8::1", 30) + taken("2001:db8::ffff:1", 30)).isEqualTo(50);
        assertThat(taken("2001:db8:0:1::1", 30)).isEqualTo(30);
        assertThat(taken("127.0.0.1", 1_000)).isEqualTo(1_000);
        assertThat(taken("::1", 1_000)).isEqualTo(1_000);
    }

    /** Ten thousand others do not make it forget who has just sent, or remember all. */
    @Test
    void gate25WhoSendsAllTheTimeIsNotForgotten() throws UnknownHostException {
        assertThat(taken("192.0.2.1", 50)).isEqualTo(50);
        for (int i = 0; i < 30_000; i++) {
            assertThat(taken("10.0." + i / 250 + "." + i % 250, 1)).isEqualTo(1);
            if (i % 1_000 == 0) {
                assertThat(taken("192.0.2.1", 1)).isZero();
            }
        }
    }
}
