package computer.autonet.peer.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.port.BlobException;
import computer.autonet.testkit.MemoryIndex;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.SelfUp;
import org.apache.pekko.cluster.typed.Subscribe;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes with a disk each. */
class PeerBlobsTest {
    /** A time after every upload. */
    private static final long LATER = Long.MAX_VALUE / 2;

    @TempDir
    Path directory;

    private static <T> T await(CompletionStage<T> stage)
            throws ExecutionException, InterruptedException, TimeoutException {
        return stage.toCompletableFuture().get(40, TimeUnit.SECONDS);
    }

    /** The test says when a node has gone, and a node goes without a word. */
    private static final String BY_HAND = """
            pekko.cluster.split-brain-resolver.stable-after = 10 minutes
            pekko.coordinated-shutdown.run-by-actor-system-terminate = off
            """;

    /** One node; the first of the test forms the cluster, the next joins it. */
    private static final class Node implements AutoCloseable {
        final ActorSystem<Void> system;
        final DiskBlobs disk;
        final PeerBlobs blobs;
        final UploadLedger ledger;
        volatile Duration clockAhead = Duration.ZERO;

        /** The members that this node does not count as hosts. */
        final Set<Address> gateways = ConcurrentHashMap.newKeySet();

        Node(Path directory, ActorSystem<?>... first) throws IOException {
            this(directory, Duration.ofSeconds(20), first);
        }

        Node(Path directory, Duration search, ActorSystem<?>... first) throws IOException {
            this(directory, search, false, first);
        }

        Node(Path directory, Duration search, boolean prunes, ActorSystem<?>... first) throws IOException {
            system = TestSystems.typed(Behaviors.empty(), "autonet", config());
            Cluster cluster = Cluster.get(system);
            TestProbe<SelfUp> up = TestProbe.create(system);
            cluster.subscriptions().tell(Subscribe.create(up.ref(), SelfUp.class));
            var seed = first.length == 0 ? cluster : Cluster.get(first[0]);
            cluster.manager().tell(Join.create(seed.selfMember().address()));
            up.receiveMessage(Duration.ofSeconds(40));
            // A put asks the view of the members, which follows their events.
            List<Cluster> all = Stream.concat(Stream.of(first), Stream.of(system))
                    .map(Cluster::get)
                    .toList();
            up.awaitAssert(Duration.ofSeconds(40), () -> {
                assertThat(all)
                        .allSatisfy(node -> assertThat(node.state().getMembers())
                                .hasSize(all.size())
                                .allSatisfy(
                                        member -> assertThat(member.status()).isEqualTo(MemberStatus.up())));
                return true;
            });
            disk = DiskBlobs.open(directory, 1 << 22, 2);
            ledger = new UploadLedger(
                    new MemoryIndex(),
                    disk,
                    Duration.ofNanos(prunes ? 1 : 0),
                    () -> InstantSource.system().instant().plus(clockAhead),
                    system.dispatchers().lookup(DispatcherSelector.blocking()));
            blobs = new PeerBlobs(
                    system, disk, PeerBlobsTest::name, member -> !gateways.contains(member.address()), ledger, search);
        }

        static Config config() {
            return ConfigFactory.parseString(BY_HAND)
                    .withFallback(ConfigFactory.parseResourcesAnySyntax("cluster"))
                    .withFallback(ConfigFactory.defaultReferenceUnresolved())
                    .resolve();
        }

        /** As {@code kill -9} does: the others are not told. */
        void kill() {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }

        void awaitUnreachable() {
            TestProbe.<Object>create(system).awaitAssert(Duration.ofSeconds(20), Duration.ofMillis(50), () -> {
                assertThat(Cluster.get(system).state().getUnreachable()).hasSize(1);
                return true;
            });
        }

        @Override
        public void close() {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
            disk.close();
        }
    }

    private static byte[] content(int seed, int size) {
        byte[] content = new byte[size];
        new Random(seed).nextBytes(content);
        return content;
    }

