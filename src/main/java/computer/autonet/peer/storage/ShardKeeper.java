package computer.autonet.peer.storage;

import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.peer.overlay.NodeException;
import computer.autonet.peer.overlay.OverlayHandler;
import computer.autonet.peer.storage.ShardIndex.Item;
import computer.autonet.port.BlobException;
import computer.autonet.port.storage.KeptShards;
import computer.autonet.port.storage.Quotas;
import computer.autonet.port.storage.ShardFiles;
import computer.autonet.port.storage.Storage;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.ShardSample;
import computer.autonet.protocol.storage.Alignment;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Release;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.v1.Answer;
import computer.autonet.v1.AppendSegments;
import computer.autonet.v1.FinishShard;
import computer.autonet.v1.Held;
import computer.autonet.v1.NoteManifest;
import computer.autonet.v1.OfferShard;
import computer.autonet.v1.Question;
import computer.autonet.v1.ReadSegment;
import computer.autonet.v1.ReadTree;
import computer.autonet.v1.Segment;
import computer.autonet.v1.Tree;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Keeps shards for others, and shows them. What a signature or a hash can tell is checked here, whoever asks. */
final class ShardKeeper implements OverlayHandler, KeptShards {
    /** What a note about a blob counts, though it has no bytes here. */
    private static final long NOTE_BYTES = 4_096;

    private final Identity self;
    private final String zone;
    private final Hash network;
    private final ShardIndex shelf;
    private final ShardFiles disk;
    private final IncomingShards arrivals;
    private final Quotas quotas;
    private final long capacityBytes;
    private final Executor executor;
    private final InstantSource clock;
    private final Consumer<BlobId> damaged;

    /** @param damaged told of blobs of which a shard here is not what it was */
    ShardKeeper(
            Identity self,
            String zone,
            Hash network,
            ShardIndex shelf,
            ShardFiles disk,
            Quotas quotas,
            long capacityBytes,
            Executor executor,
            InstantSource clock,
            Consumer<BlobId> damaged) {
        this.self = self;
        this.zone = zone;
        this.network = network;
        this.shelf = shelf;
        this.disk = disk;
        this.arrivals = new IncomingShards(disk, clock);
        this.quotas = quotas;
        this.capacityBytes = capacityBytes;
        this.executor = executor;
        this.clock = clock;
        this.damaged = damaged;
    }

    @Override
    public CompletionStage<Answer> answer(Identity asker, Question question) {
        return switch (question.getVariantCase()) {
            case OFFER_SHARD -> offered(asker, question.getOfferShard());
            case APPEND_SEGMENTS -> done(() -> appended(asker, question.getAppendSegments()));
            case FINISH_SHARD -> finished(asker, question.getFinishShard());
            case ABANDON_SHARD ->
                done(() -> arrivals.take(
                                asker, Ids.bytes(question.getAbandonShard().getTransfer()))
                        .abandon());
            case FIND_HELD ->
                held(shelf.of(new BlobId(Ids.hash(question.getFindHeld().getBlob()))));
            case LIST_HELD ->
                held(ownedBy(new Identity(Ids.hash(question.getListHeld().getOwner()))));
            case READ_SEGMENT -> onDisk(() -> segment(question.getReadSegment()));
            case READ_TREE -> CompletableFuture.completedFuture(tree(question.getReadTree()));
            case NOTE_MANIFEST -> noted(question.getNoteManifest());
            case DROP_BLOB -> dropped(question.getDropBlob().getRelease());
            default -> throw NodeException.refusal("MALFORMED", "the request type is unknown to this node");
        };
    }

    private interface Act {
        void run() throws IOException;
    }

    private CompletionStage<Answer> done(Act act) {
        return onDisk(() -> {
            act.run();
            return Answer.newBuilder().setDone(Answer.Done.getDefaultInstance()).build();
        });
    }

