package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.engine.work.Town;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelDispersalTest {
    private static final Hash NETWORK = Hash.digest("network");

    @ParameterizedTest
    @CsvSource({"0, 3650", "30, 31"})
    void retain09FragmentsOfIntermediateModelsLastForTheRetentionTime(int retentionDays, int claimedDays) {
        List<Claim> claims = new ArrayList<>();
        var client = new NetworkClient((GatewayApi) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GatewayApi.class},
                (proxy, method, arguments) -> CompletableFuture.completedFuture(
                        switch (method.getName()) {
                            case "getNetwork" ->
                                GetNetworkResponse.newBuilder()
                                        .setNetworkId(Ids.bytes(NETWORK))
                                        .setTreasury(Ids.bytes(NETWORK))
                                        .setBlobRetentionMillis(
                                                Duration.ofDays(retentionDays).toMillis())
                                        .build();
                            case "getOverlay" ->
                                GetOverlayResponse.newBuilder()
                                        .addAllNodes(Collections.nCopies(2, OverlayNode.getDefaultInstance()))
                                        .build();
                            default -> store((PutBlobRequest) ((List<?>) arguments[0]).get(0), claims);
                        })));

        Town.get(Town.get(client.dispersal().temporary())
                .spread(Town.key(0), Town.key(0).identity().address(), new byte[1 << 20], warning -> {
                    throw new AssertionError(warning);
                }));

        assertThat(claims)
                .map(claim -> Duration.ofMillis(claim.untilMillis()).toDays())
                .containsExactly((long) claimedDays);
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
