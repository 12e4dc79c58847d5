package computer.autonet.testkit;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.OutlineBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import io.grpc.Status;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;

/** The blobs of a network in memory, which a test can lose. */
final class MemoryBlobs {
    private static final int CHUNK = 64 * 1024;

    private final Map<BlobId, byte[]> blobs;
    private final Materializer materializer;
    private final AtomicLong sent = new AtomicLong();
    private volatile Consumer<Hash> uploads = blob -> {};

    MemoryBlobs(Map<BlobId, byte[]> blobs, Materializer materializer) {
        this.blobs = blobs;
        this.materializer = materializer;
    }

    byte[] at(Hash id) {
        return Tables.at(blobs, new BlobId(id));
    }

    void keep(Hash id, byte[] content) {
        blobs.put(new BlobId(id), content);
    }

    void forget(Hash id) {
        blobs.remove(new BlobId(id));
    }

    /** How many bytes readers took. */
    long sent() {
        return sent.get();
    }

    void onUpload(Consumer<Hash> told) {
        uploads = told;
    }

    CompletionStage<PutBlobResponse> put(Source<PutBlobRequest, NotUsed> in) {
        return in.runFold(ByteString.EMPTY, (all, next) -> all.concat(next.getChunk()), materializer)
                .thenApply(all -> {
                    Hash id = Hash.digest(all.toByteArray());
                    uploads.accept(id);
                    keep(id, all.toByteArray());
                    return PutBlobResponse.newBuilder()
                            .setId(Ids.bytes(id))
                            .setSize(all.size())
                            .build();
                });
    }

    OutlineBlobResponse outline(OutlineBlobRequest in) {
        byte[] content = at(Ids.hash(in.getId()));
        return OutlineBlobResponse.newBuilder()
                .setSize(content.length)
                .addAllParts(IntStream.range(0, content.length / Layout.SEGMENT)
                        .mapToObj(part -> Ids.bytes(ShardTree.segment(
                                Arrays.copyOfRange(content, part * Layout.SEGMENT, (part + 1) * Layout.SEGMENT))))
                        .toList())
                .build();
    }

    Source<GetBlobResponse, NotUsed> get(GetBlobRequest in) {
        byte[] content = blobs.get(new BlobId(Ids.hash(in.getId())));
        if (content == null) {
            return Source.failed(Problem.of(Status.Code.NOT_FOUND, "NO_SUCH_BLOB", "no such blob", "check the id"));
        }
        int first = (int) Math.min(content.length, in.getFirstByte());
        int left = content.length - first;
        int most = in.getMaxBytes() == 0 ? left : (int) Math.min(left, in.getMaxBytes());
        return Source.range(0, most / CHUNK)
                .map(part -> GetBlobResponse.newBuilder()
                        .setChunk(ByteString.copyFrom(
                                content, first + part * CHUNK, Math.min(CHUNK, most - part * CHUNK)))
                        .setSize(part == 0 ? most : 0)
                        .build())
                .wireTap(part -> sent.addAndGet(part.getChunk().size()));
    }
}
