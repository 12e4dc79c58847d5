package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.training.ModelFamily;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** WORK-25, OWNED-13: the estimates behind deadlines and admission, against the work that the duties take. */
class WorkEstimateTest {
    private static final CountingLoader COUNTING = new CountingLoader();

    @Test
    void everyBundledFamilyIsCompared() {
        assertThat(ModelFamily.installed())
                .filteredOn(family -> !family.getClass().getName().startsWith("computer.autonet.toy."))
                .extracting(ModelFamily::name)
                .as("give each family a WorkSample")
                .hasSameElementsAs(Arrays.stream(WorkSample.values())
                        .map(sample -> sample.family)
                        .toList());
    }

    /** Too low an estimate gets honest workers fined, and too high a one keeps them out. */
    @ParameterizedTest
    @EnumSource
    void theEstimateCoversTheCountedWork(WorkSample sample) throws ClassNotFoundException {
        var counted = (Supplier<?>) COUNTING.loadClass(WorkSample.class.getName())
                .getEnumConstants()[Arrays.asList(WorkSample.values()).indexOf(sample)];

        var ratios = (Map<?, ?>) counted.get();

        assertThat(ratios)
                .isNotEmpty()
                .allSatisfy((duty, ratio) -> assertThat((Double) ratio)
                        .as("estimated over counted work of %s: %s", sample, duty)
                        .isBetween(0.8, ceiling(sample, duty)));
    }

    private static double ceiling(WorkSample sample, Object duty) {
        if (duty.equals("further validation")) {
            // After a cached pass so little work remains that any bound is many times too high.
            return Double.MAX_VALUE;
        }
        // Trees have constants for a slow core, and very short texts are timed at a length that no cache holds.
        return sample == WorkSample.TREES || sample == WorkSample.TEXTS_LONGER_THAN_DECLARED ? 4 : 1.7;
    }
}
