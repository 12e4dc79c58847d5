package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.engine.work.Town;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.StatBlobResponse;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelDispersalTest {
    private static final Hash NETWORK = Hash.digest("network");
    private static final byte[] MODEL = new byte[1 << 20];

    @ParameterizedTest
    @CsvSource({"0, 3650", "30, 31"})
    void retain09FragmentsOfIntermediateModelsLastForTheRetentionTime(int retentionDays, int claimedDays) {
        List<Claim> claims = new ArrayList<>();
        NetworkClient client = client(retentionDays, claims);

        Town.get(Town.get(client.dispersal().temporary())
                .spread(Town.key(0), Town.key(0).identity().address(), MODEL, warning -> {
                    throw new AssertionError(warning);
                }));

        assertThat(claims)
                .map(claim -> Duration.ofMillis(claim.untilMillis()).toDays())
                .containsExactly((long) claimedDays);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "30, 1"})
    void retain09TheBestModelIsClaimedAgainOnlyUnderRetention(int retentionDays, int count) {
        List<Claim> claims = new ArrayList<>();
        BlobId best = BlobId.of(MODEL);

        Town.get(client(retentionDays, claims)
                .dispersal()
                .prolong(best, MODEL.length, BlobId.of(new byte[1]), Town.key(0), Runnable::run, warning -> {
                    throw new AssertionError(warning);
                }));

        assertThat(claims)
                .hasSize(count)
                .allMatch(claim -> claim.blob().equals(best)
                        && Duration.ofMillis(claim.untilMillis()).toDays() == 3_650);
    }

    @Test
    void blob18ANodeThatRefusesTheClaimGetsTheBytes() {
        List<Claim> uploads = new ArrayList<>();
        Town.get(client(0, uploads)
                .dispersal()
                .keep(Town.key(0), Town.key(0).identity().address(), MODEL));
        assertThat(uploads).map(Claim::blob).containsExactly(BlobId.of(MODEL));
    }

    private static Flow.Publisher<GetBlobResponse> download() {
        return subscriber -> {
            try (var chunks = new SubmissionPublisher<GetBlobResponse>()) {
                chunks.subscribe(subscriber);
                chunks.submit(GetBlobResponse.newBuilder()
                        .setSize(MODEL.length)
                        .setChunk(ByteString.copyFrom(MODEL))
                        .build());
            }
        };
    }

    private static NetworkClient client(int retentionDays, List<Claim> claims) {
        return new NetworkClient((GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(),
                new Class<?>[] {GatewayApi.class},
                (proxy, method, arguments) -> method.getName().equals("getBlob")
                        ? download()
                        : CompletableFuture.completedFuture(
                                switch (method.getName()) {
                                    case "getNetwork" ->
                                        GetNetworkResponse.newBuilder()
                                                .setNetworkId(Ids.bytes(NETWORK))
                                                .setTreasury(Ids.bytes(NETWORK))
                                                .setBlobRetentionMillis(Duration.ofDays(retentionDays)
                                                        .toMillis())
                                                .build();
                                    case "getOverlay" ->
                                        GetOverlayResponse.newBuilder()
                                                .addAllNodes(Collections.nCopies(2, OverlayNode.getDefaultInstance()))
                                                .build();
                                    case "statBlob" -> StatBlobResponse.getDefaultInstance();
                                    case "prolongBlob" ->
                                        throw new RefusedException(
                                                "INVALID_ARGUMENT", "the KeepBlob names no policy", "give one");
                                    default -> store((PutBlobRequest) ((List<?>) arguments[0]).get(0), claims);
                                })));
    }

    private static PutBlobResponse store(PutBlobRequest first, List<Claim> claims) {
        Claim claim =
                ((StorageCodec.Read.Valid<Claim>) StorageCodec.claim(Ids.bytes(first.getKeep()), NETWORK)).value();
        claims.add(claim);
        return PutBlobResponse.newBuilder()
                .setId(Ids.bytes(claim.blob().hash()))
                .build();
    }
}
