package computer.autonet.adapter.wasm;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.Evaluator;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Run;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.Trial;
import computer.autonet.support.DaemonThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Computes what programs answer. It keeps the computers of the programs that were last asked, so that most messages find theirs
 * ready; any other is made from the last image and the messages since.
 */
public final class Programs implements Evaluator {
    /** The JVM's stack must never be what ends a call: that would depend on the machine. */
    private static final long STACK = 512 << 20;

    /** A question costs nobody anything, and so gets less than a message. */
    static final long TRIAL_GAS = 500_000_000;

    private static final int MOST_CODES = 64;
    private static final int MOST_COMPUTERS = 1_000;
    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** One run ends after so much, so that an entry stays small. */
    private static final long LONG_RUN_GAS = 2_000_000_000L;

    private static final long LONG_RUN_BYTES = 1 << 20;

    /** Some tenths of a second. A run ends after it, so that others come to their turn. */
    private static final long TURN_GAS = 40_000_000;

    /** A message that takes more is a long one (PROG-19). */
    private static final long LONG_MESSAGE_GAS = 10_000_000;

    /** How long a program's memory stays at hand after its last message. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final Threads MESSAGES = new Threads("autonet-programs");

    /** Whoever asks pays nothing, so nobody who pays waits for them. */
    private static final Threads QUESTIONS = new Threads("autonet-questions");

    /** Who brings a new module waits for others who do. */
    private static final ExecutorService COMPILING = threads("autonet-programs-new", 1);

    /** @param forLong for those that take long, which hold up their like only */
    private record Threads(ExecutorService forBrief, ExecutorService forLong) {
        Threads(String name) {
            this(threads(name, CORES), threads(name + "-long", CORES));
        }
    }

    private static ExecutorService threads(String name, int count) {
        return Executors.newFixedThreadPool(count, DaemonThreads.named(name, STACK));
    }

