package computer.autonet.peer.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Identity;
import computer.autonet.port.BlobException;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.BlobCache;
import computer.autonet.port.storage.Storage;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The blobs that nodes of a cluster have whole, and behind them those that are spread over nodes. */
public final class AllBlobs implements Blobs {
    private static final Logger LOG = LoggerFactory.getLogger(AllBlobs.class);

    private final Blobs whole;
    private final Storage spread;
    private final BlobCache read;
    private final Executor executor;

    /**
     * @param read what was fetched from shards before
     * @param executor for reads that block
     */
    public AllBlobs(Blobs whole, Storage spread, BlobCache read, Executor executor) {
        this.whole = whole;
        this.spread = spread;
        this.read = read;
        this.executor = executor;
    }

    private static <T> CompletionStage<T> orElse(CompletionStage<T> first, Supplier<CompletionStage<T>> second) {
        return first.exceptionallyCompose(failure -> {
            Throwable cause = Causes.of(failure);
            if (!(cause instanceof BlobException no)) {
                return CompletableFuture.failedFuture(cause);
            }
            return switch (no.reason()) {
                // GATE-16: the first answer names the nodes that were asked.
                case ABSENT ->
                    second.get()
                            .exceptionallyCompose(
                                    other -> CompletableFuture.failedFuture(isAbsent(other) ? no : other));
                // Whoever hears that it is absent may count on it.
                case UNANSWERED -> second.get().exceptionallyCompose(neither -> CompletableFuture.failedFuture(no));
                default -> CompletableFuture.failedFuture(no);
            };
        });
    }

    private static boolean isAbsent(Throwable failure) {
        return Causes.of(failure) instanceof BlobException no && no.reason() == BlobException.Reason.ABSENT;
    }

    @Override
    public CompletionStage<BlobId> put(InputStream content) {
        return whole.put(content);
    }

    @Override
    public CompletionStage<BlobId> put(Flow.Publisher<byte[]> chunks) {
        return whole.put(chunks);
    }

    @Override
    public CompletionStage<BlobId> put(Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks) {
        return whole.put(uploader, expected, chunks);
    }

    @Override
    public CompletionStage<BlobId> putTemporary(Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks) {
        return whole.putTemporary(uploader, expected, chunks);
    }

    @Override
    public CompletionStage<BlobId> keep(Identity uploader, BlobId id) {
        return whole.keep(uploader, id);
    }

    @Override
    public CompletionStage<Content> get(BlobId id) {
        return orElse(whole.get(id), () -> spread(id, 0, 0));
    }

    private CompletionStage<Content> spread(BlobId id, long firstByte, long most) {
        return kept(id, firstByte)
                .thenCompose(kept -> kept.isPresent()
                        ? CompletableFuture.completedFuture(kept.get())
                        : spread.get(id, firstByte, most)
                                .thenApply(content -> firstByte == 0 && most == 0 && !content.confined()
                                        ? read.keeping(id, content)
                                        : content));
    }

    /** STOR-16: what was read before counts as long as somebody wants the blob kept. */
    private CompletionStage<Optional<Content>> kept(BlobId id, long firstByte) {
        if (!read.has(id)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return evictUnlessClaimed(id)
                .thenApplyAsync(
                        claimed -> {
                            try {
                                return claimed ? read.find(id, firstByte) : Optional.empty();
                            } catch (IOException e) {
                                return Optional.empty();
                            }
                        },
                        executor);
    }

    /** Whether the cached copy stays. Only a claim without zones justifies one (STOR-22). */
    private CompletionStage<Boolean> evictUnlessClaimed(BlobId id) {
        return spread.stat(id)
                .thenApplyAsync(
                        forms -> {
                            if (forms.stream()
                                    .anyMatch(form -> !form.manifest().zones().isConfined())) {
                                return true;
                            }
                            try {
                                read.forget(id);
                            } catch (IOException e) {
                                LOG.warn("the cached copy of blob {} stays until the next start", id, e);
                            }
                            return false;
                        },
                        executor);
    }

    /** Deletes the cached blobs that have since been released or confined to zones, one at a time. */
    public CompletionStage<Void> sweepCache() {
        CompletionStage<Boolean> swept = CompletableFuture.completedFuture(true);
        for (BlobId id : read.ids()) {
            swept = swept.thenCompose(previous -> evictUnlessClaimed(id)).exceptionally(failure -> true);
        }
        return swept.thenAccept(last -> {});
    }

    @Override
    public CompletionStage<Content> getFrom(BlobId id, long firstByte) {
        return getPart(id, firstByte, 0);
    }

    @Override
    public CompletionStage<Content> getPart(BlobId id, long firstByte, long most) {
        return orElse(whole.getFrom(id, firstByte), () -> spread(id, firstByte, most));
    }

    @Override
    public CompletionStage<byte[]> bytes(BlobId id, int limit) {
        return orElse(
                whole.bytes(id, limit),
                () -> spread(id, 0, 0).thenApplyAsync(content -> read(id, content, limit), executor));
    }

    private static byte[] read(BlobId id, Content content, int limit) {
        try (InputStream stream = content.stream()) {
            if (content.size() > limit) {
                throw new BlobException(
                        BlobException.Reason.TOO_LARGE,
                        "blob " + id + " has " + content.size() + " bytes, and " + limit + " are wanted");
            }
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** Of this node alone. */
    @Override
    public CompletionStage<Boolean> has(BlobId id) {
        return whole.has(id);
    }

    @Override
    public CompletionStage<Void> delete(BlobId id) {
        return whole.delete(id);
    }

    @Override
    public CompletionStage<List<BlobId>> list(Optional<BlobId> after, int limit) {
        return whole.list(after, limit);
    }
}
