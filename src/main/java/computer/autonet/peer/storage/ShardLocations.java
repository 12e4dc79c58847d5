package computer.autonet.peer.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Tables;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.peer.storage.ShardIndex.Item;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Placement;
import computer.autonet.protocol.storage.Release;
import computer.autonet.v1.Held;
import computer.autonet.v1.HeldBlob;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The claims and fragment locations that peers report for a blob. Owners' signatures are checked here; a fragment is
 * checked when it is read.
 */
final class ShardLocations {
    /** One way in which the blob is spread, and who has said to have which shard. */
    record Spread(Item item, Map<Integer, List<Card>> keepers) {
        Manifest manifest() {
            return item.manifest();
        }

        /** The shards that no node in the blob's zones has. */
        List<Integer> missing() {
            return IntStream.range(0, manifest().shards().size())
                    .filter(shard -> keepers.getOrDefault(shard, List.of()).stream()
                            .noneMatch(node -> manifest().zones().allows(node.zone())))
                    .boxed()
                    .toList();
        }

        boolean canBeRead() {
            return keepers.size() >= manifest().layout().policy().data();
        }

        /** Whose nodes say to have a shard: one liar alone has less weight than several keepers. */
        private long owners() {
            return keepers.values().stream()
                    .flatMap(List::stream)
                    .map(Card::identity)
                    .distinct()
                    .count();
        }

        /** Those that nobody has but this node. */
        List<Integer> onlyAt(Card node) {
            return keepers.entrySet().stream()
                    .filter(shard -> shard.getValue().stream()
                            .allMatch(keeper -> keeper.id().equals(node.id())))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /** All who have a shard. */
        Set<Card> nodes() {
            return keepers.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        }

        List<Placement.Storer> storers() {
            return keepers.values().stream()
                    .flatMap(List::stream)
                    .map(Outbound::storer)
                    .toList();
        }

        /** Counting each shard once, at the first who has it. */
        StoredBlob stored() {
            List<StoredBlob.Keeper> all = new ArrayList<>();
            keepers.forEach((shard, cards) -> cards.forEach(card ->
                    all.add(new StoredBlob.Keeper(shard, card.id(), card.identity(), card.address(), card.zone()))));
            List<Hash> owners = keepers.values().stream()
                    .map(cards -> cards.get(0).identity().address())
                    .toList();
            return new StoredBlob(
                    manifest(),
                    List.copyOf(item.claims().values()),
                    all,
                    Placement.survivable(manifest().layout().policy(), owners));
        }
    }

    private final Hash network;

    /** By {@link #key}. */
    private final Map<Hash, Item> items = new TreeMap<>();

    private final Map<Hash, Map<Integer, List<Card>>> keepers = new HashMap<>();
    private final Set<Peer> heard = new HashSet<>();

    /** A lookup and a census may return different issues of one node's card. */
    private record Peer(OverlayId id, HostPort address, String zone) {}

    ShardLocations(Hash network) {
        this.network = network;
    }

    /** Those of the cards that have not been heard yet; from now on they count as heard. */
    synchronized List<Card> unheard(Collection<Card> cards) {
        return cards.stream()
                .filter(card -> heard.add(new Peer(card.id(), card.address(), card.zone())))
                .toList();
    }

    synchronized void add(Card node, Held held) {
        // A node that says nonsense says nothing.
        Stream.concat(held.getBlobsList().stream(), held.getConfinedList().stream())
                .forEach(blob -> read(blob).ifPresent(manifest -> add(node, manifest, blob)));
    }

    private static Optional<Manifest> read(HeldBlob blob) {
        try {
            return Optional.of(StorageCodec.fromProto(blob.getManifest()));
        } catch (CodecException e) {
            return Optional.empty();
        }
    }

    /** The root does not cover the cuts or zones, so a node that reports others must not share the honest keepers' weight. */
    private static Hash key(Manifest manifest) {
        return manifest.cuts().isEmpty() && !manifest.zones().isConfined()
                ? manifest.root()
                : Hash.digest(ShardIndex.name(manifest) + manifest.cuts());
    }

    private void add(Card node, Manifest manifest, HeldBlob blob) {
        Hash key = key(manifest);
        Item item = items.getOrDefault(key, new Item(manifest, Map.of(), Map.of(), Map.of()));
        for (var signed : blob.getKeepsList()) {
            if (StorageCodec.claim(Ids.bytes(signed), network) instanceof Read.Valid<Claim> claim
                    && manifest.isOf(claim.value())) {
                item = item.with(claim.value());
            }
        }
        for (var signed : blob.getReleasesList()) {
            if (StorageCodec.release(Ids.bytes(signed), network) instanceof Read.Valid<Release> release
                    && release.value().blob().equals(manifest.blob())) {
                item = item.with(release.value());
            }
        }
        items.put(key, item);
        Map<Integer, List<Card>> all = keepers.computeIfAbsent(key, none -> new TreeMap<>());
        for (int shard : blob.getShardsList()) {
            if (shard >= 0 && shard < manifest.shards().size()) {
                all.computeIfAbsent(shard, none -> new ArrayList<>()).add(node);
            }
        }
    }

    /**
     * STOR-13: those first that most owners of nodes vouch for; what nobody has a shard of is hearsay. Released manifests come last,
     * or a reader would cache a confined blob from the remains of its unconfined copy.
     */
    synchronized List<Spread> spreads() {
        return items.entrySet().stream()
                .map(item -> {
                    var copy = new TreeMap<Integer, List<Card>>();
                    Tables.at(keepers, item.getKey()).forEach((shard, cards) -> copy.put(shard, List.copyOf(cards)));
                    return new Spread(item.getValue(), copy);
                })
                .sorted(Comparator.comparing(
                                (Spread spread) -> spread.item().claims().isEmpty())
                        .thenComparing(Spread::owners, Comparator.reverseOrder()))
                .toList();
    }

    /** Of this blob only; nodes may have spoken of others. */
    List<Spread> spreads(BlobId blob) {
        return spreads().stream()
                .filter(spread -> spread.manifest().blob().equals(blob))
                .toList();
    }
}
