package computer.autonet.client;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.storage.Alignment;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.SpreadBlob;
import computer.autonet.v1.StatBlobRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Adds erasure-coded shards to a model or frozen base that is already stored whole (DURABLE-01). The whole copies stay, because the
 * identity that uploads the shards can also release them.
 */
public final class ModelDispersal {
    /** Storage claims cannot be permanent, so this one lasts ten years. */
    private static final Duration TERM = Duration.ofDays(3_650);

    /** Smaller blobs are not worth erasure coding (STOR-18). */
    private static final long MIN_BYTES = 1 << 20;

    /** A smaller blob is sent at once, which saves a round trip if the network lacks it. */
    private static final long MIN_CLAIMED_BYTES = 256 << 10;

    private final NetworkClient client;
    private final GatewayApi gateway;
    private final Duration term;

    ModelDispersal(NetworkClient client, GatewayApi gateway) {
        this(client, gateway, TERM);
    }

    private ModelDispersal(NetworkClient client, GatewayApi gateway, Duration term) {
        this.term = term;
        this.client = client;
        this.gateway = gateway;
    }

    /**
     * Stores a blob whole, like {@link NetworkClient#putBlob}, but sends its bytes only if the network lacks them (BLOB-18).
     *
     * @param account as in {@link #spread}
     */
    public CompletionStage<BlobId> keep(SigningKey signer, Hash account, byte[] content) {
        return claimOrUpload(signer, Wish.of(content).forAccount(account), content);
    }

    /** After any failure of the claim, such as for a blob that the network lacks, the upload either succeeds or reports the cause. */
    private CompletionStage<BlobId> claimOrUpload(SigningKey signer, Wish wish, byte[] content) {
        if (content.length < MIN_CLAIMED_BYTES) {
            return client.putBlob(signer, wish, content);
        }
        return client.description
                .forSigning()
                .thenCompose(info -> {
                    var claim = ProlongBlobRequest.newBuilder()
                            .setKeep(Ids.bytes(StorageCodec.sign(signer, info.id(), wish, info.nowMillis())))
                            .build();
                    return client.timer()
                            .within(
                                    Retries.sending(content.length).patienceMillis(),
                                    gateway.prolongBlob(claim)
                                            .toCompletableFuture()
                                            .copy());
                })
                .thenApply(claimed -> wish.blob())
                .exceptionallyCompose(failure -> client.putBlob(signer, wish, content));
    }

    /** RETAIN-09: the same for intermediate models, whose fragments last only for the network's retention time. */
    public CompletionStage<ModelDispersal> temporary() {
        return client.blobRetention()
                .thenApply(time -> new ModelDispersal(
                        client,
                        gateway,
                        time.filter(set -> set.compareTo(TERM) < 0)
                                .map(set -> set.plusDays(1))
                                .orElse(TERM)));
    }

    /**
     * Erasure-codes a blob, unless it is too small or the network has fewer than three nodes.
     *
     * @param account the account whose quota is charged: the signer's, or one that gave the signer a mandate
     * @param warnings receives the cause of a failure; the stage still succeeds, since the whole copies remain
     */
    public CompletionStage<Void> spread(SigningKey signer, Hash account, byte[] content, Consumer<String> warnings) {
        return spread(signer, account, content, List::of, warnings);
    }

    /**
     * Also cuts a parameter vector at tensor borders (DURABLE-04).
     *
     * @param tensorSizes the number of values in each tensor, in order; empty for any other blob. Called only if shards are made.
     */
    public CompletionStage<Void> spread(
            SigningKey signer,
            Hash account,
            byte[] content,
            Supplier<List<Integer>> tensorSizes,
            Consumer<String> warnings) {
        return store(
                signer,
                account,
                content,
                () -> CompletableFuture.supplyAsync(() -> cuts(content.length, tensorSizes.get())),
                warnings);
    }

    /** Cuts a round's model like its project's initial model, so that an aggregator need not fetch the base to find the tensors. */
    public CompletionStage<Void> spreadLike(
            BlobId initial, SigningKey signer, byte[] content, Consumer<String> warnings) {
        return store(signer, signer.identity().address(), content, () -> storedCuts(initial, content.length), warnings);
    }

    /** RETAIN-09: gives the full term to a stored model whose fragments were {@link #temporary}. Failures go to the warnings. */
    public CompletionStage<Void> prolong(
            BlobId model, long size, BlobId initial, SigningKey signer, Executor executor, Consumer<String> warnings) {
        if (size < MIN_BYTES) {
            return CompletableFuture.completedFuture(null);
        }
        return client.blobRetention()
                .thenCompose(retention -> retention.isEmpty()
                        ? CompletableFuture.<Void>completedFuture(null)
                        : client.readBlob(model, size, executor, content -> content)
                                .thenCompose(content -> spreadLike(initial, signer, content, warnings)))
                .exceptionally(failure -> {
                    warnings.accept("the fragments of model " + model.hash().brief() + " will expire: "
                            + Causes.of(failure).getMessage());
                    return null;
                });
    }

    private static List<Long> cuts(long size, List<Integer> tensorSizes) {
        List<Long> starts = new ArrayList<>();
        int values = 0;
        for (int tensorSize : tensorSizes) {
            starts.add(Parameters.size(values));
            values += tensorSize;
        }
        return Alignment.atBorders(size, starts).cuts();
    }

    /** Empty if the lookup fails: shards without cuts are just as durable. */
    private CompletionStage<List<Long>> storedCuts(BlobId id, long size) {
        return gateway.statBlob(
                        StatBlobRequest.newBuilder().setId(Ids.bytes(id.hash())).build())
                .thenApply(stat -> stat.getBlobsList().stream()
                        .filter(blob -> blob.getSize() == size && blob.getCutsCount() > 0)
                        .map(SpreadBlob::getCutsList)
                        .findFirst()
                        .orElse(List.of()))
                .exceptionally(failure -> List.of());
    }

    private CompletionStage<Void> store(
            SigningKey signer,
            Hash account,
            byte[] content,
            Supplier<CompletionStage<List<Long>>> cuts,
            Consumer<String> warnings) {
        if (content.length < MIN_BYTES) {
            return CompletableFuture.completedFuture(null);
        }
        BlobId id = BlobId.of(content);
        return client.description
                .forSigning()
                .thenCompose(info -> policy(content.length)
                        .thenCompose(policy -> policy.isCopies()
                                ? CompletableFuture.completedFuture(id)
                                : cuts.get()
                                        .thenCompose(offsets -> claimOrUpload(
                                                signer,
                                                Wish.spread(
                                                                id,
                                                                content.length,
                                                                policy,
                                                                info.nowMillis() + term.toMillis())
                                                        .forAccount(account)
                                                        .cutAt(offsets),
                                                content))))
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
