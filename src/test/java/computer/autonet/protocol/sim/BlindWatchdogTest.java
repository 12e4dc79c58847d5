package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.training.replay.Watchdog;
import computer.autonet.protocol.law.Law;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A watchdog that cannot look names the rounds that it has missed. */
class BlindWatchdogTest {
    private final ChallengeCourt court = new ChallengeCourt(1);
    private final OwnerDataWorkshop workshop = court.workshop;
    private final List<String> events = new ArrayList<>();

    private Watchdog start() {
        workshop.rounds = 1;
        court.start();
        return new Watchdog(
                workshop.client(),
                new SoftmaxTrainer(Runnable::run),
                key(ChallengeCourt.CHALLENGER),
                workshop.project(),
                Law.WHOLE,
                (event, work, detail) -> events.add(event));
    }

    @Test
    void chal08WorkThatCouldNotBeReadUntilItsRoundWasFinalIsMissed() {
        Watchdog watchdog = start();
        court.published(1);
        Map<Hash, byte[]> hidden = Map.copyOf(workshop.blobs);
        workshop.blobs.clear();
        assertThat(watchdog.turn()).isTrue();
        assertThat(events).containsOnly("unchecked");
        assertThat(watchdog.missedRounds()).isEmpty();

        workshop.blobs.putAll(hidden);
        court.finish();
        assertThat(watchdog.turn()).isFalse();
        assertThat(watchdog.missedRounds()).containsExactly(1);
    }

    @Test
    void chal08AWindowThatPassesBetweenTwoTurnsIsMissed() {
        Watchdog watchdog = start();
        assertThat(workshop.state().models()).isEmpty();
        assertThat(watchdog.turn()).isTrue();
        court.finish();
        assertThat(watchdog.turn()).isFalse();
        assertThat(watchdog.missedRounds()).containsExactly(1);
    }

    @Test
    void chal08CheckedWorkAndWorkThatNobodyCanChallengeAreNotMissed() {
        workshop.solverData = true;
        workshop.privateData = true;
        Watchdog watchdog = start();
        court.published(1);
        assertThat(watchdog.turn()).isTrue();
        court.finish();
        assertThat(watchdog.turn()).isFalse();
        assertThat(events).containsOnly("checked", "skipped");
        assertThat(watchdog.missedRounds()).isEmpty();
    }
}
