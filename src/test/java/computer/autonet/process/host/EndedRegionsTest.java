package computer.autonet.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EndedRegionsTest {
    private final ActorSystem system = TestSystems.classic("regions");
    private final List<ActorRef> told = new CopyOnWriteArrayList<>();
    private final EndedRegions ended = new EndedRegions(Adapter.toTyped(system), "account", told::add);

    @AfterEach
    void stop() {
        TestKit.shutdownActorSystem(system);
    }

    @Test
    void host29WhoMovesShardsHearsOfARegionsEndBeforeTheNextMove() {
        ActorRef stays = new TestKit(system).getRef();
        ActorRef ends = new TestKit(system).getRef();
        ended.look(Set.of(stays, ends), false);
        system.stop(ends);
        Patience.await("the end is told", 5, () -> !told.isEmpty());
        assertThat(told).containsExactly(ends);
    }

    @Test
    void whoMovesShardsHearsOfARegionsEndUntilNothingMoves() {
        ActorRef one = new TestKit(system).getRef();
        ActorRef other = new TestKit(system).getRef();
        ended.look(Set.of(one, other), true);
        assertThat(told).isEmpty();
        ended.look(Set.of(one), true);
        ended.look(Set.of(one), true);
        assertThat(told).containsExactly(other, other);
        ended.look(Set.of(one), false);
        ended.look(Set.of(one), true);
        assertThat(told).hasSize(2);
    }
}
