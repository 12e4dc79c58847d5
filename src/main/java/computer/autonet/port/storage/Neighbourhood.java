package computer.autonet.port.storage;

import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.OverlayId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A node's view of its peers in the overlay (docs/spec/overlay.md). */
public interface Neighbourhood {
    /**
     * A node.
     *
     * @param offers what it does for others
     */
    record Neighbour(
            OverlayId id,
            Identity identity,
            HostPort address,
            String zone,
            Acquaintance acquaintance,
            List<Announcement> offers) {
        public Neighbour {
            offers = List.copyOf(offers);
        }
    }

    /**
     * What a node knows of another by its own experience.
     *
     * @param leaf whether it is one of the nearest on the ring
     * @param entry whether it has a place in the table
     * @param micros how long it takes to answer, there and back
     * @param silentMillis how long ago it has last answered
     * @param unanswered questions since then, which it did not answer
     */
    record Acquaintance(boolean leaf, boolean entry, long micros, long silentMillis, int unanswered) {}

    /** This node itself. */
    Neighbour self();

    /** The nearest first. */
    List<Neighbour> neighbours();

    /** Where the other nodes of its cluster answer. */
    Set<HostPort> members();

    /** The way to the node that is nearest to a key; this one comes first. */
    CompletionStage<List<Neighbour>> way(OverlayId key);
}
