package computer.autonet.ml.training;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConcurrentTrainingsTest {
    @ParameterizedTest
    @CsvSource({"512, 1", "2048, 1", "3328, 1", "4096, 2", "30000, 8"})
    void moreThreadsStartNoTrainingThatWouldFillTheHeap(long heapMebibytes, int trainings) {
        assertThat(OpenModels.trainingsAtOnce(8, heapMebibytes << 20)).isEqualTo(trainings);
    }
}
