package computer.autonet.peer.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.storage.ShardLocations.Spread;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.Blobs.Content;
import computer.autonet.port.storage.Compression;
import computer.autonet.port.storage.Storage;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.port.storage.StripeEncoder;
import computer.autonet.port.storage.StripeEncoder.Coded;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.storage.Alignment;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Packing;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Release;
import java.io.InputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.util.ByteString;

/** Spreads blobs over nodes, gives them back, and makes lost shards anew. What it holds in memory are some stripes of each transfer. */
final class Dispersal implements Storage {
    /** While one letter is on its way, the next ones are written: in memory are so many segments of a transfer, and at least two stripes. */
    private static final int SEGMENTS_AHEAD = 8;

    /** How long a reader waits for a stripe: all its keepers may have to be found silent first. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Of whose blobs this node need not check the whole, because it has computed all shards itself. */
    private static final int MOST_COMPUTED = 10_000;

    private final ActorSystem<?> system;
    private final Overlay overlay;
    private final Directory directory;
    private final Hash network;
    private final Compression compression;
    private final Executor executor;
    private final InstantSource clock;
    private final Uploads uploads = new Uploads();

    /** Manifests that this node has computed from the bytes of their blobs, the newest last. */
    private final Set<Hash> computed = new LinkedHashSet<>();

    Dispersal(
            ActorSystem<?> system,
            Overlay overlay,
            Directory directory,
            Hash network,
            Compression compression,
            Executor executor,
            InstantSource clock) {
        this.system = system;
        this.overlay = overlay;
        this.directory = directory;
        this.network = network;
        this.compression = compression;
        this.executor = executor;
        this.clock = clock;
    }

    @Override
    public CompletionStage<StoredBlob> put(Claim claim, long firstByte, Flow.Publisher<byte[]> chunks) {
        return (firstByte == 0 ? begin(claim) : uploads.begun(claim))
                .thenCompose(upload -> upload.take(firstByte, chunks))
                .thenCompose(manifest -> {
                    remember(manifest);
                    return directory.note(manifest, claim, List.of());
                })
                .thenCompose(noted -> repair(claim.blob()))
                .thenCompose(all -> firstByte == 0
                        ? CompletableFuture.completedFuture(ofOwner(all, claim))
                        // Its keepers know what the owner signed when it began.
                        : prolong(claim));
    }

    private synchronized void remember(Manifest manifest) {
        if (!manifest.cuts().isEmpty()) {
            // The root does not cover the cuts.
            return;
        }
        computed.add(manifest.root());
        if (computed.size() > MOST_COMPUTED) {
            computed.remove(computed.iterator().next());
        }
    }

    /** Whether these stripes have to give the blob, since each of them is what the manifest says. */
    private synchronized boolean isComputed(Manifest manifest) {
        return manifest.cuts().isEmpty() && computed.contains(manifest.root());
    }

    private CompletionStage<Upload> begin(Claim claim) {
        List<Integer> shards = IntStream.range(0, claim.policy().orElseThrow().shards())
                .boxed()
                .toList();
        return ZoneNodes.requireFit(overlay, claim.zones(), claim.policy().orElseThrow())
                .thenCompose(fits -> uploads.drop(claim))
                .thenCompose(dropped -> Outbound.open(overlay, claim, claim.layout(), shards, List.of(), Set.of()))
                .thenCompose(outbound -> {
                    try {
                        if (claim.zones().isConfined()) {
                            outbound.requireNodePerFragment();
                        }
                        outbound.requireEnough();
                    } catch (CompletionException e) {
                        return outbound.abandon().thenCompose(done -> CompletableFuture.failedFuture(e));
                    }
                    var upload = new Upload(
                            uploads, claim, new StripeEncoder(claim, compression), outbound, system, executor);
                    uploads.add(claim, upload);
                    return CompletableFuture.completedFuture(upload);
                });
    }

    @Override
    public long received(BlobId id) {
        return uploads.received(id);
    }

