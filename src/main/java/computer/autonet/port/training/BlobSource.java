package computer.autonet.port.training;

import computer.autonet.base.BlobId;
import computer.autonet.port.file.ModelCache;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Supplies the blobs that a model manifest names, from the network or from local files. */
@FunctionalInterface
public interface BlobSource {
    /** The blob's bytes; the stage fails if they are unavailable. */
    CompletionStage<byte[]> read(BlobRef blob);

    /** This source behind the user's {@link ModelCache}. Only for files of models that are not confidential. */
    default BlobSource cached() {
        ModelCache cache = ModelCache.ofUser();
        return from(BlobOrigin.NETWORK, blob -> cache.read(blob.id(), blob.size(), () -> read(blob)));
    }

    /** A source that wraps this one does not inherit it. */
    default BlobOrigin origin() {
        return BlobOrigin.UNKNOWN;
    }

    static BlobSource from(BlobOrigin origin, BlobSource source) {
        return new BlobSource() {
            @Override
            public CompletionStage<byte[]> read(BlobRef blob) {
                return source.read(blob);
            }

            @Override
            public BlobOrigin origin() {
                return origin;
            }
        };
    }

    /** Reads named blobs, one at a time. */
    default CompletionStage<Map<String, byte[]>> readAll(Map<String, BlobRef> blobs) {
        CompletionStage<Map<String, byte[]>> all = CompletableFuture.completedFuture(new TreeMap<>());
        for (Map.Entry<String, BlobRef> blob : blobs.entrySet()) {
            all = all.thenCompose(contents -> read(blob.getValue()).thenApply(content -> {
                contents.put(blob.getKey(), content);
                return contents;
            }));
        }
        return all;
    }

    /** Like {@link #readAll} for small blobs. Large ones are {@link LazyBlobs}, so that each access waits for this source. */
    default CompletionStage<Map<String, byte[]>> stream(Map<String, BlobRef> blobs) {
        return LazyBlobs.suits(blobs) ? CompletableFuture.completedFuture(lazily(blobs)) : readAll(blobs);
    }

    /** Reads a blob at each access, and waits for it. */
    default LazyBlobs lazily(Map<String, BlobRef> blobs) {
        Map<String, Supplier<byte[]>> sources = new HashMap<>();
        blobs.forEach((name, blob) ->
                sources.put(name, () -> read(blob).toCompletableFuture().join()));
        return LazyBlobs.of(sources);
    }

    /** Serves the blobs of {@code names} from {@code contents}, and reads none before it is asked for. */
    static BlobSource of(Map<String, BlobRef> names, Map<String, byte[]> contents) {
        Map<BlobId, String> byId = new HashMap<>();
        names.forEach((name, blob) -> byId.put(blob.id(), name));
        return blob -> Optional.ofNullable(byId.get(blob.id()))
                .map(contents::get)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> missing(blob));
    }

    /** Serves blobs that are already in memory. */
    static BlobSource of(Collection<byte[]> contents) {
        Map<BlobId, byte[]> byId = new HashMap<>();
        contents.forEach(content -> byId.put(BlobId.of(content), content));
        return blob -> {
            byte[] content = byId.get(blob.id());
            return content != null ? CompletableFuture.completedFuture(content) : missing(blob);
        };
    }

    private static CompletableFuture<byte[]> missing(BlobRef blob) {
        return CompletableFuture.failedFuture(TrainingException.recipeInvalid(
                "the model needs blob " + blob.id() + ", which is missing", "fetch the model again"));
    }
}
