package computer.autonet.gateway.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import io.grpc.Status;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Writes a problem as an HTTP response: RFC 9457 problem details with code and remedy (HTTP-03). */
final class ProblemResponses {
    static final ContentType TYPE =
            MediaTypes.applicationBinary("problem+json", true).toContentType();

    /** Those that are over in a moment; the others want another request. */
    private static final Set<StatusCode> PASSING =
            Set.of(StatusCodes.TOO_MANY_REQUESTS, StatusCodes.SERVICE_UNAVAILABLE);

    private ProblemResponses() {}

    static HttpResponse of(Problem problem) {
        return of(status(problem), problem);
    }

    static HttpResponse of(StatusCode status, Problem problem) {
        HttpResponse response = HttpResponse.create()
                .withStatus(status)
                .withEntity(HttpEntities.create(
                        TYPE, text(status, problem).getBytes(java.nio.charset.StandardCharsets.UTF_8)));
        return PASSING.contains(status) ? response.addHeader(RawHeader.create("Retry-After", "1")) : response;
    }

    static String text(Problem problem) {
        return text(status(problem), problem);
    }

    private static String text(StatusCode status, Problem problem) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("title", status.reason())
                .put("status", status.intValue())
                .put("code", problem.reason())
                .put("detail", problem.detail())
                .put("remedy", problem.remedy())
                .toString();
    }

    private static StatusCode status(Problem problem) {
        if (problem.reason().equals(Code.TOO_LARGE.name())) {
            return StatusCodes.CONTENT_TOO_LARGE;
        }
        if (problem.reason().equals(Encodings.UNSUPPORTED)) {
            return StatusCodes.UNSUPPORTED_MEDIA_TYPE;
        }
        return status(problem.status());
    }

    /** As google/rpc/code.proto maps them, but for what HTTP has a closer word for. */
    private static StatusCode status(Status.Code code) {
        return switch (code) {
            case OK -> StatusCodes.OK;
            case INVALID_ARGUMENT, OUT_OF_RANGE -> StatusCodes.BAD_REQUEST;
            // 401 would ask for a password: here it is the message that is not signed by whom it names.
            case UNAUTHENTICATED, PERMISSION_DENIED -> StatusCodes.FORBIDDEN;
            case NOT_FOUND -> StatusCodes.NOT_FOUND;
            case ALREADY_EXISTS, FAILED_PRECONDITION, ABORTED -> StatusCodes.CONFLICT;
            case RESOURCE_EXHAUSTED -> StatusCodes.TOO_MANY_REQUESTS;
            case DEADLINE_EXCEEDED, CANCELLED -> StatusCodes.REQUEST_TIMEOUT;
            case UNIMPLEMENTED -> StatusCodes.NOT_IMPLEMENTED;
            case UNAVAILABLE -> StatusCodes.SERVICE_UNAVAILABLE;
            case INTERNAL, UNKNOWN, DATA_LOSS -> StatusCodes.INTERNAL_SERVER_ERROR;
        };
    }
}
