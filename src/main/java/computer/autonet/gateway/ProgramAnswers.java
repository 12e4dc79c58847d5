package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.codec.StateProof;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.process.Applied;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Results;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.CompletionTimeoutException;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Finds in programs' logs what they answered, and waits for what they have not answered yet. */
public final class ProgramAnswers {
    /** A program that takes longer has other messages before this one, or no gas. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    static final int MOST = 100;

    /** Each reads all programs' logs. */
    private static final int MOST_SEARCHES = 4;

    private static final int LOGS_AT_ONCE = 8;

    /**
     * An answer with its place.
     *
     * @param number of the message among those of the program
     * @param slot of the entry from which on it counts
     */
    public record Numbered(long number, Answer answer, long slot, long timestampMillis) {}

    /** A message as its program's log has it. */
    public record Received(long number, SealedEntry entry) {}

    /** Where a program stands. */
    public record Standing(long next, long answered, Optional<Hash> owner) {}

    private final ProcessAccess log;
    private final SentMessages sent;
    private final Materializer materializer;
    private final Semaphore searches = new Semaphore(MOST_SEARCHES);

    ProgramAnswers(ProcessAccess log, SentMessages sent, Materializer materializer) {
        this.log = log;
        this.sent = sent;
        this.materializer = materializer;
    }

    /** Where a program stands now. */
    public CompletionStage<Standing> standing(ProcessId program) {
        return state(program, 0, 0).thenApply(state -> {
            if (state.spawn().isEmpty()) {
                throw Problem.of(
                        Code.NO_SUCH_PROCESS,
                        "nobody founded " + ProgramState.text(program.hash()),
                        "check the id; a new program takes a moment to appear");
            }
            return new Standing(state.next(), state.answered(), state.spawn().map(spawn -> spawn.owner()));
        });
    }

    private CompletionStage<ProgramState> state(ProcessId program, int fromRow, int rows) {
        return log.query(program, Question.rows(fromRow, rows)).thenApply(view -> state(program, view));
    }

    private static ProgramState state(ProcessId program, ProcessView view) {
        return (ProgramState)
                KindCodec.of(program.kind()).stateFromProto(StateCodec.domain(program.kind(), view.domain()));
    }

    /**
     * The log's entry of a message that somebody signed, whatever program has it: clients of ao do not say which. If this node has not
     * sent it lately, the logs of all programs are read until one has it.
     */
    public CompletionStage<Received> message(Hash id) {
        return sent.placeOf(id)
                .map(place -> message(place.program(), id))
                .orElseGet(() -> searched(id).thenApply(entry -> {
                    sent.note(id, entry.process(), entry.draft().slot());
                    return new Received(requireNumber(entry, id), entry);
                }));
    }

    private CompletionStage<SealedEntry> searched(Hash id) {
        if (!searches.tryAcquire()) {
            return CompletableFuture.failedFuture(Problem.of(
                    Code.FULL,
                    MOST_SEARCHES + " searches across all programs' logs are already running",
                    "repeat the request in a second"));
        }
        return log.processIds(Set.of(ProgramRules.KIND), "")
                .flatMapMerge(LOGS_AT_ONCE, program -> log.entries(program, 0))
                .map(EntryCodec::read)
                .filter(entry -> entry.draft().input() instanceof Input.Signed signed
                        && signed.id().equals(id))
                .completionTimeout(PATIENCE)
                .mapError(
                        CompletionTimeoutException.class,
                        late -> Problem.unavailable(
                                "the message was not found in " + PATIENCE.toSeconds() + " s",
                                "name its program: autonet program assign --of"))
                .runWith(Sink.headOption(), materializer)
                .whenComplete((found, failure) -> searches.release())
                .thenApply(found -> found.orElseThrow(() -> absent(
                        "no program has a message " + ProgramState.text(id),
                        "check the id, and that the message was accepted")));
    }

    private static Problem absent(String detail, String remedy) {
        return Problem.of(Status.Code.NOT_FOUND, "NO_SUCH_MESSAGE", detail, remedy);
    }

    /** The log's entry of a message that somebody signed. */
    public CompletionStage<Received> message(ProcessId program, Hash id) {
        return slotOf(program, id)
                .thenCompose(slot -> first(log.entries(program, slot)))
                .thenApply(entry -> new Received(requireNumber(entry, id), entry));
    }

