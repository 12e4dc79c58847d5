package computer.autonet.audit;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.v1.SpreadBlob;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which claims of an earlier backup still count (AUDIT-23). A listing omits lost files as well as deleted ones, so only expiry
 * or the owner's signature ends a claim.
 *
 * @param releases asks the network for a file's signed releases
 */
public record SavedClaims(Hash network, long nowMillis, Function<BlobId, List<Bytes>> releases) {
    /** The saved forms of a file, with only those claims that are in force although the listed forms lack them. */
    public List<SpreadBlob> unlisted(List<SpreadBlob> saved, List<SpreadBlob> listed) {
        Set<ByteString> present = listed.stream()
                .flatMap(form -> form.getClaimsList().stream())
                .map(SpreadBlob.Claim::getKeep)
                .collect(Collectors.toSet());
        return saved.stream()
                .map(form -> form.toBuilder()
                        .clearClaims()
                        .addAllClaims(form.getClaimsList().stream()
                                .filter(claim -> isUnlisted(claim.getKeep(), present))
                                .toList())
                        .build())
                .filter(form -> form.getClaimsCount() > 0)
                .toList();
    }

    private boolean isUnlisted(ByteString signed, Set<ByteString> listed) {
        return !listed.contains(signed)
                && read(signed)
                        .anyMatch(claim ->
                                !claim.isForgottenBy(nowMillis) && !isReplaced(claim, listed) && !isReleased(claim));
    }

    private boolean isReplaced(Claim claim, Set<ByteString> listed) {
        return listed.stream()
                .flatMap(this::read)
                .anyMatch(other -> other.owner().equals(claim.owner())
                        && other.policy().equals(claim.policy())
                        && other.zones().equals(claim.zones())
                        && other.saidMillis() >= claim.saidMillis());
    }

    private boolean isReleased(Claim claim) {
        return releases.apply(claim.blob()).stream()
                .flatMap(signed -> valid(StorageCodec.release(signed, network)))
                .anyMatch(release -> release.owner().equals(claim.owner())
                        && release.blob().equals(claim.blob())
                        && release.saidMillis() >= claim.saidMillis());
    }

    private Stream<Claim> read(ByteString signed) {
        return valid(StorageCodec.claim(Ids.bytes(signed), network));
    }

    private static <T> Stream<T> valid(Read<T> read) {
        return read instanceof Read.Valid<T> valid ? Stream.of(valid.value()) : Stream.empty();
    }
}
