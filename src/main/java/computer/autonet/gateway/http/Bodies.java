package computer.autonet.gateway.http;

import computer.autonet.gateway.PartialMessages;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.util.ByteString;

/**
 * Request bodies that are read whole: no longer than they may be, in a bounded time, and within the room that parts of
 * messages have on this edge (HTTP-04).
 */
final class Bodies {
    /** Thrown away at most after a refusal, so that the caller reads it; who sends more is cut off. */
    private static final long MAX_DRAINED = 64L << 20;

    private final PartialMessages room;
    private final Materializer materializer;

    Bodies(PartialMessages room, Materializer materializer) {
        this.room = room;
        this.materializer = materializer;
    }

    CompletionStage<ByteString> whole(RequestEntity entity, long most) {
        var gathering = new Gathering(most);
        entity.withoutSizeLimit()
                .getDataBytes()
                .completionTimeout(room.patience())
                .runForeach(gathering::take, materializer)
                .whenComplete((done, failure) -> gathering.end(failure));
        return gathering.whole;
    }

    /** One body; its stream hands over one chunk at a time. */
    private final class Gathering {
        private final CompletableFuture<ByteString> whole = new CompletableFuture<>();
        private final long most;
        private ByteString gathered = ByteString.emptyByteString();
        private long arrived;

        Gathering(long most) {
            this.most = most;
        }

        void take(ByteString chunk) {
            arrived += chunk.size();
            if (whole.isDone() || arrived > most) {
                free();
                if (arrived > MAX_DRAINED) {
                    throw new IllegalStateException("the caller keeps sending what was refused");
                }
            } else if (room.resize(gathered.size(), arrived)) {
                gathered = gathered.concat(chunk);
            } else {
                refuse(room.full());
            }
        }

        void end(Throwable failure) {
            if (whole.isDone()) {
                return;
            }
            ByteString all = gathered;
            free();
            // Refused only at its end: an earlier answer closes the connection, and a caller that still sends would
            // miss it.
            if (arrived > most) {
                whole.completeExceptionally(Problem.of(
                        Code.TOO_LARGE,
                        "the body has more than " + most + " bytes",
                        "send less at a time; put larger content as a blob and name it"));
            } else if (failure == null) {
                whole.complete(all);
            } else {
                whole.completeExceptionally(
                        failure instanceof TimeoutException
                                ? room.tooSlow()
                                : Problem.of(Code.MALFORMED, "the body ended early", "send the whole request again"));
            }
        }

        private void refuse(Problem problem) {
            free();
            whole.completeExceptionally(problem);
        }

        private void free() {
            room.resize(gathered.size(), 0);
            gathered = ByteString.emptyByteString();
        }
    }
}
