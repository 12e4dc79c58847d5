package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Local;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class RequestQueueTest {
    private final RequestQueue queue = new RequestQueue(1, 0);

    private CompletionStage<Integer> upload(int size, CompletionStage<byte[]> end) {
        var responder = new ApiResponder(() -> false, new EventBuffers(1));
        queue.submit(
                responder,
                reserve -> CompletableFuture.completedFuture(size)
                        .thenAccept(reserve::accept)
                        .thenCompose(reserved -> end),
                body -> responder.send(JsonMappers.JSON.createObjectNode()));
        return responder.response().thenApply(response -> response.status().intValue());
    }

    @Test
    void anUploadPastTheSharedMemoryGets429AndFailedOnesReturnTheirShare() {
        int largest = Math.toIntExact(ApiRoutes.MAX_BODY_BYTES);
        var whole = CompletableFuture.completedFuture(new byte[0]);
        var stalled = new CompletableFuture<byte[]>();
        CompletionStage<Integer> first = upload(largest, stalled);
        assertThat(Local.await(upload(1, whole), 60)).isEqualTo(429);
        stalled.completeExceptionally(ApiError.disconnected());
        assertThat(Local.await(first, 60)).isNotIn(200, 429);
        assertThat(Local.await(upload(largest, whole), 60)).isEqualTo(200);
        assertThat(queue.shutdown()).isTrue();
    }
}