    /** The slot of a message that somebody signed. */
    private CompletionStage<Long> slotOf(ProcessId program, Hash id) {
        Optional<SentMessages.Place> known =
                sent.placeOf(id).filter(place -> place.program().equals(program));
        return known.isPresent() ? CompletableFuture.completedFuture(known.get().slot()) : provedSlotOf(program, id);
    }

    private CompletionStage<Long> provedSlotOf(ProcessId program, Hash id) {
        return log.prove(program, "applied", id.bytes()).thenApply(proof -> {
            Applied where = StateProof.decode(proof)
                    .check()
                    .state()
                    .applied()
                    .byMessage()
                    .get(id);
            if (where == null) {
                throw absent(
                        "the program has no message " + ProgramState.text(id),
                        "check both ids, and that the message was accepted");
            }
            return where.slot();
        });
    }

    private static long requireNumber(SealedEntry entry, Hash id) {
        return number(entry)
                .orElseThrow(() -> absent(ProgramState.text(id) + " attests a result", "ask for a message"));
    }

    private CompletionStage<SealedEntry> first(Source<Bytes, NotUsed> entries) {
        return entries.map(EntryCodec::read).runWith(Sink.head(), materializer);
    }

    /** The number of the message that an entry is. */
    static OptionalLong number(SealedEntry entry) {
        for (Event event : entry.draft().events()) {
            if (event instanceof ProgramEvent.Spawned) {
                return OptionalLong.of(0);
            }
            if (event instanceof ProgramEvent.Assigned assigned) {
                return OptionalLong.of(assigned.number());
            }
            if (event instanceof ProgramEvent.Ticked ticked) {
                return OptionalLong.of(ticked.number());
            }
        }
        return OptionalLong.empty();
    }

    /** What became of a message, once something has. */
    public CompletionStage<Numbered> answer(ProcessId program, Hash message) {
        return slotOf(program, message)
                .thenCompose(slot -> slot == 0
                        // What founds a program is its message 0, and has no answer yet if somebody asks at once.
                        ? new Search(program, 1, entry -> 0).next()
                        // The message's own entry comes first, and says its number.
                        : new Search(program, slot, entry -> requireNumber(entry, message)).read());
    }

    /** What became of a message, by its number, once something has. */
    public CompletionStage<Numbered> answer(ProcessId program, long number) {
        return standing(program).thenCompose(now -> {
            if (number < 0 || number >= now.next()) {
                throw absent(
                        "the program has no message " + number + ", the last one is " + (now.next() - 1),
                        "ask for one of these");
            }
            return slotOf(program, number).thenCompose(slot -> new Search(program, slot, entry -> number).read());
        });
    }

    /** For one answer: through what the journal has of a log, and then through each entry as it comes. */
    private final class Search {
        private final long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        private final Results results = new Results();
        private final ProcessId program;
        private final ToLongFunction<SealedEntry> number;
        private long nextSlot;
        private long wanted = -1;

        /** @param number what the first entry says of the message that is wanted */
        Search(ProcessId program, long fromSlot, ToLongFunction<SealedEntry> number) {
            this.program = program;
            this.nextSlot = fromSlot;
            this.number = number;
        }

        CompletionStage<Numbered> read() {
            return log.entries(program, nextSlot)
                    .mapConcat(this::in)
                    .completionTimeout(left())
                    .runWith(Sink.headOption(), materializer)
                    .exceptionallyCompose(this::late)
                    .thenCompose(found ->
                            found.map(CompletableFuture::completedStage).orElseGet(this::next));
        }

        CompletionStage<Numbered> next() {
            return log.next(program, nextSlot, left())
                    .exceptionallyCompose(this::late)
                    .thenCompose(entry -> entry.isEmpty()
                            ? read()
                            : in(entry.get()).stream()
                                    .findFirst()
                                    .map(CompletableFuture::completedStage)
                                    .orElseGet(this::next));
        }

        private List<Numbered> in(Bytes stored) {
            SealedEntry entry = EntryCodec.read(stored);
            if (wanted < 0) {
                wanted = number.applyAsLong(entry);
            }
            nextSlot = entry.draft().slot() + 1;
            return answers(entry, results).stream()
                    .filter(answer -> answer.number() == wanted)
                    .toList();
        }

        private Duration left() {
            return Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
        }

