package computer.autonet.service.serve;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestQueueTest {
    private static final long SMALL_HEAP = 400 << 20;

    private RequestQueue queue = new RequestQueue(1, 0);

    private CompletionStage<Integer> upload(int size, CompletionStage<byte[]> end) {
        return upload(size, end, () -> {});
    }

    private CompletionStage<Integer> upload(int size, CompletionStage<byte[]> end, Runnable work) {
        var responder = new ApiResponder(() -> false, new EventBuffers(1), new UnreadAnswers(1, Duration.ZERO));
        queue.submit(
                responder,
                reserve -> CompletableFuture.completedFuture(size)
                        .thenAccept(reserve::accept)
                        .thenCompose(reserved -> end),
                body -> {
                    work.run();
                    responder.send(JsonMappers.JSON.createObjectNode());
                });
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

    @Test
    void aSmallHeapHoldsFewerLargeBodiesThanTheQueueHasPlaces() {
        queue = new RequestQueue(8, 32, SMALL_HEAP);
        var stalled = new CompletableFuture<byte[]>();
        List<CompletionStage<Integer>> uploads = Stream.generate(() -> upload(ApiRoutes.MAX_BODY_BYTES, stalled))
                .limit(40)
                .toList();
        stalled.complete(new byte[0]);

        assertThat(uploads.stream()
                        .map(upload -> Local.await(upload, 60))
                        .collect(groupingBy(status -> status, counting())))
                .isEqualTo(Map.of(200, 3L, 429, 37L));
        assertThat(queue.shutdown()).isTrue();
    }

    @Test
    void largeRequestsTakeTurnsInASmallHeap() {
        queue = new RequestQueue(8, 32, SMALL_HEAP);
        var whole = CompletableFuture.completedFuture(new byte[0]);
        var running = new AtomicInteger();
        var proceed = new CompletableFuture<Void>();
        Runnable work = () -> {
            running.incrementAndGet();
            proceed.join();
        };
        var first = upload(ApiRoutes.MAX_BODY_BYTES, whole, work);
        var second = upload(ApiRoutes.MAX_BODY_BYTES, whole, work);

        Patience.await(
                "one request to wait for the other", 60, () -> running.get() == 1 && queue.waitingForMemory() == 1);
        proceed.complete(null);
        assertThat(List.of(Local.await(first, 60), Local.await(second, 60))).containsOnly(200);
        assertThat(queue.shutdown()).isTrue();
    }
}
