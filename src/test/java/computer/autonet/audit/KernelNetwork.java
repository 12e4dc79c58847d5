package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ChangeIndex;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.Evaluator;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Result;
import computer.autonet.service.local.Timekeeper;
import computer.autonet.testkit.FirstGenesis;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** All processes of a network in memory, run by the real kernels: sealed entries, delivered outboxes, a clock of its own. */
public final class KernelNetwork implements LogSource {
    public static final long START_MILLIS = 1_800_000_000_000L;

    /** The first of the rich has all of it. */
    static final Asset GOLD = new Asset(Hash.digest("gold"));

    public final Genesis genesis;
    final Map<BlobId, byte[]> blobs = new HashMap<>();
    final Deque<Undelivered> underWay = new ArrayDeque<>();
    public long nowMillis = START_MILLIS;

    private final SortedMap<ProcessId, Host<?, ?, ?>> hosts = new TreeMap<>();
    private final Timekeeper timekeeper;
    private final ChangeIndex changes = new ChangeIndex();

    record Undelivered(ProcessId receiver, Input.FromProcess message) {}

    public KernelNetwork(List<? extends SigningKey> rich) {
        this(rich, Law.FIRST);
    }

    public KernelNetwork(List<? extends SigningKey> rich, Law law) {
        var allocations = new TreeMap<Identity, Amount>();
        rich.forEach(key -> allocations.put(key.identity(), Amount.ofTokens(100_000)));
        var gold = new TreeMap<Identity, Amount>();
        gold.put(rich.get(0).identity(), new Amount(BigInteger.valueOf(1_000)));
        var assets = new TreeMap<Asset, SortedMap<Identity, Amount>>();
        assets.put(GOLD, gold);
        genesis = FirstGenesis.of(
                "audit-test",
                law,
                1_000,
                allocations,
                assets,
                key("treasury").identity(),
                List.of(rich.get(0).identity()));
        timekeeper = new Timekeeper(
                genesis.networkId(),
                message -> host(ProcessId.committee(genesis.networkId())).take(message));
    }

    TimeMarks marks() {
        return timekeeper.marks();
    }

