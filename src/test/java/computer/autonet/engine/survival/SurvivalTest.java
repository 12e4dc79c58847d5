package computer.autonet.engine.survival;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SurvivalTest {
    private final AtomicBoolean journal = new AtomicBoolean(true);
    private final AtomicBoolean disk = new AtomicBoolean(true);
    private final AtomicBoolean processes = new AtomicBoolean(true);
    private final AtomicLong free = new AtomicLong(Survival.LEAST_FREE_BYTES);

    private Survival survival() {
        return new Survival(
                () -> journal.get()
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(new IllegalStateException("no database")),
                () -> processes.get()
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(new IllegalStateException("no answer of kind task")),
                () -> {
                    if (!disk.get()) {
                        throw new IOException("no disk");
                    }
                    return new Survival.Disk(7, free.get());
                },
                Duration.ofDays(1));
    }

    @Test
    void node04_aDiskThatHangsIsNotHealthyAndIsAskedOnlyOnce() {
        var answer = new CompletableFuture<Survival.Disk>();
        var questions = new AtomicLong();
        try (var survival = new Survival(
                () -> CompletableFuture.completedFuture(null),
                () -> CompletableFuture.completedFuture(null),
                () -> {
                    questions.incrementAndGet();
                    return answer.join();
                },
                Duration.ofDays(1),
                Duration.ofMillis(20))) {
            survival.look();
            survival.look();
            assertThat(survival.health().diskAnswers()).isFalse();
            assertThat(questions).hasValueLessThan(2);

            answer.complete(new Survival.Disk(7, Survival.LEAST_FREE_BYTES));
            Patience.await("health", 10, () -> {
                survival.look();
                return survival.health().good();
            });
        }
    }

    @Test
    void node04_aNodeIsWellWhileJournalAndDiskAnswerAndThereIsRoom() {
        try (Survival survival = survival()) {
            survival.look();
            assertThat(survival.health().good()).isTrue();
            assertThat(survival.health().disk().blobBytes()).isEqualTo(7);

            journal.set(false);
            survival.look();
            assertThat(survival.health().journalAnswers()).isFalse();
            assertThat(survival.health().good()).isFalse();

            journal.set(true);
            processes.set(false);
            survival.look();
            assertThat(survival.health().journalAnswers()).isTrue();
            assertThat(survival.health().good()).isFalse();

            processes.set(true);
            disk.set(false);
            survival.look();
            assertThat(survival.health().diskAnswers()).isFalse();
            assertThat(survival.health().good()).isFalse();

            disk.set(true);
            free.set(Survival.LEAST_FREE_BYTES - 1);
            survival.look();
            assertThat(survival.health().good()).isFalse();

            free.set(Survival.LEAST_FREE_BYTES);
            survival.look();
            assertThat(survival.health().good()).isTrue();
        }
    }

    @Test
    void node04_aJournalThatAnswersAgainIsUsedBeforeAllProcessesHaveAnswered() {
        var asking = new AtomicReference<Supplier<Survival.Health>>();
        List<Survival.Health> meanwhile = new ArrayList<>();
        try (var survival = new Survival(
                () -> journal.get()
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(new IllegalStateException("no database")),
                () -> CompletableFuture.completedFuture(
                        meanwhile.add(Objects.requireNonNull(asking.get()).get())),
                () -> new Survival.Disk(7, free.get()),
                Duration.ofDays(1))) {
            asking.set(survival::health);
            journal.set(false);
            survival.look();
            journal.set(true);
            survival.look();
            assertThat(meanwhile).singleElement().matches(health -> health.journalAnswers() && !health.good());
            assertThat(survival.health().good()).isTrue();
        }
    }

    @Test
    void whatIsWrongIsSaidInASentenceWithTheRemedy() {
        var room = new Survival.Disk(7, Survival.LEAST_FREE_BYTES);
        assertThat(new Survival.Health(false, false, true, room).sentence())
                .isEqualTo("this node does not serve, because the journal was not read and written within 10 s:"
                        + " check that its database is running and reachable; if it is embedded, check its"
                        + " disk and free space, and restart this node; it serves again when all is well");
        assertThat(new Survival.Health(true, true, true, new Survival.Disk(7, 5 << 20)).sentence())
                .contains("only 5 MiB are free", "make room for 64 MiB");
        assertThat(new Survival.Health(true, true, false, new Survival.Disk(7, 0)).sentence())
                .contains("the blob disk does not answer")
                .doesNotContain("free");
        assertThat(new Survival.Health(true, false, true, room).sentence())
                .contains("its processes did not answer within 10 s")
                .doesNotContain("journal");
        assertThat(new Survival.Health(true, true, true, room).sentence()).contains("healthy again");
    }
}
