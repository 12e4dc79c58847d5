package computer.autonet.process.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Test;

/** HOST-13. The test runs the timers and answers the attempts. */
class OpenRequestsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofHours(1);

    private record Attempt(Duration patience, CompletableFuture<String> answer) {}

    private final class Timer implements Cancellable {
        private final Duration delay;
        private final Runnable task;

        Timer(Duration delay, Runnable task) {
            this.delay = delay;
            this.task = task;
            timers.add(this);
        }

        @Override
        public boolean cancel() {
            return timers.remove(this);
        }

        @Override
        public boolean isCancelled() {
            return !timers.contains(this);
        }
    }

    private final List<Timer> timers = new ArrayList<>();
    private final List<Attempt> attempts = new ArrayList<>();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final OpenRequests requests = new OpenRequests(SECOND.multipliedBy(3), Timer::new, stopping::get);

    private CompletionStage<String> attempt(Duration patience) {
        var answer = new CompletableFuture<String>();
        attempts.add(new Attempt(patience, answer));
        return answer;
    }

    /** Runs the one timer, and returns its milliseconds. */
    private long pass() {
        assertThat(timers).hasSize(1);
        Timer due = timers.remove(0);
        due.task.run();
        return due.delay.toMillis();
    }

    private void isGivenUp(CompletionStage<String> request) {
        assertThat(request)
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(TimeoutException.class);
        assertThat(timers).isEmpty();
    }

    @Test
    void host13TheAnswerToTheFirstAttemptCountsAfterManyMore() {
        var request = requests.ask(this::attempt, SECOND, LONG);
        assertThat(List.of(pass(), pass(), pass(), pass())).containsExactly(1_000L, 2_000L, 3_000L, 3_000L);
        assertThat(attempts).hasSize(5).allMatch(attempt -> attempt.patience.toMinutes() > 30);

        attempts.get(0).answer.complete("late");
        assertThat(request).isCompletedWithValue("late");

        attempts.get(1).answer.completeExceptionally(new TimeoutException());
        requests.nodeIsGone();
        assertThat(timers).isEmpty();
    }

    @Test
    void host13ARequestIsRepeatedSoonWhenANodeIsGoneOrNoRegionWasFound() {
        var request = requests.ask(this::attempt, SECOND, LONG);
        requests.nodeIsGone();
        assertThat(pass()).isEqualTo(200);
        attempts.get(1).answer.completeExceptionally(new TimeoutException());
        assertThat(pass()).isEqualTo(200);
        attempts.get(2).answer.complete("yes");
        assertThat(request).isCompletedWithValue("yes");
    }

    @Test
    void host13TheIntervalsBeginAnewWhenANodeIsGone() {
        var request = requests.ask(this::attempt, SECOND, LONG);
        assertThat(List.of(pass(), pass())).containsExactly(1_000L, 2_000L);
        requests.nodeIsGone();
        assertThat(List.of(pass(), pass(), pass())).containsExactly(200L, 1_000L, 2_000L);
        assertThat(request).isNotDone();
    }

    @Test
    void nothingIsRepeatedAfterTheDeadline() {
        var request = requests.ask(this::attempt, SECOND, Duration.ZERO);
        attempts.get(0).answer.completeExceptionally(new TimeoutException());
        isGivenUp(request);
    }

    @Test
    void anAttemptThatThrowsFailsTheRequest() {
        CompletionStage<String> request = requests.ask(
                left -> {
                    throw new IllegalArgumentException("no such kind");
                },
                SECOND,
                LONG);
        assertThat(request).isCompletedExceptionally();
        assertThat(timers).isEmpty();
    }

    @Test
    void aNodeThatStopsAsksOnce() {
        stopping.set(true);
        var request = requests.ask(this::attempt, SECOND, LONG);
        pass();
        isGivenUp(request);
        assertThat(attempts).hasSize(1);
    }

    @Test
    void aNodeThatHasStoppedAsksNobody() {
        var ended = new OpenRequests(
                SECOND,
                (delay, task) -> {
                    throw new IllegalStateException("no scheduler");
                },
                stopping::get);
        isGivenUp(ended.ask(this::attempt, SECOND, LONG));
        assertThat(attempts).isEmpty();
    }
}
