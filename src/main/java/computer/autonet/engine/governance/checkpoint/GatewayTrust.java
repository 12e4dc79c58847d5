package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Hash;
import java.util.Optional;

/**
 * How far a validator believes its gateway.
 *
 * @param past a worker's light client; a node has none, because it is its own gateway
 * @param confirmed the checkpoint that a worker's user named at this start
 */
record GatewayTrust(Optional<CertifiedPast> past, Optional<Hash> confirmed) {
    static final GatewayTrust OWN_NODE = new GatewayTrust(Optional.empty(), Optional.empty());

    boolean isOwnNode() {
        return past.isEmpty();
    }

    TrustAnchor anchor() {
        return past.map(CertifiedPast::anchor).orElse(TrustAnchor.ANY);
    }

    /** A gateway can feign a restore, so a worker's user has to name a new checkpoint. */
    boolean believesRestore(Hash confirmedBefore) {
        return isOwnNode()
                || confirmed.filter(id -> !id.equals(confirmedBefore)).isPresent();
    }
}
