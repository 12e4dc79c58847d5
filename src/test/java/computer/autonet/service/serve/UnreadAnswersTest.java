package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class UnreadAnswersTest {
    private static final ByteString BODY = ByteString.fromString("0123456789".repeat(20_000));

    private static ByteString read(UnreadAnswers.Answer answer) {
        return Stream.generate(answer::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .reduce(ByteString.emptyByteString(), ByteString::concat);
    }

    @Test
    void theOldestAnswerThatHasHadItsTimeMakesRoom() throws InterruptedException {
        var answers = new UnreadAnswers(2L * BODY.size(), Duration.ZERO);
        var first = answers.add(BODY);
        var second = answers.add(BODY);
        var third = answers.add(BODY);

        assertThat(first.next()).isEmpty();
        assertThat(read(second).utf8String()).isEqualTo(BODY.utf8String());
        assertThat(read(third).utf8String()).isEqualTo(BODY.utf8String());
    }

    @Test
    void answersLargerThanTheRoomReachPromptReadersInTurn() throws Exception {
        var answers = new UnreadAnswers(1, Duration.ofDays(1));
        var first = answers.add(BODY);
        var second = new FutureTask<>(() -> answers.add(BODY));
        new Thread(second).start();

        assertThat(second).isNotDone();
        assertThat(read(first).utf8String()).isEqualTo(BODY.utf8String());
        assertThat(read(second.get(60, TimeUnit.SECONDS)).utf8String()).isEqualTo(BODY.utf8String());
    }
}