    @Test
    void gate16APutIsOnTwoDisksAndAGetFetchesWhatIsOnAnother() throws Exception {
        try (var one = new Node(directory.resolve("one"))) {
            // Alone, one disk is enough; what is put now is not elsewhere.
            byte[] early = content(1, 700_001);
            BlobId only = await(one.blobs.put(new ByteArrayInputStream(early)));
            try (var two = new Node(directory.resolve("two"), one.system)) {
                assertThat(await(two.disk.has(only))).isFalse();
                byte[] late = content(2, 300_000);
                BlobId both = await(two.blobs.put(new ByteArrayInputStream(late)));
                assertThat(await(one.disk.bytes(both, late.length))).isEqualTo(late);
                assertThat(await(two.disk.bytes(both, late.length))).isEqualTo(late);

                assertThat(await(two.blobs.bytes(only, early.length))).isEqualTo(early);
                assertThat(await(two.disk.has(only))).isTrue();

                assertThatThrownBy(() -> await(two.blobs.get(BlobId.of(new byte[] {3}))))
                        .hasCauseInstanceOf(BlobException.class)
                        .hasMessageContaining("ABSENT")
                        .hasMessageEndingWith("asked in vain: " + name(one));
            }
        }
    }

    private static void awaitPeers(int count, Node... nodes) {
        for (Node node : nodes) {
            Patience.await(count + " peers", 20, () -> node.blobs.stayingPeers() == count);
        }
    }

    private static List<BlobId> held(Node node) throws Exception {
        return await(node.disk.list(Optional.empty(), 1_000));
    }

    private static List<BlobId> putOnDisk(Node node, int firstSeed, int count) throws Exception {
        List<BlobId> ids = new ArrayList<>();
        for (int seed = firstSeed; seed < firstSeed + count; seed++) {
            ids.add(await(node.disk.put(new ByteArrayInputStream(content(seed, 1_000)))));
        }
        return ids;
    }

    @Test
    void blob13EachBlobGetsOneCopyOnAnotherHostAndANewOneWhenThatHostIsGone() throws Exception {
        try (var one = new Node(directory.resolve("one"))) {
            List<BlobId> ids = putOnDisk(one, 0, 21);
            assertThat(one.blobs.replicate()).as("alone").isEqualTo(ids.size());
            try (var two = new Node(directory.resolve("two"), one.system)) {
                awaitPeers(1, one);
                one.gateways.add(Cluster.get(two.system).selfMember().address());
                assertThat(one.blobs.replicate()).as("beside a gateway").isEqualTo(ids.size());
                one.gateways.clear();
                assertThat(one.blobs.replicate()).isZero();
                assertThat(held(two)).hasSameElementsAs(ids);

                try (var three = new Node(directory.resolve("three"), one.system, two.system)) {
                    awaitPeers(2, one);
                    assertThat(one.blobs.replicate()).isZero();
                    assertThat(held(three)).as("no third copies").isEmpty();

                    two.kill();
                    awaitPeers(1, one);
                    assertThat(held(three)).as("before the pass").isEmpty();
                    assertThat(one.blobs.replicate()).isZero();
                    assertThat(held(three)).hasSameElementsAs(ids);
                }
            }
        }
    }

    @Test
    void blob15NodesThatStopTogetherHandOverToOneThatStays() throws Exception {
        Duration time = Duration.ofSeconds(40);
        try (var one = new Node(directory.resolve("one"));
                var two = new Node(directory.resolve("two"), one.system);
                var three = new Node(directory.resolve("three"), one.system, two.system)) {
            awaitPeers(2, one, two, three);
            List<BlobId> ids = putOnDisk(one, 0, 5);
            assertThat(putOnDisk(two, 0, 5)).isEqualTo(ids);

            assertThat(one.blobs.handOver(time)).isTrue();
            assertThat(held(three)).isEmpty();
            assertThat(two.blobs.handOver(time)).isTrue();
            assertThat(held(three)).hasSameElementsAs(ids);
            assertThat(three.blobs.handOver(time)).as("nobody stays").isFalse();
        }
    }

    private static String name(Node node) {
        return name(Cluster.get(node.system).selfMember());
    }

    private static String name(Member member) {
        return "node-" + member.uniqueAddress().longUid();
    }

    /** As soon as a node knows so many of them. */
    private static Set<ActorRef<KeeperRequest>> keepers(Node node, int count) {
        TestProbe<Receptionist.Listing> listing = TestProbe.create(node.system);
        node.system.receptionist().tell(Receptionist.subscribe(BlobKeeper.KEY, listing.ref()));
        Set<ActorRef<KeeperRequest>> known = Set.of();
        while (known.size() < count) {
            known = listing.receiveMessage(Duration.ofSeconds(40)).getServiceInstances(BlobKeeper.KEY);
        }
        return known;
    }