        private <T> CompletionStage<T> late(Throwable failure) {
            return CompletableFuture.failedFuture(
                    System.nanoTime() < deadlineNanos
                            ? failure
                            : Problem.unavailable(
                                    "the program has not answered the message in " + PATIENCE.toSeconds() + " s",
                                    "ask again; see with 'autonet program show' whether it has gas"));
        }
    }

    /** @param entries from no later than the result on that has the first answer */
    private static Source<Numbered, NotUsed> answers(Source<Bytes, NotUsed> entries) {
        return entries.map(EntryCodec::read).statefulMapConcat(() -> {
            var results = new Results();
            return entry -> answers(entry, results);
        });
    }

    private static List<Numbered> answers(SealedEntry entry, Results results) {
        return results.with(entry.draft()).map(result -> answers(entry, result)).orElse(List.of());
    }

    private static List<Numbered> answers(SealedEntry entry, ProgramRequest.Computed result) {
        List<Numbered> answers = new ArrayList<>();
        for (Answer answer : result.answers()) {
            answers.add(new Numbered(
                    result.from() + answers.size(),
                    answer,
                    entry.draft().slot(),
                    entry.draft().timestampMillis()));
        }
        return answers;
    }

    /** The last slot that is known to come before the answer: halves the table of computations until one is left. */
    private CompletionStage<Long> slotOf(ProcessId program, long number) {
        return log.query(program, Question.rows(0, 1)).thenCompose(view -> slotOf(program, number, 0, view.rows()));
    }

    private CompletionStage<Long> slotOf(ProcessId program, long number, int from, int to) {
        int middle = (from + to) >>> 1;
        return state(program, middle, 1).thenCompose(state -> {
            Optional<Map.Entry<Long, Long>> row =
                    state.answers().entrySet().stream().findFirst();
            boolean before = row.isPresent() && row.get().getKey() <= number;
            if (to - from <= 1) {
                return before
                        ? CompletableFuture.completedFuture(row.get().getValue())
                        : loggedSlotOf(
                                program, number, 0, row.map(Map.Entry::getValue).orElse(0L));
            }
            return before ? slotOf(program, number, middle, to) : slotOf(program, number, from, middle);
        });
    }

    /** PROG-25: the same for a computation that the state no longer lists, by a binary search over the slots before {@code to}. */
    private CompletionStage<Long> loggedSlotOf(ProcessId program, long number, long from, long to) {
        if (to - from <= 1) {
            return CompletableFuture.completedFuture(from);
        }
        long middle = (from + to) >>> 1;
        return log.entries(program, middle)
                .take(to - middle)
                .map(stored -> EntryCodec.read(stored).draft())
                .filter(entry -> entry.input() instanceof Input.Computed)
                .runWith(Sink.headOption(), materializer)
                .thenCompose(found -> found.filter(entry ->
                                ((ProgramRequest.Computed) ((Input.Computed) entry.input()).result()).from() <= number)
                        .map(entry -> loggedSlotOf(program, number, entry.slot(), to))
                        .orElseGet(() -> loggedSlotOf(program, number, from, middle)));
    }

    /**
     * Answers by rising number.
     *
     * @param newest whether the last ones count, and not the first
     */
    public CompletionStage<List<Numbered>> list(ProcessId program, long from, int limit, boolean newest) {
        int most = limit <= 0 ? 25 : Math.min(limit, MOST);
        return standing(program).thenCompose(now -> {
            long first = newest ? Math.max(from, now.answered() - most) : from;
            if (first >= now.answered()) {
                return CompletableFuture.completedFuture(List.of());
            }
            return slotOf(program, first)
                    .thenCompose(slot -> answers(log.entries(program, slot))
                            .filter(answer -> answer.number() >= first)
                            .take(most)
                            .runWith(Sink.seq(), materializer));
        });
    }

    /** The first {@code count} messages that match, by rising number. */
    public CompletionStage<List<Received>> messages(ProcessId program, Predicate<Received> wanted, int count) {
        return log.entries(program, 0)
                .map(EntryCodec::read)
                .filter(entry -> number(entry).isPresent())
                .map(entry -> new Received(number(entry).getAsLong(), entry))
                .filter(wanted::test)
                .take(count)
                .runWith(Sink.seq(), materializer);
    }

    /** What a program would answer, in JSON. */
    public CompletionStage<Bytes> attempt(ProcessId program, Bytes message) {
        return log.consult(program, message);
    }
}
