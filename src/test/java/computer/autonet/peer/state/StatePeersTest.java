package computer.autonet.peer.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.typesafe.config.ConfigFactory;
import computer.autonet.engine.sync.SnapshotKeys;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("faults")
class StatePeersTest {
    private final List<ActorSystem<Void>> systems = new ArrayList<>();

    @AfterEach
    void stop() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> Local.await(system.getWhenTerminated(), 60));
    }

    /** A node whose answers are as large as a chunk, and consist of its name. */
    private StatePeers node(String name) {
        ActorSystem<Void> system = TestSystems.typed(
                Behaviors.empty(),
                "autonet",
                ConfigFactory.parseString("pekko.coordinated-shutdown.run-by-actor-system-terminate = off")
                        .withFallback(ConfigFactory.parseResourcesAnySyntax("cluster"))
                        .withFallback(ConfigFactory.defaultReferenceUnresolved())
                        .resolve());
        systems.add(system);
        Cluster.get(system)
                .manager()
                .tell(Join.create(Cluster.get(systems.get(0)).selfMember().address()));
        return new StatePeers(
                system,
                request -> GetCertifiedStateResponse.newBuilder()
                        .setValidators(ByteString.copyFromUtf8(
                                request.getSource() == 0 ? name.repeat(2 * SnapshotKeys.CHUNK_BYTES) : ""))
                        .build());
    }

    private static GetCertifiedStateResponse ask(StatePeers node, int source) {
        return Local.await(
                node.ask(GetCertifiedStateRequest.newBuilder().setSource(source).build()), 60);
    }

    private static List<Character> sources(StatePeers node) {
        return Stream.of(0, 1, 2)
                .map(source -> (char) ask(node, source).getValidators().byteAt(0))
                .toList();
    }

    @Test
    void sync01EveryNodeReachesEverySourceUnderTheSameNumberAndTwoAreKeepers() {
        List<StatePeers> nodes = List.of(node("a"), node("b"), node("c"));
        Patience.await(
                "all know each other",
                60,
                () -> nodes.stream().allMatch(node -> ask(node, -1).getSources() == 3));
        List<Character> order = sources(nodes.get(0));
        assertThat(order).containsExactlyInAnyOrder('a', 'b', 'c');
        assertThat(nodes).map(StatePeersTest::sources).containsOnly(order);
        assertThat(ask(nodes.get(0), 3).getValidators()).isEmpty();
        assertThat(nodes).filteredOn(StatePeers::isKeeper).hasSize(2);
    }
}
