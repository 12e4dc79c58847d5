package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.client.Timer;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.WorkEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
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

    private static Routine throwing(Pauses pauses, AtomicInteger errors, Consumer<WorkEvent> listener) {
        return new Routine(
                "test",
                pauses,
                Runnable::run,
                () -> true,
                () -> true,
                () -> {
                    if (errors.getAndDecrement() > 0) {
                        throw new StackOverflowError();
                    }
                    return Duty.NOTHING;
                },
                listener);
    }

    @Test
    void work32AStepThatThrowsAnErrorIsRepeatedEvenIfTheListenerThrows() {
        var pauses = new Pauses();
        var errors = new AtomicInteger(1);
        var events = new ArrayList<WorkEvent>();
        Routine routine = throwing(pauses, errors, event -> {
            events.add(event);
            throw new IllegalStateException("listener");
        });
        routine.wake();
        pauses.end();
        assertThat(errors).hasValue(-1);
        assertThat(events).containsExactly(new WorkEvent.Troubled("java.lang.StackOverflowError"));
        assertThat(pauses.waiting).isEmpty();
        routine.wake();
        assertThat(errors).as("no step is still running").hasValue(-2);
    }

    @Test
    void work32ThreeErrorsInARowAreAFailureAndOnlyAWakeRepeatsTheStep() {
        var pauses = new Pauses();
        var errors = new AtomicInteger(10);
        var events = new ArrayList<WorkEvent>();
        Routine routine = throwing(pauses, errors, events::add);
        routine.wake();
        for (int i = 0; i < 5; i++) {
            pauses.end();
        }
        assertThat(errors).hasValue(7);
        routine.wake();
        assertThat(errors).hasValue(6);
        assertThat(events).hasSize(3).last().isInstanceOf(WorkEvent.Failed.class);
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
        assertThat(pauses.waiting).hasSize(1);
    }
}
