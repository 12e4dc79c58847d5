package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MemoizerTest {
    @Test
    void workThatThrowsAnErrorDoesNotBlockItsKey() {
        var memoizer = new Memoizer<String, String>(10, String::length);
        assertThat(memoizer.get("key", () -> {
                    throw new StackOverflowError();
                }))
                .isCompletedExceptionally();
        assertThat(memoizer.get("key", () -> CompletableFuture.completedFuture("value")))
                .isCompletedWithValue("value");
    }
}
