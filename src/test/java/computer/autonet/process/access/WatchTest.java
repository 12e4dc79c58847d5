package computer.autonet.process.access;

import static computer.autonet.process.access.TestNode.await;
import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;
import static computer.autonet.testkit.People.account;
import static computer.autonet.testkit.People.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.entity.AccountActor;
import computer.autonet.process.host.HostFixture;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.People;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node under watch: every entry once and in order, also for the slow; nothing stays in memory for nothing. */
class WatchTest {
    private static final InstantSource CLOCK = InstantSource.system();

    @TempDir
    Path directory;

    private static void transfers(TestNode node, long from, long to) {
        for (long nonce = from; nonce <= to; nonce++) {
            assertThat(await(node.submit(transfer(ALICE, BOB, "1", nonce, CLOCK.millis()))))
                    .isInstanceOf(Reply.Accepted.class);
        }
    }

    private static SealedEntry next(SinkQueueWithCancel<Bytes> watch) {
        Optional<Bytes> stored = await((CompletionStage<Optional<Bytes>>) watch.pull());
        return EntryCodec.read(account(ALICE), stored.orElseThrow());
    }

    private static List<Long> slots(TestNode node, ReadLog log, long from) {
        return await(LogFollower.recorded(account(ALICE), log, from).runWith(Sink.seq(), node.system)).stream()
                .map(EntryCodec::slot)
                .toList();
    }

    /** Has Alice pay until 20 records beside the chain stand between her entries, and gives these. */
    private static List<ReadLog.Found> withMarks(TestNode node, ReadLog log) {
        for (long nonce = 1; nonce < 1_000; nonce++) {
            transfers(node, nonce, nonce);
            List<ReadLog.Found> all = await(log.entries(account(ALICE), 0).runWith(Sink.seq(), node.system));
            if (all.get(all.size() - 1).sequence() >= all.size() + 20) {
                return all;
            }
        }
        throw new AssertionError("no delivery was recorded");
    }

    @Test
    void host12AReadOfTheEndOfALogBeginsWhereTheLastOneDidAndEveryOtherIsComplete() {
        try (var node = new TestNode(directory, CLOCK, "autonet.process.marks-batch = 1")) {
            var log = new ReadLog(node.system);
            List<ReadLog.Found> all = withMarks(node, log);
            long last = all.size() - 1L;
            assertThat(slots(node, log, last)).containsExactly(last);
            assertThat(log.sequences.least(account(ALICE), last - 1))
                    .isEqualTo(all.get(all.size() - 2).sequence());
            var other = new ReadLog(node.system);
            for (long from = 0; from <= all.size(); from++) {
                List<Long> rest = LongStream.range(from, all.size()).boxed().toList();
                assertThat(slots(node, log, from)).as("behind the known place").isEqualTo(rest);
                assertThat(slots(node, other, from)).as("going forward").isEqualTo(rest);
            }
        }
    }

    @Test
    void http20EachEntryIsFoundByItsSlotAmongTheRecordsBesideTheChain() {
        try (var node = new TestNode(directory, CLOCK, "autonet.process.marks-batch = 1")) {
            List<ReadLog.Found> all = withMarks(node, new ReadLog(node.system));
            for (int slot = all.size() + 2; slot >= 0; slot--) {
                assertThat(await(node.processes.entry(account(ALICE), slot).runWith(Sink.seq(), node.system)))
                        .isEqualTo(slot < all.size() ? List.of(all.get(slot).stored()) : List.of());
            }
        }
    }

    @Test
    void host12APlaceThatIsWrongLosesNoEntry() {
        try (var node = new TestNode(directory, CLOCK, "autonet.process.marks-batch = 1")) {
            var log = new ReadLog(node.system);
            List<ReadLog.Found> all = withMarks(node, log);
            for (long wrong : List.of(all.get(6).sequence(), 1_000_000L)) {
                log.sequences.forget(account(ALICE));
                log.sequences.found(account(ALICE), 4, wrong);
                assertThat(slots(node, log, 5)).hasSize(all.size() - 5).startsWith(5L);
            }
        }
    }

    @Test
    void host12ASlowWatcherGetsEveryEntryOnceAndInOrder() {
        try (var node = new TestNode(directory, CLOCK, "autonet.process { watch-buffer = 2, watch-renewal = 300ms }")) {
            transfers(node, 1, 3);
            var watch = node.processes.watch(account(ALICE), 1).runWith(Sink.queue(1), node.system);
            assertThat(next(watch).draft().slot()).isEqualTo(1);
            // Far more than all buffers hold, while the watcher looks away.
            transfers(node, 4, 40);
            Hash previous = null;
            for (long slot = 2; slot < 40; slot++) {
                SealedEntry entry = next(watch);
                assertThat(entry.draft().slot()).isEqualTo(slot);
                if (previous != null) {
                    assertThat(entry.previous()).isEqualTo(previous);
                }
                previous = entry.hash();
            }
            // Live again: nothing was there to read when it was asked for.
            var after = watch.pull();
            transfers(node, 41, 41);
            assertThat(EntryCodec.read(account(ALICE), await(after).orElseThrow())
                            .draft()
                            .slot())
                    .isEqualTo(40);
            watch.cancel();
            assertThat(await(node.processes.entries(account(ALICE), 39).runWith(Sink.seq(), node.system)))
                    .hasSize(2);
        }
    }