    /** A message is a long one. Nothing of it stays, and it begins anew among its like. */
    static final class TurnOver extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TurnOver() {
            super("a program takes too long for this thread", null, false, false);
        }
    }

    /**
     * A program's computer at rest.
     *
     * @param next the first message that it has not seen
     * @param sinceNanos when it came to rest
     */
    private record Resting(ProgramComputer computer, long next, Hash root, long bytes, long sinceNanos) {
        Resting(ProgramComputer computer, long next, Hash root) {
            this(computer, next, root, computer.ownBytes(), System.nanoTime());
        }
    }

    /** What was computed last for a program: hosts and auditors in one JVM ask the same. */
    private record Done(long from, Hash before, Object result, long sinceNanos) {}

    private record MeteredModule(BlobId module, Metering metering) {
        MeteredModule(Spawn spawn) {
            this(spawn.module(), spawn.strict() ? Metering.PROGRAM : Metering.LEGACY_PROGRAM);
        }
    }

    /** Compiled for the whole JVM: a {@link CompiledModule}, or why there can be none. */
    private static final Map<MeteredModule, CompletableFuture<Object>> CODES = new LinkedHashMap<>(16, 0.75f, true);

    /** Where compiled modules outlive the JVM. */
    private static volatile Optional<CompiledFiles> compiled = Optional.empty();

    private final Map<Hash, Resting> resting = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Hash, Done> done = new LinkedHashMap<>(16, 0.75f, true);
    private final Duration idle;
    private long restingBytes;
    private boolean forgetting;

    public Programs() {
        this(IDLE);
    }

    /** @param idle how long a program's memory stays at hand after its last message */
    Programs(Duration idle) {
        this.idle = idle;
    }

    @Override
    public String function() {
        return Run.FUNCTION;
    }

    @Override
    public Map<String, Bytes> library() {
        return Lua.BY_NAME;
    }

    @Override
    public void keepIn(Path folder) {
        compiled = CompiledFiles.in(folder);
    }

    /** @param input a {@link Run}, which gives a {@link ProgramRequest.Computed}, or a {@link Trial}, which gives JSON, or a module's bytes, which
     *     give a text that says why no program can be made of it, or nothing */
    @Override
    public Object evaluate(Object input, Shelf shelf) {
        if (input instanceof Bytes module) {
            return unfit(module);
        }
        try {
            return started(input, shelf).get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a program runs", e);
        }
    }

    @Override
    public CompletionStage<Object> begin(Object input, Shelf shelf, Executor threads) {
        return input instanceof Bytes ? Evaluator.super.begin(input, shelf, threads) : started(input, shelf);
    }

    private CompletableFuture<Object> started(Object input, Shelf shelf) {
        if (input instanceof Run run) {
            return inTurn(MESSAGES, run.state(), shelf, (code, most) -> run(run, code, most, shelf));
        }
        if (input instanceof Trial trial) {
            return inTurn(QUESTIONS, trial.state(), shelf, (code, most) -> attempt(trial, code, most, shelf));
        }
        throw new IllegalArgumentException("a program does not run on " + input);
    }

    /** What is done with a program's code, where a message may take so much gas. */
    private interface Turn {
        Object with(Object code, long most);
    }

    private static CompletableFuture<Object> inTurn(Threads threads, ProgramState state, Shelf shelf, Turn turn) {
        return code(new MeteredModule(state.spawn().orElseThrow()), shelf)
                .thenCompose(code -> CompletableFuture.supplyAsync(
                                () -> turn.with(code, LONG_MESSAGE_GAS), threads.forBrief())
                        .exceptionallyCompose(failure -> failure.getCause() instanceof TurnOver
                                ? CompletableFuture.supplyAsync(
                                        () -> turn.with(code, Long.MAX_VALUE), threads.forLong())
                                : CompletableFuture.failedFuture(failure)));
    }

    private static String unfit(Bytes module) {
        try {
            var unused = CompiledModule.interpreted(module.toArray());
            return "";
        } catch (UnusableModule e) {
            return String.valueOf(e.getMessage());
        }
    }

    private ProgramRequest.Computed run(Run run, Object code, long most, Shelf shelf) {
        ProgramState state = run.state();
        long from = state.answered();
        Done before = known(state.self());
        if (before != null
                && before.from() == from
                && before.before().equals(state.root())
                && before.result() instanceof ProgramRequest.Computed same
                && (run.whole() ? same.next() == run.upTo() : same.next() <= run.upTo())
                && same.image()
                        .map(image -> shelf.blob(image.blob()).isPresent())
                        .orElse(true)) {
            return same;
        }
        if (code instanceof UnusableModule unusable) {
            return unusable(run, unusable);
        }
        ProgramComputer computer = computer((CompiledModule) code, state, most, shelf);
        List<Answer> answers = new ArrayList<>();
        long gas = 0;
        long bytes = 0;
        long next = from;
        while (next < run.upTo() && gas < (run.whole() ? LONG_RUN_GAS : TURN_GAS) && bytes < LONG_RUN_BYTES) {
            Answer answer;
            try {
                answer = answer(computer, state, next, most, shelf);
            } catch (TurnOver over) {
                if (!run.whole() && next > from) {
                    break;
                }
                if (next == from && from > 0) {
                    rest(state.self(), new Resting(computer, from, state.root()));
                }
                throw over;
            }
            answers.add(answer);
            gas += answer.gas();
            bytes += 2L * answer.reply().size();
            next++;
        }
        Hash root = computer.root();
        Optional<Image> image =
                run.imagedAt(next, gas) ? Optional.of(image(computer, state, next, shelf)) : Optional.empty();
        rest(state.self(), new Resting(computer, next, root));
        var result = new ProgramRequest.Computed(from, answers, root, image);
        remember(state.self(), new Done(from, state.root(), result, System.nanoTime()));
        return result;
    }

    /** PROG-12: what has changed since the image before, or all of it. */
    private static Image image(ProgramComputer computer, ProgramState state, long next, Shelf shelf) {
        var head = new Image.Head(state.self(), next);
        List<BlobId> before = state.image().map(Image::blobs).orElse(List.of());
        Optional<Bytes> changes =
                before.isEmpty() || before.size() >= Image.MOST_BLOBS ? Optional.empty() : computer.changes(head);
        var image = new Image(
                shelf.keep(changes.orElseGet(() -> computer.image(head))),
                next,
                changes.isPresent() ? before : List.of());
        computer.imaged(next);
        return image;
    }

    /** Each message is answered with what is wrong, so that nobody waits. */
    private static ProgramRequest.Computed unusable(Run run, UnusableModule module) {
        List<Answer> answers = new ArrayList<>();
        for (long next = run.state().answered(); next < run.upTo(); next++) {
            answers.add(Answer.failed(0, "MODULE_UNUSABLE: " + module.getMessage()));
        }
        return new ProgramRequest.Computed(
                run.state().answered(), answers, run.state().root(), Optional.empty());
    }

    /** @throws TurnOver if it takes more gas than {@code most} */
    private static Answer answer(ProgramComputer computer, ProgramState state, long nonce, long most, Shelf shelf) {
        Letter letter = state.inbox().get(nonce);
        if (letter == null) {
            throw new IllegalArgumentException("message " + nonce + " is not there");
        }
        return answer(computer, state, nonce, letter, most, shelf);
    }

    /** The same for a message that the state may no longer hold. */
    static Answer answer(
            ProgramComputer computer, ProgramState state, long nonce, Letter letter, long most, Shelf shelf) {
        long limit = letter.gas();
        long begun = 0;
        if (nonce == 0) {
            ProgramComputer.Returned begin = computer.begin(AoMessages.process(state), Math.min(limit, most));
            requireEnd(begin.fault(), limit, most);
            if (!begin.fault().isEmpty()) {
                return Answer.failed(begin.gas(), begin.fault());
            }
            begun = begin.gas();
        }
        Optional<ProgramInference> inference = ProgramInference.of(state, letter);
        if (inference.isPresent()) {
            begun += inference.get().gas();
            if (begun > limit) {
                return Answer.failed(limit, ProgramComputer.OUT_OF_GAS);
            }
            letter = inference.get().read(shelf);
        }
        Answer answer = computer.handle(AoMessages.message(state, nonce, letter), Math.min(limit - begun, most));
        requireEnd(answer.fault(), limit - begun, most);
        return new Answer(
                answer.gas() + begun, answer.fault(), answer.reply(), answer.undone(), answer.posts(), answer.births());
    }

    /** A program cannot see how much gas is left, so it does the same when it begins anew with more. */
    private static void requireEnd(String fault, long limit, long most) {
        if (most < limit && fault.equals(ProgramComputer.OUT_OF_GAS)) {
            throw new TurnOver();
        }
    }

    private Bytes attempt(Trial trial, Object code, long most, Shelf shelf) {
        ProgramState state = trial.state();
        if (code instanceof UnusableModule unusable) {
            return Answer.failed(0, "MODULE_UNUSABLE: " + unusable.getMessage()).json();
        }
        byte[] message = AoMessages.question(state, trial.message());
        ProgramComputer computer = computer((CompiledModule) code, state, most, shelf);
        Answer answer = computer.trying(() -> computer.handle(message, Math.min(TRIAL_GAS, most)));
        rest(state.self(), new Resting(computer, state.answered(), state.root()));
        requireEnd(answer.fault(), TRIAL_GAS, most);
        return answer.json();
    }

    // Code

    /** A module's code, if it passes the checks of PROG-24. It waits for the compiler. */
    static Optional<CompiledModule> checkedCode(BlobId module, Shelf shelf) {
        return code(new MeteredModule(module, Metering.PROGRAM), shelf).join() instanceof CompiledModule code
                ? Optional.of(code)
                : Optional.empty();
    }

    /** Compiled once; a module that cannot be used is remembered, too. */
    private static CompletableFuture<Object> code(MeteredModule module, Shelf shelf) {
        synchronized (CODES) {
            CompletableFuture<Object> known = CODES.get(module);
            if (known != null && !known.isCompletedExceptionally()) {
                return known;
            }
            CompletableFuture<Object> code = CompletableFuture.supplyAsync(() -> compiled(module, shelf), COMPILING);
            CODES.put(module, code);
            forgetOldest(CODES, MOST_CODES);
            return code;
        }
    }

    private static Object compiled(MeteredModule metered, Shelf shelf) {
        BlobId module = metered.module();
        Bytes bytes = shelf.blob(module)
                .or(() -> ownLibrary(module, shelf))
                .orElseThrow(() -> new AbsentException(
                        "the module " + module + " is not at hand: publish it with 'autonet program publish'"));
        try {
            return CompiledModule.compiled(bytes.toArray(), metered.metering(), compiled);
        } catch (UnusableModule e) {
            return e;
        }
    }

    /** A module of this build is kept as a blob once a program has it: later builds bring another one. */
    private static Optional<Bytes> ownLibrary(BlobId module, Shelf shelf) {
        Optional<Bytes> bundled = Lua.BY_NAME.values().stream()
                .filter(content -> BlobId.of(content.toArray()).equals(module))
                .findFirst();
        bundled.ifPresent(shelf::keep);
        return bundled;
    }

    private static void forgetOldest(Map<?, ?> map, int most) {
        if (map.size() > most) {
            Iterator<?> oldest = map.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
    }

    // Computers

    /** One that has seen all messages before the first without an answer. Nobody else has it until it rests again. */
    private ProgramComputer computer(CompiledModule code, ProgramState state, long most, Shelf shelf) {
        Resting ready = wake(state.self());
        long imaged = state.image().map(Image::next).orElse(0L);
        if (ready != null
                && ready.next() == state.answered()
                && ready.root().equals(state.root())
                && ready.computer().imagedAt() == imaged) {
            return ready.computer();
        }
        var computer = new ProgramComputer(code);
        long next = imaged;
        if (state.image().isPresent()) {
            for (BlobId blob : state.image().get().blobs()) {
                computer.load(shelf.blob(blob)
                        .orElseThrow(() -> new AbsentException("the image " + blob + " is not at hand")));
            }
            computer.imaged(imaged);
        }
        SortedMap<Long, Letter> since = state.inbox();
        if (next < state.answered() && !since.containsKey(next)) {
            throw new IllegalArgumentException("messages since " + next + " are not there");
        }
        long gas = 0;
        while (next < state.answered()) {
            gas += answer(computer, state, next, most, shelf).gas();
            next++;
            if (gas >= TURN_GAS && most == LONG_MESSAGE_GAS) {
                throw new TurnOver();
            }
        }
        if (next > 0 && !computer.root().equals(state.root())) {
            throw new IllegalStateException("the log of program " + state.self()
                    + " has another memory than is computed here: a host recorded something wrong, or this"
                    + " machine errs");
        }
        return computer;
    }

    private synchronized @Nullable Resting wake(Hash program) {
        Resting ready = resting.remove(program);
        if (ready != null) {
            restingBytes -= ready.bytes();
        }
        return ready;
    }

    private synchronized void rest(Hash program, Resting computer) {
        wake(program);
        resting.put(program, computer);
        restingBytes += computer.bytes();
        while (resting.size() > MOST_COMPUTERS || restingBytes > MOST_BYTES && resting.size() > 1) {
            wake(resting.keySet().iterator().next());
        }
        forgetLater();
    }

    /** PROG-21: programs that nobody asks any more hold no memory. */
    private void forgetLater() {
        if (!forgetting) {
            forgetting = true;
            CompletableFuture.delayedExecutor(idle.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(this::forgetIdle);
        }
    }

    private synchronized void forgetIdle() {
        long now = System.nanoTime();
        done.values().removeIf(last -> now - last.sinceNanos() >= idle.toNanos());
        List<Hash> left = resting.entrySet().stream()
                .filter(program -> now - program.getValue().sinceNanos() >= idle.toNanos())
                .map(Map.Entry::getKey)
                .toList();
        left.forEach(this::wake);
        forgetting = false;
        if (!resting.isEmpty() || !done.isEmpty()) {
            forgetLater();
        }
    }

    /** How many programs have memory here. */
    synchronized int held() {
        return resting.size() + done.size();
    }

    private synchronized @Nullable Done known(Hash program) {
        return done.get(program);
    }

    private synchronized void remember(Hash program, Done result) {
        done.put(program, result);
        forgetOldest(done, MOST_COMPUTERS);
        forgetLater();
    }
}
