package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** WORK-25: what a store of 100 entries makes a participant compute. */
class FeatureStoreTest {
    private final FeatureStore<String> store = new FeatureStore<>(100 * FeatureCache.entryBytes(1), key -> 0);

    /** Reads a set three times, as a training does, and returns the misses. */
    private int train(String set, int examples) {
        int misses = 0;
        for (int i = 0; i < 3 * examples; i++) {
            store.use(BlobId.of(set.getBytes(StandardCharsets.UTF_8)));
            String key = set + " " + i % examples;
            if (store.find(key).isEmpty()) {
                misses++;
                store.put(key, new float[1]);
            }
        }
        return misses;
    }

    @Test
    void aProjectGetsTheRoomOfAFinishedOne() {
        train("finished", 100);

        assertThat(train("shard", 70) + train("validation", 30)).isEqualTo(100);
        assertThat(train("shard", 70) + train("validation", 30)).isZero();
    }

    @Test
    void projectsThatTakeTurnsComputeEachExampleAtMostOnceInATraining() {
        for (int round = 0; round < 4; round++) {
            assertThat(train("one", 90)).isLessThanOrEqualTo(90);
            assertThat(train("other", 100)).isLessThanOrEqualTo(100);
        }
    }

    @Test
    void aSetBeyondTheLimitKeepsThePartThatFits() {
        train("large", 120);

        assertThat(train("large", 120)).isEqualTo(3 * 20);
    }

    @Test
    void shardsThatTogetherExceedTheLimitMostlyStayCached() {
        int[] misses = IntStream.range(0, 6)
                .map(round -> IntStream.range(0, 6)
                        .map(shard -> train("shard " + shard, 20))
                        .sum())
                .toArray();

        assertThat(IntStream.of(misses).skip(1).max().orElseThrow()).isLessThanOrEqualTo(40);
    }

    @Test
    void countlessSmallSetsLeaveAllTheRoomUsable() {
        IntStream.range(0, 3_000).forEach(request -> train("request " + request, 1));

        assertThat(train("shard", 100)).isEqualTo(100);
    }
}
