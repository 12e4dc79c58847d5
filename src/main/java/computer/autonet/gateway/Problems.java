package computer.autonet.gateway;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.codec.CodecException;
import computer.autonet.port.BlobException;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.process.Code;
import io.grpc.Status;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.http.scaladsl.model.http2.PeerClosedStreamException;
import org.apache.pekko.pattern.AskTimeoutException;
import org.apache.pekko.stream.AbruptStageTerminationException;
import org.apache.pekko.stream.AbruptTerminationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns failures into problems, the same at every edge. An unexpected failure becomes INTERNAL with an incident id that the
 * node's log has, too (GATE-05).
 */
public final class Problems {
    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);

    private Problems() {}

    /** The same stage for callers within the node, who have no edge before them that would do this. */
    static <T> CompletionStage<T> told(CompletionStage<T> stage) {
        return stage.exceptionallyCompose(failure -> CompletableFuture.failedFuture(of(failure)));
    }

    /** The problem that a caller gets for a failure. */
    public static Problem of(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof Problem problem) {
            return problem;
        }
        if (cause instanceof CodecException || cause instanceof InvalidProtocolBufferException) {
            return Problem.of(
                    Code.MALFORMED,
                    String.valueOf(cause.getMessage()),
                    "encode the request as autonet/v1/*.proto says");
        }
        if (isStopping(cause)) {
            return Problem.unavailable("this node is stopping", "ask another node, or this one when it is back");
        }
        if (cause instanceof BlobException blob) {
            // An upload that this side broke off for a reason of its own.
            return blob.getCause() instanceof Problem own ? own : problem(blob);
        }
        if (cause instanceof TrainingException training) {
            return problem(training);
        }
        // Pekko gRPC's generated handlers report a method that the service does not have in this way, and in no other.
        if (cause instanceof UnsupportedOperationException unknown
                && String.valueOf(unknown.getMessage()).startsWith("Not implemented: ")) {
            return Problem.of(
                    Status.Code.UNIMPLEMENTED,
                    "UNKNOWN_METHOD",
                    String.valueOf(unknown.getMessage()),
                    "call a method that server reflection lists");
        }
        if (cause instanceof PeerClosedStreamException) {
            return Problem.of(
                    Status.Code.CANCELLED, "CALLER_GONE", "the caller ended the call before its answer", "call again");
        }
        String incident = UUID.randomUUID().toString();
        LOG.error("incident {}", incident, cause);
        return Problem.of(
                Status.Code.INTERNAL,
                Problem.INTERNAL,
                "incident " + incident,
                "give the incident id to the node's operator; the node's log has the details");
    }

    /** Whether it comes of streams that ended with their node, or that would have begun after its end. */
    private static boolean isStopping(Throwable cause) {
        // Pekko has no type of its own for a stream that would begin too late.
        return cause instanceof AbruptTerminationException
                || cause instanceof AbruptStageTerminationException
                || cause instanceof IllegalStateException
                        && String.valueOf(cause.getMessage()).matches("(?i).*materializer.*shutdown.*")
                || cause instanceof AskTimeoutException
                        && String.valueOf(cause.getMessage()).contains("had already been terminated");
    }

    private static Problem problem(BlobException blob) {
        String detail = blob.detail();
        return switch (blob.reason()) {
            case TOO_LARGE -> Problem.of(Code.TOO_LARGE, detail, "split the content into several blobs");
            case ABSENT ->
                Problem.of(Status.Code.NOT_FOUND, "NO_SUCH_BLOB", detail, "check the id, or put the content again");
            case DAMAGED ->
                Problem.of(Status.Code.DATA_LOSS, "BLOB_DAMAGED", detail, "ask another node, or put the content again");
            case BUSY -> Problem.of(Code.FULL, detail, "repeat the request in a second");
            case UNANSWERED -> Problem.unavailable(detail, "ask again in some seconds, here or at another node");
            case ONE_COPY ->
                Problem.unavailable(
                        detail,
                        "put it again in some seconds, here or at another node: the others may be cut off, or their disks full");
            case TOO_FEW_SHARDS ->
                Problem.of(
                        Status.Code.DATA_LOSS,
                        "TOO_FEW_SHARDS",
                        detail,
                        "retry when more of its storage providers are back; blob stat shows how many"
                                + " fragments are available");
            case NO_ROOM -> Problem.of(Code.FULL, detail, "release unused blobs, or add storage providers");
            case UNKNOWN_ZONE ->
                Problem.of(Status.Code.INVALID_ARGUMENT, "UNKNOWN_ZONE", detail, "name only zones that have nodes");
            case ZONES_TOO_SMALL ->
                Problem.of(
                        Status.Code.FAILED_PRECONDITION,
                        "ZONES_TOO_SMALL",
                        detail,
                        "name more zones, add nodes to these, or choose another policy if one fits");
            case NO_QUOTA ->
                Problem.of(
                        Status.Code.FAILED_PRECONDITION,
                        Problem.NO_QUOTA,
                        detail,
                        "put ATN into its account, or wait for a day");
            case DISK_FULL ->
                Problem.of(
                        Status.Code.FAILED_PRECONDITION,
                        "DISK_FULL",
                        detail,
                        "retry when the node has deleted delivered payloads, or ask its operator to free space");
            case NOT_AS_CLAIMED ->
                Problem.of(
                        Code.COMMITMENT_MISMATCH, detail, "put the file again, and do not modify it during the upload");
            case FAILED ->
                Problem.unavailable(detail, "repeat the request; if the error persists, check the node's disk");
        };
    }

    private static Problem problem(TrainingException training) {
        // Its message also has a code and the remedy, which the problem states itself.
        String detail = String.valueOf(training.getMessage())
                .replace(training.reason() + ": ", "")
                .replace("; " + training.remedy(), "");
        return switch (training.reason()) {
            case TRAINER_BUSY -> Problem.of(Code.FULL, detail, training.remedy());
            case EXAMPLES_MISMATCH, EXAMPLES_MALFORMED -> Problem.of(Code.INVALID_ARGUMENT, detail, training.remedy());
            case RECIPE_INVALID, PARAMETERS_MISMATCH, DIVERGED ->
                Problem.of(Status.Code.FAILED_PRECONDITION, "MODEL_UNUSABLE", detail, training.remedy());
            case CANCELLED, ENVIRONMENT_UNPINNED, NOT_REPRODUCIBLE, ENGINE_UNAVAILABLE ->
                Problem.unavailable(detail, training.remedy());
        };
    }
}
