package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RefusalWordingTest {
    @Test
    void everyPatternStillHasItsLiteralsInTheRules() throws IOException {
        var sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/computer/autonet/protocol"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
            }
        }
        assertThat(RefusalWording.REWORDINGS.stream().flatMap(entry -> entry.recorded().stream()))
                .isNotEmpty()
                .allMatch(part -> part.isEmpty() || sources.indexOf('"' + part + '"') >= 0);
    }

    @Test
    void everyEntryKeepsItsValuesAndIsAppliedOnlyOnce() {
        assertThat(RefusalWording.REWORDINGS).allSatisfy(entry -> {
            String shown = String.join("$1 {}", entry.shown());
            assertThat(entry.shown()).hasSameSizeAs(entry.recorded());
            assertThat(RefusalWording.plain(String.join("$1 {}", entry.recorded())))
                    .isEqualTo(shown);
            assertThat(RefusalWording.plain(shown)).isEqualTo(shown);
        });
    }

    @Test
    void join10MillisecondsAreShownAsDurationsAndDates() {
        assertThat(Problem.of(new Refusal(Code.STILL_LOCKED, "lock 1 ends in 31535088955 ms", "retry then")))
                .hasMessage("STILL_LOCKED: lock 1 ends in 365 days; retry then");
        assertThat(RefusalWording.plain("nobody trains 7000 steps in 90000 ms"))
                .isEqualTo("7000 steps cannot be trained in 1 minute 30 seconds");
        assertThat(RefusalWording.plain("the stake is locked until 1800000000000, now 1800000000001"))
                .isEqualTo("the stake is locked until 2027-01-15T08:00:00Z, now 2027-01-15T08:00:00.001Z");
        assertThat(Stream.of("-5000 ms", "1.2345 ms", "99999999999999999999 ms", "from 1800000000000 bytes"))
                .allMatch(text -> RefusalWording.plain(text).equals(text));
    }

    @Test
    void join10AUsersTextInQuotesIsShownAsWritten() {
        assertThat(RefusalWording.plain("Bob's lock as '$1 in 5000 ms from 1800000000000, paid' until 1800000000000"))
                .isEqualTo("Bob's lock as '$1 in 5000 ms from 1800000000000, paid' until 2027-01-15T08:00:00Z");
    }

    @Test
    void onlyAWholeTextIsReworded() {
        assertThat(RefusalWording.plain("nobody trains 7 steps in 2 ms"))
                .isEqualTo("7 steps cannot be trained in 2 ms");
        assertThat(Stream.of("", "your vote is open now", "'your vote is open", "nobody trains 7 ms"))
                .allMatch(text -> RefusalWording.plain(text).equals(text));
    }

    @Test
    void theGatewayShowsThePlainTextUnderTheSameCode() {
        assertThat(Problem.of(
                        new Refusal(Code.INVALID_ARGUMENT, "ab has sealed no model", "only who has sealed opens")))
                .hasMessage(
                        "INVALID_ARGUMENT: ab has not committed a model hash; commit a model hash before revealing it");
    }
}
