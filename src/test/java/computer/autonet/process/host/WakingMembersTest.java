package computer.autonet.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.FailureDetectorWithAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three members with Pekko's split-brain resolver, and failure detectors that the test controls. */
@Tag("faults")
@Tag("alone")
class WakingMembersTest {
    private static final long STABLE_SECONDS = 8;

    /** Each is an observer's name and the address of a member that it cannot reach. */
    private static final Set<List<String>> UNREACHABLE = ConcurrentHashMap.newKeySet();

    /** The leader is first. */
    private final List<ActorSystem<Void>> systems = new ArrayList<>();

    /** Pekko creates one for each observed member. */
    public static final class ScriptedDetector implements FailureDetector, FailureDetectorWithAddress {
        private final String observer;
        private volatile String subject = "";

        @SuppressWarnings("UnusedVariable") // Pekko requires this signature.
        public ScriptedDetector(Config settings, EventStream events) {
            observer = settings.getString("observer");
        }

        @Override
        public boolean isAvailable() {
            return !UNREACHABLE.contains(List.of(observer, subject));
        }

        @Override
        public boolean isMonitoring() {
            return true;
        }

        @Override
        public void heartbeat() {}

        @Override
        public void setAddress(String address) {
            subject = address;
        }
    }

    @AfterEach
    void stop() {
        systems.forEach(ActorSystem::terminate);
        UNREACHABLE.clear();
    }

    @Test
    void node27NobodyIsRemovedWhenAMemberWakesJustBeforeTheDecision() throws InterruptedException {
        start();
        systems.forEach(WakingMembers::start);

        wakeForTheLeaderOnly();
        wakeForAll();

        Patience.await(
                "all are reachable",
                30,
                () -> cluster(0).state().getUnreachable().isEmpty());
        assertThat(membersUp(0)).isEqualTo(3);
    }

    @Test
    void node27ALinkThatStaysBrokenStillRemovesBothOfItsEnds() throws InterruptedException {
        start();
        systems.forEach(WakingMembers::start);

        wakeForTheLeaderOnly();

        Patience.await("only the leader is left", 30, () -> membersUp(0) == 1);
        assertThat(cluster(0).selfMember().status()).isEqualTo(MemberStatus.up());
    }

    /** If this fails after an upgrade of Pekko, {@link WakingMembers} may no longer be needed. */
    @Test
    void pekkoAloneAlsoRemovesTheHealthyMember() throws InterruptedException {
        start();

        wakeForTheLeaderOnly();
        wakeForAll();

        Patience.await("only the leader is left", 30, () -> membersUp(0) == 1);
        assertThat(cluster(0).selfMember().status()).isEqualTo(MemberStatus.up());
    }

    /** Two seconds after Pekko alone decides, and two before a postponed decision. */
    private static void wakeForAll() throws InterruptedException {
        pause(STABLE_SECONDS / 2 + 2);
        UNREACHABLE.clear();
    }

    /** Both others mark member 1 unreachable. Late in the resolver's wait, the leader reaches it again. */
    private void wakeForTheLeaderOnly() throws InterruptedException {
        UNREACHABLE.addAll(List.of(link(0, 1), link(2, 1)));
        Patience.await(
                "one is unreachable",
                30,
                () -> !cluster(0).state().getUnreachable().isEmpty());
        pause(STABLE_SECONDS / 2 + 1);
        UNREACHABLE.remove(link(0, 1));
    }

    private void start() {
        for (int member = 0; member < 3; member++) {
            Config settings =
                    ConfigFactory.parseString("""
                    pekko.actor.provider = cluster
                    pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    pekko.coordinated-shutdown { run-by-actor-system-terminate = off, run-by-jvm-shutdown-hook = off }
                    pekko.cluster {
                      jmx.enabled = off
                      gossip-interval = 100ms
                      leader-actions-interval = 100ms
                      unreachable-nodes-reaper-interval = 100ms
                      failure-detector { implementation-class = "%s", observer = "%d", heartbeat-interval = 100ms }
                      downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                      split-brain-resolver { stable-after = %ds, down-all-when-unstable = off }
                    }
                    """.formatted(ScriptedDetector.class.getName(), member, STABLE_SECONDS));
            systems.add(TestSystems.typed(
                    Behaviors.empty(), "waking", settings.withFallback(ConfigFactory.defaultReference())));
        }
        systems.sort(Comparator.comparing(system -> system.address().getPort().orElseThrow()));
        for (int member = 0; member < 3; member++) {
            cluster(member).join(cluster(0).selfAddress());
        }
        Patience.await("a cluster of three", 60, () -> membersUp(0) + membersUp(1) + membersUp(2) == 9);
        Patience.await("both observe the second", 30, () -> observesTheSecond(0) && observesTheSecond(2));
    }

    private boolean observesTheSecond(int member) {
        return cluster(member).failureDetector().isMonitoring(cluster(1).selfAddress());
    }

    private List<String> link(int observer, int subject) {
        return List.of(
                systems.get(observer).settings().config().getString("pekko.cluster.failure-detector.observer"),
                cluster(subject).selfAddress().toString());
    }

    private long membersUp(int member) {
        return StreamSupport.stream(cluster(member).state().getMembers().spliterator(), false)
                .filter(each -> each.status().equals(MemberStatus.up()))
                .count();
    }

    private Cluster cluster(int member) {
        return Cluster.get(systems.get(member).classicSystem());
    }

    /** The resolver runs on real time. */
    private static void pause(long seconds) throws InterruptedException {
        new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
    }
}
