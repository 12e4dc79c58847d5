package computer.autonet.service.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutageDetectorTest {
    private static List<Long> reported(OutageDetector detector, int rounds, Set<Long> missed, int answered) {
        List<Long> all = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            all.addAll(detector.observe(missed, answered, Set.of()));
        }
        return all;
    }

    @Test
    void cloud06AWatcherThatReachesFewerThanHalfOfTheReplicasEndsNoLease() {
        var detector = new OutageDetector(false);

        assertThat(reported(detector, 100, Set.of(1L), 0)).isEmpty();
        assertThat(reported(detector, 100, Set.of(1L, 2L, 3L), 0)).isEmpty();
        assertThat(reported(detector, 100, Set.of(1L, 2L), 1)).isEmpty();
        assertThat(detector.mayBeCutOff()).isTrue();
    }

    @Test
    void cloud06OnlyThreeConsecutiveMissesBesideAnsweringReplicasEndALease() {
        var detector = new OutageDetector(false);

        assertThat(reported(detector, 2, Set.of(1L), 2)).isEmpty();
        assertThat(reported(detector, 1, Set.of(1L, 2L), 0)).isEmpty();
        assertThat(reported(detector, 2, Set.of(1L), 2)).isEmpty();
        assertThat(reported(detector, 1, Set.of(), 2)).isEmpty();
        assertThat(reported(detector, 3, Set.of(1L), 2)).containsExactly(1L);
    }

    @Test
    void aWatcherThatTrustsItsProbesReportsTheOnlyReplica() {
        assertThat(reported(new OutageDetector(true), 3, Set.of(1L), 0)).containsExactly(1L);
    }

    @Test
    void cloud06AWatcherThatReachesHalfEndsOnlyLeasesWithoutHeartbeats() {
        var detector = new OutageDetector(false);

        assertThat(reported(detector, 100, Set.of(1L), 1)).isEmpty();
        assertThat(detector.mayBeCutOff()).isTrue();
        assertThat(detector.observe(Set.of(1L), 1, Set.of(1L))).containsExactly(1L);
        assertThat(reported(detector, 100, Set.of(2L, 3L), 2)).isEmpty();
        assertThat(detector.observe(Set.of(2L, 3L), 2, Set.of(3L, 4L))).containsExactly(3L);
        assertThat(reported(new OutageDetector(true), 3, Set.of(1L), 1)).containsExactly(1L);
    }
}
