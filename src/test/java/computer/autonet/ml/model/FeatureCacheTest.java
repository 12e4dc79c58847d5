package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.EncodedExamples;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureCacheTest {
    private final FeatureCache cache = new FeatureCache();
    private int computed;

    /** VISION-04 */
    @Test
    void eachExampleIsComputedOnceWhateverItsSetOrPosition() {
        EncodedExamples all = SampleModel.TABLE.examples(5);
        check(all, 0, 1, 1, 0);
        assertThat(computed).isEqualTo(2);
        check(all.select(new int[] {4, 0, 1, 4}), 0, 1, 2, 3);
        check(all, 1, 4);
        assertThat(computed).isEqualTo(3);
    }

    private void check(EncodedExamples examples, int... indices) {
        List<float[]> rows = cache.get(new CpuOps(1), examples, indices, missing -> {
            computed += missing.length;
            return features(examples, missing);
        });
        assertThat(rows).containsExactlyElementsOf(features(examples, indices));
    }

    private static List<float[]> features(EncodedExamples examples, int[] indices) {
        return Arrays.stream(indices)
                .mapToObj(i -> new float[] {examples.numeric(i, 0)})
                .toList();
    }
}