    @Override
    public CompletionStage<SortedMap<String, Integer>> zones() {
        return ZoneNodes.count(overlay);
    }

    private static int ahead(Policy policy) {
        return Math.max(2, SEGMENTS_AHEAD / policy.data());
    }

    private static StoredBlob ofOwner(List<StoredBlob> all, Claim claim) {
        return all.stream()
                .filter(stored -> stored.manifest().isOf(claim))
                .findFirst()
                .orElseThrow(() -> new CompletionException(new BlobException(
                        Reason.FAILED, "blob " + claim.blob() + " cannot be found just after it was stored")));
    }

    @Override
    public CompletionStage<Content> get(BlobId id, long firstByte, long most) {
        return reading(id).thenCompose(reading -> {
            Manifest manifest = reading.manifest();
            long from = Math.min(manifest.size(), firstByte);
            long to = most == 0 || most > manifest.size() - from ? manifest.size() : from + most;
            boolean confined = manifest.zones().isConfined();
            if (from == to) {
                return CompletableFuture.completedFuture(new Content(0, InputStream.nullInputStream(), confined));
            }
            if (manifest.isPacked()) {
                return unpacked(id, reading, from, to).thenApply(stream -> new Content(to - from, stream, confined));
            }
            Source<byte[], NotUsed> bytes = bytes(reading, from, to);
            boolean unchecked = to - from < manifest.size() || isComputed(manifest);
            return CompletableFuture.completedFuture(
                    new Content(to - from, stream(unchecked ? bytes : checked(id, reading.layout(), bytes)), confined));
        });
    }

    private CompletionStage<StripeReader> reading(BlobId id) {
        return directory.find(id).thenApply(spreads -> {
            Spread best = spreads.stream()
                    .filter(Spread::canBeRead)
                    .findFirst()
                    .or(() -> spreads.stream()
                            .filter(spread -> !spread.keepers().isEmpty())
                            .findFirst())
                    .orElseThrow(() -> new CompletionException(
                            new BlobException(Reason.ABSENT, "no node has a fragment of blob " + id)));
            return new StripeReader(overlay, best);
        });
    }

    /** A range of the blob, or of its packed form, stripe by stripe and without padding. */
    private static Source<byte[], NotUsed> bytes(StripeReader reading, long from, long to) {
        Layout layout = reading.layout();
        Alignment alignment = reading.manifest().alignment();
        long first = alignment.stored(from);
        long last = alignment.stored(to - 1);
        return Source.range(layout.stripeOf(first), layout.stripeOf(last))
                .mapAsync(ahead(layout.policy()), stripe -> {
                    long start = layout.start(stripe);
                    int skipped = (int) Math.max(0, first - start);
                    return reading.bytes(stripe, skipped, (int) Math.min(layout.bytesIn(stripe), last + 1 - start))
                            .thenApply(stored -> alignment.withoutPadding(start + skipped, stored));
                })
                .mapMaterializedValue(any -> NotUsed.getInstance());
    }

    /** A manifest may lie, and then each part fits while the whole does not: the last stripe is given when all is known. */
    private static Source<byte[], NotUsed> checked(BlobId id, Layout layout, Source<byte[], NotUsed> stripes) {
        MessageDigest sha = Hash.sha256();
        return stripes.zipWithIndex().map(stripe -> {
            sha.update(stripe.first());
            if ((Long) stripe.second() == layout.stripes() - 1 && !new BlobId(Hash.of(sha.digest())).equals(id)) {
                throw new BlobException(Reason.DAMAGED, "the fragments of blob " + id + " do not match its hash");
            }
            return stripe.first();
        });
    }

    private InputStream stream(Source<byte[], NotUsed> bytes) {
        return new StripesStream(bytes.map(part -> ByteString.fromArrayUnsafe(part))
                .runWith(StreamConverters.asInputStream(PATIENCE), system));
    }

