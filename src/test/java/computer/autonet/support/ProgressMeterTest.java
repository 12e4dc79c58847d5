package computer.autonet.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProgressMeterTest {
    private final List<Activity> shown = new ArrayList<>();
    private long millis;

    private ProgressScope scope() {
        return ProgressScope.open(shown::add, () -> millis * 1_000_000);
    }

    private void work(ProgressMeter meter, int items, long millisEach) {
        for (int i = 0; i < items; i++) {
            millis += millisEach;
            meter.advance(1);
        }
    }

    private boolean phase(int items, long millisEach) {
        try (var meter = ProgressMeter.start("inner", items, "rows")) {
            work(meter, items, millisEach);
        }
        return true;
    }

    @Test
    void aShortPhaseIsSilentAndALongOneReportsOnceASecond() {
        try (var scope = scope()) {
            phase(999, 1);
            phase(2_500, 1);
        }
        phase(10, 1_000);
        assertThat(shown)
                .extracting(Activity::text)
                .containsExactly("inner: 1,000 of 2,500 rows, about 1 s left", "inner: 2,000 of 2,500 rows", "");
    }

    @Test
    void theTimeLeftForgetsASlowStartAndIgnoresSkippedWork() {
        try (var scope = scope();
                var meter = ProgressMeter.start("training", 20_000, "steps")) {
            meter.skip(9_959);
            work(meter, 1, 10_000);
            work(meter, 40, 1_000);
            Activity last = shown.get(shown.size() - 1);
            assertThat(last.text()).isEqualTo("training: 10,000 of 20,000 steps, about 2 h 46 min left");
            assertThat(last.fraction()).hasValue(0.5);
            assertThat(last.timeLeft()).hasValue(Duration.ofSeconds(10_000));
        }
    }

    @Test
    void theFirstRowOfABatchGivesNoEstimate() {
        try (var scope = scope();
                var meter = ProgressMeter.start("predicting", 2_000, "rows")) {
            work(meter, 1, 1_500);
        }
        assertThat(shown).extracting(Activity::text).containsExactly("predicting: 1 of 2,000 rows", "");
    }

    @Test
    void aPartOnAnotherThreadGivesAnEstimateBeforeItEnds() {
        try (var scope = scope();
                var meter = ProgressMeter.start("training", 10, "steps")) {
            meter.run(
                    1,
                    () -> CompletableFuture.supplyAsync(ProgressScope.carry(() -> phase(2, 5_000)))
                            .join());
        }
        assertThat(shown)
                .extracting(Activity::text)
                .containsExactly(
                        "training: 0 of 10 steps, about 95 s left", "training: 1 of 10 steps, about 90 s left", "");
    }

    @Test
    void onlyTheOldestMeterWithATotalIsShown() {
        try (var scope = scope();
                var unknown = ProgressMeter.start("scanning", ProgressMeter.UNKNOWN, "rows")) {
            try (var bytes = ProgressMeter.start("reading", 4 << 20, ProgressMeter.BYTES)) {
                work(unknown, 1, 1_000);
                phase(1, 1_000);
                bytes.advance(1 << 20);
            }
            work(unknown, 1, 1_000);
        }
        assertThat(shown)
                .extracting(Activity::text)
                .containsExactly("reading: 1.0 of 4.0 MiB, about 6 s left", "", "scanning: 2 rows so far", "");
    }
}
