package computer.autonet.process.access;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.process.access.FollowedLaws.Lacking;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FollowedLawsTest {
    private static final long NOW = 1_700_000_000_000L;

    private final UnknownVersionException why =
            KnownVersions.lacking(Law.FIRST.with(Parameter.RULES_VERSION, 999)).orElseThrow();

    private static Duration pause(Law law, Optional<Lacking> lacking) {
        return FollowedLaws.pause(new LawSchedule(law, Tables.empty(), NOW), lacking, NOW);
    }

    @Test
    void law06TheLogIsReadOftenEnoughForTheShortestNotice() {
        assertThat(pause(Law.FIRST, Optional.empty())).isEqualTo(Duration.ofMinutes(1));
        assertThat(pause(Law.FIRST.with(Parameter.ENACTMENT_NOTICE, 20_000), Optional.empty()))
                .isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void law07AProgramThatHasToStopDoesSoTwentySecondsBeforeAndNotAtItsNextUsualLook() {
        assertThat(pause(Law.FIRST, Optional.of(new Lacking(NOW + 30_000, why))))
                .isEqualTo(Duration.ofSeconds(10));
        assertThat(pause(Law.FIRST, Optional.of(new Lacking(NOW + 300_000, why))))
                .isEqualTo(Duration.ofMinutes(1));
        assertThat(pause(Law.FIRST, Optional.of(new Lacking(NOW, why)))).isEqualTo(Duration.ofMinutes(1));
    }
}
