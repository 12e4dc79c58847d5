package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestSystems;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TurnedAwayTest {
    private final Exception failed = new IllegalStateException("nothing runs here any more");

    private final ActorSystem<Void> system =
            TestSystems.typed(Behaviors.empty(), "starting", ConfigFactory.defaultReference());

    @AfterEach
    void stop() {
        system.terminate();
        Local.await(system.getWhenTerminated(), 30);
    }

    @Test
    void aStartThatFailsBecauseTheClusterGaveTheNodeUpIsNoFaultOfTheProgram() {
        assertThat(TurnedAway.whileStarting(system, failed)).isEmpty();

        CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterDowningReason());
        assertThat(TurnedAway.whileStarting(system, failed))
                .get()
                .isInstanceOf(CutOffException.class)
                .extracting(Throwable::getCause)
                .isEqualTo(failed);
    }
}
