package computer.autonet.gateway.http;

import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.BlobTransfer;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.PutBlobRequest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.ByteRange;
import org.apache.pekko.http.javadsl.model.headers.CacheControl;
import org.apache.pekko.http.javadsl.model.headers.CacheDirectives;
import org.apache.pekko.http.javadsl.model.headers.ContentRange;
import org.apache.pekko.http.javadsl.model.headers.EntityTag;
import org.apache.pekko.http.javadsl.model.headers.Location;
import org.apache.pekko.http.javadsl.model.headers.Range;
import org.apache.pekko.http.javadsl.model.headers.RangeUnits;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** {@code /v1/blobs}: bytes under their SHA-256, which never change and so are cached for ever, unless confined (HTTP-06). */
final class BlobRoutes extends AllDirectives {
    static final String PATH = "blobs";

    private static final Pattern ID = Pattern.compile("[0-9a-f]{" + 2 * Hash.SIZE + "}");
    /** The header with the signed KeepBlob. */
    private static final String KEEP = "Autonet-Keep";

    private static final long YEAR_SECONDS = 365L * 24 * 3600;

    private final GatewayEndpoint gateway;

    BlobRoutes(GatewayEndpoint gateway) {
        this.gateway = gateway;
    }

    Route route() {
        return pathPrefix(
                PathMatchers.segment("v1").slash(PATH),
                () -> concat(
                        pathEnd(() -> post(this::put)),
                        path(PathMatchers.segment(ID), hex -> get(() -> read(new BlobId(Hash.ofHex(hex)))))));
    }

    private Route read(BlobId id) {
        return onSuccess(
                gateway.blobHeader(id),
                blob -> conditional(
                        EntityTag.create(id.hash().toHex(), false),
                        // An empty blob has no range to give, and RFC 9110 lets a server ignore Range.
                        () -> blob.size() == 0
                                ? complete(answer(id, new Part(0, -1), blob))
                                : optionalHeaderValueByType(Range.class, range -> read(id, range, blob))));
    }

    private Route read(BlobId id, Optional<Range> range, BlobTransfer.Header blob) {
        long size = blob.size();
        return range.flatMap(asked -> part(asked, size))
                .<Route>map(part -> complete(answer(id, part, blob)
                        .withStatus(StatusCodes.PARTIAL_CONTENT)
                        .addHeader(ContentRange.create(
                                RangeUnits.BYTES,
                                org.apache.pekko.http.javadsl.model.ContentRange.create(
                                        part.first(), part.last(), size)))))
                // Several parts are rare, and are cut out of the whole.
                .orElseGet(() -> withRangeSupport(() -> complete(answer(id, new Part(0, size - 1), blob))));
    }

    private record Part(long first, long last) {
        long size() {
            return last - first + 1;
        }
    }

    /** The one part that is asked for; nothing if it is several, or none that the blob has. */
    private static Optional<Part> part(Range asked, long size) {
        Iterator<ByteRange> ranges = asked.getRanges().iterator();
        ByteRange range = ranges.next();
        if (ranges.hasNext() || !asked.rangeUnit().equals(RangeUnits.BYTES)) {
            return Optional.empty();
        }
        long first = range.isSuffix()
                ? Math.max(0, size - range.getSuffixLength().getAsLong())
                : (range.isSlice() ? range.getSliceFirst() : range.getOffset()).getAsLong();
        long last = range.isSlice() ? Math.min(size - 1, range.getSliceLast().getAsLong()) : size - 1;
        return first <= last ? Optional.of(new Part(first, last)) : Optional.empty();
    }

    private HttpResponse answer(BlobId id, Part part, BlobTransfer.Header blob) {
        long size = blob.size();
        return HttpResponse.create()
                .addHeader(
                        blob.confined()
                                ? CacheControl.create(CacheDirectives.NO_STORE)
                                : CacheControl.create(
                                        CacheDirectives.PUBLIC,
                                        CacheDirectives.MAX_AGE(YEAR_SECONDS),
                                        CacheDirectives.IMMUTABLE))
                .withEntity(
                        size == 0
                                ? HttpEntities.create(ContentTypes.APPLICATION_OCTET_STREAM, new byte[0])
                                : HttpEntities.create(
                                        ContentTypes.APPLICATION_OCTET_STREAM, part.size(), bytes(id, part, size)));
    }

    private Source<ByteString, NotUsed> bytes(BlobId id, Part part, long size) {
        return gateway.getBlob(GetBlobRequest.newBuilder()
                        .setId(Ids.bytes(id.hash()))
                        .setFirstByte(part.first())
                        .setMaxBytes(part.last() == size - 1 ? 0 : part.size())
                        .build())
                .map(answer -> ByteString.fromByteBuffer(answer.getChunk().asReadOnlyByteBuffer()));
    }

    /** What the blob's owner has signed, in the first message. */
    private static PutBlobRequest keep(String header) {
        try {
            return PutBlobRequest.newBuilder()
                    .setKeep(UnsafeByteOperations.unsafeWrap(
                            Base64.getUrlDecoder().decode(header)))
                    .build();
        } catch (IllegalArgumentException e) {
            throw Problem.of(
                    Code.MALFORMED,
                    KEEP + " is not in base64url",
                    "encode the signed KeepBlob as RFC 4648, section 5, says");
        }
    }

    private Route put() {
        return extractRequest(request -> {
            String signed = request.getHeader(KEEP).map(HttpHeader::value).orElse("");
            Source<PutBlobRequest, NotUsed> chunks = Source.single(keep(signed))
                    .concat(request.entity()
                            .withoutSizeLimit()
                            .getDataBytes()
                            .mapConcat(BlobRoutes::chunks)
                            .mapMaterializedValue(any -> NotUsed.getInstance()));
            return onSuccess(
                    gateway.putBlob(chunks),
                    stored -> complete(HttpResponse.create()
                            .withStatus(StatusCodes.CREATED)
                            .addHeader(Location.create("/v1/" + PATH + "/"
                                    + Ids.hash(stored.getId()).toHex()))
                            .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, HttpJson.write(stored)))));
        });
    }

    /** In the gateway's measure, whatever the connection's is. */
    private static List<PutBlobRequest> chunks(ByteString bytes) {
        List<PutBlobRequest> chunks = new ArrayList<>();
        for (int from = 0; from < bytes.size(); from += BlobTransfer.MAX_CHUNK) {
            ByteString chunk = bytes.slice(from, Math.min(bytes.size(), from + BlobTransfer.MAX_CHUNK));
            chunks.add(PutBlobRequest.newBuilder()
                    .setChunk(UnsafeByteOperations.unsafeWrap(chunk.toArray()))
                    .build());
        }
        return chunks;
    }
}
