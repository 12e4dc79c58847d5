package computer.autonet.adapter.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ChangeMarksTest {
    private final NavigableMap<Long, CompletableFuture<String>> rows = new TreeMap<>();
    private long now;
    private final ChangeMarks marks = new ChangeMarks(
            () -> Instant.ofEpochMilli(now),
            (id, millis) -> rows.computeIfAbsent(millis, any -> new CompletableFuture<>()));

    private CompletionStage<String> write() {
        return marks.marked("a|1", CompletableFuture.completedFuture("written"));
    }

    @Test
    void jrn24ABusyLogGetsOneRowInFiveSeconds() {
        for (now = 0; now < 12_000; now += 100) {
            CompletionStage<String> write = write();
            rows.lastEntry().getValue().complete("");
            assertThat(write).isCompletedWithValue("written");
        }
        assertThat(rows).containsOnlyKeys(0L, 5_000L, 10_000L);
    }

    @Test
    void jrn24AWriteIsNotAcknowledgedOnARowThatReadersMayHavePassed() {
        CompletionStage<String> write = write();
        now = ChangeMarks.MAX_AGE_MILLIS + 1;
        rows.firstEntry().getValue().complete("");
        assertThat(write).isNotDone();
        rows.lastEntry().getValue().complete("");
        assertThat(write).isCompleted();
    }

    @Test
    void jrn24AFailedRowFailsItsWriteAndIsNotReused() {
        CompletionStage<String> write = write();
        rows.firstEntry().getValue().completeExceptionally(new IOException("timeout"));
        assertThat(write).isCompletedExceptionally();
        now = 1;
        assertThat(write()).isNotDone();
        assertThat(rows).containsOnlyKeys(0L, 1L);
    }
}
