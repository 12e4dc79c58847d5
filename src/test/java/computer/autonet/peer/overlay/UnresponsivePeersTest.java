package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.overlay.OverlayId;
import org.junit.jupiter.api.Test;

/** What a node remembers of others that did not answer. */
class UnresponsivePeersTest {
    private static final long MINUTE = 60_000;

    private final UnresponsivePeers silences = new UnresponsivePeers();
    private final OverlayId node = new OverlayId(1, 1);

    @Test
    void stor06QuestionsThatANodeLeftOpenTogetherCountOnceAndForAnHour() {
        for (int question = 0; question < 9; question++) {
            silences.add(node, 100 * MINUTE + question);
        }
        assertThat(silences.of(node, 101 * MINUTE)).isEqualTo(1);
        silences.add(node, 130 * MINUTE);
        assertThat(silences.of(node, 130 * MINUTE)).isEqualTo(2);
        assertThat(silences.of(node, 161 * MINUTE)).isEqualTo(1);
        assertThat(silences.of(node, 190 * MINUTE)).isZero();
    }

    @Test
    void stor06NodesThatDoNotExistFillNoMemory() {
        silences.add(node, MINUTE);
        for (int other = 2; other < 1_002; other++) {
            silences.add(new OverlayId(other, other), MINUTE);
        }
        assertThat(silences.of(node, MINUTE)).isZero();
        assertThat(silences.of(new OverlayId(1_001, 1_001), MINUTE)).isEqualTo(1);
    }
}