    /** As a node that was killed a moment ago, of which the others do not know it yet. */
    @Tag("faults")
    @Tag("alone")
    @Test
    void gate16APeerThatDoesNotAnswerHoldsUpNeitherAPutNorAGet() throws Exception {
        try (var one = new Node(directory.resolve("one"));
                var two = new Node(directory.resolve("two"), one.system)) {
            BlobId first = await(two.blobs.put(new ByteArrayInputStream(content(1, 1_000))));
            for (int number = 0; number < 4; number++) {
                one.system
                        .receptionist()
                        .tell(Receptionist.register(
                                BlobKeeper.KEY,
                                one.system.systemActorOf(
                                        Behaviors.<KeeperRequest>ignore(), "silent-" + number, Props.empty())));
            }
            keepers(one, 6);
            for (int seed = 10; seed < 13; seed++) {
                byte[] content = content(seed, 50_000);
                long begun = System.nanoTime();
                BlobId id = await(one.blobs.put(new ByteArrayInputStream(content)));
                assertThat(await(two.disk.has(id))).isTrue();
                assertThat(System.nanoTime() - begun).isLessThan(TimeUnit.SECONDS.toNanos(30));
            }
            BlobId alone = await(two.disk.put(new ByteArrayInputStream(content(20, 2_000))));
            assertThat(await(one.blobs.bytes(alone, 2_000))).isEqualTo(content(20, 2_000));
            assertThat(await(one.disk.has(first))).isTrue();
        }
    }

    /** As one whose processor is taken: nobody else may be left to take the blob. */
    @Tag("faults")
    @Tag("alone")
    @Test
    void gate16WhoDoesNotOpenABlobInTimeIsAskedForItAgain() throws Exception {
        try (var one = new Node(directory.resolve("one"));
                var two = new Node(directory.resolve("two"), one.system)) {
            BlobId id = await(one.disk.put(new ByteArrayInputStream(content(1, 1_000))));
            var opens = new AtomicInteger();
            // Those of this actor system have no address.
            Map<Boolean, List<ActorRef<KeeperRequest>>> here = keepers(one, 2).stream()
                    .collect(Collectors.partitioningBy(
                            keeper -> keeper.path().address().hasLocalScope()));
            ActorRef<KeeperRequest> ofOne =
                    Objects.requireNonNull(here.get(true)).get(0);
            ActorRef<KeeperRequest> ofTwo =
                    Objects.requireNonNull(here.get(false)).get(0);
            ActorRef<KeeperRequest> busy = one.system.systemActorOf(
                    Behaviors.receiveMessage(request -> {
                        if (opens.incrementAndGet() > 1) {
                            ofOne.tell(request);
                        }
                        return Behaviors.same();
                    }),
                    "busy",
                    Props.empty());
            TestProbe<KeeperRequest.Held> held = TestProbe.create(one.system);
            ofTwo.tell(new KeeperRequest.Hold(id.toString(), busy, held.ref()));
            assertThat(held.receiveMessage(Duration.ofSeconds(40)).held()).isTrue();
            assertThat(await(two.disk.has(id))).isTrue();
        }
    }

    /** A node that is cut off cannot tell: the other one may be acknowledging, too, and neither disk has both. */
    @Test
    void gate16APutIsNotAcknowledgedOnOneDiskWhileAMemberDoesNotAnswer() throws Exception {
        try (var one = new Node(directory.resolve("one"), Duration.ofSeconds(2));
                var two = new Node(directory.resolve("two"), one.system)) {
            two.kill();
            one.awaitUnreachable();
            byte[] content = content(1, 1_000);
            assertThatThrownBy(() -> await(one.blobs.put(new ByteArrayInputStream(content))))
                    .cause()
                    .isInstanceOfSatisfying(
                            BlobException.class,
                            refused -> assertThat(refused.reason()).isEqualTo(BlobException.Reason.ONE_COPY));
            assertThat(await(one.disk.has(BlobId.of(content))))
                    .as("what is put again")
                    .isTrue();
        }
    }

