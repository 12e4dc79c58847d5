package computer.autonet.gateway;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.codec.Ids;
import computer.autonet.codec.OverlayCodec;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.port.storage.Neighbourhood;
import computer.autonet.port.storage.Neighbourhood.Neighbour;
import computer.autonet.port.storage.Storage;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ListBlobsResponse;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.ProlongBlobResponse;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.ReleaseBlobResponse;
import computer.autonet.v1.RepairBlobRequest;
import computer.autonet.v1.RepairBlobResponse;
import computer.autonet.v1.RouteKeyRequest;
import computer.autonet.v1.RouteKeyResponse;
import computer.autonet.v1.SpreadBlob;
import computer.autonet.v1.StatBlobRequest;
import computer.autonet.v1.StatBlobResponse;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** Calls about blobs that are spread over nodes, and about those nodes. */
final class SpreadBlobs {
    private static final Pattern KEY = Pattern.compile("[0-9a-fA-F]{32}([0-9a-fA-F]{32})?");

    private final Storage storage;
    private final Neighbourhood nodes;
    private final Hash network;
    private final InstantSource clock;

    SpreadBlobs(Storage storage, Neighbourhood nodes, Hash network, InstantSource clock) {
        this.storage = storage;
        this.nodes = nodes;
        this.network = network;
        this.clock = clock;
    }

    /** BLOB-07: what an owner has signed just now. */
    Claim claim(ByteString signed) {
        if (signed.isEmpty()) {
            throw Problem.of(
                    Code.BAD_SIGNATURE,
                    "the upload has no signed storage request",
                    "send a signed KeepBlob in the first message (docs/spec/blob.md), or use autonet blob put");
        }
        return valid(StorageCodec.freshClaim(Ids.bytes(signed), network, clock.millis()));
    }

    private static <T> T valid(Read<T> read) {
        if (read instanceof Read.Valid<T> value) {
            return value.value();
        }
        throw Problem.of(((Read.Refused<T>) read).refusal());
    }

    CompletionStage<StatBlobResponse> stat(StatBlobRequest request) {
        var id = new BlobId(Ids.hash(request.getId()));
        CompletionStage<List<Bytes>> releases =
                request.getWithReleases() ? storage.releases(id) : CompletableFuture.completedFuture(List.of());
        return storage.stat(id)
                .thenCombine(
                        releases,
                        (all, signed) -> StatBlobResponse.newBuilder()
                                .addAllReleases(signed.stream().map(Ids::bytes).toList())
                                .addAllBlobs(all.stream()
                                        .map(blob -> toProto(blob, request.getWithReleases()))
                                        .toList())
                                .setReceived(storage.received(id))
                                .build());
    }

    CompletionStage<ListBlobsResponse> list(ListBlobsRequest request) {
        return storage.list(new Identity(Ids.hash(request.getOwner())))
                .thenApply(all -> ListBlobsResponse.newBuilder()
                        .addAllBlobs(all.stream()
                                .map(blob -> toProto(blob, request.getWithKeeps()))
                                .toList())
                        .build());
    }

    CompletionStage<ProlongBlobResponse> prolong(Claim claim) {
        return storage.prolong(claim)
                .thenApply(blob ->
                        ProlongBlobResponse.newBuilder().setBlob(toProto(blob)).build());
    }

    CompletionStage<ReleaseBlobResponse> release(ReleaseBlobRequest request) {
        Bytes signed = Ids.bytes(request.getRelease());
        var unused = valid(StorageCodec.freshRelease(signed, network, clock.millis()));
        return storage.release(signed).thenApply(done -> ReleaseBlobResponse.getDefaultInstance());
    }

    CompletionStage<RepairBlobResponse> repair(RepairBlobRequest request) {
        return storage.repair(new BlobId(Ids.hash(request.getId())))
                .thenApply(all ->
                        RepairBlobResponse.newBuilder().addAllBlobs(protos(all)).build());
    }

    private static List<SpreadBlob> protos(List<StoredBlob> all) {
        return all.stream().map(SpreadBlobs::toProto).toList();
    }

    static SpreadBlob toProto(StoredBlob stored) {
        return toProto(stored, false);
    }

    private static SpreadBlob toProto(StoredBlob stored, boolean withKeeps) {
        var blob = SpreadBlob.newBuilder()
                .setId(Ids.bytes(stored.manifest().blob().hash()))
                .setSize(stored.manifest().size())
                .setStored(stored.manifest().layout().size())
                .setData(stored.manifest().layout().policy().data())
                .setParity(stored.manifest().layout().policy().parity())
                .addAllCuts(stored.manifest().cuts())
                .addAllZones(stored.manifest().zones().names())
                .setSurvives(stored.survives())
                .setRoot(Ids.bytes(stored.manifest().root()));
        stored.claims()
                .forEach(claim -> blob.addClaims(SpreadBlob.Claim.newBuilder()
                        .setOwner(Ids.bytes(claim.owner().address()))
                        .setAgreement(claim.agreement().map(Ids::bytes).orElse(ByteString.EMPTY))
                        .setKeep(withKeeps ? Ids.bytes(claim.signed()) : ByteString.EMPTY)
                        .setUntilMillis(claim.untilMillis())));
        stored.keepers()
                .forEach(keeper -> blob.addKeepers(SpreadBlob.Keeper.newBuilder()
                        .setShard(keeper.shard())
                        .setNode(keeper.node().toString())
                        .setZone(keeper.zone())
                        .setAddress(keeper.address().toString())));
        return blob.build();
    }

    CompletionStage<GetOverlayResponse> overlay(GetOverlayRequest request) {
        var overlay = GetOverlayResponse.newBuilder()
                .setSelf(toProto(nodes.self()))
                .addAllNodes(
                        nodes.neighbours().stream().map(SpreadBlobs::toProto).toList())
                .addAllMembers(nodes.members().stream().map(HostPort::toString).toList());
        if (!request.getWithZones()) {
            return CompletableFuture.completedFuture(overlay.build());
        }
        return storage.zones().thenApply(zones -> {
            zones.forEach((name, count) -> overlay.addZones(
                    GetOverlayResponse.Zone.newBuilder().setName(name).setNodes(count)));
            return overlay.build();
        });
    }

    CompletionStage<RouteKeyResponse> route(RouteKeyRequest request) {
        if (!KEY.matcher(request.getKey()).matches()) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "'" + request.getKey() + "' is not an overlay key",
                    "give 32 hexadecimal digits, or the 64 of a blob's id");
        }
        return nodes.way(OverlayId.ofHex(request.getKey()))
                .thenApply(way -> RouteKeyResponse.newBuilder()
                        .addAllWay(way.stream().map(SpreadBlobs::toProto).toList())
                        .build());
    }

    private static OverlayNode toProto(Neighbour node) {
        return OverlayNode.newBuilder()
                .setId(node.id().toString())
                .setIdentity(Ids.bytes(node.identity().address()))
                .setAddress(node.address().toString())
                .setZone(node.zone())
                .setRoundTripMicros(node.acquaintance().micros())
                .setLeaf(node.acquaintance().leaf())
                .setEntry(node.acquaintance().entry())
                .setSilentMillis(node.acquaintance().silentMillis())
                .setUnanswered(node.acquaintance().unanswered())
                .addAllOffers(node.offers().stream().map(OverlayCodec::toProto).toList())
                .build();
    }
}
