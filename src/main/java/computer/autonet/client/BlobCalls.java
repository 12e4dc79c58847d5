package computer.autonet.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Bytes named by their SHA-256: what comes back is what the name says, whoever stored it (WORK-04). */
final class BlobCalls {
    /** What the API allows in one message. */
    private static final int CHUNK = 64 * 1024;

    /** The largest parameter file and its seal; keeps a hostile node from filling the memory. */
    static final long MAX_SIZE = (256L << 20) + 4_096;

    /** What anybody reads without waiting for memory; a round has many small blobs. */
    static final long LARGE = 8L << 20;

    /** The gateway's reason where no node has a blob. */
    private static final String ABSENT = "NO_SUCH_BLOB";

    private final GatewayApi gateway;
    private final Timer timer;
    private final ByteBudget memory;

    BlobCalls(GatewayApi gateway, Timer timer, ByteBudget memory) {
        this.gateway = gateway;
        this.timer = timer;
        this.memory = memory;
    }

    /** @param keep the owner's signed wish */
    CompletionStage<BlobId> put(BlobId id, Bytes keep, byte[] content) {
        if (content.length > MAX_SIZE) {
            throw new IllegalArgumentException(
                    "a blob has at most " + MAX_SIZE + " bytes, not " + content.length + ": split it");
        }
        List<PutBlobRequest> chunks = new ArrayList<>();
        chunks.add(PutBlobRequest.newBuilder().setKeep(Ids.bytes(keep)).build());
        for (int from = 0; from < content.length; from += CHUNK) {
            int length = Math.min(CHUNK, content.length - from);
            chunks.add(PutBlobRequest.newBuilder()
                    .setChunk(UnsafeByteOperations.unsafeWrap(content, from, length))
                    .build());
        }
        return Retries.sending(content.length)
                .run(
                        timer,
                        "storing blob " + id,
                        () -> gateway.putBlob(chunks).thenApply(stored -> {
                            Hash named = Ids.hash(stored.getId());
                            if (!named.equals(id.hash())) {
                                throw new IllegalStateException("the node stored " + named + " instead of " + id);
                            }
                            return id;
                        }));
    }

    /** Whether a node sends these bytes; only the first of them travel. */
    CompletionStage<Boolean> has(BlobId id) {
        var request = GetBlobRequest.newBuilder().setId(Ids.bytes(id.hash())).build();
        return Retries.CALL
                .run(timer, "looking for blob " + id, () -> Begun.of(gateway.getBlob(request)))
                .thenApply(size -> true)
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof RefusedException refused
                                && refused.code().equals(ABSENT)
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(failure));
    }

    /** The download is repeated, because another copy may be intact. */
    static final class MismatchException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        MismatchException(BlobId id) {
            super("the node sent bytes that do not match blob " + id);
        }
    }

    /** Completes with the size that the first message tells, and takes no more. */
    private static final class Begun implements Flow.Subscriber<GetBlobResponse> {
        private final CompletableFuture<Long> begun = new CompletableFuture<>();
        private Flow.@Nullable Subscription stream;

        static CompletionStage<Long> of(Flow.Publisher<GetBlobResponse> stream) {
            var first = new Begun();
            stream.subscribe(first);
            return first.begun;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            stream = subscription;
            subscription.request(1);
        }

        @Override
        public void onNext(GetBlobResponse first) {
            begun.complete(first.getSize());
            Flow.Subscription open = stream;
            if (open != null) {
                open.cancel();
            }
        }

        @Override
        public void onError(Throwable failure) {
            begun.completeExceptionally(failure);
        }

        /** A blob may be empty. */
        @Override
        public void onComplete() {
            begun.complete(0L);
        }
    }

    /**
     * What the bytes of that name say. Of a large blob they are read in turn (WORK-22).
     *
     * @param most a larger blob is refused with TOO_LARGE before more of it has travelled
     */
    <T> CompletionStage<T> get(BlobId id, long most, Executor executor, Function<byte[], T> decode) {
        return get(id, Math.min(most, LARGE))
                .thenApplyAsync(decode, executor)
                .exceptionallyCompose(failure -> most > LARGE
                                && Causes.of(failure) instanceof RefusedException refused
                                && refused.is(Code.TOO_LARGE)
                        ? size(id, most)
                                .thenCompose(size ->
                                        memory.spend(size, () -> get(id, most).thenApplyAsync(decode, executor)))
                        : CompletableFuture.failedFuture(failure));
    }

    /** How many bytes a node will send; of more than {@code most} it tells only that. */
    private CompletionStage<Long> size(BlobId id, long most) {
        return Retries.BLOB.run(
                timer, "asking for the size of blob " + id, () -> Begun.of(gateway.getBlob(part(id, most))));
    }

    /** One byte more than may be there, so that a larger blob shows. */
    private static GetBlobRequest part(BlobId id, long most) {
        return GetBlobRequest.newBuilder()
                .setId(Ids.bytes(id.hash()))
                .setMaxBytes(most + 1)
                .build();
    }

    private CompletionStage<byte[]> get(BlobId id, long most) {
        return Retries.BLOB.read(
                timer,
                "fetching blob " + id,
                () -> gateway.getBlob(part(id, most)),
                () -> ByteString.EMPTY,
                (all, next) -> {
                    if (Math.max(
                                    next.getSize(),
                                    (long) all.size() + next.getChunk().size())
                            > most) {
                        throw new RefusedException(
                                Code.TOO_LARGE.name(),
                                "blob " + id + " has more than " + most + " bytes",
                                "ask the blob's publisher for one within the agreed size");
                    }
                    return all.concat(next.getChunk());
                },
                all -> {
                    byte[] content = all.toByteArray();
                    if (!BlobId.of(content).equals(id)) {
                        throw new MismatchException(id);
                    }
                    return content;
                });
    }
}
