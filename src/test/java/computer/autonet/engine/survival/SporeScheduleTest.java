package computer.autonet.engine.survival;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.engine.survival.SporeSchedule.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** When spores are written, on virtual time. */
class SporeScheduleTest {
    private static final Duration EVERY = Duration.ofHours(6);
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long EPOCH = 1_800_000_000_000L;

    private static Moment at(long elapsed) {
        return new Moment(EPOCH + elapsed, elapsed);
    }

    @Test
    void audit15TheFirstSporeWaitsUntilTheNetworkHasBeenReadableForAMinute() {
        SporeSchedule schedule = SporeSchedule.start(EVERY, at(0)).postponed(at(HOUR));
        assertThat(schedule.age(at(HOUR))).isEmpty();
        assertThat(schedule.isDue(at(HOUR + MINUTE - 1))).isFalse();
        assertThat(schedule.isDue(at(HOUR + MINUTE))).isTrue();
    }

    @Test
    void node22ARestartKeepsTheAgeAndASporeFromTheFutureCountsAsNone() {
        SporeSchedule restarted = SporeSchedule.start(EVERY, at(0)).found(Optional.of(EPOCH - 4 * HOUR), at(0));
        assertThat(restarted.age(at(HOUR))).contains(Duration.ofHours(5));
        assertThat(restarted.isDue(at(2 * HOUR - 1))).isFalse();
        assertThat(restarted.isDue(at(2 * HOUR))).isTrue();

        SporeSchedule setBack = restarted.found(Optional.of(EPOCH + 1_000 * HOUR), at(0));
        assertThat(setBack.age(at(MINUTE))).isEmpty();
        assertThat(setBack.isDue(at(MINUTE))).isTrue();
    }

    @Test
    void audit15FailuresAreRetriedWithDoublingPausesUpToTheInterval() {
        SporeSchedule schedule = SporeSchedule.start(EVERY, at(0));
        List<Long> attempts = new ArrayList<>();
        for (long minute = 0; minute <= 1_300; minute++) {
            if (schedule.isDue(at(minute * MINUTE))) {
                attempts.add(minute);
                schedule = schedule.failed(at(minute * MINUTE));
            }
        }
        assertThat(attempts).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L, 872L, 1_232L);
    }

    @Test
    void audit15NoJumpOfTheWallClockDelaysASporeOrCausesMoreThanOne() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new Random(seed);
            SporeSchedule schedule = SporeSchedule.start(EVERY, at(0));
            long offset = 0;
            long last = 0;
            int jumps = 0;
            int spores = 0;
            for (long elapsed = 0; elapsed < 240 * HOUR; elapsed += MINUTE) {
                if (random.nextInt(2_000) == 0) {
                    offset = random.nextLong(-10_000 * HOUR, 10_000 * HOUR);
                    jumps++;
                }
                var now = new Moment(EPOCH + elapsed + offset, elapsed);
                if (schedule.isDue(now)) {
                    schedule = schedule.written(now, now);
                    last = elapsed;
                    spores++;
                }
                if (elapsed - last >= EVERY.toMillis()) {
                    throw new AssertionError("a spore is late with seed " + seed);
                }
            }
            assertThat(spores).as("seed %d", seed).isBetween(40, 40 + jumps);
        }
    }
}
