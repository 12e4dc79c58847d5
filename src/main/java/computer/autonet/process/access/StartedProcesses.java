package computer.autonet.process.access;

import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.host.CheckedMessage;
import computer.autonet.process.host.Host;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.ProgramFault;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.wire.ParsedBytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Tracks which processes have a log, and answers for the others from their id alone, so that invented ids use no
 * memory or disk (HOST-15).
 */
final class StartedProcesses {
    private static final Duration FIRST_LOOK = Duration.ofMillis(10);
    private static final Duration RAREST_LOOK = Duration.ofSeconds(1);

    /** A message from creator to created takes milliseconds, and longer only while a shard moves. */
    private static final Duration ARRIVAL = Duration.ofSeconds(5);

    private final ReadLog log;
    private final Host host;
    private final Map<ProcessId, Boolean> begun;

    /** Processes that receipts have named, each with the time until which it is waited for. */
    private final Map<ProcessId, Long> announced;

    StartedProcesses(ReadLog log, Host host) {
        this.log = log;
        this.host = host;
        this.begun = newest(host.settings().maxBegun());
        this.announced = newest(host.settings().maxInFlight());
    }

    private static <T> Map<ProcessId, T> newest(int capacity) {
        return new LruMap<>(capacity);
    }

    /** HOST-22: these are created by an entry that is recorded, and begin when its message has arrived. */
    void announced(List<ProcessId> created) {
        if (created.isEmpty()) {
            return;
        }
        long until = System.nanoTime() + ARRIVAL.toNanos();
        synchronized (announced) {
            created.forEach(id -> announced.put(id, until));
        }
    }

    private boolean isAwaited(ProcessId id) {
        synchronized (announced) {
            Long until = announced.get(id);
            if (until == null || until - System.nanoTime() > 0) {
                return until != null;
            }
            announced.remove(id);
            return false;
        }
    }

    /** Whether it has begun, or does so while it is still waited for: only who has a receipt can make somebody wait. */
    CompletionStage<Boolean> begins(ProcessId id) {
        return begins(id, FIRST_LOOK);
    }

    private CompletionStage<Boolean> begins(ProcessId id, Duration pause) {
        return hasBegun(id)
                .thenCompose(found -> found || !isAwaited(id)
                        ? CompletableFuture.completedFuture(found)
                        : after(pause, () -> begins(id, longer(pause))));
    }

    private static <T> CompletionStage<T> after(Duration pause, Supplier<CompletionStage<T>> next) {
        return CompletableFuture.supplyAsync(
                        next, CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS))
                .thenCompose(begun -> begun);
    }

    /** Asks the journal, unless it said yes before: a log never ends. */
    CompletionStage<Boolean> hasBegun(ProcessId id) {
        synchronized (begun) {
            if (begun.get(id) != null) {
                return CompletableFuture.completedFuture(true);
            }
        }
        return log.hasEvents(id).thenApply(found -> {
            if (found) {
                begun(id);
            }
            return found;
        });
    }

    /** Something of this process is recorded. */
    void begun(ProcessId id) {
        synchronized (begun) {
            begun.put(id, true);
        }
    }

    /** Ends without an element as soon as the process has begun, which is looked for ever more rarely. */
    <T> Source<T, NotUsed> awaited(ProcessId id) {
        return Source.unfoldAsync(
                        FIRST_LOOK,
                        pause -> hasBegun(id)
                                .thenCompose(found -> found
                                        ? CompletableFuture.completedFuture(Optional.<Pair<Duration, NotUsed>>empty())
                                        : after(
                                                pause,
                                                () -> CompletableFuture.completedFuture(Optional.of(
                                                        Pair.create(longer(pause), NotUsed.getInstance()))))))
                .mapConcat(any -> List.<T>of());
    }

    private static Duration longer(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(RAREST_LOOK) < 0 ? twice : RAREST_LOOK;
    }

    /** A process that has not begun. */
    ProcessView view(ProcessId id, Question question) {
        return ProcessView.of(initial(id), question);
    }

    /** The state of a process that has not begun. */
    ProcessState<?> initial(ProcessId id) {
        return KindCodec.of(id.kind()).kernel(host.genesis(), host.guard()).initial(id);
    }

    /**
     * Why a process that has not begun would not record this message; empty if it would, which its host then does. That host
     * checks the signature again: it believes no other node. Without the check here a message that nobody signed would
     * have begun the process, and had it remembered, before it was refused.
     */
    CompletionStage<Optional<Refusal>> refusal(ProcessId id, ParsedBytes<MessageCodec.Accepted> message) {
        return host.verifier()
                .verify(message)
                .thenApply(verdict -> verdict instanceof CheckedMessage.Bad bad
                        ? Optional.of(bad.refusal())
                        : refusal(
                                id,
                                ((CheckedMessage.Genuine) verdict).message(),
                                KindCodec.of(id.kind()).kernel(host.genesis(), host.laws(), host.guard())));
    }

    private <S> Optional<Refusal> refusal(ProcessId id, Input.Signed message, Kernel<S, ?, ?> kernel) {
        Outcome outcome;
        try {
            outcome = kernel.decide(kernel.initial(id), message, host.clock().millis(), 0);
        } catch (RuntimeException e) {
            return Optional.of(ProgramFault.refusal(id, "judged", e));
        }
        return outcome instanceof Outcome.Refused refused ? Optional.of(refused.refusal()) : Optional.empty();
    }
}
