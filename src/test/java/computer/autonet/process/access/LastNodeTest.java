package computer.autonet.process.access;

import static computer.autonet.process.access.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.process.host.Answer;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.process.host.Question;
import computer.autonet.process.host.Request;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that leaves when no other one stays. */
class LastNodeTest {
    /** Longer than the test waits. */
    private static final String PATIENT =
            "pekko.coordinated-shutdown.phases.cluster-sharding-shutdown-region.timeout = 90s";

    @TempDir
    private Path directory;

    private static ProcessId account(int number) {
        return new ProcessId(Kind.ACCOUNT, Hash.digest("account " + number));
    }

    private static Request.Wire question(ActorRef<Answer> replyTo) {
        return Request.Query.of(Question.rows(0, 0), replyTo);
    }

    @Test
    void host27ItDoesNotWaitToPassOnRequestsThatNobodyTakes() throws Exception {
        try (var node = new TestNode(directory, InstantSource.system(), PATIENT)) {
            await(AskPattern.ask(
                    node.regions.region(Kind.ACCOUNT),
                    (ActorRef<Answer> replyTo) -> ProcessRegions.envelope(account(0), question(replyTo)),
                    TestNode.PATIENCE,
                    node.system.scheduler()));
            var ended = new CountDownLatch(1);
            node.system.getWhenTerminated().thenRun(ended::countDown);
            long deadline = System.nanoTime() + TestNode.PATIENCE.toNanos();

            node.system.terminate();
            for (int asked = 0; System.nanoTime() < deadline && !ended.await(1, TimeUnit.MILLISECONDS); asked++) {
                node.regions.send(account(asked), question(node.system.ignoreRef()));
            }
            assertThat(node.system.getWhenTerminated()).isCompleted();
        }
    }
}
