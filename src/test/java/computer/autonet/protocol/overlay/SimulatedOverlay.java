package computer.autonet.protocol.overlay;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Many nodes in one memory, to measure how messages travel between them. Each knows what Pastry lets it know: its leaves, and for
 * each entry of its table somebody who fits. Everything follows from the seed.
 */
public final class SimulatedOverlay {
    /** More than any route has; a message that is passed on for longer goes round in circles. */
    private static final int MOST_HOPS = 100;

    private final long seed;

    /** Ascending. */
    private OverlayId[] nodes;

    /** By place in {@link #nodes}: who does not answer any more, while others still have it in their tables. */
    private BitSet gone = new BitSet();

    /** Who drops what it should pass on. */
    private BitSet dropping = new BitSet();

    /** @param nodes at least 1 */
    public SimulatedOverlay(long seed, int nodes) {
        this.seed = seed;
        this.nodes = new OverlayId[nodes];
        for (int i = 0; i < nodes; i++) {
            this.nodes[i] = OverlayId.of(hash("node", i));
        }
        Arrays.sort(this.nodes);
    }

    private Hash hash(String what, long number) {
        return Commitment.tagged("autonet/simulation/1")
                .with(seed)
                .with(what)
                .with(number)
                .hash();
    }

    /** Of each hundred nodes so many end at once. */
    public void kill(int percent) {
        gone = chosen("gone", percent);
    }

    /** All others have noticed who is gone, and have found somebody else. */
    public void repair() {
        var left = new ArrayList<OverlayId>();
        var bad = new BitSet();
        for (int i = 0; i < nodes.length; i++) {
            if (!gone.get(i)) {
                bad.set(left.size(), dropping.get(i));
                left.add(nodes[i]);
            }
        }
        nodes = left.toArray(OverlayId[]::new);
        dropping = bad;
        gone = new BitSet();
    }

    /** Of each hundred nodes so many drop what they should pass on. */
    public void corrupt(int percent) {
        dropping = chosen("dropping", percent);
    }

    private BitSet chosen(String what, int percent) {
        var chosen = new BitSet();
        for (int i = 0; i < nodes.length; i++) {
            if (StrictMath.floorMod(OverlayId.of(hash(what, i)).low(), 100L) < percent) {
                chosen.set(i);
            }
        }
        return chosen;
    }

    /**
     * What became of messages to random keys from random nodes.
     *
     * @param delivered how many reached the node that is nearest to the key of those that are there
     * @param hops how many of these took so many steps
     */
    public record Routes(int sent, int delivered, SortedMap<Integer, Integer> hops) {
        public double meanHops() {
            return hops.entrySet().stream()
                            .mapToLong(entry -> (long) entry.getKey() * entry.getValue())
                            .sum()
                    / (double) delivered;
        }
    }

    /**
     * Sends messages between nodes that are there and do their duty.
     *
     * @param redundant each message also through all leaves of its sender
     */
    public Routes send(int messages, boolean redundant) {
        var hops = new TreeMap<Integer, Integer>();
        int delivered = 0;
        int sent = 0;
        for (int i = 0; sent < messages; i++) {
            int from = (int) StrictMath.floorMod(OverlayId.of(hash("from", i)).low(), (long) nodes.length);
            OverlayId key = OverlayId.of(hash("key", i));
            int target = nearest(key);
            if (!serves(from) || dropping.get(target)) {
                continue;
            }
            sent++;
            int steps = arrives(from, key, target, redundant);
            if (steps >= 0) {
                delivered++;
                hops.merge(steps, 1, Integer::sum);
            }
        }
        return new Routes(sent, delivered, hops);
    }

    private boolean serves(int node) {
        return !gone.get(node) && !dropping.get(node);
    }

    private int arrives(int from, OverlayId key, int target, boolean redundant) {
        int steps = steps(from, key, target);
        if (!redundant) {
            return steps;
        }
        for (OverlayId leaf : new Known(from).leaves().leaves()) {
            int through = place(leaf);
            int later = serves(through) ? steps(through, key, target) : -1;
            if (later >= 0 && (steps < 0 || later + 1 < steps)) {
                steps = later + 1;
            }
        }
        return steps;
    }

    /** How many steps the message takes, or -1 if it does not arrive. */
    private int steps(int from, OverlayId key, int target) {
        int at = from;
        for (int steps = 0; steps < MOST_HOPS; steps++) {
            Optional<OverlayId> next = Route.next(new Known(at), key);
            if (next.isEmpty()) {
                return at == target ? steps : -1;
            }
            at = place(next.get());
            if (dropping.get(at)) {
                return -1;
            }
        }
        return -1;
    }

    private int place(OverlayId node) {
        return Arrays.binarySearch(nodes, node);
    }

    /** Who is nearest to the key of all that are there. */
    private int nearest(OverlayId key) {
        int found = place(key);
        int above = step((found >= 0 ? found : -found - 1) - 1, 1);
        int below = step(above, -1);
        return nodes[below].isNearer(key, nodes[above]) ? below : above;
    }

    /** The next node in that direction that is there. */
    private int step(int from, int direction) {
        int at = StrictMath.floorMod(from + direction, nodes.length);
        while (gone.get(at)) {
            at = StrictMath.floorMod(at + direction, nodes.length);
        }
        return at;
    }

    /** What the node at that place knows of those who answer. */
    private final class Known implements Neighbours {
        private final int place;

        Known(int place) {
            this.place = place;
        }

        @Override
        public LeafSet leaves() {
            return new LeafSet(nodes[place], side(-1), side(1));
        }

        private List<OverlayId> side(int direction) {
            var side = new ArrayList<OverlayId>();
            for (int i = 1; i <= Math.min(LeafSet.SIDE, nodes.length - 1); i++) {
                int leaf = StrictMath.floorMod(place + direction * i, nodes.length);
                if (!gone.get(leaf)) {
                    side.add(nodes[leaf]);
                }
            }
            return side;
        }

        /** One of those who fit, which of them follows from the seed. */
        @Override
        public Optional<OverlayId> entry(int row, int digit) {
            OverlayId first = nodes[place].sibling(row, digit);
            int from = place(first);
            from = from >= 0 ? from : -from - 1;
            int end = place(first.lastWith(row + 1));
            int to = end >= 0 ? end + 1 : -end - 1;
            if (from >= to) {
                return Optional.empty();
            }
            long chance = mixed(seed + 31L * place + (long) row * OverlayId.BASE + digit);
            int chosen = from + (int) StrictMath.floorMod(chance, (long) (to - from));
            return gone.get(chosen) ? Optional.empty() : Optional.of(nodes[chosen]);
        }
    }

    /** The last step of SplitMix64 (Steele, Lea and Flood, 2014): neighbouring numbers give unlike ones. */
    private static long mixed(long number) {
        long z = (number ^ number >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}
