package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** BATCH-12 */
class KeyTableTest {
    private static final int NAMES = 200;

    @ParameterizedTest
    @ValueSource(ints = {0, 1 << 20})
    void itIsAMapOnDiskAndOnTheHeap(int heapBytes) throws IOException {
        var random = new SplittableRandom(1);
        Map<AnswerKey.Name, Long> expected = new HashMap<>();
        try (var table = new KeyTable(NAMES, heapBytes)) {
            for (long value = 1; value <= 5 * NAMES; value++) {
                // All names start in the last slots, so that probing wraps around.
                var name = new AnswerKey.Name(-1, random.nextInt(NAMES));
                assertThat(table.get(name)).isEqualTo(expected.getOrDefault(name, KeyTable.ABSENT));
                table.put(name, value);
                expected.put(name, value);
            }
        }
    }
}
