package computer.autonet.testkit;

import computer.autonet.app.bench.sim.SimulatedLedger;
import computer.autonet.app.bench.sim.SimulatedProcess;
import computer.autonet.audit.TimeMarks;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.Evaluator;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Job;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Owed;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Result;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A simulated ledger on which nothing happens by itself: the test moves the clock, and says when messages arrive and deadlines pass.
 * Threads that share it must hold its monitor.
 */
public class ManualLedger extends SimulatedLedger<ManualLedger.ComputingProcess<?, ?, ?>> {
    public record Undelivered(ProcessId receiver, Input.FromProcess message) {}

    public final Map<BlobId, byte[]> blobs = new ConcurrentHashMap<>();

    /** In the order in which they were sent. */
    public final Deque<Undelivered> underWay = new ArrayDeque<>();

    public long nowMillis = 1_700_000_000_000L;

    /** In a fork, the processes that are still its parent's. Each is copied before its first input. */
    private final Set<ProcessId> shared = new HashSet<>();

    private final Evaluator.Shelf shelf = new Shelf();
    private Consumer<SealedEntry> listener = entry -> {};

    /** A process that tells which computations it needs. */
    public static final class ComputingProcess<S, C extends Command, E extends Event>
            extends SimulatedProcess<S, C, E> {
        private ComputingProcess(ProcessId id, Kernel<S, C, E> kernel) {
            super(id, kernel);
        }

        private Optional<Job> awaited() {
            return kernel.awaited(state());
        }

        private Optional<Job> trial(Bytes question) {
            return kernel.trial(state(), question);
        }

        private SealedEntry entry(int slot) {
            Stored stored = journal.get(slot);
            Hash previous = slot == 0 ? id.hash() : journal.get(slot - 1).hash();
            return new SealedEntry(id, stored.draft(), previous, stored.hash(), stored.bytes());
        }

        private SealedEntry lastEntry() {
            return entry(journal.size() - 1);
        }
    }

    public ManualLedger(Genesis genesis) {
        super(0, genesis);
    }

    /** A ledger that continues from this one, which must be settled and must not change again. Queued actions are left out. */
    public ManualLedger fork() {
        var fork = new ManualLedger(genesis);
        fork.nowMillis = nowMillis;
        fork.blobs.putAll(blobs);
        fork.hosts.putAll(hosts);
        fork.shared.addAll(hosts.keySet());
        changes.since(Bytes.EMPTY).revisions().forEach(fork.changes::grew);
        fork.timekeeper.recorded(fork.process(committee()));
        return fork;
    }

    @Override
    public Optional<Outcome> offer(ProcessId id, Input input) {
        if (shared.remove(id)) {
            ComputingProcess<?, ?, ?> copy = open(id);
            copy.journal.addAll(host(id).journal);
            copy.journal.forEach(copy::apply);
            hosts.put(id, copy);
        }
        return super.offer(id, input);
    }

    @Override
    protected ComputingProcess<?, ?, ?> open(ProcessId id) {
        return new ComputingProcess<>(id, KindCodec.of(id.kind()).kernel(genesis, this::laws, new ConstitutionGuard()));
    }

    /** All hosts hear of an enactment at once. */
    private LawSchedule laws() {
        return read(owned(Kind.CONSTITUTION, genesis.networkId()), ConstitutionState.class)
                .map(ConstitutionState::laws)
                .orElseGet(() -> LawSchedule.unchanged(genesis.law()));
    }

    @Override
    protected boolean write(ComputingProcess<?, ?, ?> host, Draft draft) {
        host.apply(persist(host, draft));
        listener.accept(host.lastEntry());
        return true;
    }

    @Override
    protected void send(ComputingProcess<?, ?, ?> source, Owed parcel) {
        underWay.add(
                new Undelivered(parcel.receiver(), Tables.at(source.outbox().owed(), parcel)));
        acknowledge(source, parcel);
    }

    /** Deadlines wait for the test. */
    @Override
    protected void alarm(ComputingProcess<?, ?, ?> host) {}

    @Override
    public long nowMillis() {
        return nowMillis;
    }

    @Override
    public void skip(long millis) {
        nowMillis += millis;
    }

    /** Queues an action for {@link #step}. The queue has its own clock, which is kept equal to {@link #nowMillis}. */
    @Override
    public void after(long millis, Runnable action) {
        super.skip(nowMillis - super.nowMillis());
        super.after(millis, () -> {
            nowMillis = Math.max(nowMillis, super.nowMillis());
            action.run();
        });
    }

    /** Runs the next queued action or passes the next deadline, whichever is earlier. */
    @Override
    public boolean step(long untilMillis) {
        return stepBeforeDeadline(untilMillis) || (nextDeadlineMillis() <= untilMillis && tickNext());
    }

    /** Runs the next queued action, unless that moves the clock to a deadline or beyond {@code untilMillis}. */
    boolean stepBeforeDeadline(long untilMillis) {
        return super.step(nowMillis) || super.step(Math.min(untilMillis, nextDeadlineMillis() - 1));
    }

    private long nextDeadlineMillis() {
        return nextDue().map(ManualLedger::due).orElse(Long.MAX_VALUE);
    }

