package computer.autonet.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.People;
import computer.autonet.toy.calculator.CalculatorKind;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PreparationTest {
    private static final ProcessId SELF =
            ProcessId.owned(CalculatorKind.CALCULATOR, People.GENESIS.networkId(), People.GENESIS.networkId());

    @AfterEach
    void nothingToWaitFor() {
        CalculatorKind.prepareBy(blobs -> CompletableFuture.completedFuture(""));
    }

    @Test
    void host21RequestsWaitUntilWhatAKindNeedsIsThereAndWhatFailsIsAskedForAgain() {
        byte[] code = "code".getBytes(StandardCharsets.UTF_8);
        var asked = new AtomicInteger();
        CalculatorKind.prepareBy(blobs -> {
            asked.incrementAndGet();
            return blobs.bytes(BlobId.of(code), code.length);
        });
        try (var host = new HostFixture()) {
            ActorRef<Request> calculator = host.start(SELF, HostedKind.of(CalculatorKind.CALCULATOR));
            calculator.tell(Request.Query.of(Question.STATE, host.answers.getRef()));
            Patience.await("it asks again", 10, () -> asked.get() > 1);
            host.answers.expectNoMessage(Duration.ofMillis(100));
            host.blobs.put(new ByteArrayInputStream(code)).toCompletableFuture().join();
            assertThat(host.answers
                            .expectMessageClass(Answer.Told.class, Duration.ofSeconds(10))
                            .view()
                            .nextSlot())
                    .isZero();
        }
    }

    @Test
    void host21AProcessThatStillWaitsCanLeave() {
        CalculatorKind.prepareBy(blobs -> new CompletableFuture<>());
        try (var host = new HostFixture()) {
            ActorRef<Request> calculator = host.start(SELF, HostedKind.of(CalculatorKind.CALCULATOR));
            calculator.tell(new Local.Stop());
            host.kit.createTestProbe().expectTerminated(calculator, Duration.ofSeconds(10));
        }
    }
}
