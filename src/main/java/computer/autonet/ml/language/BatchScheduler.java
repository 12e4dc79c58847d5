package computer.autonet.ml.language;

import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.model.llama.LlamaDecoder.Sequence;
import computer.autonet.ml.tensor.Batching;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.NextToken;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.language.GenerationException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Continuous batching (Yu et al., 2022) with chunked prefill, a prefix cache and a bounded KV cache (LLAMA-07). It decides
 * only when a token is computed, never its value. It has no clock and no threads of its own, and is for one thread at a time.
 */
final class BatchScheduler {
    /** While some task needs only one token, which the others' delay, a step has this many times fewer prompt tokens. */
    private static final int SHARED_PREFILL_DIVISOR = 4;

    /** Each scored token has a row of logits. */
    static final int MAX_SCORED_TOKENS = 64;

    /** The host reads at most this many whole rows of logits in a step, beside one for each task. */
    private static final int MAX_EXTRA_ROWS = 128;

    /** How many smaller tasks may pass the first one that waits for memory. */
    static final int MAX_OVERTAKES = 16;

    /** A task waits for another one that is about to compute at least this many more of its tokens. */
    private static final int MIN_AWAITED_TOKENS = 8;

    /** The prefix cache keeps at most this many times the context, even if the heap has room for more. */
    private static final int CACHED_CONTEXTS = 2;

    /** Totals since the start. */
    record Statistics(int largestBatch, long reusedTokens, long evictedPages, long preemptions) {}

    private record Running(DecodingTask task, Sequence sequence) {
        int unread() {
            return task.tokens().length - sequence.length();
        }
    }

    private final LlamaDecoder decoder;
    private final Batching batching;
    private final ParallelLoop loop;
    private final IntSupplier capacity;
    private final PrefixCache cache = new PrefixCache();
    private final Deque<DecodingTask> waiting = new ArrayDeque<>();

    /** In the order of admission. */
    private final List<Running> running = new ArrayList<>();

    private int overtakes;
    private int largestBatch;
    private long reusedTokens;
    private long evictedPages;
    private long preemptions;

    /** {@code capacity} gives the pages that running tasks and the prefix cache may hold together. */
    BatchScheduler(LlamaDecoder decoder, int threads, IntSupplier capacity) {
        this.decoder = decoder;
        this.batching = decoder.batching();
        this.loop = new ParallelLoop(threads);
        this.capacity = capacity;
    }

    void add(DecodingTask task) {
        waiting.add(task);
    }

    Statistics statistics() {
        return new Statistics(largestBatch, reusedTokens, evictedPages, preemptions);
    }

    /** An upper bound of the pages in use: one that running tasks share with each other or the cache counts for each. */
    int pagesHeld() {
        return cache.pages()
                + running.stream()
                        .mapToInt(each -> each.sequence.pages().size())
                        .sum();
    }

    /** Runs the model once, if any task has not ended. */
    void step() {
        int pages = capacity.getAsInt();
        retireEnded();
        preempt(pages);
        admit(pages);
        evict(pages - reservedPages());
        if (!running.isEmpty()) {
            compute();
            retireEnded();
            evict(pages);
        }
    }

    private static int pagesFor(DecodingTask task) {
        return KeyValueCache.pagesFor(task.tokens().length);
    }

    private int reservedPages() {
        return running.stream().mapToInt(each -> pagesFor(each.task)).sum();
    }

    private void retireEnded() {
        waiting.removeIf(DecodingTask::hasEnded);
        for (Iterator<Running> each = running.iterator(); each.hasNext(); ) {
            Running next = each.next();
            if (next.task.hasEnded()) {
                each.remove();
                keep(next);
            }
        }
    }

    private void keep(Running stopped) {
        try (Sequence sequence = stopped.sequence) {
            int kept = Math.min(stopped.task.cachedTokens(), sequence.length());
            stopped.task.cacheOwner().ifPresent(owner -> cache.add(owner, stopped.task.tokens(), sequence.fork(kept)));
        }
    }

    private void evict(int freePages) {
        int limit = CACHED_CONTEXTS * KeyValueCache.pagesFor(decoder.shape().positions());
        evictedPages += cache.shrinkTo(Math.min(limit, freePages));
    }

    /** Answers grow, so the newest tasks may have to wait again. They later recompute what the cache has not kept. */
    private void preempt(int pages) {
        while (reservedPages() > pages) {
            Running newest = running.remove(running.size() - 1);
            keep(newest);
            waiting.addFirst(newest.task);
            preemptions++;
        }
    }

    private void admit(int pages) {
        boolean passing = false;
        int reserved = reservedPages();
        for (Iterator<DecodingTask> each = waiting.iterator();
                each.hasNext() && running.size() < batching.sequences(); ) {
            DecodingTask task = each.next();
            // A spare page for each running task keeps a new one from being preempted at once.
            boolean fits = reserved + running.size() + pagesFor(task) <= pages;
            if (pagesFor(task) > pages) {
                each.remove();
                task.fail(tooLarge(pages));
            } else if (fits && (!passing || overtakes < MAX_OVERTAKES)) {
                if (awaitsPrefix(task)) {
                    continue;
                }
                // If the fork runs out of memory, the task must still be in a list, or its caller would wait for ever.
                running.add(new Running(task, longestPrefix(task)));
                each.remove();
                reserved += pagesFor(task);
                overtakes = passing ? overtakes + 1 : 0;
            } else {
                passing = true;
            }
        }
    }

