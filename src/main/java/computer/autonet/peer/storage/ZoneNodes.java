package computer.autonet.peer.storage;

import computer.autonet.peer.overlay.Overlay;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Zones;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Finds the nodes that may store a blob, and checks that its zones have enough of them (STOR-22, STOR-23). */
final class ZoneNodes {
    /** Zones that an error message lists. */
    private static final int MAX_LISTED = 20;

    private ZoneNodes() {}

    /** The nodes of these zones that are nearest to a key, however many other nodes are nearer. */
    static CompletionStage<List<Card>> nearest(Overlay overlay, Zones zones, OverlayId key, int count) {
        if (!zones.isConfined()) {
            return overlay.nearest(key, count);
        }
        return overlay.census()
                .thenApply(all -> all.stream()
                        .filter(node -> zones.allows(node.zone()))
                        .sorted(Comparator.comparing((Card node) -> node.id().distance(key))
                                .thenComparing(Card::id))
                        .limit(count)
                        .toList());
    }

    /** A node that has not announced its capacity yet is assumed to have some. */
    static boolean hasRoom(Card node) {
        return node.offers().stream()
                .noneMatch(offer -> offer.service().equals(Announcement.STORAGE) && offer.capacity() == 0);
    }

    /** The number of nodes with room in each zone; those without a zone count under the empty name. */
    static CompletionStage<SortedMap<String, Integer>> count(Overlay overlay) {
        return overlay.census().thenApply(all -> {
            SortedMap<String, Integer> nodes = new TreeMap<>();
            all.forEach(node -> nodes.merge(node.zone(), hasRoom(node) ? 1 : 0, Integer::sum));
            return nodes;
        });
    }

    /** Fails unless every zone exists, and together they have a node for each fragment. */
    static CompletionStage<Void> requireFit(Overlay overlay, Zones zones, Policy policy) {
        if (!zones.isConfined()) {
            return CompletableFuture.completedFuture(null);
        }
        return count(overlay).thenAccept(nodes -> {
            Optional<String> unknown = zones.names().stream()
                    .filter(name -> !nodes.containsKey(name))
                    .findFirst();
            if (unknown.isPresent()) {
                throw new CompletionException(new BlobException(
                        Reason.UNKNOWN_ZONE, "no node is in zone '" + unknown.get() + "' (" + known(nodes) + ")"));
            }
            int usable = zones.names().stream()
                    .mapToInt(name -> nodes.getOrDefault(name, 0))
                    .sum();
            if (usable < policy.shards()) {
                throw new CompletionException(tooSmall(zones, policy, usable, known(nodes)));
            }
        });
    }

    /**
     * @param usable the nodes of the zones that can take a fragment
     * @param context shown in parentheses
     */
    static BlobException tooSmall(Zones zones, Policy policy, int usable, String context) {
        return new BlobException(
                Reason.ZONES_TOO_SMALL,
                "policy " + policy + " needs " + policy.shards() + " nodes, and " + usable + " in " + zones
                        + " can take a fragment, so "
                        + policy.fittedTo(usable)
                                .map(fitting -> "policy " + fitting + " would fit")
                                .orElse("no policy fits")
                        + (context.isEmpty() ? "" : " (" + context + ")"));
    }

    private static String known(Map<String, Integer> nodes) {
        String listed = nodes.entrySet().stream()
                .filter(zone -> !zone.getKey().isEmpty())
                .limit(MAX_LISTED)
                .map(zone -> zone.getKey() + " has " + zone.getValue())
                .collect(Collectors.joining(", "));
        return listed.isEmpty() ? "no node sets autonet.overlay.zone" : "nodes with room by zone: " + listed;
    }
}
