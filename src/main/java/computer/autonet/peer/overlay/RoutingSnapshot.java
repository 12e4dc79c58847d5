package computer.autonet.peer.overlay;

import computer.autonet.port.storage.Neighbourhood.Acquaintance;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.KnownNodes;
import computer.autonet.protocol.overlay.OverlayId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** An immutable view of the peers that a node knows. */
public record RoutingSnapshot(Card self, KnownNodes known, Map<OverlayId, PeerInfo> met) {
    public RoutingSnapshot {
        met = Map.copyOf(met);
    }

    /** The card of this node, or of one that it has met. */
    public Optional<Card> card(OverlayId node) {
        return node.equals(self.id())
                ? Optional.of(self)
                : Optional.ofNullable(met.get(node)).map(PeerInfo::card);
    }

    /** How long a node takes to answer, there and back: nothing for this one, for ever if it was never met. */
    public long micros(Card node) {
        if (node.id().equals(self.id())) {
            return 0;
        }
        PeerInfo known = met.get(node.id());
        return known == null ? Long.MAX_VALUE : known.micros();
    }

    /** A node that it has not met, as others on a message's way, has not answered it yet. */
    Acquaintance acquaintance(OverlayId node, long nowMillis) {
        PeerInfo other = met.get(node);
        return other == null
                ? new Acquaintance(false, false, 0, 0, 0)
                : new Acquaintance(
                        known.leaves().leaves().contains(node),
                        known.table().has(node),
                        other.micros(),
                        nowMillis - other.heardMillis(),
                        other.silences());
    }

    /** The cards of all it knows, and its own. */
    public List<Card> all() {
        return Stream.concat(Stream.of(self), met.values().stream().map(PeerInfo::card))
                .toList();
    }

    List<Card> cards(Collection<OverlayId> nodes) {
        return nodes.stream().flatMap(node -> card(node).stream()).toList();
    }

    /** OVER-05: who of those it knows is nearest to a key, this node included. */
    List<Card> nearest(OverlayId key, int count) {
        return cards(known.nearest(key, count));
    }

    /** Whether both ends of its leaves meet: then nobody is in the overlay whom it does not know. */
    boolean knowsAll() {
        var below = new HashSet<>(known.leaves().below());
        return below.isEmpty() && known.leaves().above().isEmpty()
                || known.leaves().above().stream().anyMatch(below::contains);
    }

    /** OVER-11: whom a node at that place should know: its neighbours, and who shares as many digits with it as this one. */
    List<Card> forNewcomer(OverlayId newcomer) {
        int row = known.self().equals(newcomer) ? 0 : known.self().shared(newcomer);
        Set<OverlayId> all = new HashSet<>(known.nearest(newcomer, NEIGHBOURS));
        Stream.iterate(0, digit -> digit < OverlayId.BASE, digit -> digit + 1)
                .flatMap(digit -> known.entry(row, digit).stream())
                .forEach(all::add);
        all.remove(newcomer);
        all.remove(known.self());
        return cards(all);
    }

    /** As many as it will have leaves. */
    private static final int NEIGHBOURS = 16;
}