    /** STOR-14. */
    private CompletionStage<InputStream> unpacked(BlobId id, StripeReader reading, long from, long to) {
        Manifest manifest = reading.manifest();
        long packed = manifest.layout().size();
        return bytes(reading, packed - Packing.indexBytes(manifest.size()), packed)
                .map(part -> ByteString.fromArrayUnsafe(part))
                .runFold(ByteString.emptyByteString(), (all, next) -> all.concat(next), system)
                .thenApply(end -> {
                    try {
                        var index = new Packing.Index(manifest.size(), packed, end.toArray());
                        InputStream parts = stream(bytes(
                                reading,
                                index.start(Packing.Index.partOf(from)),
                                index.start(Packing.Index.partOf(to - 1) + 1)));
                        return new UnpackedStream(id, parts, index, compression, from, to);
                    } catch (IllegalArgumentException e) {
                        throw new CompletionException(new BlobException(
                                Reason.DAMAGED, "blob " + id + " cannot be unpacked: " + e.getMessage(), e));
                    }
                });
    }

    @Override
    public CompletionStage<Outline> outline(BlobId id) {
        return reading(id).thenCompose(reading -> {
            Manifest manifest = reading.manifest();
            if (!manifest.cuts().isEmpty()) {
                // Padded segments match no plain file, so the gateway computes the outline from the blob's bytes.
                return CompletableFuture.failedFuture(
                        new BlobException(Reason.ABSENT, "no node has an outline of blob " + id));
            }
            Layout layout = manifest.layout();
            int data = layout.policy().data();
            // The segments of the last stripe may be shorter.
            int stripes = manifest.isPacked() ? 0 : (int) (manifest.size() / layout.stripeBytes());
            if ((long) stripes * data > MOST_PARTS) {
                return CompletableFuture.failedFuture(
                        new BlobException(Reason.TOO_LARGE, "blob " + id + " has more parts than one answer can name"));
            }
            if (stripes == 0) {
                return CompletableFuture.completedFuture(new Outline(manifest.size(), List.of()));
            }
            List<CompletableFuture<List<Hash>>> trees = IntStream.range(0, data)
                    .mapToObj(shard -> reading.tree(shard).toCompletableFuture())
                    .toList();
            return CompletableFuture.allOf(trees.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> new Outline(
                            manifest.size(),
                            IntStream.range(0, stripes * data)
                                    .mapToObj(part ->
                                            trees.get(part % data).join().get(part / data))
                                    .toList()));
        });
    }

    @Override
    public CompletionStage<List<StoredBlob>> stat(BlobId id) {
        return directory
                .find(id)
                .thenApply(spreads -> spreads.stream()
                        .filter(spread -> !spread.keepers().isEmpty())
                        .filter(spread -> spread.item().isClaimed(clock.millis()))
                        .map(Spread::stored)
                        .toList());
    }

    @Override
    public CompletionStage<Boolean> isClaimed(BlobId id, String zone) {
        return directory
                .find(id)
                .thenApply(spreads -> spreads.stream()
                        .filter(spread -> spread.manifest().zones().allows(zone))
                        .anyMatch(spread -> spread.item().isClaimed(clock.millis())));
    }

    @Override
    public CompletionStage<List<Bytes>> releases(BlobId id) {
        return directory
                .find(id)
                .thenApply(spreads -> spreads.stream()
                        .flatMap(spread -> spread.item().releases().values().stream())
                        .map(Release::signed)
                        .distinct()
                        .toList());
    }

    @Override
    public CompletionStage<List<StoredBlob>> list(Identity owner) {
        return directory
                .ownedBy(owner)
                .thenApply(spreads -> spreads.stream()
                        .filter(spread -> !spread.keepers().isEmpty())
                        .filter(spread -> Optional.ofNullable(
                                        spread.item().claims().get(owner))
                                .filter(claim -> !claim.isForgottenBy(clock.millis()))
                                .isPresent())
                        .map(Spread::stored)
                        .toList());
    }

