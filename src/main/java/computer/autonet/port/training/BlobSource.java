package computer.autonet.port.training;

import computer.autonet.base.BlobId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Supplies the blobs that a model manifest names, from the network or from local files. */
@FunctionalInterface
public interface BlobSource {
    /** The blob's bytes; the stage fails if they are unavailable. */
    CompletionStage<byte[]> read(BlobRef blob);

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

    /** Serves blobs that are already in memory. */
    static BlobSource of(Collection<byte[]> contents) {
        Map<BlobId, byte[]> byId = new HashMap<>();
        contents.forEach(content -> byId.put(BlobId.of(content), content));
        return blob -> {
            byte[] content = byId.get(blob.id());
            return content != null
                    ? CompletableFuture.completedFuture(content)
                    : CompletableFuture.failedFuture(TrainingException.recipeInvalid(
                            "the model needs blob " + blob.id() + ", which is missing", "fetch the model again"));
        };
    }
}