    @Test
    void host09IdleProcessesLeaveMemoryAndComeBackWhenAsked() {
        try (var node =
                new TestNode(directory, CLOCK, "autonet.process { idle-timeout = 500ms, marks-delay = 50ms }")) {
            transfers(node, 1, 2);
            var sharding = ClusterSharding.get(node.system);
            TestProbe<CurrentShardRegionState> probe = TestProbe.create(node.system);
            probe.awaitAssert(Duration.ofSeconds(20), () -> {
                sharding.shardState().tell(new GetShardRegionState(AccountActor.KIND.key(), probe.getRef()));
                var shards = probe.receiveMessage(Duration.ofSeconds(3)).getShards();
                assertThat(shards).isNotEmpty();
                assertThat(shards.stream()
                                .mapToInt(shard -> shard.getEntityIds().size())
                                .sum())
                        .as("accounts in memory")
                        .isZero();
                return true;
            });
            assertThat(balance(node, account(BOB))).isEqualTo(Amount.parseTokens("2"));
        }
    }

    @Test
    void host07ARequestThatNobodyAcceptsComesBackThroughTheNode() {
        try (var node = new TestNode(directory, CLOCK, "")) {
            var nowhere = new ProcessId(Kind.PROJECT, Hash.digest("never founded"));
            var stake = ProjectCommand.Join.stake(nowhere, Role.SOLVER, Amount.parseTokens("60"), CLOCK.millis());
            var reply = await(node.submit(People.sign(ALICE, account(ALICE), stake, 1, CLOCK.millis())));
            assertThat(reply).isInstanceOf(Reply.Accepted.class);
            List<Bytes> both =
                    await(node.processes.watch(account(ALICE), 0).take(2).runWith(Sink.seq(), node.system));
            assertThat(both).hasSize(2);
            // ACC-23: the log that this began is paid for.
            assertThat(balance(node, account(ALICE))).isEqualTo(Amount.parseTokens("999.999"));
            var refused = await(node.processes.entries(nowhere, 0).runWith(Sink.head(), node.system));
            assertThat(EntryCodec.read(nowhere, refused)
                            .draft()
                            .bounced()
                            .orElseThrow()
                            .code())
                    .isEqualTo(Code.NOT_THE_CREATOR);
        }
    }

    @Test
    void host13MoreRequestsThanMayBeUnderWayAreRefused() {
        try (var node = new TestNode(directory, CLOCK, "autonet.process.max-in-flight = 1")) {
            var first = node.submit(transfer(ALICE, BOB, "1", 1, CLOCK.millis()));
            var second = (Reply.Refused) await(node.submit(transfer(ALICE, BOB, "1", 2, CLOCK.millis())));
            assertThat(second.refusal().code()).isEqualTo(Code.FULL);
            assertThat(await(first)).isInstanceOf(Reply.Accepted.class);
            assertThat(await(node.processes.query(account(ALICE), Question.nonceOf(ALICE.identity())))
                            .nextNonce())
                    .isEqualTo(2);
        }
    }

    private static Amount balance(TestNode node, ProcessId id) {
        return HostFixture.account(await(node.processes.query(id, Question.STATE)))
                .balance();
    }

    /** The process has room for one subscriber, and no renewal comes to help. */
    @Test
    void host12TwoHundredWatchersShareOneSubscription() {
        try (var node = new TestNode(directory, CLOCK, "autonet.process { max-subscribers = 1, watch-renewal = 1h }")) {
            transfers(node, 1, 1);
            List<SinkQueueWithCancel<Bytes>> watches = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                watches.add(node.processes.watch(account(ALICE), 0).runWith(Sink.queue(1), node.system));
            }
            assertThat(watches).allMatch(watch -> next(watch).draft().slot() == 0);
            transfers(node, 2, 2);
            assertThat(watches).allMatch(watch -> next(watch).draft().slot() == 1);

            watches.subList(0, 199).forEach(SinkQueueWithCancel::cancel);
            transfers(node, 3, 3);
            assertThat(next(watches.get(199)).draft().slot()).isEqualTo(2);
        }
    }
}
