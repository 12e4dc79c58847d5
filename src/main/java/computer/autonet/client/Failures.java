package computer.autonet.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import computer.autonet.base.Causes;
import computer.autonet.protocol.process.Code;
import computer.autonet.support.net.ConnectionProblem;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Distinguishes a refusal, which is final, from a failed transport, which is retried (WORK-02). */
public final class Failures {
    private static final Metadata.Key<byte[]> DETAILS =
            Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private Failures() {}

    /** A refusal by its google.rpc.Status, which calls with one answer have as a trailer. */
    static StatusRuntimeException ofDetails(byte[] details) throws InvalidProtocolBufferException {
        var status = com.google.rpc.Status.parseFrom(details);
        var trailers = new Metadata();
        trailers.put(DETAILS, details);
        return new StatusRuntimeException(
                Status.fromCodeValue(status.getCode()).withDescription(status.getMessage()), trailers);
    }

    /** Whether the same call may succeed later: the transport failed, or the node or the process is full now. */
    static boolean isPassing(Throwable failure) {
        Throwable cause = Causes.of(failure);
        return refusal(cause).isEmpty()
                || (cause instanceof StatusRuntimeException status
                        && status.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED);
    }

    /** The refusal that a failure carries; nothing if the transport failed. */
    public static Optional<RefusedException> refusal(Throwable failure) {
        Throwable cause = Causes.of(failure);
        if (cause instanceof RefusedException refused) {
            return Optional.of(refused);
        }
        if (!(cause instanceof StatusRuntimeException status)) {
            return Optional.empty();
        }
        if (httpStatus(status) == 413) {
            return Optional.of(new RefusedException(
                    "UPLOAD_TOO_LARGE",
                    "the upload exceeds the size limit of a proxy in front of the gateway (HTTP 413)",
                    "ask the operator to set client_max_body_size 0 in nginx, whose default limit is 1 MiB"));
        }
        Optional<ErrorInfo> info = details(status).flatMap(Failures::errorInfo);
        boolean known = info.isPresent() && isCode(info.get().getReason());
        if (!known && isTransport(status.getStatus().getCode())) {
            return Optional.empty();
        }
        String description = Optional.ofNullable(status.getStatus().getDescription())
                .orElse("the node answered " + status.getStatus().getCode());
        return Optional.of(info.map(i -> new RefusedException(
                        i.getReason(),
                        i.getMetadataOrDefault("detail", description),
                        i.getMetadataOrDefault("remedy", "see docs/spec for this code")))
                .orElseGet(() ->
                        new RefusedException(status.getStatus().getCode().name(), description, "check the request")));
    }

    /** The status with which a reverse proxy answered instead of a gateway, or 0. gRPC reports it only as text. */
    private static int httpStatus(Throwable failure) {
        String text = description(failure);
        return text.matches("(?s)HTTP status code \\d{3}\\b.*") ? Integer.parseInt(text.split("\\D+", 3)[1]) : 0;
    }

    private static String description(Throwable failure) {
        return Causes.of(failure) instanceof StatusRuntimeException status
                ? String.valueOf(status.getStatus().getDescription())
                : "";
    }

    /** Whether a stream was reset on a working connection, as nginx does to one that is quiet for its read timeout. */
    static boolean isReset(Throwable failure) {
        return description(failure).contains("Rst Stream");
    }

    /** The cause and remedy if a proxy or a certificate kept a call from the gateway (NET-03). */
    public static Optional<String> obstacle(Throwable failure) {
        int status = httpStatus(failure);
        return status >= 500
                ? Optional.of("a proxy in front of the gateway answered HTTP " + status
                        + "; retry, or ask the operator to check the node and nginx's grpc_pass")
                : ConnectionProblem.behind(failure).map(ConnectionProblem::getMessage);
    }

    /** What a node that cannot answer now said of it: what is wrong, and what to do. Nothing if no node answered. */
    public static Optional<String> said(Throwable failure) {
        return Causes.of(failure) instanceof StatusRuntimeException status
                ? details(status)
                        .flatMap(Failures::errorInfo)
                        .map(info -> info.getMetadataOrDefault("detail", "it cannot answer now") + "; "
                                + info.getMetadataOrDefault("remedy", "try again"))
                : Optional.empty();
    }

    /** Whether a node does answer, and cannot say more because others do not answer it. */
    public static boolean isOfOthers(Throwable failure) {
        return Causes.of(failure) instanceof UnreachableException unreachable
                && unreachable.getCause() instanceof StatusRuntimeException status
                && status.getStatus().getCode() == Status.Code.UNAVAILABLE
                && details(status).isPresent();
    }

    /** Why no secure connection came about, if that is why a call failed. */
    public static Optional<String> insecure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException) {
                return Optional.of(String.valueOf(cause.getMessage()));
            }
        }
        return Optional.empty();
    }

    private static boolean isCode(String reason) {
        return Arrays.stream(Code.values()).anyMatch(code -> code.name().equals(reason));
    }

    private static boolean isTransport(Status.Code code) {
        return switch (code) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, ABORTED, INTERNAL, UNKNOWN, CANCELLED, RESOURCE_EXHAUSTED -> true;
            default -> false;
        };
    }

    private static Optional<byte[]> details(StatusRuntimeException status) {
        return Optional.ofNullable(status.getTrailers()).map(trailers -> trailers.get(DETAILS));
    }

    private static Optional<ErrorInfo> errorInfo(byte[] details) {
        try {
            for (var any : com.google.rpc.Status.parseFrom(details).getDetailsList()) {
                if (any.is(ErrorInfo.class)) {
                    return Optional.of(any.unpack(ErrorInfo.class));
                }
            }
            return Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            // Details that nobody can read are as good as none; the status itself still counts.
            return Optional.empty();
        }
    }
}
