package computer.autonet.gateway;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.problem.ProblemRules;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.trial.TrialRules;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Paces outside senders while checkpoints are overdue (GATE-28). All of them share one queue and one rate: a delay for each
 * message would not bound the load, which then grows with the number of senders.
 */
public final class Backpressure {
    /** Half of the submissions in flight, so that exempt messages always find room. */
    static final int MAX_QUEUED = Submissions.MAX_IN_FLIGHT / 2;

    /** Less than a client waits before it sends the message again. */
    private static final long MAX_WAIT_MILLIS = 8_000;

    /** At full pressure: 20 messages a second, so that users can still act while the validators are down. */
    private static final double MAX_SPACING_MILLIS = 50;

    private static final long TICK_MILLIS = 25;

    /** Kinds of process whose messages make checkpoints or have deadlines that cost stake. Only their participants can write to them. */
    private static final Set<Kind> EXEMPT = Set.of(
            Kind.COMMITTEE,
            Kind.PROJECT,
            Kind.TASK,
            Kind.AGGREGATOR,
            TrialRules.KIND,
            AgreementRules.KIND,
            ProblemRules.KIND);

    private record Waiter(long sinceMillis, CompletableFuture<Void> turn) {}

    private final Backlog backlog;
    private final Predicate<Identity> own;
    private final LongSupplier clock;
    private final Executor nextTick;
    private final Deque<Waiter> queue = new ArrayDeque<>();
    private boolean ticking;

    /** Messages that may pass, accumulated up to {@code creditedMillis}. */
    private double credit;

    private long creditedMillis;

    /** @param own the node's own identities, which never wait */
    public Backpressure(Backlog backlog, Predicate<Identity> own) {
        this(
                backlog,
                own,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                millis -> CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
    }

    /** @param clock monotonic milliseconds */
    Backpressure(Backlog backlog, Predicate<Identity> own, LongSupplier clock, LongFunction<Executor> after) {
        this.backlog = backlog;
        this.own = own;
        this.clock = clock;
        this.nextTick = after.apply(TICK_MILLIS);
    }

    /** How long the oldest queued message has waited. */
    synchronized long waitMillis() {
        Waiter first = queue.peek();
        return first == null ? 0 : clock.getAsLong() - first.sinceMillis();
    }

    /**
     * Submits a message in its turn.
     *
     * @param reply whether it ends a market's request: that has a deadline, and has waited for its own turn
     * @return fails with a {@link Problem} that clients retry if the turn does not come in time
     */
    CompletionStage<Receipt> pace(
            Identity signer, Kind target, boolean reply, Supplier<CompletionStage<Receipt>> submission) {
        Optional<CompletionStage<Void>> turn =
                reply || own.test(signer) || EXEMPT.contains(target) ? Optional.empty() : enqueue();
        return turn.map(queued -> queued.thenCompose(now -> submission.get().whenComplete((receipt, failure) -> {
                    if (failure != null) {
                        refund();
                    }
                })))
                .orElseGet(submission)
                .thenApply(receipt -> {
                    // Entries of the committee alone cause no checkpoint.
                    if (!target.equals(Kind.COMMITTEE)) {
                        backlog.recorded(receipt.timestampMillis());
                    }
                    return receipt;
                });
    }

    /** A rejected message adds no work for validators, and forged ones must not use up the rate. */
    private synchronized void refund() {
        credit++;
    }

    /** Empty if the message need not wait. */
    private synchronized Optional<CompletionStage<Void>> enqueue() {
        if (!ticking && backlog.pressure() == 0) {
            return Optional.empty();
        }
        if (queue.size() >= MAX_QUEUED) {
            return Optional.of(CompletableFuture.failedFuture(overloaded()));
        }
        var waiter = new Waiter(clock.getAsLong(), new CompletableFuture<>());
        queue.add(waiter);
        if (!ticking) {
            ticking = true;
            credit = 0;
            creditedMillis = waiter.sinceMillis();
            nextTick.execute(this::tick);
        }
        return Optional.of(waiter.turn());
    }

    private void tick() {
        due().forEach(Runnable::run);
        synchronized (this) {
            // Without pressure, what arrived meanwhile passes below: under load the queue might never be found empty.
            ticking = !queue.isEmpty() && backlog.pressure() > 0;
            if (ticking) {
                nextTick.execute(this::tick);
                return;
            }
            while (!queue.isEmpty()) {
                queue.remove().turn().complete(null);
            }
        }
    }

    /** Takes the messages that pass or time out now; their continuations run outside the lock. */
    private synchronized List<Runnable> due() {
        long now = clock.getAsLong();
        double spacing = MAX_SPACING_MILLIS * backlog.pressure();
        credit = spacing == 0 ? queue.size() : Math.min(queue.size(), credit + (now - creditedMillis) / spacing);
        creditedMillis = now;
        List<Runnable> due = new ArrayList<>();
        for (; credit >= 1; credit--) {
            Waiter next = queue.remove();
            due.add(() -> next.turn().complete(null));
        }
        while (waitMillis() >= MAX_WAIT_MILLIS) {
            Waiter late = queue.remove();
            due.add(() -> late.turn().completeExceptionally(overloaded()));
        }
        return due;
    }

    private Problem overloaded() {
        return Problem.of(
                Status.Code.RESOURCE_EXHAUSTED,
                Problem.TOO_MANY_REQUESTS,
                "checkpoints are " + TimeUnit.MILLISECONDS.toSeconds(backlog.lagMillis())
                        + " s behind, so this node accepts fewer messages",
                "send it again later; if this lasts, check the validators with committee show");
    }
}
