package computer.autonet.app.aging;

import computer.autonet.app.bench.sim.SimulatedLedger;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The node of an {@link AgingNetwork}: it hosts all processes and blobs, and can restart, but loses nothing. */
final class AgingLedger extends SimulatedLedger<MappedProcess<?, ?, ?>> {
    final Map<Hash, byte[]> blobs = new ConcurrentHashMap<>();
    final ByteArena journal;
    final LedgerAudit audit = new LedgerAudit(this);

    final IncomeBook income = new IncomeBook(this);

    /** The disks of the running validators, which stand for those of a cluster's nodes. */
    final List<SnapshotStore> stateSources = new ArrayList<>();

    /** Created, and not yet seen to their end. */
    final List<ProcessId> openProjects = new ArrayList<>();

    /** Whether workers sleep, and so interrupt the idle time every few hours. */
    boolean nights;

    /** Is told every recorded event. */
    Consumer<Event> observer = event -> {};

    private final ConstitutionGuard guard = new ConstitutionGuard();
    private final Map<ProcessId, Set<Runnable>> watchers = new HashMap<>();
    private final Set<AgingClock> sleepers = new LinkedHashSet<>();
    private long lastEntryMillis;
    private long epoch = 1;
    private boolean down;

    AgingLedger(long seed, Genesis genesis, Path file) {
        super(seed, genesis);
        journal = new ByteArena(file);
    }

    @Override
    protected MappedProcess<?, ?, ?> open(ProcessId id) {
        return new MappedProcess<>(id, KindCodec.of(id.kind()).kernel(genesis, guard), journal, () -> epoch);
    }

    @Override
    protected boolean isDown(ProcessId id) {
        return down;
    }

    boolean isDown() {
        return down;
    }

    /** Stops the node, which breaks every watch, and starts it again after a time. */
    void restart(long awayMillis) {
        down = true;
        watchers.values().forEach(listeners -> listeners.forEach(Runnable::run));
        after(awayMillis, () -> {
            down = false;
            epoch++;
            for (MappedProcess<?, ?, ?> host : List.copyOf(hosts.values())) {
                host.deadlineMillis().ifPresent(due -> offer(host.id, new Input.Tick(due)));
                alarm(host);
            }
        });
    }

    @Override
    protected boolean write(MappedProcess<?, ?, ?> host, Draft draft) {
        Object before = host.domain();
        host.apply(persist(host, draft));
        audit.recorded(host.id, before, draft, host.domain());
        income.recorded(host.id, before, draft);
        for (Event event : draft.events()) {
            if (event instanceof AccountEvent.Created created
                    && created.process().kind() == Kind.PROJECT) {
                openProjects.add(created.process());
            }
        }
        draft.events().forEach(observer);
        lastEntryMillis = nowMillis();
        watchers.getOrDefault(host.id, Set.of()).forEach(Runnable::run);
        sleepers.forEach(AgingClock::wake);
        sleepers.clear();
        return true;
    }

    /** The listener runs after each entry of the process, and may only schedule work. */
    void watch(ProcessId process, Runnable listener) {
        watchers.computeIfAbsent(process, id -> new LinkedHashSet<>()).add(listener);
    }

    void unwatch(ProcessId process, Runnable listener) {
        watchers.computeIfPresent(process, (id, all) -> all.remove(listener) && all.isEmpty() ? null : all);
    }

    int watches() {
        return watchers.values().stream().mapToInt(Set::size).sum();
    }

    void wakeAtNextEntry(AgingClock machine) {
        sleepers.add(machine);
    }

    /** How long a poll pauses after this time without an entry. Between projects it backs off faster, since polls dominate the CPU time. */
    long pauseMillis(long idleMillis) {
        boolean resting = nights && openProjects.isEmpty() && idleMillis > 30_000;
        return Math.max(
                idleMillis / 2,
                resting ? Math.min(8 * idleMillis, Duration.ofHours(6).toMillis()) : 0);
    }

    long lastEntryMillis() {
        return lastEntryMillis;
    }

    CommitteeState validators() {
        return (CommitteeState) host(committee()).domain();
    }

    AccountState accountOf(Identity owner) {
        return (AccountState) host(account(owner)).domain();
    }

    /** The events of this type in the whole log of a process. */
    <E extends Event> Stream<E> events(ProcessId id, Class<E> type) {
        MappedProcess<?, ?, ?> host = host(id);
        return IntStream.range(0, host.journal.size())
                .mapToObj(slot ->
                        EntryCodec.read(id, host.entry(slot).orElseThrow()).draft())
                .flatMap(entry -> entry.events().stream())
                .filter(type::isInstance)
                .map(type::cast);
    }

    long checkpoints() {
        return validators().certification().number() - 1;
    }

    long blobBytes() {
        return blobs.values().stream().mapToLong(blob -> blob.length).sum();
    }
}
