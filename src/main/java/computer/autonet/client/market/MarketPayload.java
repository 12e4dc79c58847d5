package computer.autonet.client.market;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.StorageCodec;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.process.Code;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An input or output as a market's log has it: its bytes, or the blob that holds them (MARKET-19). */
public record MarketPayload(Bytes inline, Optional<BlobId> blob) {
    /** The code with which a node refuses an upload until it has space again (BLOB-21). */
    public static final String DISK_FULL = "DISK_FULL";

    /** Keeps the two entries of a request below 4 kB. */
    private static final int MAX_INLINE_BYTES = 256;

    public static MarketPayload of(MarketEvent.Answered answer) {
        return new MarketPayload(answer.output(), answer.outputBlob());
    }

    /**
     * Uploads a large payload, if blobs are allowed.
     *
     * @param account whose quota the upload uses: the key's own, or one that gave it a mandate
     * @throws RefusedException if the payload is too large
     */
    public static CompletionStage<MarketPayload> store(
            NetworkClient client, SigningKey key, Hash account, Bytes sealed, boolean blobs) {
        MarketClient.requireNone(MarketRules.oversized(sealed, blobs));
        if (!blobs || sealed.size() <= MAX_INLINE_BYTES) {
            return CompletableFuture.completedFuture(new MarketPayload(sealed, Optional.empty()));
        }
        byte[] content = sealed.toArray();
        var wish = StorageCodec.Wish.of(content).forAccount(account).asTemporary();
        return client.putBlob(key, wish, content).thenApply(id -> new MarketPayload(Bytes.EMPTY, Optional.of(id)));
    }

    /**
     * The bytes, or empty if the network lacks the blob. A blob above the limit gives zero bytes, which do not decrypt. The stage
     * fails if the gateway is busy or unreachable, which shows nothing about the blob.
     */
    public CompletionStage<Optional<Bytes>> fetch(NetworkClient client) {
        if (blob.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.of(inline));
        }
        return client.getBlob(blob.get(), MarketRules.MAX_BLOB_BYTES)
                .thenApply(content -> Optional.of(Bytes.of(content)))
                .exceptionallyCompose(
                        failure -> Causes.of(failure) instanceof RefusedException refused && !refused.is(Code.FULL)
                                ? CompletableFuture.completedFuture(
                                        refused.is(Code.TOO_LARGE) ? Optional.of(Bytes.EMPTY) : Optional.empty())
                                : CompletableFuture.failedFuture(failure));
    }
}