    private GenerationException tooLarge(int pages) {
        boolean heap = decoder.devicePages().isEmpty();
        return new GenerationException(
                GenerationException.Reason.CACHE_FULL,
                (heap ? "the heap" : "the device") + " has room for the keys and values of "
                        + (long) pages * KeyValueCache.PAGE_TOKENS + " tokens, and the request needs more",
                "shorten the prompt or the reply, or "
                        + (heap ? "set a larger AUTONET_HEAP" : "use a device with more memory"));
    }

    /** Tasks that arrive together would otherwise each compute their common beginning. */
    private boolean awaitsPrefix(DecodingTask task) {
        for (Running other : running) {
            if (other.unread() >= MIN_AWAITED_TOKENS && task.mayForkFrom(other.task)) {
                int limit = Math.min(task.firstWanted(), other.task.tokens().length);
                int common = PrefixCache.commonPrefix(task.tokens(), other.task.tokens(), limit);
                if (common - other.sequence.length() >= MIN_AWAITED_TOKENS) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Forks from the cache or from a running task of the same owner. */
    private Sequence longestPrefix(DecodingTask task) {
        Sequence source = decoder.newSequence();
        int longest = 0;
        for (Running other : running) {
            int limit = Math.min(task.firstWanted(), other.sequence.length());
            int common = PrefixCache.commonPrefix(task.tokens(), other.task.tokens(), limit);
            if (common > longest && task.mayForkFrom(other.task)) {
                source = other.sequence;
                longest = common;
            }
        }
        int fromRunning = longest;
        Sequence prefix = task.cacheOwner()
                .flatMap(owner -> cache.fork(owner, task.tokens(), fromRunning, task.firstWanted()))
                .orElse(null);
        if (prefix == null) {
            prefix = source.fork(longest);
        }
        reusedTokens += prefix.length();
        return prefix;
    }

    private void compute() {
        boolean onlyRows = running.stream().allMatch(each -> each.task.isRow());
        List<Running> batch = onlyRows
                ? List.copyOf(running)
                : running.stream()
                        .sorted(Comparator.comparingInt(Running::unread))
                        .toList();
        largestBatch = Math.max(largestBatch, batch.size());
        List<List<NextToken>> logits;
        try {
            logits = decoder.append(inputs(batch, onlyRows));
        } catch (RuntimeException | Error e) {
            running.clear();
            batch.forEach(each -> each.sequence.close());
            batch.forEach(each -> each.task.fail(e));
            return;
        }
        batch.forEach(each -> each.task.setReadTokens(each.sequence.length()));
        // Choosing a token takes several passes over its logits.
        long cost = 4L
                * batch.stream().filter(each -> !each.task.isGreedy()).count()
                * decoder.shape().vocabulary();
        loop.runEach(batch.size(), cost, i -> deliver(logits.get(i), batch.get(i).task));
        running.replaceAll(BatchScheduler::rewound);
    }

    /** A task that has stepped back goes on from the part of its sequence that it has kept. */
    private static Running rewound(Running each) {
        if (each.task.hasEnded() || each.task.firstWanted() >= each.sequence.length()) {
            return each;
        }
        var shorter = new Running(each.task, each.sequence.fork(each.task.firstWanted()));
        each.sequence.close();
        return shorter;
    }

    /**
     * Each task gets at least one token. Prompts share the rest equally, and the shorter ones, first in the batch, pass on what they
     * leave. Among rows of files the oldest take all that they need, or a piece's longest row would end with the next piece.
     */
    private List<LlamaDecoder.Input> inputs(List<Running> batch, boolean onlyRows) {
        int budget = batching.promptTokens() / (!onlyRows && batch.get(0).unread() == 1 ? SHARED_PREFILL_DIVISOR : 1);
        int extraRows = MAX_EXTRA_ROWS;
        List<LlamaDecoder.Input> inputs = new ArrayList<>();
        for (Running each : batch) {
            int from = each.sequence.length();
            int share = Math.max(1, onlyRows ? budget : budget / (batch.size() - inputs.size()));
            boolean greedy = each.task.isGreedy();
            int scored = greedy ? MAX_SCORED_TOKENS : Math.min(MAX_SCORED_TOKENS, 1 + extraRows);
            int to = Math.min(from + Math.min(each.unread(), share), each.task.firstWanted() + scored);
            extraRows -= greedy ? 0 : Math.max(0, to - each.task.firstWanted() - 1);
            budget -= each.unread() == 1 ? 0 : to - from;
            inputs.add(new LlamaDecoder.Input(
                    each.sequence,
                    Arrays.copyOfRange(each.task.tokens(), from, to),
                    Math.max(0, to - each.task.firstWanted()),
                    greedy));
        }
        return inputs;
    }

    private static void deliver(List<NextToken> logits, DecodingTask task) {
        try {
            logits.forEach(task::accept);
        } catch (RuntimeException | Error e) {
            task.fail(e);
        }
    }
}
