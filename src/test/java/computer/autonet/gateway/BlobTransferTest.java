package computer.autonet.gateway;

import static computer.autonet.gateway.Answers.await;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.port.BlobException;
import computer.autonet.port.Blobs;
import computer.autonet.testkit.TestSystems;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;

/** Blobs on their way out, from a store that takes its time. */
class BlobTransferTest {
    /** A store whose one blob is opened when the test says so. */
    private record Late(CompletableFuture<Done> asked, CompletableFuture<Blobs.Content> opened) implements Blobs {
        @Override
        public CompletionStage<Content> get(BlobId id) {
            asked.complete(Done.getInstance());
            return opened;
        }

        @Override
        public CompletionStage<Content> getFrom(BlobId id, long firstByte) {
            throw new AssertionError("the whole is asked for");
        }

        @Override
        public CompletionStage<BlobId> put(InputStream content) {
            throw new AssertionError("nothing is put");
        }

        @Override
        public CompletionStage<BlobId> put(Flow.Publisher<byte[]> chunks) {
            throw new AssertionError("nothing is put");
        }

        @Override
        public CompletionStage<byte[]> bytes(BlobId id, int limit) {
            throw new AssertionError("it is streamed");
        }

        @Override
        public CompletionStage<Boolean> has(BlobId id) {
            throw new AssertionError("it is asked for");
        }

        @Override
        public CompletionStage<Void> delete(BlobId id) {
            throw new AssertionError("nothing is deleted");
        }

        @Override
        public CompletionStage<List<BlobId>> list(Optional<BlobId> after, int limit) {
            throw new AssertionError("nothing is listed");
        }
    }

    /** An engine in the node counts such an update as withheld, and must not take it for a node that does not answer. */
    @Test
    void work09AMissingBlobIsRefusedAlsoToCallersWithinTheNode() {
        ActorSystem system = TestSystems.classic("edge");
        BlobId id = BlobId.of(new byte[0]);
        var transfer = new BlobTransfer(new Late(
                new CompletableFuture<>(),
                CompletableFuture.failedFuture(new BlobException(BlobException.Reason.ABSENT, "no node has it"))));
        assertThat(transfer.get(id, 0, 0).runWith(Sink.ignore(), system))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withCauseInstanceOf(Problem.class)
                .withMessageContaining("NO_SUCH_BLOB");
        system.terminate();
    }

    @Test
    void gate09TheFileOfAReaderWhoLeftBeforeItWasOpenIsClosed() {
        ActorSystem system = TestSystems.classic("edge");
        var asked = new CompletableFuture<Done>();
        var opened = new CompletableFuture<Blobs.Content>();
        var closed = new CompletableFuture<Done>();
        var transfer = new BlobTransfer(new Late(asked, opened));
        var running = transfer.get(BlobId.of(new byte[0]), 0, 0)
                .viaMat(KillSwitches.single(), Keep.right())
                .toMat(Sink.ignore(), Keep.both())
                .run(system);
        await(asked);
        running.first().shutdown();
        await(running.second());
        opened.complete(new Blobs.Content(1, new ByteArrayInputStream(new byte[1]) {
            @Override
            public void close() {
                closed.complete(Done.getInstance());
            }
        }));
        assertThat(await(closed)).isEqualTo(Done.getInstance());
        system.terminate();
    }
}
