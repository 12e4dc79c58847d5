package computer.autonet.peer.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.Ids;
import computer.autonet.codec.ProtoParser;
import computer.autonet.codec.StorageCodec;
import computer.autonet.port.storage.Records;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Release;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.v1.HeldBlob;
import computer.autonet.v1.StoredBlob;
import computer.autonet.v1.StoredShard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's durable index of erasure-coded blobs and of the fragments on its disk. */
final class ShardIndex {
    private static final Logger LOG = LoggerFactory.getLogger(ShardIndex.class);

    /** Of one blob, without a shard here. */
    private static final int MOST_NOTES = 4;

    /** What is known of one blob that is spread in one way. Immutable. */
    record Item(
            Manifest manifest,
            Map<Identity, Claim> claims,
            Map<Identity, Release> releases,
            Map<Integer, ShardTree> shards) {
        Item {
            claims = Map.copyOf(claims);
            releases = Map.copyOf(releases);
            shards = Map.copyOf(shards);
        }

        /** STOR-10: the latest word of an owner counts. */
        Item with(Claim claim) {
            Claim before = claims.get(claim.owner());
            Release released = releases.get(claim.owner());
            if (before != null && before.saidMillis() >= claim.saidMillis()
                    || released != null && released.saidMillis() >= claim.saidMillis()) {
                return this;
            }
            var all = new HashMap<>(claims);
            all.put(claim.owner(), claim);
            return new Item(manifest, all, releases, shards);
        }

        /** STOR-10. */
        Item with(Release release) {
            Claim claim = claims.get(release.owner());
            Release before = releases.get(release.owner());
            if (before != null && before.saidMillis() >= release.saidMillis()
                    || claim != null && claim.saidMillis() > release.saidMillis()) {
                return this;
            }
            var left = new HashMap<>(claims);
            left.remove(release.owner());
            var all = new HashMap<>(releases);
            all.put(release.owner(), release);
            return new Item(manifest, left, all, shards);
        }

        Item with(int number, ShardTree shard) {
            var all = new HashMap<>(shards);
            all.put(number, shard);
            return new Item(manifest, claims, releases, all);
        }

        Item without(int shard) {
            var left = new HashMap<>(shards);
            left.remove(shard);
            return new Item(manifest, claims, releases, left);
        }

        Item withoutShards() {
            return new Item(manifest, claims, releases, Map.of());
        }

        /** STOR-11: whether somebody still wants it kept. */
        boolean isClaimed(long nowMillis) {
            return claims.values().stream().anyMatch(claim -> !claim.isForgottenBy(nowMillis));
        }

        /** Any claim that has not ended. */
        Optional<Claim> liveClaim(long nowMillis) {
            return claims.values().stream()
                    .filter(claim -> !claim.endedBy(nowMillis))
                    .findFirst();
        }

        HeldBlob toProto() {
            var held = HeldBlob.newBuilder().setManifest(StorageCodec.toProto(manifest));
            claims.values().forEach(claim -> held.addKeeps(Ids.bytes(claim.signed())));
            releases.values().forEach(release -> held.addReleases(Ids.bytes(release.signed())));
            shards.keySet().forEach(held::addShards);
            return held.build();
        }

        private StoredBlob stored() {
            var stored = StoredBlob.newBuilder().setManifest(StorageCodec.toProto(manifest));
            claims.values().forEach(claim -> stored.addKeeps(Ids.bytes(claim.signed())));
            releases.values().forEach(release -> stored.addReleases(Ids.bytes(release.signed())));
            shards.forEach((number, shard) -> {
                var entry = StoredShard.newBuilder().setShard(number);
                shard.segments().forEach(node -> entry.addSegments(Ids.bytes(node)));
                stored.addShards(entry);
            });
            return stored.build();
        }
    }

    private final Records records;

    /** By {@link #name}. */
    private final NavigableMap<String, Item> items = new TreeMap<>();

    private ShardIndex(Records records) {
        this.records = records;
    }

    /** The name of a manifest's record: its root and, since the root does not cover them, the hash of any zones. */
    static String name(Manifest manifest) {
        String root = manifest.root().toHex();
        return manifest.zones().isConfined()
                ? root + "-"
                        + Hash.digest(String.join("\n", manifest.zones().names()))
                                .toHex()
                : root;
    }

    /** Reads what is there. A record that is damaged is left out, and told in the log: its shards are made anew by others. */
    static ShardIndex open(Records records, Hash network) throws IOException {
        var shelf = new ShardIndex(records);
        records.all().forEach((name, content) -> {
            try {
                Item item = read(content, network);
                shelf.items.put(name(item.manifest()), item);
            } catch (InvalidProtocolBufferException | CodecException e) {
                LOG.warn("the record {} of a blob cannot be read, and is ignored", name, e);
            }
        });
        return shelf;
    }

    private static Item read(byte[] content, Hash network) throws InvalidProtocolBufferException {
        var stored = ProtoParser.parse(StoredBlob.parser(), content);
        var item = new Item(StorageCodec.fromProto(stored.getManifest()), Map.of(), Map.of(), Map.of());
        for (var signed : stored.getKeepsList()) {
            item = item.with(value(StorageCodec.claim(Ids.bytes(signed), network)));
        }
        for (var signed : stored.getReleasesList()) {
            item = item.with(value(StorageCodec.release(Ids.bytes(signed), network)));
        }
        for (StoredShard shard : stored.getShardsList()) {
            item = item.with(
                    shard.getShard(),
                    ShardTree.of(shard.getSegmentsList().stream().map(Ids::hash).toList()));
        }
        return item;
    }

