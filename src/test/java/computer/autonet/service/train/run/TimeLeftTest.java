package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimeLeftTest {
    private static String at(TimeLeft left, long seconds, int round, Double... trained) {
        left.update(round, 10, List.of(trained), seconds * 1_000);
        return left.describe(seconds * 1_000);
    }

    @Test
    void cachedFeaturesAreCountedOncePerShard() {
        var left = new TimeLeft(1, 3, 9, 0);
        assertThat(at(left, 20, 1, 0.1)).isEmpty();
        assertThat(at(left, 60, 1, 1.0)).isEqualTo(", about 8 min left to compute features");
        assertThat(at(left, 180, 2)).isEqualTo(", about 6 min left to compute features");
        assertThat(at(left, 230, 2, 0.3)).isEqualTo(", about 5 min left to compute features");
        assertThat(at(left, 540, 4)).isEmpty();
        assertThat(at(left, 542, 5)).isEqualTo(", about 12 s left");
    }

    @Test
    void shardsThatNoRoundReachesAreNotCounted() {
        assertThat(at(new TimeLeft(9, 3, 500, 0), 10, 9, 1.0)).isEqualTo(", about 50 s left to compute features");
    }

    @Test
    void withoutACacheOnlyTheFirstRoundIsEstimatedOnItsOwn() {
        var left = new TimeLeft(1, 2, 0, 0);
        assertThat(at(left, 20, 1, 0.5)).isEqualTo(", about 80 s left in this round");
        assertThat(at(left, 100, 2)).isEmpty();
        assertThat(at(left, 104, 2, 1.0)).isEqualTo(", about 86 s left");
    }
}
