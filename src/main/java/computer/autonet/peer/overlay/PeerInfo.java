package computer.autonet.peer.overlay;

import computer.autonet.protocol.overlay.Card;

/**
 * A peer that has responded, with its latency and liveness.
 *
 * @param micros how long it took, there and back
 * @param heardMillis when that was
 * @param silences questions since then that it did not answer
 */
public record PeerInfo(Card card, long micros, long heardMillis, int silences) {
    PeerInfo silent() {
        return new PeerInfo(card, micros, heardMillis, silences + 1);
    }
}