    public static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    public ProcessId account(SigningKey key) {
        return ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), key.identity().address());
    }

    public ProcessId owned(Kind kind, Hash owner) {
        return ProcessId.owned(kind, genesis.networkId(), owner);
    }

    public <T> T state(ProcessId process, Class<T> type) {
        return type.cast(host(process).state.domain());
    }

    public ProcessState<?> process(ProcessId process) {
        return host(process).state;
    }

    /** What a key's next message to a process has to count. */
    public long nextNonce(SigningKey key, ProcessId target) {
        return Kernel.lastNonce(host(target).state, key.identity()) + 1;
    }

    /** Signs, records, and leaves what it sends under way; the recorded entry. */
    public SealedEntry submit(SigningKey key, ProcessId target, Command command) {
        Host<?, ?, ?> host = host(target);
        long nonce = nextNonce(key, target);
        var message = MessageCodec.sign(key, genesis.networkId(), target, command, nonce, nowMillis + 60_000);
        var parsed = (MessageCodec.Accepted) MessageCodec.parse(message.raw(), genesis.networkId());
        return host.take(parsed.input());
    }

    /** Offers what somebody signed, and records it if the kernel does. */
    public Outcome offer(Bytes raw) {
        var parsed = (MessageCodec.Accepted) MessageCodec.parse(raw, genesis.networkId());
        return host(parsed.target(genesis.networkId())).offer(parsed.input());
    }

    /** Offers any input to a process, and records it if the kernel does. */
    public Outcome offer(ProcessId process, Input input) {
        return host(process).offer(input);
    }

    /** How a process answers a request that another one has made up. */
    public Code bounced(ProcessId source, ProcessId receiver, Command command) {
        ProcessState<?> state = host(receiver).state;
        var message = new Input.FromProcess(
                source,
                1_000,
                0,
                nowMillis,
                Hash.digest("made up"),
                state.received().getOrDefault(source, 0L) + 1,
                new Payload.Ask(command));
        Outcome outcome = host(receiver).judge(message);
        return ((Outcome.Record) outcome).draft().bounced().orElseThrow().code();
    }

    /** Delivers everything that is under way, has computed what processes wait for, and so on with what that sends. */
    public void settle() {
        do {
            while (!underWay.isEmpty()) {
                deliverNext();
            }
            List.copyOf(hosts.values()).forEach(Host::compute);
        } while (!underWay.isEmpty());
    }

    void deliverNext() {
        Undelivered next = underWay.removeFirst();
        host(next.receiver()).compute();
        host(next.receiver()).take(next.message());
    }

    /** This network's blobs, for whoever computes. */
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

    /** Lets time pass, and each process log its deadlines at the moment at which they fall due. */
    public void elapse(long millis) {
        long until = nowMillis + millis;
        settle();
        for (OptionalLong next = due(); next.isPresent() && next.getAsLong() <= until; next = due()) {
            nowMillis = Math.max(nowMillis, next.getAsLong());
            List.copyOf(hosts.values()).forEach(Host::tick);
            settle();
        }
        nowMillis = Math.max(nowMillis, until);
    }

    private OptionalLong due() {
        return hosts.values().stream()
                .map(Host::due)
                .flatMapToLong(OptionalLong::stream)
                .min();
    }

    /** Lets time pass and each process log the deadlines that fell due. */
    void pass(long millis) {
        nowMillis += millis;
        for (Host<?, ?, ?> host : List.copyOf(hosts.values())) {
            host.tick();
        }
        settle();
    }

    public List<SealedEntry> log(ProcessId process) {
        return host(process).log;
    }

    /** All hosts hear of an enactment at once. */
    private LawSchedule laws() {
        Host<?, ?, ?> constitution = hosts.get(owned(Kind.CONSTITUTION, genesis.networkId()));
        return constitution == null
                ? LawSchedule.unchanged(genesis.law())
                : ((ConstitutionState) constitution.state.domain()).laws();
    }

    private Host<?, ?, ?> host(ProcessId process) {
        return hosts.computeIfAbsent(process, p -> new Host<>(p, KindCodec.of(p.kind())));
    }

    private final class Host<S, C extends Command, E extends Event> {
        private final Kernel<S, C, E> kernel;
        private final List<SealedEntry> log = new ArrayList<>();
        private ProcessState<S> state;

        Host(ProcessId process, KindCodec<S, C, E> kind) {
            kernel = kind.kernel(genesis, KernelNetwork.this::laws, new ConstitutionGuard());
            state = kernel.initial(process);
        }

        Outcome offer(Input input) {
            Outcome outcome = kernel.decide(state, input, nowMillis, 1);
            if (outcome instanceof Outcome.Record record) {
                record(record.draft());
            }
            return outcome;
        }

        /** Without keeping it. */
        Outcome judge(Input input) {
            return kernel.decide(state, input, nowMillis, 1);
        }

        SealedEntry take(Input input) {
            while (true) {
                Outcome outcome = kernel.decide(state, input, nowMillis, 1);
                if (outcome instanceof Outcome.TickFirst first) {
                    nowMillis = Math.max(nowMillis, first.atMillis());
                    take(first.tick());
                } else if (outcome instanceof Outcome.Record record) {
                    return record(record.draft());
                } else {
                    throw new AssertionError(state.id() + " answers " + outcome + " to " + input);
                }
            }
        }

        void compute() {
            for (var job = kernel.awaited(state); job.isPresent(); job = kernel.awaited(state)) {
                Evaluator evaluator = Evaluators.of(job.get().function()).orElseThrow();
                take(new Input.Computed((Result) evaluator.evaluate(job.get().input(), new Shelf())));
            }
        }

        OptionalLong due() {
            return kernel.deadlineMillis(state);
        }

        void tick() {
            var due = due();
            if (due.isPresent() && due.getAsLong() <= nowMillis) {
                take(new Input.Tick(due.getAsLong()));
            }
        }

        private SealedEntry record(Draft decided) {
            Draft draft = timekeeper.bound(state, decided);
            SealedEntry entry = EntryCodec.seal(state.id(), draft, state.head());
            log.add(entry);
            changes.grew(state.id(), log.size());
            state = kernel.evolve(state, draft, entry.hash());
            timekeeper.recorded(state);
            List<Parcel> outbox = draft.outbox();
            for (int index = 0; index < outbox.size(); index++) {
                Parcel parcel = outbox.get(index);
                underWay.add(new Undelivered(
                        parcel.receiver(),
                        new Input.FromProcess(
                                state.id(),
                                draft.slot(),
                                index,
                                draft.timestampMillis(),
                                entry.hash(),
                                parcel.sequence(),
                                parcel.payload())));
            }
            return entry;
        }
    }

    @Override
    public String genesisJson() {
        return GenesisCodec.toJson(genesis);
    }

    @Override
    public List<ProcessId> processes() {
        return List.copyOf(hosts.keySet());
    }

    @Override
    public Changes changes(Bytes cursor) {
        return changes.since(cursor);
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot) {
        return hosts.containsKey(process)
                ? host(process).log.stream()
                        .skip(fromSlot)
                        .limit(PART)
                        .map(SealedEntry::stored)
                        .toList()
                : List.of();
    }

    @Override
    public Optional<byte[]> blob(BlobId id) {
        return Optional.ofNullable(blobs.get(id));
    }
}