    /** Whoever hears that a blob is absent gives up on it: a program would go on without its module. */
    @Test
    void gate16WhatANodeThatDoesNotAnswerMayHaveIsNotAbsent() throws Exception {
        try (var one = new Node(directory.resolve("one"));
                var two = new Node(directory.resolve("two"), one.system)) {
            BlobId id = await(two.disk.put(new ByteArrayInputStream(content(1, 1_000))));
            String dead = name(two);
            two.kill();
            one.awaitUnreachable();
            assertThatThrownBy(() -> await(one.blobs.get(id)))
                    .cause()
                    .hasMessageEndingWith("no answer from " + dead)
                    .isInstanceOfSatisfying(
                            BlobException.class,
                            refused -> assertThat(refused.reason()).isEqualTo(BlobException.Reason.UNANSWERED));
        }
    }

    @Test
    void gate16WhatAMemberMayHaveWhoseKeeperIsNotKnownYetIsNotAbsent() throws Exception {
        try (var one = new Node(directory.resolve("one"))) {
            ActorSystem<Void> starting = TestSystems.typed(Behaviors.empty(), "autonet", Node.config());
            try {
                Cluster seed = Cluster.get(one.system);
                Cluster.get(starting)
                        .manager()
                        .tell(Join.create(seed.selfMember().address()));
                Patience.await(
                        "two members",
                        10,
                        () -> StreamSupport.stream(seed.state().getMembers().spliterator(), false)
                                        .filter(member -> member.status().equals(MemberStatus.up()))
                                        .count()
                                == 2);
                assertThatThrownBy(() -> await(one.blobs.get(BlobId.of(content(1, 1_000)))))
                        .cause()
                        .isInstanceOfSatisfying(
                                BlobException.class,
                                refused -> assertThat(refused.reason()).isEqualTo(BlobException.Reason.UNANSWERED));
            } finally {
                starting.terminate();
            }
        }
    }

