package computer.autonet.protocol.overlay;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Whom a node knows: its leaves and its table. Immutable. */
public record KnownNodes(LeafSet leaves, RoutingTable table) implements Neighbours {
    /** Nobody yet. */
    public static KnownNodes alone(OverlayId self) {
        return new KnownNodes(LeafSet.of(self, List.of()), RoutingTable.of(self));
    }

    public OverlayId self() {
        return leaves.self();
    }

    @Override
    public Optional<OverlayId> entry(int row, int digit) {
        return table.entry(row, digit);
    }

    /** @param micros how long it took to answer, there and back */
    public KnownNodes with(OverlayId node, long micros) {
        if (node.equals(self())) {
            return this;
        }
        // From the leaves alone, a side that has lost one would take the other side's, and it would seem to know
        // everybody.
        SortedSet<OverlayId> all = all();
        all.add(node);
        return new KnownNodes(LeafSet.of(self(), all), table.with(node, micros));
    }

    public KnownNodes without(OverlayId gone) {
        return new KnownNodes(leaves.without(gone), table.without(gone));
    }

    /** Whether this node would get a place that a nearer or a faster one does not have: only then is it worth a greeting. */
    public boolean wants(OverlayId node) {
        return !all().contains(node) && (leaves.with(node).leaves().contains(node) || table.lacks(node));
    }

    /** Each of them once, without this node. */
    public SortedSet<OverlayId> all() {
        var all = new TreeSet<>(leaves.leaves());
        table.entries().values().forEach(entry -> all.add(entry.node()));
        return all;
    }

    /** So many of those who are known, this node included, the nearest to the key first. */
    public List<OverlayId> nearest(OverlayId key, int count) {
        SortedSet<OverlayId> all = all();
        all.add(self());
        return nearest(key, all, count);
    }

    /** So many of these, the nearest to the key first. */
    public static List<OverlayId> nearest(OverlayId key, Collection<OverlayId> nodes, int count) {
        return nodes.stream()
                .sorted(Comparator.comparing((OverlayId id) -> id.distance(key)).thenComparing(id -> id))
                .limit(count)
                .toList();
    }
}
