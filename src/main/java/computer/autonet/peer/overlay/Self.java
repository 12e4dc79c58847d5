package computer.autonet.peer.overlay;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.protocol.crypto.Ed25519Key;
import java.util.Optional;

/**
 * What a node says of itself.
 *
 * @param address where its gateway answers other nodes; port 0 if it has none
 * @param zone such as a data centre; may be empty
 * @param beacon that gave it its place; none for a node of the cluster
 */
public record Self(Ed25519Key key, Hash network, HostPort address, String zone, Optional<Hash> beacon) {

    Self at(HostPort other) {
        return new Self(key, network, other, zone, beacon);
    }
}
