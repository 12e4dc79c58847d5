package computer.autonet.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import scala.Option;

/** NODE-19, with the settings of a node. */
class SilenceDetectorTest {
    private static final long BEAT_MILLIS = 500;
    private static final Config SETTINGS = ConfigFactory.parseResourcesAnySyntax("cluster")
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve()
            .getConfig("pekko.cluster.failure-detector");

    private long now;
    private final SilenceDetector detector = new SilenceDetector(SETTINGS, Option.empty(), () -> now);

    @BeforeEach
    void allIsWell() {
        assertThat(SETTINGS.getString("implementation-class")).isEqualTo(SilenceDetector.class.getName());
        for (int beat = 0; beat < 100; beat++) {
            detector.heartbeat();
            now += BEAT_MILLIS;
            assertThat(detector.isAvailable()).isTrue();
        }
    }

    private long millisUntilUnreachable() {
        long begun = now;
        while (detector.isAvailable() && now - begun < 60_000) {
            now += BEAT_MILLIS;
        }
        return now - begun;
    }

    @Test
    void aSilentMemberIsUnreachableWithinThreeSecondsAndAPauseDoesNotBringItBack() {
        assertThat(millisUntilUnreachable()).isBetween(2_000L, 3_000L);
        now += 10_000;
        assertThat(detector.isAvailable()).isFalse();
        detector.heartbeat();
        assertThat(detector.isAvailable()).isTrue();
    }

    @Test
    void afterItsOwnPauseANodeWaitsForAnswersBeforeItAccusesAnybody() {
        now += 10_000;
        assertThat(millisUntilUnreachable()).isEqualTo(1_500);
    }
}
