package computer.autonet.peer.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.storage.ShardLocations.Spread;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Placement;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Release;
import computer.autonet.v1.DropBlob;
import computer.autonet.v1.FindHeld;
import computer.autonet.v1.ListHeld;
import computer.autonet.v1.NoteManifest;
import computer.autonet.v1.Question;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Who knows of which blob, and who keeps its shards (STOR-05): asks the nodes near its keys, and tells them. */
final class Directory {
    /** So many nodes near a blob's key know of it, besides those who keep its shards. */
    private static final int KNOWING = 4;

    /** So many near a shard's key are asked for it first: most are among the nearest, and others may have joined since. */
    private static final int KEEPING = 8;

    private final Overlay overlay;
    private final Hash network;

    Directory(Overlay overlay, Hash network) {
        this.overlay = overlay;
        this.network = network;
    }

    private static CompletionStage<Void> all(Stream<CompletionStage<Void>> stages) {
        return CompletableFuture.allOf(
                stages.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
    }

    /** Those who should know of a blob, the nearest first. */
    CompletionStage<List<Card>> knowing(BlobId blob) {
        return overlay.nearest(Manifest.keyOf(blob), KNOWING);
    }

    /** All that those who should know say of a blob. */
    CompletionStage<List<Spread>> find(BlobId blob) {
        return find(blob, List.of());
    }

    /** The same, with what these further nodes say. */
    CompletionStage<List<Spread>> find(BlobId blob, Collection<Card> others) {
        var found = new ShardLocations(network);
        var question = Question.newBuilder()
                .setFindHeld(FindHeld.newBuilder().setBlob(Ids.bytes(blob.hash())))
                .build();
        return overlay.nearest(Manifest.keyOf(blob), KEEPING)
                .thenCompose(near -> hear(question, found, near))
                .thenCompose(heard -> hear(question, found, others))
                .thenCompose(heard -> hearOfMissing(question, found, blob, policy -> KEEPING))
                .thenCompose(heard -> hearOfMissing(question, found, blob, Placement::candidates))
                .thenCompose(heard -> hear(question, found, formerMembersOfZones(found.spreads(blob))))
                .thenApply(heard -> found.spreads(blob));
    }

    /** The holders of one manifest, of which this node has a record. */
    CompletionStage<Spread> locate(Manifest manifest) {
        return find(manifest.blob(), List.of(overlay.card()))
                .thenApply(spreads -> spreads.stream()
                        .filter(spread -> spread.manifest().equals(manifest))
                        .findFirst()
                        .orElseThrow());
    }

    /** All peers, if a confined blob cannot be read from its zones: its holders may have restarted in another one. */
    private List<Card> formerMembersOfZones(List<Spread> spreads) {
        return spreads.stream().anyMatch(spread -> isConfinedAndClaimed(spread) && !spread.canBeRead())
                ? overlay.surroundings().all()
                : List.of();
    }

    private static boolean isConfinedAndClaimed(Spread spread) {
        return spread.manifest().zones().isConfined() && !spread.item().claims().isEmpty();
    }

    /** Asks so many nodes near the key of each shard that nobody has said to have. */
    private CompletionStage<Void> hearOfMissing(
            Question question, ShardLocations found, BlobId blob, ToIntFunction<Policy> count) {
        return all(found.spreads(blob).stream().flatMap(spread -> {
            Policy policy = spread.manifest().layout().policy();
            return spread.missing().stream()
                    .map(shard -> ZoneNodes.nearest(
                                    overlay,
                                    spread.manifest().zones(),
                                    Manifest.keyOf(blob, policy, shard),
                                    count.applyAsInt(policy))
                            .thenCompose(near -> hear(question, found, near)));
        }));
    }

    /** What all known nodes say of blobs that an owner wants kept. */
    CompletionStage<List<Spread>> ownedBy(Identity owner) {
        var found = new ShardLocations(network);
        var question = Question.newBuilder()
                .setListHeld(ListHeld.newBuilder().setOwner(Ids.bytes(owner.address())))
                .build();
        return hear(question, found, overlay.surroundings().all()).thenApply(heard -> found.spreads());
    }

    /** Asks those who have not been asked; one who is silent has said nothing. */
    private CompletionStage<Void> hear(Question question, ShardLocations found, Collection<Card> nodes) {
        return all(found.unheard(nodes).stream()
                .map(node -> overlay.ask(node, question)
                        .thenAccept(answer -> found.add(node, answer.getHeld()))
                        .exceptionally(silent -> null)));
    }

    /** Tells all of them; one who does not answer is told by a later sweep. */
    private CompletionStage<Void> tell(Collection<Card> nodes, Question question) {
        return all(nodes.stream().map(node -> overlay.ask(node, question).<Void>handle((answer, failure) -> null)));
    }

    private static Question noting(Manifest manifest, Claim claim) {
        return Question.newBuilder()
                .setNoteManifest(NoteManifest.newBuilder()
                        .setManifest(StorageCodec.toProto(manifest))
                        .setKeep(Ids.bytes(claim.signed())))
                .build();
    }

    private static Question dropping(Bytes release) {
        return Question.newBuilder()
                .setDropBlob(DropBlob.newBuilder().setRelease(Ids.bytes(release)))
                .build();
    }

    /** Says to those who should know, and to some more, what an owner wants. */
    CompletionStage<Void> note(Manifest manifest, Claim claim, Collection<Card> others) {
        return knowing(manifest.blob()).thenCompose(near -> tell(both(near, others), noting(manifest, claim)));
    }

    /** Says to those who should know, and to some more, what an owner wants no longer. */
    CompletionStage<Void> drop(Release release, Collection<Card> others) {
        return knowing(release.blob()).thenCompose(near -> tell(both(near, others), dropping(release.signed())));
    }

    private static Set<Card> both(Collection<Card> near, Collection<Card> others) {
        Set<Card> both = new HashSet<>(near);
        both.addAll(others);
        return both;
    }

    /** Says to nodes what this one knows of a blob. */
    CompletionStage<Void> tell(List<Card> nodes, ShardIndex.Item item) {
        return all(Stream.concat(
                        item.claims().values().stream().map(claim -> noting(item.manifest(), claim)),
                        item.releases().values().stream().map(release -> dropping(release.signed())))
                .map(question -> tell(nodes, question)));
    }
}