    private <T> CompletionStage<T> onDisk(Callable<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.call();
                    } catch (RuntimeException e) {
                        throw e;
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                },
                executor);
    }

    private static <T> T valid(Read<T> read) {
        if (read instanceof Read.Valid<T> value) {
            return value.value();
        }
        var refusal = ((Read.Refused<T>) read).refusal();
        throw NodeException.refusal(refusal.code().name(), refusal.detail());
    }

    /** STOR-07: only for an owner who signed for it, and within what is offered here. */
    private CompletionStage<Answer> offered(Identity asker, OfferShard offer) {
        Claim claim = valid(StorageCodec.claim(Ids.bytes(offer.getKeep()), network));
        if (claim.policy().isEmpty()
                || offer.getShard() < 0
                || offer.getShard() >= claim.policy().get().shards()) {
            throw NodeException.refusal("MALFORMED", "the blob has no fragment " + offer.getShard());
        }
        if (!claim.zones().allows(zone)) {
            // STOR-22: the sender may have an old card of this node, or ignore the zones.
            throw NodeException.refusal("OUTSIDE_ZONES", "this node is not in " + claim.zones());
        }
        if (claim.endedBy(clock.millis())) {
            throw NodeException.refusal("EXPIRED", "the blob is to be kept until " + claim.untilMillis());
        }
        if (offer.getPadding() < 0 || offer.getPadding() > Alignment.maxPadding(claim.size())) {
            throw NodeException.refusal(
                    "MALFORMED", "the blob cannot have " + offer.getPadding() + " bytes of padding");
        }
        long size = new Layout(claim.size() + offer.getPadding(), claim.policy().get()).shardSize();
        long used = shelf.usedBytes() + arrivals.reservedBytes();
        if (size > capacityBytes - used) {
            throw NodeException.refusal("NO_ROOM", used + " of " + capacityBytes + " bytes are taken");
        }
        return counted(claim, size)
                .thenCompose(taken -> done(
                        () -> arrivals.begin(asker, Ids.bytes(offer.getTransfer()), claim, offer.getShard(), size)));
    }

    private CompletionStage<Void> counted(Claim claim, long bytes) {
        return quotas.take(claim, bytes).exceptionallyCompose(failure -> {
            Throwable cause = Causes.of(failure);
            return CompletableFuture.failedFuture(
                    cause instanceof BlobException no
                            ? NodeException.refusal(no.reason().name(), no.detail())
                            : cause);
        });
    }

    private void appended(Identity asker, AppendSegments next) throws IOException {
        // This node has just hashed what it cuts itself.
        boolean hashed = asker.equals(self) && next.getNodesCount() == next.getContentsCount();
        for (int i = 0; i < next.getContentsCount(); i++) {
            arrivals.append(
                    asker,
                    Ids.bytes(next.getTransfer()),
                    next.getFirst() + i,
                    next.getContents(i).toByteArray(),
                    hashed ? Optional.of(Ids.hash(next.getNodes(i))) : Optional.empty());
        }
    }

    /** STOR-03: a shard stays only if its bytes have the root that the manifest says. */
    private CompletionStage<Answer> finished(Identity asker, FinishShard end) {
        Manifest manifest = StorageCodec.fromProto(end.getManifest());
        IncomingShards.Arrival arrival = arrivals.take(asker, Ids.bytes(end.getTransfer()));
        return done(() -> {
            ShardTree tree = arrival.tree();
            boolean right = manifest.isOf(arrival.claim())
                    && manifest.layout().shardSize() == arrival.size()
                    && tree.root().equals(manifest.shards().get(arrival.shard()));
            if (!right) {
                arrival.abandon();
                throw NodeException.refusal("WRONG_SHARD", "its root is not the manifest's");
            }
            arrival.keep(tree.root());
            shelf.add(manifest, arrival.claim(), arrival.shard(), tree);
        });
    }

    private static CompletionStage<Answer> held(List<Item> items) {
        var held = Held.newBuilder();
        for (Item item : items) {
            if (item.manifest().zones().isConfined()) {
                held.addConfined(item.toProto());
            } else {
                held.addBlobs(item.toProto());
            }
        }
        return CompletableFuture.completedFuture(
                Answer.newBuilder().setHeld(held).build());
    }

    private List<Item> ownedBy(Identity owner) {
        return shelf.all().stream()
                .filter(item -> item.claims().containsKey(owner))
                .toList();
    }

    private Answer segment(ReadSegment wanted) throws IOException {
        Item item =
                shelf.holding(Ids.hash(wanted.getManifest()), wanted.getShard()).orElseThrow(ShardKeeper::absent);
        ShardTree shard = Tables.at(item.shards(), wanted.getShard());
        int number = wanted.getSegment();
        if (number < 0 || number >= shard.segments().size()) {
            throw NodeException.refusal("MALFORMED", "the fragment has no segment " + number);
        }
        byte[] content = checked(item, wanted.getShard(), shard, number);
        var segment = Segment.newBuilder().setContent(UnsafeByteOperations.unsafeWrap(content));
        shard.path(number).forEach(sibling -> segment.addPath(Ids.bytes(sibling)));
        return Answer.newBuilder().setSegment(segment).build();
    }

    private Answer tree(ReadTree wanted) {
        ShardTree shard = shelf.holding(Ids.hash(wanted.getManifest()), wanted.getShard())
                .map(item -> item.shards().get(wanted.getShard()))
                .orElseThrow(ShardKeeper::absent);
        if (shard.segments().size() > Storage.MOST_PARTS) {
            throw NodeException.refusal("TOO_LARGE", "the fragment has more segments than fit in one message");
        }
        var tree = Tree.newBuilder();
        shard.segments().forEach(node -> tree.addSegments(Ids.bytes(node)));
        return Answer.newBuilder().setTree(tree).build();
    }

    /** Of the claims that count now. */
    @Override
    public Set<Hash> agreements() {
        long now = clock.millis();
        return shelf.all().stream()
                .filter(item -> !item.shards().isEmpty())
                .flatMap(item -> item.claims().values().stream())
                .filter(claim -> !claim.endedBy(now))
                .flatMap(claim -> claim.agreement().stream())
                .collect(Collectors.toSet());
    }

    @Override
    public boolean keeps(AgreementTerms terms, int place) {
        return terms.blobs().stream()
                .allMatch(blob -> shelf.holding(blob.manifest(), blob.shardAt(place))
                        .filter(item -> item.manifest().shards().size() == terms.places()
                                && item.manifest().layout().chunks() == blob.chunks())
                        .isPresent());
    }

    @Override
    public CompletionStage<ShardSample> sample(Hash manifest, int number, long chunk) {
        return onDisk(() -> {
            Item item = shelf.holding(manifest, number).orElseThrow(ShardKeeper::absent);
            ShardTree shard = Tables.at(item.shards(), number);
            byte[] segment = checked(item, number, shard, ShardTree.segmentOf(chunk));
            int from = (int) (chunk * ShardTree.CHUNK % Layout.SEGMENT);
            return new ShardSample(
                    item.manifest().shards().get(number),
                    item.manifest().path(number),
                    Bytes.of(Arrays.copyOfRange(segment, from, Math.min(segment.length, from + ShardTree.CHUNK))),
                    shard.path(chunk, segment));
        });
    }

    /** STOR-09: a segment that is what it was; otherwise the shard is not here any more. */
    private byte[] checked(Item item, int number, ShardTree shard, int segment) throws IOException {
        byte[] content = read(item, shard, segment);
        if (!ShardTree.segment(content).equals(shard.segments().get(segment))) {
            lost(item, number);
            throw absent();
        }
        return content;
    }

    private byte[] read(Item item, ShardTree shard, int segment) throws IOException {
        return disk.read(
                shard.root(),
                (long) segment * Layout.SEGMENT,
                item.manifest().layout().segmentLength(segment));
    }

    /** Whether all segments are what they were. */
    boolean isWhole(Item item, ShardTree shard) throws IOException {
        for (int segment = 0; segment < shard.segments().size(); segment++) {
            if (!ShardTree.segment(read(item, shard, segment))
                    .equals(shard.segments().get(segment))) {
                return false;
            }
        }
        return true;
    }

    /** STOR-09: what is damaged is never served, and made anew. */
    void lost(Item item, int shard) throws IOException {
        ShardTree tree = item.shards().get(shard);
        shelf.lose(item.manifest(), shard);
        if (tree != null) {
            disk.delete(tree.root());
        }
        damaged.accept(item.manifest().blob());
    }

    /** Gives up fragments that other nodes have taken over. */
    CompletionStage<Void> evict(Manifest manifest, List<Integer> shards) {
        return onDisk(() -> {
            for (int shard : shards) {
                shelf.lose(manifest, shard);
                Hash file = manifest.shards().get(shard);
                if (!shelf.uses(file)) {
                    disk.delete(file);
                }
            }
            return null;
        });
    }

    private static NodeException absent() {
        return NodeException.refusal("NO_SUCH_SHARD", "it is not here");
    }

    private CompletionStage<Answer> noted(NoteManifest note) {
        Manifest manifest = StorageCodec.fromProto(note.getManifest());
        Claim claim = valid(StorageCodec.claim(Ids.bytes(note.getKeep()), network));
        if (!manifest.isOf(claim)) {
            throw NodeException.refusal("MALFORMED", "the owner signed for a different blob, storage policy or zones");
        }
        if (!shelf.takesNoteOf(manifest)) {
            throw NodeException.refusal("ENOUGH_KNOWN", "this node knows other manifests of blob " + manifest.blob());
        }
        boolean known = shelf.find(manifest)
                .filter(item -> item.claims().containsKey(claim.owner()))
                .isPresent();
        CompletionStage<Void> counted = known ? CompletableFuture.completedFuture(null) : counted(claim, NOTE_BYTES);
        return counted.thenCompose(taken -> done(() -> shelf.note(manifest, claim)));
    }

    /** STOR-10. */
    private CompletionStage<Answer> dropped(com.google.protobuf.ByteString signed) {
        Release release = valid(StorageCodec.release(Ids.bytes(signed), network));
        return done(() -> shelf.release(release)).thenCompose(done -> clear().thenApply(cleared -> done));
    }

    /** Deletes what nobody claims any more. */
    CompletionStage<Void> clear() {
        long now = clock.millis();
        return onDisk(() -> {
            for (Hash shard : shelf.clear(now, now - REMEMBERED_MILLIS)) {
                disk.delete(shard);
            }
            return null;
        });
    }

    /** Nodes that were away for longer have their blobs taken from them by the next sweep of others, or keep them in vain. */
    private static final long REMEMBERED_MILLIS = 30L * 24 * 3600 * 1000;
}