    @Override
    public CompletionStage<StoredBlob> prolong(Claim claim) {
        return directory
                .find(claim.blob())
                .thenCompose(spreads -> {
                    Spread spread = spreads.stream()
                            .filter(known -> known.manifest().isOf(claim))
                            .findFirst()
                            .orElseThrow(() -> new CompletionException(new BlobException(
                                    Reason.ABSENT,
                                    "blob " + claim.blob() + " is not kept as "
                                            + claim.policy().orElseThrow() + " in " + claim.zones())));
                    return directory.note(spread.manifest(), claim, spread.nodes());
                })
                .thenCompose(noted -> stat(claim.blob()))
                .thenApply(all -> {
                    StoredBlob stored = ofOwner(all, claim);
                    if (stored.claims().stream().noneMatch(claim::equals)) {
                        throw new CompletionException(new BlobException(
                                Reason.NO_QUOTA,
                                "no node keeps blob " + claim.blob() + " for "
                                        + claim.owner().brief()));
                    }
                    return stored;
                });
    }

    @Override
    public CompletionStage<Void> release(Bytes signed) {
        if (!(StorageCodec.release(signed, network) instanceof Read.Valid<Release> valid)) {
            return CompletableFuture.failedFuture(
                    new BlobException(Reason.NOT_AS_CLAIMED, "the release is not signed"));
        }
        return directory
                .find(valid.value().blob())
                .thenCompose(spreads -> directory.drop(
                        valid.value(),
                        spreads.stream()
                                .flatMap(spread -> spread.nodes().stream())
                                .toList()));
    }

    /** STOR-09. */
    @Override
    public CompletionStage<List<StoredBlob>> repair(BlobId id) {
        return directory
                .find(id)
                .thenCompose(spreads -> CompletableFuture.allOf(spreads.stream()
                                .filter(spread ->
                                        spread.canBeRead() && !spread.missing().isEmpty())
                                .flatMap(spread -> spread.item().liveClaim(clock.millis()).stream()
                                        .map(claim -> rebuild(spread, claim).toCompletableFuture()))
                                .toArray(CompletableFuture<?>[]::new))
                        .thenCompose(done -> stat(id)));
    }

    private CompletionStage<Void> rebuild(Spread spread, Claim claim) {
        return give(spread, claim, spread.missing(), Set.of());
    }

    /**
     * STOR-12: gives the shards that nobody else has to others.
     *
     * @return how many of them have found no place
     */
    CompletionStage<Integer> handOver(ShardIndex.Item item) {
        Card self = overlay.card();
        Optional<Claim> wanted = item.liveClaim(clock.millis());
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(0);
        }
        BlobId blob = item.manifest().blob();
        return directory
                .find(blob)
                .thenCompose(spreads -> spreads.stream()
                        .filter(spread -> spread.manifest().equals(item.manifest()))
                        .findFirst()
                        .map(spread -> give(spread, wanted.get(), spread.onlyAt(self), Set.of(self))
                                .thenCompose(given -> directory.find(blob))
                                .thenApply(after -> after.stream()
                                        .filter(now -> now.manifest().equals(item.manifest()))
                                        .mapToInt(now -> now.onlyAt(self).size())
                                        .sum()))
                        .orElseGet(() -> CompletableFuture.completedFuture(0)));
    }

    /** Reconstructs these fragments, and places them on nodes other than {@code without}. */
    CompletionStage<Void> give(Spread spread, Claim claim, List<Integer> shards, Set<Card> without) {
        var reading = new StripeReader(overlay, spread);
        return Outbound.open(overlay, claim, reading.layout(), shards, spread.storers(), without)
                .thenCompose(outbound -> {
                    if (outbound.open() == 0) {
                        return CompletableFuture.completedFuture(null);
                    }
                    return Source.range(0, reading.layout().stripes() - 1)
                            .mapAsync(
                                    ahead(reading.layout().policy()),
                                    stripe -> reading.segments(stripe)
                                            .thenApply(segments -> new Coded(stripe, segments, List.of())))
                            .grouped(Upload.together(reading.layout().policy()))
                            .mapAsync(1, outbound::send)
                            .runWith(Sink.ignore(), system)
                            .thenCompose(done -> outbound.finish(spread.manifest()));
                });
    }
}
