package computer.autonet.gateway;

import computer.autonet.codec.Ids;
import computer.autonet.port.storage.BlobAccess;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ProlongBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.StreamSubscriptionTimeoutTerminationMode;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Takes blobs in as streams of chunks (GATE-09), for owners who have signed for them. */
final class BlobIntake {
    /** How long the first message may wait for what the owner's account has. */
    private static final Duration ASKING = Duration.ofMinutes(1);

    private final BlobAccess access;
    private final SpreadBlobs spread;
    private final Materializer materializer;

    BlobIntake(BlobAccess access, SpreadBlobs spread, Materializer materializer) {
        this.access = access;
        this.spread = spread;
        this.materializer = materializer;
    }

    /** BLOB-07: the first message says who wants the blob kept, and how. */
    CompletionStage<PutBlobResponse> put(Source<PutBlobRequest, NotUsed> requests) {
        return requests.prefixAndTail(1)
                // Whoever asks for the rest has to ask for the owner's account first.
                .withAttributes(ActorAttributes.streamSubscriptionTimeout(
                        ASKING, StreamSubscriptionTimeoutTerminationMode.cancel()))
                .runWith(Sink.head(), materializer)
                .thenCompose(begun -> begun.first().isEmpty()
                        ? CompletableFuture.failedFuture(Problem.of(
                                Code.MALFORMED,
                                "the request has no message",
                                "send a signed KeepBlob in the first message"))
                        : put(begun.first().get(0), begun.second()));
    }

    private CompletionStage<PutBlobResponse> put(PutBlobRequest first, Source<PutBlobRequest, NotUsed> rest) {
        Claim claim;
        long firstByte = first.getFirstByte();
        try {
            claim = spread.claim(first.getKeep());
            if (firstByte < 0 || firstByte > 0 && claim.policy().isEmpty()) {
                throw Problem.of(
                        Code.INVALID_ARGUMENT,
                        "the bytes begin at " + firstByte,
                        "send the blob from byte 0; only the upload of a spread blob can be resumed (STOR-17)");
            }
        } catch (Problem no) {
            rest.runWith(Sink.cancelled(), materializer);
            return CompletableFuture.failedFuture(no);
        }
        Flow.Publisher<byte[]> chunks = subscriber -> Source.single(first)
                .concat(rest)
                .map(new Measured(claim, firstByte)::chunk)
                .filter(chunk -> chunk.length > 0)
                .runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), materializer)
                .subscribe(subscriber);
        var response = PutBlobResponse.newBuilder()
                .setId(Ids.bytes(claim.blob().hash()))
                .setSize(claim.size());
        return claim.policy().isPresent()
                ? access.storage()
                        .put(claim, firstByte, chunks)
                        .thenApply(stored ->
                                response.setSpread(SpreadBlobs.toProto(stored)).build())
                : (claim.temporary()
                                ? access.quotas().takeTemporary(claim)
                                : access.quotas().take(claim, claim.size()))
                        .thenCompose(taken -> claim.temporary()
                                ? access.blobs().putTemporary(claim.owner(), claim.blob(), chunks)
                                : access.blobs().put(claim.owner(), claim.blob(), chunks))
                        .thenApply(id -> {
                            if (!id.equals(claim.blob())) {
                                throw notAsSigned("they are those of " + id);
                            }
                            return response.build();
                        });
    }

    /** Adds a claim to a stored blob, whether spread or whole. */
    CompletionStage<ProlongBlobResponse> prolong(ProlongBlobRequest request) {
        Claim claim = spread.claim(request.getKeep());
        return claim.policy().isPresent() ? spread.prolong(claim) : keepWhole(claim);
    }

    /** BLOB-18: a claim prevents pruning as an upload does, so it takes the same quota. A damaged copy fails it. */
    private CompletionStage<ProlongBlobResponse> keepWhole(Claim claim) {
        var stored = new BlobTransfer(access.blobs());
        return stored.header(claim.blob())
                .thenCompose(header -> {
                    if (header.size() != claim.size()) {
                        throw notAsSigned("there are " + header.size());
                    }
                    return access.quotas().take(claim, claim.size());
                })
                .thenCompose(taken -> access.blobs().keep(claim.owner(), claim.blob()))
                .thenCompose(id -> stored.get(id, 0, 0).runWith(Sink.ignore(), materializer))
                .thenApply(verified -> ProlongBlobResponse.getDefaultInstance());
    }

    private static Problem notAsSigned(String found) {
        return Problem.of(
                Code.COMMITMENT_MISMATCH,
                "the bytes are not those that the KeepBlob names: " + found,
                "sign for the SHA-256 and the size of what you send");
    }

    /** Counts what comes, so that nobody sends more than was signed for. */
    private static final class Measured {
        private final Claim claim;
        private long bytes;

        Measured(Claim claim, long firstByte) {
            this.claim = claim;
            this.bytes = firstByte;
        }

        byte[] chunk(PutBlobRequest request) {
            int size = request.getChunk().size();
            if (size > BlobTransfer.MAX_CHUNK) {
                throw Problem.of(
                        Code.TOO_LARGE,
                        "a chunk has " + size + " bytes",
                        "send chunks of at most " + BlobTransfer.MAX_CHUNK);
            }
            bytes += size;
            if (bytes > claim.size()) {
                throw notAsSigned("there are more than " + claim.size());
            }
            return request.getChunk().toByteArray();
        }
    }
}