    /** It sees no other member, and knows nothing of a cluster that may be there without it. */
    @Test
    void gate16ANodeThatIsNoMemberAcknowledgesNothing() throws Exception {
        var system = TestSystems.typed(Behaviors.<Void>empty(), "autonet", Node.config());
        try (var disk = DiskBlobs.open(directory.resolve("one"), 1 << 22, 2)) {
            var blobs = new PeerBlobs(
                    system,
                    disk,
                    PeerBlobsTest::name,
                    member -> true,
                    new UploadLedger(
                            new MemoryIndex(), disk, Duration.ZERO, InstantSource.system(), ForkJoinPool.commonPool()),
                    Duration.ofSeconds(1));
            assertThatThrownBy(() -> await(blobs.put(new ByteArrayInputStream(content(1, 1_000)))))
                    .cause()
                    .isInstanceOfSatisfying(
                            BlobException.class,
                            refused -> assertThat(refused.reason()).isEqualTo(BlobException.Reason.ONE_COPY));
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }

    /** What it still looks for a second disk for, when the others have gone on without it, is on one. */
    @Tag("faults")
    @Tag("alone")
    @Test
    void gate16ANodeThatIsGivenUpAcknowledgesNothing() throws Exception {
        try (var one = new Node(directory.resolve("one"), Duration.ofSeconds(8));
                var two = new Node(directory.resolve("two"), one.system)) {
            two.kill();
            one.awaitUnreachable();
            var put = one.blobs.put(new ByteArrayInputStream(content(1, 1_000))).toCompletableFuture();
            Cluster cluster = Cluster.get(one.system);
            cluster.manager().tell(new Down(cluster.selfMember().address()));
            assertThatThrownBy(() -> await(put)).isInstanceOf(ExecutionException.class);
        }
    }

    /** Asked before anybody knew that it was dead. */
    @Test
    void gate16OneDiskIsEnoughAsSoonAsTheClusterHasGivenUpTheOther() throws Exception {
        try (var one = new Node(directory.resolve("one"));
                var two = new Node(directory.resolve("two"), one.system)) {
            two.kill();
            var put = one.blobs.put(new ByteArrayInputStream(content(1, 1_000))).toCompletableFuture();
            one.awaitUnreachable();
            assertThat(put).isNotDone();
            Cluster.get(one.system)
                    .manager()
                    .tell(new Down(Cluster.get(one.system)
                            .state()
                            .getUnreachable()
                            .iterator()
                            .next()
                            .address()));
            assertThat(await(one.disk.has(await(put)))).isTrue();
        }
    }

    private static BlobId upload(Node node, Identity uploader, int seed) throws Exception {
        byte[] bytes = content(seed, 1_000);
        return await(node.blobs.put(
                uploader,
                BlobId.of(bytes),
                Source.single(bytes)
                        .runWith(JavaFlowSupport.Sink.<byte[]>asPublisher(AsPublisher.WITHOUT_FANOUT), node.system)));
    }

    @Test
    void retain05UploadsAndDeletionsReachEveryCopy() throws Exception {
        var alice = new Identity(Hash.digest("alice"));
        Map<Identity, Long> released = Map.of(alice, LATER);
        Duration search = Duration.ofSeconds(20);
        try (var one = new Node(directory.resolve("one"), search, true);
                var two = new Node(directory.resolve("two"), search, true, one.system)) {
            awaitPeers(1, one, two);
            BlobId shared = upload(one, alice, 1);
            await(two.ledger.uploading(shared, new Identity(Hash.digest("bob")), false));
            assertThat(await(one.blobs.prune(shared, released)))
                    .as("only the peer knows Bob's upload")
                    .isFalse();
            assertThat(await(two.blobs.prune(upload(one, alice, 2), released))).isTrue();

            // BLOB-18: a claim counts as an upload, and cannot revive a pruned blob.
            var carol = new Identity(Hash.digest("carol"));
            BlobId claimed = await(two.blobs.keep(carol, upload(one, alice, 5)));
            assertThat(await(one.blobs.prune(claimed, released))).isFalse();
            assertThat(await(one.blobs.prune(claimed, Map.of(alice, LATER, carol, LATER))))
                    .isTrue();
            assertThatThrownBy(() -> await(two.blobs.keep(carol, claimed))).hasMessageContaining("is not stored whole");

            // The second node misses two deletions, as if it had been offline.
            BlobId read = upload(one, alice, 3);
            await(one.ledger.prune(read, released));
            await(one.ledger.prune(upload(one, alice, 4), released));
            assertThatThrownBy(() -> await(one.blobs.get(read))).hasMessageContaining("retention time");
            assertThat(two.blobs.replicate()).isZero();
            assertThat(List.of(held(one), held(two))).containsOnly(List.of(shared));

            BlobId again = upload(two, alice, 2);
            assertThat(held(one)).contains(again);
            try (var keeping = new Node(directory.resolve("three"), one.system, two.system)) {
                awaitPeers(2, one, keeping);
                await(keeping.blobs.bytes(again, 1_000));
                assertThat(await(one.blobs.prune(again, released)))
                        .as("a node without retention has it")
                        .isFalse();
            }
        }
    }

    @Test
    void retain14ByDefaultAnUnneededPayloadLeavesEveryDiskAndOtherBlobsStay() throws Exception {
        var alice = new Identity(Hash.digest("alice"));
        try (var one = new Node(directory.resolve("one"));
                var two = new Node(directory.resolve("two"), one.system)) {
            awaitPeers(1, one, two);
            BlobId ordinary = upload(one, alice, 1);
            byte[] content = content(2, 1_000);
            BlobId payload = await(one.blobs.putTemporary(
                    alice,
                    BlobId.of(content),
                    Source.single(content)
                            .runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), one.system)));
            assertThat(held(two)).containsExactlyInAnyOrder(ordinary, payload);

            Map<Identity, Long> released = Map.of(alice, LATER);
            assertThat(await(two.blobs.pruneEarly(ordinary, released))).isFalse();
            assertThat(await(two.blobs.pruneEarly(payload, released))).isTrue();
            assertThat(List.of(held(one), held(two))).containsOnly(List.of(ordinary));
        }
    }

    @Test
    void retain12OneFastClockLetsNoProjectExpire() throws Exception {
        Duration search = Duration.ofSeconds(20);
        try (var one = new Node(directory.resolve("one"), search, true);
                var two = new Node(directory.resolve("two"), search, true, one.system)) {
            awaitPeers(1, one, two);
            long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
            one.clockAhead = Duration.ofDays(2);
            assertThat(await(one.blobs.hasExpired(0, tomorrow))).isFalse();
            two.clockAhead = one.clockAhead;
            assertThat(await(one.blobs.hasExpired(0, tomorrow))).isTrue();
        }
    }
}
