package computer.autonet.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** HOST-23. */
class OutagesTest {
    private final Outages outages = new Outages();

    @Test
    void whatSeveralNoticedAtOnceIsLostOnceAndOnlySinceTheLastEntry() {
        outages.note(10_000, 20_000);
        outages.note(12_000, 22_000);
        outages.note(30_000, 33_000);
        outages.note(21_000, 29_000);
        assertThat(outages.lostMillis(0, 50_000)).isEqualTo(19_000 + 3_000);
        assertThat(outages.lostMillis(15_000, 25_000)).isEqualTo(10_000);
        assertThat(outages.lostMillis(33_000, 50_000)).isZero();
    }

    @Test
    void whatABusyMachineDoesAllTheTimeIsNone() {
        for (long at = 0; at < 60_000; at += 2_000) {
            outages.note(at, at + 1_999);
        }
        assertThat(outages.lostMillis(0, 60_000)).isZero();
    }

    @Test
    void aClockThatJumpsAheadAndIsSetBackHasLostOnlyTheTimeBetween() {
        outages.beat(1_000);
        outages.beat(241_000);
        for (long at = 1_500; at <= 60_000; at += 500) {
            outages.beat(at);
        }
        assertThat(outages.lostMillis(0, 60_000)).isEqualTo(500);
    }

    @Test
    void aNodeThatWasSuspendedNoticesItAtTheFirstQuestion() {
        outages.beat(1_000);
        outages.beat(1_500);
        assertThat(outages.lostMillis(0, 2_000)).isZero();
        assertThat(outages.lostMillis(0, 9_500)).isEqualTo(8_000);
        outages.beat(9_600);
        assertThat(outages.lostMillis(0, 10_000)).isEqualTo(8_000);
    }
}
