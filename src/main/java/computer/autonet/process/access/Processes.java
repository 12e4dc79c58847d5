package computer.autonet.process.access;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.host.Answer;
import computer.autonet.process.host.Host;
import computer.autonet.process.host.HostSettings;
import computer.autonet.process.host.Live;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.process.host.Request;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.wire.ParsedBytes;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.stream.javadsl.Source;

/** Submits to, queries, watches and lists processes on any node of the cluster. */
public final class Processes {
    /** Each reads its whole log first. */
    private static final int WOKEN_AT_ONCE = 32;

    private final ActorSystem<?> system;
    private final ProcessRegions regions;
    private final ReadLog log;
    private final StartedProcesses beginnings;
    private final HostSettings settings;
    private final OpenRequests open;
    private final SharedSubscriptions subscriptions;
    private final AtomicInteger inFlight = new AtomicInteger();

    public Processes(ActorSystem<?> system, ProcessRegions regions) {
        this.system = system;
        this.regions = regions;
        this.log = new ReadLog(system);
        this.beginnings = new StartedProcesses(log, regions.host());
        this.settings = regions.host().settings();
        this.subscriptions = new SharedSubscriptions(system, regions, settings);
        this.open = OpenRequests.of(system, settings.askAttempt());
    }

    /**
     * Has a signed message of this network applied by the process that it names. Repeats within its deadline, because an applied message
     * returns its receipt again (HOST-13).
     *
     * @return fails with {@link Unanswered} if the outcome is open
     */
    public CompletionStage<Reply> submit(MessageCodec.Accepted parsed) {
        ProcessId target = parsed.target(regions.host().genesis().networkId());
        if (waitsForMark(target)) {
            return CompletableFuture.completedFuture(new Reply.Refused(new Refusal(
                    Code.FULL,
                    "this node is waiting for the validators' next time mark",
                    "send it again in a second; if that lasts, the node's log says why")));
        }
        var message = new ParsedBytes<>(parsed.input().raw(), parsed);
        return bounded(target, begun -> begun ? submit(target, message) : submitFirst(target, message))
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof Overloaded
                        ? CompletableFuture.completedFuture(new Reply.Refused(new Refusal(
                                Code.FULL,
                                String.valueOf(Causes.of(failure).getMessage()),
                                "send it again in a second")))
                        : CompletableFuture.failedFuture(Causes.of(failure)));
    }

    /** HOST-26: messages that waited for it would take the places of those that bring it. */
    private boolean waitsForMark(ProcessId target) {
        Host host = regions.host();
        Horizon horizon = host.horizon().get();
        long now = host.clock().millis();
        return !horizon.equals(Horizon.UNKNOWN)
                && !horizon.allows(target.kind(), now, host.laws().get().at(now));
    }

    private CompletionStage<Reply> submit(ProcessId target, ParsedBytes<MessageCodec.Accepted> message) {
        return ask(target, (ActorRef<Answer> replyTo) -> new Request.Submit(message, replyTo))
                .thenApply(answer -> {
                    if (answer instanceof Answer.Receipted receipted) {
                        Receipt receipt = receipted.receipt();
                        beginnings.begun(target);
                        beginnings.announced(receipt.created());
                        return new Reply.Accepted(receipt);
                    }
                    return new Reply.Refused(((Answer.Refused) answer).refusal());
                });
    }

    /** A process that has not begun is begun only by what it records. */
    private CompletionStage<Reply> submitFirst(ProcessId target, ParsedBytes<MessageCodec.Accepted> message) {
        return beginnings
                .refusal(target, message)
                .thenCompose(refusal -> refusal.isPresent()
                        ? CompletableFuture.completedFuture(new Reply.Refused(refusal.get()))
                        : submit(target, message));
    }

    /** Whether anything is recorded of it; fails with {@link Unanswered}. */
    public CompletionStage<Boolean> hasBegun(ProcessId id) {
        return beginnings
                .hasBegun(id)
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(new Unanswered(id, Causes.of(failure))));
    }

    /**
     * Asks a process for its state, or for a part of it.
     *
     * @return fails with {@link Unanswered} or {@link Overloaded}
     */
    public CompletionStage<ProcessView> query(ProcessId id, Question question) {
        return bounded(
                id,
                begun -> begun
                        ? ask(id, replyTo -> Request.Query.of(question, replyTo))
                                .thenApply(answer -> ((Answer.Told) answer).view())
                        : CompletableFuture.completedFuture(beginnings.view(id, question)));
    }

    /**
     * Asks a process to show its state to outsiders.
     *
     * @param table of which one key is to be shown, too; or empty
     * @return an {@code autonet.v1.StateProof}, or no bytes if the state has no such table; fails as {@link #query}
     */
    public CompletionStage<Bytes> prove(ProcessId id, String table, Bytes key) {
        return bounded(
                id,
                begun -> begun
                        ? ask(id, replyTo -> new Request.Prove(table, key, replyTo))
                                .thenApply(answer -> ((Answer.Proved) answer).proof())
                        : CompletableFuture.completedFuture(Answer.Proved.of(beginnings.initial(id), table, key)
                                .proof()));
    }

    /**
     * Asks a process what only a computation can answer (PROC-28).
     *
     * @return the answer's bytes; a refusal; or fails as {@link #query}
     */
    public CompletionStage<Reply> consult(ProcessId id, Bytes question) {
        return bounded(
                id,
                begun -> begun
                        ? this.<Answer>ask(
                                        id,
                                        replyTo -> new Request.Consult(question, replyTo),
                                        settings.askAttempt(),
                                        settings.askDeadline())
                                .thenApply(answer -> answer instanceof Answer.Computed computed
                                        ? new Reply.Computed(computed.result())
                                        : new Reply.Refused(((Answer.Refused) answer).refusal()))
                        : CompletableFuture.completedFuture(new Reply.Refused(new Refusal(
                                Code.NO_SUCH_PROCESS, "nobody founded " + id, "check the id of the program"))));
    }

    /** The stored entries of a process from a slot on: those of the journal, then each as it is recorded. Without end. */
    public Source<Bytes, NotUsed> watch(ProcessId id, long fromSlot) {
        return LogFollower.live(id, log, beginnings, fromSlot, subscriptions);
    }

    /** The stored entries of a process from a slot up to the head of the journal. */
    public Source<Bytes, NotUsed> entries(ProcessId id, long fromSlot) {
        return LogFollower.recorded(id, log, fromSlot);
    }

    /** The stored entry of one slot; empty if the journal lacks it. */
    public Source<Bytes, NotUsed> entry(ProcessId id, long slot) {
        return Source.lazyCompletionStage(() -> log.entry(id, slot))
                .mapConcat(found -> found.map(ReadLog.Found::stored).stream().toList());
    }

    /**
     * The next entry of a process, as soon as it is recorded: the process itself tells it, so that nobody reads the journal for it
     * (HOST-25).
     *
     * @param slot that follows the last entry that the caller knows
     * @return nothing if the journal has that entry already; fails with {@link Unanswered} when the time is over
     */
    public CompletionStage<Optional<Bytes>> next(ProcessId id, long slot, Duration patience) {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        return beginnings
                .hasBegun(id)
                .thenCompose(begun -> begun
                        ? this.<Live>ask(
                                id,
                                replyTo -> new Request.Await(slot, replyTo),
                                settings.askAttempt(),
                                Duration.ofNanos(deadlineNanos - System.nanoTime()))
                        : CompletableFuture.failedFuture(
                                new Unanswered(id, new IllegalArgumentException("it has no entry"))))
                .thenApply(live ->
                        live instanceof Live.Recorded entry ? Optional.of(entry.stored()) : Optional.<Bytes>empty());
    }

    /** Every process of which something was recorded. */
    public Source<ProcessId, NotUsed> processIds() {
        return log.processIds();
    }

    /** The processes of these kinds, or of all if there are none, whose hash has the prefix. */
    public Source<ProcessId, NotUsed> processIds(Set<Kind> kinds, String hexPrefix) {
        return log.processIds(kinds, hexPrefix);
    }

    /** The logs of these kinds, or of all if there are none, that have grown since a cursor (JRN-23). */
    public CompletionStage<ChangedLogs> changedLogs(Bytes since, Set<Kind> kinds) {
        return log.changedLogs(since, kinds);
    }

    /**
     * Asks every process for a sign of life (JRN-17): whoever was asked goes on with what it owes, and its shard remembers it.
     *
     * @return how many there are; fails if one of them did not answer in time
     */
    public CompletionStage<Integer> wake() {
        return log.processIds()
                .mapAsyncUnordered(WOKEN_AT_ONCE, id -> query(id, Question.rows(0, 0)))
                .runFold(0, (count, answer) -> count + 1, system);
    }

    /** Runs a request to a process, depending on whether that has a log, unless too many are in flight. */
    private <T> CompletionStage<T> bounded(ProcessId id, Function<Boolean, CompletionStage<T>> act) {
        if (inFlight.incrementAndGet() > settings.maxInFlight()) {
            inFlight.decrementAndGet();
            return CompletableFuture.failedFuture(new Overloaded(settings.maxInFlight()));
        }
        return beginnings
                .begins(id)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new Unanswered(id, Causes.of(failure))))
                .thenCompose(act)
                .whenComplete((answer, failure) -> inFlight.decrementAndGet());
    }

    private CompletionStage<Answer> ask(ProcessId id, Function<ActorRef<Answer>, Request.Wire> request) {
        return ask(id, request, settings.askFirst(), settings.askDeadline());
    }

    /** @param interval until the request is first repeated */
    private <T> CompletionStage<T> ask(
            ProcessId id, Function<ActorRef<T>, Request.Wire> request, Duration interval, Duration patience) {
        Function<Duration, CompletionStage<T>> attempt = left -> AskPattern.<ShardingEnvelope<Request>, T>ask(
                regions.region(id.kind()),
                replyTo -> ProcessRegions.envelope(id, request.apply(replyTo)),
                left,
                system.scheduler());
        return open.ask(attempt, interval, patience).exceptionallyCompose(failure -> {
            Throwable cause = Causes.of(failure);
            return CompletableFuture.failedFuture(
                    cause instanceof TimeoutException ? new Unanswered(id, cause) : cause);
        });
    }
}
