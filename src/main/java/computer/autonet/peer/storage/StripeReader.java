package computer.autonet.peer.storage;

import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.peer.overlay.NodeException;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.overlay.RoutingSnapshot;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.protocol.erasure.TooFewShards;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import computer.autonet.v1.Question;
import computer.autonet.v1.ReadSegment;
import computer.autonet.v1.ReadTree;
import computer.autonet.v1.Segment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches and verifies the segments of a blob's stripes. A peer that gives a wrong segment or none is not asked again.
 */
final class StripeReader {
    private final Overlay overlay;
    private final Manifest manifest;
    private final Hash root;
    private final StripeCode code;

    /** By shard, the nearest first. */
    private final Map<Integer, Deque<Card>> keepers = new TreeMap<>();

    StripeReader(Overlay overlay, ShardLocations.Spread spread) {
        this.overlay = overlay;
        this.manifest = spread.manifest();
        this.root = manifest.root();
        this.code = new StripeCode(manifest.layout().policy());
        RoutingSnapshot now = overlay.surroundings();
        spread.keepers().forEach((shard, cards) -> {
            List<Card> sorted = new ArrayList<>(cards);
            sorted.sort(Comparator.comparing(now::micros));
            keepers.put(shard, new ArrayDeque<>(sorted));
        });
    }

    Manifest manifest() {
        return manifest;
    }

    Layout layout() {
        return manifest.layout();
    }

    /**
     * The bytes of a stripe between two places. No others travel, unless some of them have to be computed. Fails with TOO_FEW_SHARDS if
     * they cannot be had.
     */
    CompletionStage<byte[]> bytes(int stripe, int from, int to) {
        int length = layout().segmentLength(stripe);
        return having(stripe, new byte[manifest.shards().size()][], from / length, (to - 1) / length)
                .thenApply(segments -> StripeCode.bytes(segments, from, to));
    }

    /** With these segments of the data, and others only if one of these cannot be had. */
    private CompletionStage<byte[] @Nullable []> having(int stripe, byte[] @Nullable [] segments, int first, int last) {
        List<Integer> missing = IntStream.rangeClosed(first, last)
                .filter(shard -> segments[shard] == null)
                .boxed()
                .toList();
        Map<Integer, Card> asked = nearest(missing);
        if (asked.size() < missing.size()) {
            return gathered(stripe, segments).thenApply(this::restore);
        }
        return asked.isEmpty()
                ? CompletableFuture.completedFuture(segments)
                : read(stripe, segments, asked).thenCompose(done -> having(stripe, segments, first, last));
    }

    private synchronized Map<Integer, Card> nearest(List<Integer> shards) {
        var nearest = new TreeMap<Integer, Card>();
        for (int shard : shards) {
            Deque<Card> cards = keepers.get(shard);
            if (cards != null && !cards.isEmpty()) {
                nearest.put(shard, cards.getFirst());
            }
        }
        return nearest;
    }

    /** All segments of a stripe, those that were not there made anew. */
    CompletionStage<byte[][]> segments(int stripe) {
        return gathered(stripe, new byte[manifest.shards().size()][]).thenApply(this::restore);
    }

    @SuppressWarnings("NullAway") // none is missing after this
    private byte[][] restore(byte[] @Nullable [] segments) {
        try {
            code.restore(segments);
            return segments;
        } catch (TooFewShards e) {
            throw new IllegalStateException("enough were gathered", e);
        }
    }

    private CompletionStage<byte[] @Nullable []> gathered(int stripe, byte[] @Nullable [] segments) {
        int lacking = layout().policy().data()
                - (int) IntStream.range(0, segments.length)
                        .filter(shard -> segments[shard] != null)
                        .count();
        if (lacking <= 0) {
            return CompletableFuture.completedFuture(segments);
        }
        Map<Integer, Card> asked = next(segments, lacking);
        if (asked.size() < lacking) {
            return CompletableFuture.failedFuture(tooFew(lacking - asked.size()));
        }
        return read(stripe, segments, asked).thenCompose(done -> gathered(stripe, segments));
    }

    /** Fills in what they give. */
    private CompletionStage<Void> read(int stripe, byte[] @Nullable [] segments, Map<Integer, Card> asked) {
        return CompletableFuture.allOf(asked.entrySet().stream()
                .map(place -> read(place.getKey(), place.getValue(), stripe)
                        .thenAccept(segment -> segments[place.getKey()] = segment)
                        .exceptionally(failure -> {
                            forget(place.getKey(), place.getValue());
                            return null;
                        })
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Shards of the data come first: they need no arithmetic. */
    private synchronized Map<Integer, Card> next(byte[] @Nullable [] segments, int count) {
        var next = new TreeMap<Integer, Card>();
        keepers.forEach((shard, cards) -> {
            if (next.size() < count && segments[shard] == null && !cards.isEmpty()) {
                next.put(shard, cards.getFirst());
            }
        });
        return next;
    }

    private synchronized void forget(int shard, Card keeper) {
        Deque<Card> left = keepers.get(shard);
        if (left != null) {
            left.remove(keeper);
        }
    }

    private synchronized BlobException tooFew(int lacking) {
        List<Integer> missing = IntStream.range(0, manifest.shards().size())
                .filter(shard ->
                        !keepers.containsKey(shard) || keepers.get(shard).isEmpty())
                .boxed()
                .toList();
        return new BlobException(
                Reason.TOO_FEW_SHARDS,
                "fragments " + missing + " of blob " + manifest.blob() + " are missing, and " + lacking
                        + " of them are needed");
    }

    /** The nodes over all segments of a shard. */
    CompletionStage<List<Hash>> tree(int shard) {
        Card keeper = nearest(List.of(shard)).get(shard);
        if (keeper == null) {
            return CompletableFuture.failedFuture(tooFew(1));
        }
        var question = Question.newBuilder()
                .setReadTree(ReadTree.newBuilder().setManifest(Ids.bytes(root)).setShard(shard))
                .build();
        return overlay.ask(keeper, question)
                .thenApply(answer -> {
                    List<Hash> nodes = answer.getTree().getSegmentsList().stream()
                            .map(Ids::hash)
                            .toList();
                    if (nodes.size() != layout().stripes()
                            || !ShardTree.of(nodes)
                                    .root()
                                    .equals(manifest.shards().get(shard))) {
                        throw NodeException.refusal("WRONG_TREE", "it does not match the manifest");
                    }
                    return nodes;
                })
                .exceptionallyCompose(failure -> {
                    forget(shard, keeper);
                    return tree(shard);
                });
    }

    private CompletionStage<byte[]> read(int shard, Card keeper, int segment) {
        var question = Question.newBuilder()
                .setReadSegment(ReadSegment.newBuilder()
                        .setManifest(Ids.bytes(root))
                        .setShard(shard)
                        .setSegment(segment))
                .build();
        return overlay.ask(keeper, question).thenApply(answer -> {
            Segment given = answer.getSegment();
            byte[] content = given.getContent().toByteArray();
            List<Hash> path = given.getPathList().stream().map(Ids::hash).toList();
            // This node's own keeper has just hashed it.
            boolean own = keeper.id().equals(overlay.card().id());
            if (!own && !manifest.proves(shard, segment, content, path)) {
                throw NodeException.refusal("WRONG_SEGMENT", "it does not match the manifest");
            }
            return content;
        });
    }
}