    /** Sets the listener, which hears of each entry before anything follows from it. */
    public void onEntry(Consumer<SealedEntry> action) {
        listener = action;
    }

    public TimeMarks marks() {
        return timekeeper.marks();
    }

    /** Every process that has been addressed or read, in order. */
    public List<ProcessId> processes() {
        return List.copyOf(hosts.keySet());
    }

    public ProcessState<?> process(ProcessId id) {
        return host(id).state();
    }

    public <T> T state(ProcessId id, Class<T> type) {
        return type.cast(host(id).domain());
    }

    /** A copy of the log. */
    public List<SealedEntry> log(ProcessId id) {
        ComputingProcess<?, ?, ?> host = host(id);
        return IntStream.range(0, host.journal.size()).mapToObj(host::entry).toList();
    }

    Optional<SealedEntry> entry(ProcessId id, long slot) {
        return slot < host(id).journal.size() ? Optional.of(host(id).entry((int) slot)) : Optional.empty();
    }

    /** Signs a command with the key's next nonce. */
    public Input.Signed sign(SigningKey key, ProcessId target, Command command) {
        long nonce = Kernel.lastNonce(process(target), key.identity()) + 1;
        var message = MessageCodec.sign(key, genesis.networkId(), target, command, nonce, nowMillis + 60_000);
        return parse(message.raw()).input();
    }

    private MessageCodec.Accepted parse(Bytes raw) {
        return (MessageCodec.Accepted) MessageCodec.parse(raw, genesis.networkId());
    }

    /** Records a command that must be accepted, and leaves its messages under way. */
    public SealedEntry submit(SigningKey key, ProcessId target, Command command) {
        return take(target, sign(key, target, command));
    }

    /** Offers a signed message to its target. */
    public Outcome offer(Bytes raw) {
        MessageCodec.Accepted message = parse(raw);
        return handle(message.target(genesis.networkId()), message.input());
    }

    /** Offers any input. There is always an outcome, since no process is ever down. */
    public Outcome handle(ProcessId id, Input input) {
        return offer(id, input).orElseThrow();
    }

    private SealedEntry take(ProcessId id, Input input) {
        Outcome outcome = handle(id, input);
        if (!(outcome instanceof Outcome.Record)) {
            throw new AssertionError(id + " answers " + outcome + " to " + input);
        }
        return host(id).lastEntry();
    }

    /** Delivers messages and computes what processes wait for, until nothing is left. */
    public void settle() {
        do {
            while (!underWay.isEmpty()) {
                deliverNext();
            }
            List.copyOf(hosts.values()).forEach(this::compute);
        } while (!underWay.isEmpty());
    }

    public void deliverNext() {
        compute(host(underWay.getFirst().receiver()));
        Undelivered next = underWay.removeFirst();
        take(next.receiver(), next.message());
    }

    private void compute(ComputingProcess<?, ?, ?> host) {
        for (Optional<Job> job = host.awaited(); job.isPresent(); job = host.awaited()) {
            take(host.id, new Input.Computed((Result) evaluate(job.get())));
        }
    }

    /** Computes the answer to a question, and records nothing. */
    Bytes consult(ProcessId id, Bytes question) {
        return (Bytes) evaluate(host(id).trial(question).orElseThrow());
    }

    private Object evaluate(Job job) {
        return Evaluators.of(job.function()).orElseThrow().evaluate(job.input(), shelf);
    }

    /** Jumps ahead, and then lets each process act on a deadline that has passed. */
    public void pass(long millis) {
        skip(millis);
        for (ComputingProcess<?, ?, ?> host : List.copyOf(hosts.values())) {
            if (due(host) <= nowMillis) {
                take(host.id, new Input.Tick(due(host)));
            }
        }
        settle();
    }

    /** Lets time pass, with each deadline acted on when it falls due. */
    public void elapse(long millis) {
        long until = nowMillis + millis;
        settle();
        for (var next = nextDue(); next.isPresent() && due(next.get()) <= until; next = nextDue()) {
            pass(Math.max(0, due(next.get()) - nowMillis));
        }
        nowMillis = Math.max(nowMillis, until);
    }

    /** Moves the clock to the earliest deadline and lets that process act; false if there is none. */
    public boolean tickNext() {
        Optional<ComputingProcess<?, ?, ?>> next = nextDue();
        next.ifPresent(host -> {
            nowMillis = Math.max(nowMillis, due(host));
            take(host.id, new Input.Tick(due(host)));
            settle();
        });
        return next.isPresent();
    }

    private Optional<ComputingProcess<?, ?, ?>> nextDue() {
        return hosts.values().stream()
                .filter(host -> due(host) < Long.MAX_VALUE)
                .min(Comparator.comparingLong(ManualLedger::due));
    }

    private static long due(ComputingProcess<?, ?, ?> host) {
        return host.deadlineMillis().orElse(Long.MAX_VALUE);
    }

    private final class Shelf implements Evaluator.Shelf {
        @Override
        public Optional<Bytes> blob(BlobId id) {
            return Optional.ofNullable(blobs.get(id)).map(Bytes::of);
        }

        @Override
        public BlobId keep(Bytes content) {
            BlobId id = BlobId.of(content.toArray());
            blobs.put(id, content.toArray());
            return id;
        }
    }
}
