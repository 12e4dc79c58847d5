package computer.autonet.protocol.autoid;

/** One side of a mutual authorisation, with the slot that recorded it. */
public record PeerAuthorization(AutoId peer, String scope, long untilMillis, long slot) {
    boolean concerns(AutoId other, String otherScope) {
        return peer.equals(other) && scope.equals(otherScope);
    }
}
