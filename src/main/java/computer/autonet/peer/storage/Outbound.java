package computer.autonet.peer.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.peer.overlay.NodeException;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.storage.StripeEncoder.Coded;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Placement;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.v1.AbandonShard;
import computer.autonet.v1.AppendSegments;
import computer.autonet.v1.FinishShard;
import computer.autonet.v1.OfferShard;
import computer.autonet.v1.Question;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Shards on their way to the nodes that will keep them. Who fails on the way is left out, and the others go on. */
final class Outbound {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int TRANSFER_BYTES = 16;

    /** A disk that is behind is asked again after this time, and for so long. */
    private static final long PAUSE_MILLIS = 20;

    private static final int MOST_PAUSES = 1_000;

    private static final class Line {
        private final int shard;
        private final Card to;
        private final ByteString transfer;
        private volatile boolean cut;

        Line(int shard, Card to, ByteString transfer) {
            this.shard = shard;
            this.to = to;
            this.transfer = transfer;
        }
    }

    private final Overlay overlay;
    private final Claim claim;
    private final long padding;
    private final Placement placement;
    private final List<Line> lines = new ArrayList<>();

    /** Those who said no to a shard of this blob, or nothing. */
    private final Set<Card> unwilling = new HashSet<>();

    /** What they said, by its reason. */
    private final Map<String, String> refusals = new ConcurrentSkipListMap<>();

    private Outbound(Overlay overlay, Claim claim, Layout layout, Placement placement) {
        this.padding = Math.max(0, layout.size() - claim.size());
        this.overlay = overlay;
        this.claim = claim;
        this.placement = placement;
    }

    static Placement.Storer storer(Card card) {
        return new Placement.Storer(card.id(), card.identity().address(), card.zone());
    }

    private Placement.Candidate candidate(Card card) {
        Amount price = card.offers().stream()
                .filter(offer -> offer.service().equals(Announcement.STORAGE))
                .map(Announcement::price)
                .findFirst()
                .orElse(Amount.ZERO);
        return new Placement.Candidate(storer(card), price, overlay.silences(card));
    }

    /**
     * Finds a node for each of these shards, as far as there are some with room.
     *
     * @param layout of the stored bytes; a claim that prolongs a blob does not repeat its cuts
     * @param keeping those who have one already
     * @param without those who are not asked
     */
    static CompletionStage<Outbound> open(
            Overlay overlay,
            Claim claim,
            Layout layout,
            List<Integer> shards,
            Collection<Placement.Storer> keeping,
            Set<Card> without) {
        var outbound = new Outbound(
                overlay, claim, layout, Placement.beside(claim.policy().orElseThrow(), keeping));
        outbound.unwilling.addAll(without);
        CompletionStage<Void> placed = CompletableFuture.completedFuture(null);
        for (int shard : shards) {
            placed = placed.thenCompose(done -> outbound.place(shard));
        }
        return placed.thenApply(done -> outbound);
    }

    private CompletionStage<Void> place(int shard) {
        Policy policy = claim.policy().orElseThrow();
        var key = Manifest.keyOf(claim.blob(), policy, shard);
        return ZoneNodes.nearest(overlay, claim.zones(), key, Placement.candidates(policy))
                .thenCompose(near -> {
                    List<Card> willing = near.stream()
                            .filter(card -> !unwilling.contains(card))
                            .toList();
                    Optional<Card> best = placement
                            .best(key, willing.stream().map(this::candidate).toList())
                            .flatMap(storer -> willing.stream()
                                    .filter(card -> card.id().equals(storer.id()))
                                    .findFirst());
                    return best.isEmpty() ? CompletableFuture.completedFuture(null) : offer(shard, best.get());
                });
    }

