package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.PhaseTimes;
import org.junit.jupiter.api.Test;

class RoundWorkTest {
    private static RoundWork large(int solvers) {
        return new RoundWork(solvers, 300_000, 10_000, 8_000_000, 8_125_000, 16 << 20);
    }

    @Test
    void proj33TheJoiningTimeIncludesTheDownloadOfTheBase() {
        Law law = KnownVersions.latest();
        assertThat(large(3).joiningMillis(250_000_000, law) - large(3).joiningMillis(0, law))
                .isEqualTo(20_000);
    }

    @Test
    void aHeadStartSavesAboutTheValidationAndAtMostATraining() {
        assertThat(new RoundWork(8, 60_000, 8_000, 460_800, 468_000, 0).headStartSavingMillis())
                .isBetween(8_000L, 9_000L);
        assertThat(new RoundWork(8, 3_000, 8_000, 460_800, 468_000, 0).headStartSavingMillis())
                .isEqualTo(3_000);
    }

    @Test
    void ahead07AHeadStartIsOfferedOnlyWhereValidationOutlastsItsDownloads() {
        assertThat(new RoundWork(16, 60_000, 8_000, 460_800, 468_000, 0).gainsFromHeadStart())
                .isTrue();
        assertThat(new RoundWork(64, 60_000, 8_000, 460_800, 468_000, 0).gainsFromHeadStart())
                .isFalse();
        assertThat(new RoundWork(3, 60_000, 100, 1_000, 1_000, 0).gainsFromHeadStart())
                .isFalse();
        assertThat(large(4).gainsFromHeadStart()).isTrue();
        assertThat(large(5).gainsFromHeadStart()).isFalse();
    }

    @Test
    void transfersGrowWithTheSolversAndTheTimeToCommitDoesNot() {
        PhaseTimes few = large(3).deadlines(1, Law.FIRST);
        PhaseTimes many = large(64).deadlines(1, Law.FIRST);

        assertThat(many.commitMillis()).isEqualTo(few.commitMillis());
        assertThat(many.aggregateMillis() - few.aggregateMillis()).isGreaterThan(61 * 8_125_000L * 8 / 100_000);
    }

    @Test
    void sharedMachinesGetMoreTimeUpToTheLongestPhase() {
        PhaseTimes shared = large(64).deadlines(16, Law.FIRST);

        assertThat(shared.commitMillis())
                .isEqualTo(16 * large(64).deadlines(1, Law.FIRST).commitMillis());
        assertThat(shared.sealMillis()).isEqualTo(Law.FIRST.get(Parameter.LONGEST_PHASE));
    }

    @Test
    void theQuorumWaitsForThreeSolversOnOneNodeButNotForEight() {
        PhaseTimes deadlines = large(3).deadlines(1, Law.FIRST);

        assertThat(large(3).quorum(1, deadlines, Law.FIRST).trainingMillis()).isGreaterThan(3 * 300_000);
        assertThat(large(8).quorum(1, deadlines, Law.FIRST).trainingMillis()).isEqualTo(300_000);
    }
}
