package computer.autonet.gateway;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.Storage;
import computer.autonet.port.storage.Storage.Outline;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.OutlineBlobResponse;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** By what a similar file is compared with a blob (STOR-15): keepers know it of one that is spread, and of others the bytes tell it. */
final class Outlines {
    private final Blobs blobs;
    private final Storage storage;
    private final Materializer materializer;

    Outlines(Blobs blobs, Storage storage, Materializer materializer) {
        this.blobs = blobs;
        this.storage = storage;
        this.materializer = materializer;
    }

    CompletionStage<OutlineBlobResponse> of(OutlineBlobRequest request) {
        var id = new BlobId(Ids.hash(request.getId()));
        return storage.outline(id)
                .exceptionallyCompose(failure -> {
                    Throwable cause = Causes.of(failure);
                    return cause instanceof BlobException no && no.reason() == Reason.ABSENT
                            ? whole(id)
                            : CompletableFuture.failedFuture(cause);
                })
                .thenApply(Outlines::toProto);
    }

    private CompletionStage<Outline> whole(BlobId id) {
        return blobs.get(id).thenCompose(content -> {
            CompletionStage<List<Hash>> parts = Source.unfoldResource(
                            content::stream,
                            stream -> Optional.of(stream.readNBytes(Layout.SEGMENT))
                                    .filter(part -> part.length > 0),
                            InputStream::close)
                    // A shorter one is the last.
                    .filter(part -> part.length == Layout.SEGMENT)
                    .map(ShardTree::segment)
                    .take(Storage.MOST_PARTS)
                    .runWith(Sink.seq(), materializer);
            return parts.thenApply(all -> new Outline(content.size(), all));
        });
    }

    private static OutlineBlobResponse toProto(Outline outline) {
        return OutlineBlobResponse.newBuilder()
                .setSize(outline.size())
                .addAllParts(outline.parts().stream().map(Ids::bytes).toList())
                .build();
    }
}