    private CompletionStage<Void> offer(int shard, Card to) {
        var random = new byte[TRANSFER_BYTES];
        RANDOM.nextBytes(random);
        var line = new Line(shard, to, ByteString.copyFrom(random));
        var question = Question.newBuilder()
                .setOfferShard(OfferShard.newBuilder()
                        .setKeep(Ids.bytes(claim.signed()))
                        .setShard(shard)
                        .setPadding(padding)
                        .setTransfer(line.transfer))
                .build();
        return overlay.ask(to, question)
                .handle((taken, no) -> {
                    if (no == null) {
                        lines.add(line);
                        placement.keeps(storer(to));
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    unwilling.add(to);
                    hear(no);
                    return place(shard);
                })
                .thenCompose(done -> done);
    }

    /** How many shards have a place, and have come there so far. */
    int open() {
        return (int) lines.stream().filter(line -> !line.cut).count();
    }

    /**
     * Sends the next stripes, to each node the segments of its shard.
     *
     * @return these stripes
     */
    CompletionStage<List<Coded>> send(List<Coded> stripes) {
        return each(line -> {
                    var next = AppendSegments.newBuilder()
                            .setTransfer(line.transfer)
                            .setFirst(stripes.get(0).stripe());
                    boolean own = line.to.key().equals(overlay.card().key());
                    for (Coded stripe : stripes) {
                        next.addContents(UnsafeByteOperations.unsafeWrap(stripe.segments()[line.shard]));
                        if (own && !stripe.nodes().isEmpty()) {
                            next.addNodes(Ids.bytes(stripe.nodes().get(line.shard)));
                        }
                    }
                    var question = Question.newBuilder().setAppendSegments(next).build();
                    return patiently(() -> overlay.ask(line.to, question), 0);
                })
                .thenApply(done -> stripes);
    }

    /** Those whose shard is on their disk now have it; the others are left out. */
    CompletionStage<Void> finish(Manifest manifest) {
        var proto = StorageCodec.toProto(manifest);
        return each(line -> overlay.ask(
                line.to,
                Question.newBuilder()
                        .setFinishShard(FinishShard.newBuilder()
                                .setTransfer(line.transfer)
                                .setManifest(proto))
                        .build()));
    }

    /** STOR-08: fewer than these would not give the blob back. */
    int requireEnough() {
        int data = claim.policy().orElseThrow().data();
        if (open() < data) {
            String said = refusals.isEmpty() ? "" : " (" + String.join(", ", refusals.values()) + ")";
            throw new CompletionException(new BlobException(
                    why(),
                    "nodes accept " + open() + " of the " + data + " fragments that blob " + claim.blob()
                            + " needs at least" + said));
        }
        return open();
    }

    /** STOR-23: a new confined blob needs a node of its own for each fragment. */
    void requireNodePerFragment() {
        Policy policy = claim.policy().orElseThrow();
        int nodes = (int) lines.stream().map(line -> line.to.id()).distinct().count();
        if (nodes < policy.shards()) {
            String said = String.join(", ", refusals.values());
            // If all refusals were for quota or load, other zones or another policy would not help.
            throw new CompletionException(
                    why() == Reason.NO_ROOM
                            ? ZoneNodes.tooSmall(claim.zones(), policy, nodes, said)
                            : new BlobException(why(), said));
        }
    }

    /** What would help: room, unless all say that it is something else. */
    private Reason why() {
        return Stream.of(Reason.NO_QUOTA, Reason.BUSY)
                .filter(reason -> refusals.keySet().equals(Set.of(reason.name())))
                .findFirst()
                .orElse(Reason.NO_ROOM);
    }

    private void hear(Throwable failure) {
        Throwable cause = Causes.of(failure);
        if (cause instanceof NodeException no) {
            refusals.put(no.reason(), no.detail());
        }
    }

    /** Lets the nodes forget what has come so far. */
    CompletionStage<Void> abandon() {
        return each(line -> overlay.ask(
                line.to,
                Question.newBuilder()
                        .setAbandonShard(AbandonShard.newBuilder().setTransfer(line.transfer))
                        .build()));
    }

    private interface Step {
        CompletionStage<?> on(Line line);
    }

    private CompletionStage<Void> each(Step step) {
        return CompletableFuture.allOf(lines.stream()
                .filter(line -> !line.cut)
                .map(line -> step.on(line)
                        .handle((done, failure) -> {
                            if (failure != null) {
                                line.cut = true;
                                hear(failure);
                            }
                            return done;
                        })
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    private static <T> CompletionStage<T> patiently(Supplier<CompletionStage<T>> question, int pauses) {
        return question.get().exceptionallyCompose(failure -> {
            Throwable cause = Causes.of(failure);
            if (!(cause instanceof NodeException no) || !no.reason().equals("BUSY") || pauses == MOST_PAUSES) {
                return CompletableFuture.failedFuture(cause);
            }
            return CompletableFuture.supplyAsync(
                            () -> patiently(question, pauses + 1),
                            CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS))
                    .thenCompose(again -> again);
        });
    }
}
