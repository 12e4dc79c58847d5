package computer.autonet.ml.language;

import computer.autonet.ml.tensor.NextToken;
import computer.autonet.port.language.GeneratedToken;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * One request in a batch. The {@link BatchScheduler} reads its tokens and gives it logits, while its caller, on any thread,
 * takes the results and may cancel it. Results are buffered, at most a context's worth, so the batch never waits for a caller.
 */
abstract sealed class DecodingTask permits ChoiceTask, CompletionTask, ScoringTask {
    private final Optional<String> cacheOwner;
    private final Queue<GeneratedToken> results = new ConcurrentLinkedQueue<>();
    private Object group = new Object();
    private int[] tokens;
    private int cachedTokens = Integer.MAX_VALUE;
    private boolean row;
    private volatile int readTokens;
    private volatile boolean ended;
    private volatile @Nullable Throwable failure;

    DecodingTask(int[] tokens, Optional<String> cacheOwner) {
        this.tokens = tokens;
        this.cacheOwner = cacheOwner;
    }

    /** The position of the first token after which logits are still wanted. They are also wanted after all later ones. */
    abstract int firstWanted();

    /** Whether it needs only the best token of each row of logits, which a device then picks itself. */
    abstract boolean isGreedy();

    /** Takes the logits after {@link #firstWanted}, or their best token if it {@link #isGreedy}. */
    abstract void accept(NextToken row);

    /** The model's input so far. The array never changes. */
    final int[] tokens() {
        return tokens;
    }

    final Optional<String> cacheOwner() {
        return cacheOwner;
    }

    /** Lets tasks without an owner fork from each other while they run. Call it before they are scheduled. */
    static void sharePrefixes(List<? extends DecodingTask> tasks) {
        var shared = new Object();
        tasks.forEach((DecodingTask task) -> task.group = shared);
    }

    /** Whether this task may reuse the other's work, and so reveal by its timing what that one has read. */
    final boolean mayForkFrom(DecodingTask other) {
        return cacheOwner.isPresent() ? cacheOwner.equals(other.cacheOwner) : group.equals(other.group);
    }

    /** Keeps the reply out of the prefix cache. Call it before the task is scheduled. */
    final void cacheOnlyPrompt() {
        cachedTokens = firstWanted() + 1;
    }

    /** Says that the caller waits for many tasks together, so that no single token is urgent. Call it before the task is scheduled. */
    final void markAsRow() {
        row = true;
    }

    final boolean isRow() {
        return row;
    }

    /** The most tokens that the prefix cache keeps. A preempted task needs all of its own again. */
    final int cachedTokens() {
        return ended ? cachedTokens : Integer.MAX_VALUE;
    }

    final void append(int token) {
        tokens = Arrays.copyOf(tokens, tokens.length + 1);
        tokens[tokens.length - 1] = token;
    }

    /** Steps back. The model forgets what it has read from {@link #firstWanted} on. */
    final void keepTokens(int count) {
        tokens = Arrays.copyOf(tokens, count);
    }

    /** How many tokens the model has read, for progress reports. */
    final int readTokens() {
        return readTokens;
    }

    final void setReadTokens(int count) {
        readTokens = count;
    }

    final void emit(GeneratedToken result) {
        results.add(result);
    }

    /** Completes or cancels the task. */
    final void end() {
        ended = true;
    }

    final void fail(Throwable cause) {
        failure = cause;
        ended = true;
    }

    final boolean hasEnded() {
        return ended;
    }

    final boolean hasResult() {
        return !results.isEmpty();
    }

    final GeneratedToken takeResult() {
        return results.remove();
    }

    final void throwIfFailed() {
        if (failure instanceof RuntimeException e) {
            throw e;
        }
        if (failure instanceof Error e) {
            throw e;
        }
    }
}
