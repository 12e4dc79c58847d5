package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.client.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RoutineTest {
    /** Ends all pauses when the test says so. */
    private static final class Pauses implements Timer {
        private final List<Runnable> waiting = new ArrayList<>();

        void end() {
            List<Runnable> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(Runnable::run);
        }

        @Override
        public long millis() {
            return 0;
        }

        @Override
        public Executor after(long millis) {
            return waiting::add;
        }

        @Override
        public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
            return answer;
        }

        @Override
        public <T> T await(CompletableFuture<T> answer) {
            return answer.join();
        }
    }

    /** As a participant does that cannot join a busy project. */
    @Test
    void aStepThatKeepsFailingIsTakenOnceAPauseHoweverOftenItWasWoken() {
        var pauses = new Pauses();
        var steps = new AtomicInteger();
        var routine = new Routine(
                "test",
                pauses,
                Runnable::run,
                () -> true,
                () -> true,
                () -> CompletableFuture.failedFuture(new IllegalStateException("step " + steps.incrementAndGet())),
                trouble -> {});
        for (int i = 0; i < 10; i++) {
            routine.wake();
        }
        assertThat(steps).hasValue(10);
        pauses.end();
        pauses.end();
        assertThat(steps).hasValue(12);
        assertThat(routine.idle()).isFalse();
    }
}
