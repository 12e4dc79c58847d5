package computer.autonet.client;

import com.google.protobuf.ByteString;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A connection's network: its id, genesis and clock, as the gateway reports them. Thread-safe. */
final class NetworkDescription {
    private final GatewayApi gateway;
    private final Timer timer;
    private final Verification verification;
    private final AtomicReference<@Nullable Hash> firstNetwork = new AtomicReference<>();
    private volatile @Nullable NetworkInfo known;
    private volatile long blobRetentionMillis;
    private volatile @Nullable Genesis genesis;
    private volatile ByteString genesisText = ByteString.EMPTY;

    NetworkDescription(GatewayApi gateway, Timer timer, Verification verification) {
        this.gateway = gateway;
        this.timer = timer;
        this.verification = verification;
    }

    CompletionStage<NetworkInfo> network() {
        NetworkInfo info = known;
        if (info != null) {
            return CompletableFuture.completedFuture(info);
        }
        return describe().thenApply(this::remember);
    }

    /** Asks the gateway for the network, and checks all that needs no checkpoint. */
    CompletionStage<GetNetworkResponse> describe() {
        return Retries.CALL
                .run(timer, "asking for the network", () -> gateway.getNetwork(GetNetworkRequest.getDefaultInstance()))
                .thenApply(response -> {
                    verification.listener().network(Ids.hash(response.getNetworkId()));
                    networkId(response);
                    if (verification.checkpoint().isPresent()) {
                        requireGenesis(response);
                    }
                    return response;
                });
    }

    private void requireGenesis(GetNetworkResponse response) {
        Genesis parsed = genesis;
        Genesis first = parsed != null && response.getGenesis().equals(genesisText)
                ? parsed
                : verification.check("genesis", () -> rememberGenesis(response));
        if (!first.name().equals(response.getName())
                || first.timeDivisor() != response.getTimeDivisor()
                || !Ids.bytes(first.treasury().address()).equals(response.getTreasury())) {
            throw verification.lie("shows a name, treasury or time divisor that differs from the network's genesis");
        }
    }

    /** A later answer must not move this client's signatures to another network. */
    private Hash networkId(GetNetworkResponse response) {
        Hash id = Ids.hash(response.getNetworkId());
        Hash first = firstNetwork.compareAndExchange(null, id);
        if (first != null && !first.equals(id)) {
            throw new RefusedException(
                    Code.WRONG_NETWORK.name(),
                    "the gateway served network " + first.brief() + " and now names " + id.brief(),
                    "use a gateway of the first network, or restart to join the other");
        }
        return id;
    }

    private NetworkInfo remember(GetNetworkResponse response) {
        var info = new NetworkInfo(
                networkId(response),
                response.getName(),
                response.getTimeDivisor(),
                new Identity(Ids.hash(response.getTreasury())),
                timer,
                response.getNowMillis() - timer.millis());
        blobRetentionMillis = response.getBlobRetentionMillis();
        known = info;
        return info;
    }

    CompletionStage<Genesis> genesis() {
        Genesis read = genesis;
        return read != null
                ? CompletableFuture.completedFuture(read)
                : describe().thenApply(this::rememberGenesis);
    }

    private Genesis rememberGenesis(GetNetworkResponse response) {
        Genesis read = GenesisCodec.fromJson(response.getGenesis().toStringUtf8());
        if (!read.networkId().equals(networkId(response))) {
            throw new IllegalStateException("the node returned the genesis of a different network: ask another node");
        }
        genesis = read;
        genesisText = response.getGenesis();
        return read;
    }

    /** {@link #network}, if its clock is fit to set an expiry. */
    CompletionStage<NetworkInfo> forSigning() {
        return network().thenApply(info -> {
            try {
                if (isChecked()) {
                    verification.requireSigningClock(info.nowMillis() - timer.millis());
                }
                return info;
            } catch (RefusedException e) {
                forgetClock();
                throw e;
            }
        });
    }

    void requireClock(long networkMillis) {
        if (isChecked()) {
            verification.requireCurrentClock(networkMillis - timer.millis());
        }
    }

    private boolean isChecked() {
        return !verification.equals(Verification.NONE);
    }

    void forgetClock() {
        known = null;
    }

    /** Valid once {@link #network} has completed. */
    long blobRetentionMillis() {
        return blobRetentionMillis;
    }
}
