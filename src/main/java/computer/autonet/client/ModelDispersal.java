package computer.autonet.client;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.v1.GetOverlayRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Adds erasure-coded shards to a model or frozen base that is already stored whole (DURABLE-01). The whole copies stay, because whoever
 * signs for shards can also release them.
 */
public final class ModelDispersal {
    /** A claim must have an end. */
    private static final Duration TERM = Duration.ofDays(3_650);

    /** As for {@code blob put} (STOR-18). */
    private static final long MIN_BYTES = 1 << 20;

    private final NetworkClient client;
    private final GatewayApi gateway;

    ModelDispersal(NetworkClient client, GatewayApi gateway) {
        this.client = client;
        this.gateway = gateway;
    }

    /**
     * Does nothing if the blob or the network is too small for a code.
     *
     * @param account whose quota is used: the signer's, or one that gave it a mandate
     * @param warnings told if the network refuses; the stage does not fail, since the whole copies remain
     */
    public CompletionStage<Void> spread(SigningKey signer, Hash account, byte[] content, Consumer<String> warnings) {
        if (content.length < MIN_BYTES) {
            return CompletableFuture.completedFuture(null);
        }
        BlobId id = BlobId.of(content);
        return client.network()
                .thenCompose(info -> policy(content.length)
                        .thenCompose(policy -> policy.isCopies()
                                ? CompletableFuture.completedFuture(id)
                                : client.putBlob(
                                        signer,
                                        Wish.spread(id, content.length, policy, info.nowMillis() + TERM.toMillis())
                                                .forAccount(account),
                                        content)))
                .thenAccept(stored -> {})
                .exceptionally(failure -> {
                    warnings.accept("blob " + id.hash().brief() + " is stored whole, but not erasure-coded: "
                            + Causes.of(failure).getMessage());
                    return null;
                });
    }

    private CompletionStage<Policy> policy(long size) {
        return Retries.CALL
                .run(
                        client.timer(),
                        "counting storage nodes",
                        () -> gateway.getOverlay(GetOverlayRequest.getDefaultInstance()))
                .thenApply(overlay -> Policy.usual(size, TERM, MIN_BYTES, 1L + overlay.getNodesCount()));
    }
}
