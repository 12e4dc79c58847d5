package computer.autonet.gateway;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import computer.autonet.codec.RefusalWording;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * A refusal to a caller: a gRPC status with a stable code, what was found, and what to do (GATE-03). It has the same trailers
 * that a remote caller gets, so that callers within the node read it in the same way.
 */
public final class Problem extends StatusRuntimeException {
    private static final long serialVersionUID = 1L;

    /** The trailer that holds the details. */
    public static final String DETAILS = "grpc-status-details-bin";

    /** Where one caller sends more than a node takes of it (GATE-25). */
    static final String TOO_MANY_REQUESTS = "TOO_MANY_REQUESTS";

    /** Where a signer without ATN has had what a node gives for free. */
    static final String NO_QUOTA = "NO_QUOTA";

    /** Where the node cannot answer now. */
    static final String UNAVAILABLE = "UNAVAILABLE";

    /** Where the program is at fault (GATE-05). */
    static final String INTERNAL = "INTERNAL";

    private static final String DOMAIN = "autonet.computer";

    private static final Metadata.Key<byte[]> TRAILER = Metadata.Key.of(DETAILS, Metadata.BINARY_BYTE_MARSHALLER);

    private final Status.Code status;
    private final String reason;
    private final String detail;
    private final String remedy;

    private Problem(Status.Code status, String reason, String detail, String remedy) {
        super(
                Status.fromCode(status).withDescription(message(reason, detail, remedy)),
                trailers(status, reason, detail, remedy));
        this.status = status;
        this.reason = reason;
        this.detail = detail;
        this.remedy = remedy;
    }

    private static String message(String reason, String detail, String remedy) {
        return reason + ": " + detail + "; " + remedy;
    }

    private static Metadata trailers(Status.Code status, String reason, String detail, String remedy) {
        var trailers = new Metadata();
        trailers.put(TRAILER, details(status, reason, detail, remedy).toByteArray());
        return trailers;
    }

    private static com.google.rpc.Status details(Status.Code status, String reason, String detail, String remedy) {
        var info = ErrorInfo.newBuilder()
                .setReason(reason)
                .setDomain(DOMAIN)
                .putMetadata("detail", detail)
                .putMetadata("remedy", remedy)
                .build();
        return com.google.rpc.Status.newBuilder()
                .setCode(status.value())
                .setMessage(message(reason, detail, remedy))
                .addDetails(Any.pack(info))
                .build();
    }

    /** The whole refusal in gRPC's richer error model. */
    public com.google.rpc.Status details() {
        return details(status, reason, detail, remedy);
    }

    @Override
    public String getMessage() {
        return message(reason, detail, remedy);
    }

    /** A no is not a bug: where it was said does not matter. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }

    /** A refusal of the protocol: the status follows from the group of its code. */
    public static Problem of(Refusal refusal) {
        Refusal shown = RefusalWording.plain(refusal);
        return new Problem(status(shown.code().sort()), shown.code().name(), shown.detail(), shown.remedy());
    }

    public static Problem of(Code code, String detail, String remedy) {
        return of(new Refusal(code, detail, remedy));
    }

    /** The processes cannot be reached now; whether an act was recorded is open. */
    public static Problem unavailable(String detail, String remedy) {
        return new Problem(Status.Code.UNAVAILABLE, UNAVAILABLE, detail, remedy);
    }

    public static Problem of(Status.Code status, String reason, String detail, String remedy) {
        return new Problem(status, reason, detail, remedy);
    }

    static Status.Code status(Code.Sort sort) {
        return switch (sort) {
            case INVALID -> Status.Code.INVALID_ARGUMENT;
            case UNAUTHENTICATED -> Status.Code.UNAUTHENTICATED;
            case FORBIDDEN -> Status.Code.PERMISSION_DENIED;
            case MISSING -> Status.Code.NOT_FOUND;
            case EXISTS -> Status.Code.ALREADY_EXISTS;
            case PRECONDITION -> Status.Code.FAILED_PRECONDITION;
            case EXHAUSTED -> Status.Code.RESOURCE_EXHAUSTED;
            case FAULT -> Status.Code.INTERNAL;
        };
    }

    public Status.Code status() {
        return status;
    }

    public String reason() {
        return reason;
    }

    public String detail() {
        return detail;
    }

    public String remedy() {
        return remedy;
    }
}
