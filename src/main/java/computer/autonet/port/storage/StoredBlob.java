package computer.autonet.port.storage;

import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import java.util.List;

/**
 * The current status of an erasure-coded blob.
 *
 * @param claims of those who want it kept
 * @param keepers who has which shard; several may have the same
 * @param survives how many owners of nodes may be lost at once, whichever they are, with the blob still there
 */
public record StoredBlob(Manifest manifest, List<Claim> claims, List<Keeper> keepers, int survives) {
    public StoredBlob {
        claims = List.copyOf(claims);
        keepers = List.copyOf(keepers);
    }

    /**
     * A node that has a shard.
     *
     * @param zone empty if the node names none
     */
    public record Keeper(int shard, OverlayId node, Identity identity, HostPort address, String zone) {}
}
