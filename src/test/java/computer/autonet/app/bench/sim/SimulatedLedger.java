package computer.autonet.app.bench.sim;

import computer.autonet.base.ChangeIndex;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Owed;
import computer.autonet.service.local.Timekeeper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Hosts all processes of a network on virtual time. A message between processes takes 1 to 40 ms, and everything follows from the
 * seed. Subclasses add costs or faults.
 */
public abstract class SimulatedLedger<H extends SimulatedProcess<?, ?, ?>> {
    public final SplittableRandom random;
    public final Genesis genesis;
    public final NavigableMap<ProcessId, H> hosts = new TreeMap<>();
    public final ChangeIndex changes = new ChangeIndex();
    final VirtualClock clock = new VirtualClock();
    private final Map<List<Object>, ProcessId> names = new HashMap<>();
    protected final Timekeeper timekeeper;

    protected SimulatedLedger(long seed, Genesis genesis) {
        this.random = new SplittableRandom(seed);
        this.genesis = genesis;
        this.timekeeper = new Timekeeper(genesis.networkId(), message -> offer(committee(), message));
    }

    /** Creates a process when it is first addressed. */
    protected abstract H open(ProcessId id);

    /** Persists and applies an entry; false if the process crashed meanwhile. */
    protected abstract boolean write(H host, Draft draft);

    protected boolean isDown(ProcessId id) {
        return false;
    }

    /** How far the process's clock is ahead. */
    protected long skewMillis(H host) {
        return 0;
    }

    protected long tickDelayMillis() {
        return random.nextLong(50);
    }

    public long nowMillis() {
        return clock.millis();
    }

    public void after(long millis, Runnable action) {
        clock.afterMillis(millis, action);
    }

    /** Jumps ahead; events that were due meanwhile run late. */
    public void skip(long millis) {
        clock.skip(millis);
    }

    /** Runs the next event; false if none is due by {@code untilMillis}. */
    public boolean step(long untilMillis) {
        return clock.step(untilMillis);
    }

    public ProcessId committee() {
        return ProcessId.committee(genesis.networkId());
    }

    public ProcessId account(Identity identity) {
        return owned(Kind.ACCOUNT, identity.address());
    }

    public ProcessId owned(Kind kind, Hash owner) {
        return names.computeIfAbsent(List.of(kind, owner), key -> ProcessId.owned(kind, genesis.networkId(), owner));
    }

    public H host(ProcessId id) {
        return hosts.computeIfAbsent(id, this::open);
    }

    /** A process's state, if it has this type. */
    public <T> Optional<T> read(ProcessId id, Class<T> type) {
        H host = hosts.get(id);
        return host != null && type.isInstance(host.domain())
                ? Optional.of(type.cast(host.domain()))
                : Optional.empty();
    }

    /** Offers an input as a host does; empty if the process is down or crashes. */
    public Optional<Outcome> offer(ProcessId id, Input input) {
        H host = host(id);
        return offer(host, input, nowMillis() + skewMillis(host));
    }

    private Optional<Outcome> offer(H host, Input input, long millis) {
        while (!isDown(host.id)) {
            Outcome outcome = host.decide(input, millis);
            if (outcome instanceof Outcome.TickFirst tick) {
                if (offer(host, tick.tick(), Math.max(millis, tick.atMillis())).isEmpty()) {
                    return Optional.empty();
                }
            } else {
                return outcome instanceof Outcome.Record record ? append(host, record.draft()) : Optional.of(outcome);
            }
        }
        return Optional.empty();
    }

    private Optional<Outcome> append(H host, Draft draft) {
        if (!timekeeper.allows(host.state(), draft)) {
            // PROC-30: the committee is down. Senders retry every input but a tick.
            after(1_000, () -> alarm(host));
            return Optional.empty();
        }
        Draft bound = timekeeper.bound(host.state(), draft);
        boolean survived = write(host, bound);
        if (host.journal.size() > bound.slot()) {
            timekeeper.recorded(host.state());
        }
        if (!survived) {
            return Optional.empty();
        }
        bound.outbox().forEach(parcel -> send(host, new Owed(parcel.receiver(), parcel.sequence())));
        alarm(host);
        return Optional.of(new Outcome.Record(bound));
    }

    protected void send(H source, Owed parcel) {
        deliverAfter(source, parcel, 1 + random.nextLong(40));
    }

    protected final void deliverAfter(H source, Owed parcel, long millis) {
        unlessRestarted(source, millis, () -> deliver(source, parcel));
    }

    private void deliver(H source, Owed parcel) {
        Input.FromProcess message = source.outbox().owed().get(parcel);
        if (message == null) {
            return;
        }
        int incarnation = source.incarnation();
        boolean logged = transmit(parcel.receiver(), message);
        if (source.incarnation() == incarnation && !(logged && acknowledge(source, parcel))) {
            deliverAfter(source, parcel, 20 + random.nextLong(300));
        }
    }

    /** Returns whether the receiver has logged the message. */
    protected boolean transmit(ProcessId receiver, Input.FromProcess message) {
        return offer(receiver, message)
                .filter(outcome -> outcome instanceof Outcome.Record || outcome instanceof Outcome.Redelivered)
                .isPresent();
    }

    /** Returns whether the acknowledgement reached the source. */
    protected boolean acknowledge(H source, Owed parcel) {
        source.delivered(parcel.receiver(), parcel.sequence());
        return true;
    }

    /** Schedules the tick for the process's deadline. */
    protected void alarm(H host) {
        host.deadlineMillis()
                .ifPresent(due -> unlessRestarted(
                        host,
                        Math.max(0, due - nowMillis() - skewMillis(host)) + tickDelayMillis(),
                        () -> offer(host.id, new Input.Tick(due))));
    }

    protected final void unlessRestarted(H host, long millis, Runnable action) {
        int incarnation = host.incarnation();
        after(millis, () -> {
            if (host.incarnation() == incarnation) {
                action.run();
            }
        });
    }

    /** Appends an entry to a process's journal. */
    protected final SimulatedProcess.Stored persist(H host, Draft draft) {
        SimulatedProcess.Stored stored = host.persist(draft);
        changes.grew(host.id, draft.slot() + 1);
        return stored;
    }
}
