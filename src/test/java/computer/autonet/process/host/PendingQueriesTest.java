package computer.autonet.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Code;
import computer.autonet.testkit.People;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which questions to a process begin a computation. */
class PendingQueriesTest {
    private static final Bytes RESULT = Bytes.of(new byte[] {42});

    private final PendingQueries consultations = new PendingQueries(ProcessId.committee(People.GENESIS.networkId()));
    private final List<CompletableFuture<Object>> begun = new ArrayList<>();

    private CompletableFuture<Answer> ask(long entries, int question) {
        return consultations
                .answer(entries, Bytes.of(new byte[] {(byte) question}), () -> {
                    var computation = new CompletableFuture<Object>();
                    begun.add(computation);
                    return computation;
                })
                .toCompletableFuture();
    }

    private static Code refusal(CompletableFuture<Answer> answer) {
        assertThat(answer).isDone();
        return ((Answer.Refused) answer.join()).refusal().code();
    }

    @Test
    void proc28ARepeatedQuestionIsComputedOnceAlsoWhileOthersAreRefused() {
        var first = ask(1, 0);
        for (int other = 1; other < PendingQueries.MOST; other++) {
            assertThat(ask(1, other)).isNotDone();
        }
        assertThat(refusal(ask(1, PendingQueries.MOST))).isEqualTo(Code.FULL);
        var repeated = ask(1, 0);
        assertThat(begun).hasSize(PendingQueries.MOST);

        begun.get(0).complete(RESULT);
        assertThat(first).isCompletedWithValue(new Answer.Computed(RESULT));
        assertThat(repeated).isCompletedWithValue(new Answer.Computed(RESULT));
        assertThat(ask(1, PendingQueries.MOST)).as("there is room again").isNotDone();
    }

    @Test
    void proc28AQuestionIsComputedAnewAfterAnEntryAndAfterAFailure() {
        var first = ask(1, 0);
        assertThat(ask(2, 0)).isNotDone();
        assertThat(begun).hasSize(2);

        begun.get(0).completeExceptionally(new IllegalStateException("no module"));
        assertThat(refusal(first)).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(ask(1, 0)).isNotDone();
    }
}
