package computer.autonet.gateway;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.port.Blobs;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.GetBlobResponse;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends blobs as streams of chunks (GATE-09). The store checks them; when a reader stops, its file is closed. */
public final class BlobTransfer {
    /** GATE-09: small enough that a slow stream holds little memory. */
    public static final int MAX_CHUNK = 64 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(BlobTransfer.class);

    private final Blobs blobs;

    BlobTransfer(Blobs blobs) {
        this.blobs = blobs;
    }

    /**
     * What an edge must know of a blob before it sends the bytes.
     *
     * @param confined whether no cache may keep it (STOR-22)
     */
    public record Header(long size, boolean confined) {}

    CompletionStage<Header> header(BlobId id) {
        return blobs.get(id).thenApply(content -> {
            close(content);
            return new Header(content.size(), content.confined());
        });
    }

    /**
     * @param firstByte where to begin
     * @param most bytes to give; 0: all that follow
     */
    Source<GetBlobResponse, NotUsed> get(BlobId id, long firstByte, long most) {
        if (firstByte < 0 || most < 0) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "there are no " + most + " bytes from byte " + firstByte + " on",
                    "count bytes from 0, and ask for 0 to get all that follow");
        }
        return Source.lazySource(() -> {
                    CompletionStage<Blobs.Content> opened =
                            firstByte == 0 && most == 0 ? blobs.get(id) : blobs.getPart(id, firstByte, most);
                    return Source.completionStageSource(opened.thenApply(content -> StreamConverters.fromInputStream(
                                            () -> most == 0 ? content.stream() : new FirstBytes(content.stream(), most),
                                            MAX_CHUNK)
                                    .zipWithIndex()
                                    .map(chunk -> GetBlobResponse.newBuilder()
                                            .setChunk(ByteString.copyFrom(
                                                    chunk.first().asByteBuffer()))
                                            .setSize(chunk.second() > 0 ? 0 : toCome(content.size(), most))
                                            .build())))
                            // A reader who left before the blob was open has left nobody else to close it.
                            .watchTermination((any, done) ->
                                    done.whenComplete((end, failure) -> opened.thenAccept(BlobTransfer::close)));
                })
                // Callers within the node have no edge before them that would do this.
                .mapError(Throwable.class, Problems::of)
                .mapMaterializedValue(any -> NotUsed.getInstance());
    }

    private static long toCome(long left, long most) {
        return most == 0 ? left : Math.min(left, most);
    }

    private static void close(Blobs.Content content) {
        try {
            content.stream().close();
        } catch (IOException e) {
            LOG.debug("a blob's file did not close", e);
        }
    }
}