    private static <T> T value(StorageCodec.Read<T> read) {
        if (read instanceof StorageCodec.Read.Valid<T> valid) {
            return valid.value();
        }
        throw new CodecException(String.valueOf(((StorageCodec.Read.Refused<T>) read).refusal()));
    }

    synchronized List<Item> all() {
        return List.copyOf(items.values());
    }

    synchronized List<Item> of(BlobId blob) {
        return items.values().stream()
                .filter(item -> item.manifest().blob().equals(blob))
                .toList();
    }

    synchronized Optional<Item> find(Manifest manifest) {
        return Optional.ofNullable(items.get(name(manifest)));
    }

    /** An item with this manifest root that has the shard, whatever its zones. */
    synchronized Optional<Item> holding(Hash root, int shard) {
        String prefix = root.toHex();
        return items.tailMap(prefix).entrySet().stream()
                .takeWhile(entry -> entry.getKey().startsWith(prefix))
                .map(Map.Entry::getValue)
                .filter(item -> item.shards().containsKey(shard))
                .findFirst();
    }

    /** The bytes of all shards. */
    synchronized long usedBytes() {
        return items.values().stream()
                .mapToLong(
                        item -> item.shards().size() * item.manifest().layout().shardSize())
                .sum();
    }

    private void write(Item item) throws IOException {
        String name = name(item.manifest());
        records.put(name, item.stored().toByteArray());
        items.put(name, item);
    }

    private void remove(Item item) throws IOException {
        String name = name(item.manifest());
        records.remove(name);
        items.remove(name);
    }

    private Item known(Manifest manifest) {
        return items.getOrDefault(name(manifest), new Item(manifest, Map.of(), Map.of(), Map.of()));
    }

    /** STOR-13: whether there is room to remember one more way in which this blob is said to be spread. */
    synchronized boolean takesNoteOf(Manifest manifest) {
        return hasRoomFor(manifest) || releasedNote(manifest.blob()).isPresent();
    }

    private boolean hasRoomFor(Manifest manifest) {
        return items.containsKey(name(manifest))
                || of(manifest.blob()).stream()
                                .filter(item -> item.shards().isEmpty())
                                .count()
                        < MOST_NOTES;
    }

    /** Each change of zones leaves one behind, and it must not crowd out the manifest that replaces it. */
    private Optional<Item> releasedNote(BlobId blob) {
        return of(blob).stream()
                .filter(item -> item.shards().isEmpty() && item.claims().isEmpty())
                .findFirst();
    }

    synchronized void note(Manifest manifest, Claim claim) throws IOException {
        if (!takesNoteOf(manifest)) {
            return;
        }
        if (!hasRoomFor(manifest)) {
            remove(releasedNote(manifest.blob()).orElseThrow());
        }
        Item before = known(manifest);
        Item after = before.with(claim);
        if (!after.equals(before)) {
            write(after);
        }
    }

    synchronized void add(Manifest manifest, Claim claim, int number, ShardTree shard) throws IOException {
        write(known(manifest).with(claim).with(number, shard));
    }

    /** Whether any blob here has a shard with this root. */
    synchronized boolean uses(Hash shardRoot) {
        return items.values().stream()
                .flatMap(item -> item.shards().values().stream())
                .anyMatch(shard -> shard.root().equals(shardRoot));
    }

    /** Forgets a shard that is damaged, or that has moved to another node. */
    synchronized void lose(Manifest manifest, int shard) throws IOException {
        Item item = items.get(name(manifest));
        if (item != null) {
            write(item.without(shard));
        }
    }

    /** Takes note that an owner wants a blob kept no more. */
    synchronized void release(Release release) throws IOException {
        for (Item item : of(release.blob())) {
            Item after = item.with(release);
            if (!after.equals(item)) {
                write(after);
            }
        }
    }

    /**
     * STOR-11: lets go of the shards that nobody claims any more. That there was a release is remembered until the claim would have ended,
     * so that nodes that were away then hear of it.
     *
     * @param forgottenMillis claims that ended before it are forgotten with all that belongs to them
     * @return the shards that are to be deleted, by their roots
     */
    synchronized Collection<Hash> clear(long nowMillis, long forgottenMillis) throws IOException {
        List<Hash> files = new ArrayList<>();
        for (Item item : List.copyOf(items.values())) {
            if (item.isClaimed(nowMillis)) {
                continue;
            }
            item.shards().values().forEach(shard -> files.add(shard.root()));
            boolean recent =
                    item.releases().values().stream().anyMatch(release -> release.saidMillis() > forgottenMillis)
                            || item.claims().values().stream().anyMatch(claim -> claim.untilMillis() > forgottenMillis);
            if (!recent) {
                remove(item);
            } else if (!item.shards().isEmpty()) {
                write(item.withoutShards());
            }
        }
        // Two blobs may have a shard in common.
        items.values().forEach(item -> item.shards().values().forEach(shard -> files.removeIf(shard.root()::equals)));
        return files;
    }
}
