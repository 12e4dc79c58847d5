package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.testkit.TestSystems;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NO_ROOM        | FULL: why; release unused blobs, or add storage providers
            NO_QUOTA       | NO_QUOTA: why; put ATN into its account, or wait for a day
            BUSY           | FULL: why; repeat the request in a second
            TOO_FEW_SHARDS | TOO_FEW_SHARDS: why; retry when more of its storage providers are back; blob stat shows how many fragments are available
            NOT_AS_CLAIMED | COMMITMENT_MISMATCH: why; put the file again, and do not modify it during the upload
            """)
    void gate03WhatStopsABlobSaysWhatToDo(Reason reason, String told) {
        assertThat(Problems.of(new BlobException(reason, "why"))).hasMessage(told);
    }

    /** GATE-05: nothing went wrong in a node that was told to stop, so there is no incident to look for in its log. */
    @Test
    void gate05_aStreamThatBeginsTooLateIsNoIncident() throws Exception {
        ActorSystem system = TestSystems.classic("stopping", ConfigFactory.load());
        Materializer ended = Materializer.createMaterializer(system);
        ended.shutdown();
        Throwable late = catchThrowable(() -> Source.single(1).runWith(Sink.head(), ended));
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        Throwable later = catchThrowable(() -> Materializer.createMaterializer(system));

        for (Throwable failure : new Throwable[] {late, later}) {
            assertThat(Problems.of(failure).status())
                    .as(String.valueOf(failure))
                    .isEqualTo(Status.Code.UNAVAILABLE);
        }
    }
}
