package computer.autonet.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({
        "0,0 ms",
        "999,999 ms",
        "1000,1 second",
        "59999,59.999 seconds",
        "60000,1 minute",
        "61234,1 minute 2 seconds",
        "3599999,60 minutes",
        "5400000,1 hour 30 minutes",
        "259200000,3 days",
        "259200001,3 days 1 hour",
        "31535088955,365 days"
    })
    void join10ADurationIsReadableAndNeverUnderstated(long millis, String text) {
        assertThat(Durations.format(millis)).isEqualTo(text);
        assertThat(Durations.parse(text).orElseThrow().toMillis()).isGreaterThanOrEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource({
        "500ms,PT0.5S",
        "90s,PT90S",
        "5m,PT5M",
        "1.5h,PT90M",
        "1h 30min,PT90M",
        "30D,P30D",
        "2 weeks,P14D",
        "1y,P365D",
        "10-seconds,PT10S",
        "P1DT2M,PT24H2M",
        "P2W,P14D",
        "0d,PT0S"
    })
    void cli12EachSpellingHasItsValue(String text, Duration value) {
        assertThat(Durations.parse(text)).contains(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "7",
                "P",
                "6M",
                "P6M",
                "1y6m",
                "1 month",
                "-1h",
                "1h30",
                "1h1h",
                "1,5h",
                "0.5ms",
                "999999999999999y"
            })
    void ambiguousOrImpossibleDurationsAreRefused(String text) {
        assertThat(Durations.parse(text)).isEmpty();
    }
}
