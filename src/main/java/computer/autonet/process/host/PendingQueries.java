package computer.autonet.process.host;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The computed queries in progress for one process (PROC-28). One thread submits; any thread may complete one. */
final class PendingQueries {
    static final int MOST = 16;

    /** @param entries of the log when it was asked */
    private record Asked(long entries, Bytes text) {}

    private final ProcessId id;
    private final Map<Asked, CompletionStage<Answer>> open = new ConcurrentHashMap<>();

    PendingQueries(ProcessId id) {
        this.id = id;
    }

    /** A caller repeats a question that takes long, and then waits for the computation that it has begun before. */
    CompletionStage<Answer> answer(long entries, Bytes text, Supplier<CompletionStage<Object>> computation) {
        var question = new Asked(entries, text);
        CompletionStage<Answer> same = open.get(question);
        if (same != null) {
            return same;
        }
        if (open.size() >= MOST) {
            return refused(Code.FULL, MOST + " queries to " + id.brief() + " are queued", "ask again in a second");
        }
        CompletionStage<Answer> answer = computation
                .get()
                .<Answer>thenApply(result -> new Answer.Computed((Bytes) result))
                .exceptionallyCompose(failure -> refused(
                        Code.INVALID_ARGUMENT,
                        String.valueOf(Causes.of(failure).getMessage()),
                        "see what the program needs, and ask again"));
        open.put(question, answer);
        return answer.whenComplete((any, failure) -> open.remove(question));
    }

    private static CompletionStage<Answer> refused(Code code, String reason, String remedy) {
        return CompletableFuture.completedFuture(Answer.Refused.of(new Refusal(code, reason, remedy)));
    }
}
