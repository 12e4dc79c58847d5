package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.sim.SimulatedLedger;
import computer.autonet.app.bench.sim.SimulatedProcess.Stored;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Admission;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Owed;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.testkit.LedgerCapture;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * All processes of a network on virtual time, with a network and disks that fail as real ones do. Everything that happens
 * follows from the seed.
 */
final class World extends SimulatedLedger<Host<?, ?, ?>> {
    /** How often what fails, in percent of the occasions. */
    record Faults(
            int crashBeforePersist, int crashAfterPersist, int lostDelivery, int lostAcknowledgement, int lateTick) {
        static final Faults NONE = new Faults(0, 0, 0, 0, 0);
        static final Faults MANY = new Faults(1, 1, 10, 10, 2);
    }

    /** Two clocks then differ by less than the law's clock-skew. */
    private static final long MOST_SKEW_MILLIS = 4_000;

    static final Asset GOLD = new Asset(Hash.digest("gold"));

    /** Some accounts have no room for it. */
    static final Asset SILVER = new Asset(Hash.digest("silver"));

    final Invariants invariants;
    /** Is told the process of each new entry. */
    Consumer<ProcessId> observer = process -> {};

    private final Kernels kernels;
    private final long skewMillis;
    private Faults faults;
    private long entries;

    World(long seed, List<Identity> funded, Amount each, List<Identity> guardians, Faults faults) {
        this(
                seed,
                funded,
                each,
                guardians,
                faults,
                KnownVersions.latest()
                        .with(Parameter.ENACTMENT_NOTICE, 20_000)
                        .with(Parameter.BEACON_TIME, 2_000)
                        .with(Parameter.BEACON_PATIENCE, 60_000),
                false);
    }

    /** @param real whether messages are really signed and logs really read, by engines; hosts' clocks then differ, too */
    World(
            long seed,
            List<Identity> funded,
            Amount each,
            List<Identity> guardians,
            Faults faults,
            Law law,
            boolean real) {
        this(seed, funded, genesis(funded, each, guardians, law, 100_000), faults, real);
    }

    /** For scripted parties, with undivided lock times. */
    static World withRealLockTimes(long seed, List<Identity> funded, Amount each, Law law) {
        return new World(seed, funded, genesis(funded, each, funded.subList(0, 1), law, 1), Faults.NONE, false);
    }

    private World(long seed, List<Identity> funded, Genesis genesis, Faults faults, boolean real) {
        super(seed, genesis);
        this.faults = faults;
        this.invariants = new Invariants(genesis.issued());
        this.kernels = new Kernels(genesis, this::laws, real || LedgerCapture.isActive());
        this.skewMillis = real ? MOST_SKEW_MILLIS : 0;
        funded.forEach(identity -> host(account(identity)));
        LedgerCapture.register(this);
    }

    private static Genesis genesis(
            List<Identity> funded, Amount each, List<Identity> guardians, Law law, long timeDivisor) {
        var allocations = new TreeMap<Identity, Amount>();
        funded.forEach(identity -> allocations.put(identity, each));
        var others = new TreeMap<Asset, SortedMap<Identity, Amount>>();
        others.put(GOLD, Tables.copyOf(allocations));
        others.put(SILVER, Tables.copyOf(allocations));
        return new Genesis(
                "simulation",
                law,
                timeDivisor,
                Tables.copyOf(allocations),
                others,
                new Identity(Hash.digest("treasury")),
                guardians);
    }

    ProcessId constitution() {
        return owned(Kind.CONSTITUTION, genesis.networkId());
    }

    /** Every host has heard of what is enacted: LawScheduleTest plays those that have not. */
    LawSchedule laws() {
        return read(constitution(), ConstitutionState.class)
                .map(ConstitutionState::laws)
                .orElseGet(() -> LawSchedule.unchanged(genesis.law()));
    }

    long entries() {
        return entries;
    }

    void disturb(Faults from) {
        faults = from;
    }

    void calm() {
        faults = Faults.NONE;
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /** Whether a call between a client and a node gets lost; a client waits much longer for an answer than a process does. */
    boolean loses() {
        return chance(Math.min(3, faults.lostDelivery()));
    }

    @Override
    protected Host<?, ?, ?> open(ProcessId id) {
        Host<?, ?, ?> host = kernels.host(id);
        host.skewMillis = skewMillis == 0 ? 0 : random.nextLong(-skewMillis, skewMillis);
        invariants.opened(host.domain());
        return host;
    }

    @Override
    protected boolean isDown(ProcessId id) {
        return nowMillis() < host(id).downUntilMillis;
    }

    @Override
    protected long skewMillis(Host<?, ?, ?> host) {
        return host.skewMillis;
    }

    @Override
    protected boolean write(Host<?, ?, ?> host, Draft draft) {
        ProcessState<?> before = host.state();
        OptionalLong dueBefore = host.deadlineMillis();
        if (chance(faults.crashBeforePersist())) {
            crash(host);
            assertThat(host.state()).isEqualTo(before);
            return false;
        }
        entries++;
        justified(draft.input());
        Stored stored = persist(host, draft);
        boolean crashes = chance(faults.crashAfterPersist());
        if (crashes) {
            crash(host);
        } else {
            host.apply(stored);
        }
        invariants.afterEntry(before, dueBefore, stored.draft(), stored.hash(), host.state(), host.deadlineMillis());
        observer.accept(host.id);
        return !crashes;
    }

    /** Whoever checks a log finds the source's entry for everything that was received. */
    private void justified(Input input) {
        if (input instanceof Input.FromProcess from) {
            Stored source = host(from.source()).journal.get((int) from.slot());
            assertThat(source.hash()).isEqualTo(from.entryHash());
            Parcel parcel = source.draft().outbox().get(from.index());
            assertThat(parcel.payload()).isEqualTo(from.payload());
            assertThat(parcel.sequence()).isEqualTo(from.sequence());
        }
    }

    private void crash(Host<?, ?, ?> host) {
        host.recover();
        long away = chance(10) ? random.nextLong(60_000) : random.nextLong(1_500);
        host.downUntilMillis = nowMillis() + away;
        unlessRestarted(host, away, () -> {
            host.outbox().owed().keySet().forEach(parcel -> deliverAfter(host, parcel, 1));
            alarm(host);
        });
    }

    @Override
    protected void send(Host<?, ?, ?> source, Owed parcel) {
        super.send(source, parcel);
        if (chance(faults.lostAcknowledgement())) {
            deliverAfter(source, parcel, 1 + random.nextLong(400));
        }
    }

    @Override
    protected boolean transmit(ProcessId receiver, Input.FromProcess message) {
        return !chance(faults.lostDelivery()) && super.transmit(receiver, message);
    }

    @Override
    protected boolean acknowledge(Host<?, ?, ?> source, Owed parcel) {
        if (chance(faults.lostAcknowledgement())) {
            return false;
        }
        source.delivered(parcel.receiver(), parcel.sequence(), chance(70));
        return true;
    }

    @Override
    protected long tickDelayMillis() {
        return chance(faults.lateTick()) ? 2_001 + random.nextLong(20_000) : super.tickDelayMillis();
    }

    boolean isQuiet() {
        return hosts.values().stream().allMatch(host -> host.outbox().isEmpty());
    }

    /** The rules of all kinds under one genesis. */
    private static final class Kernels {
        private final Genesis genesis;
        private final Supplier<LawSchedule> laws;
        private final boolean read;
        private final ConstitutionGuard guard = new ConstitutionGuard();

        Kernels(Genesis genesis, Supplier<LawSchedule> laws, boolean read) {
            this.genesis = genesis;
            this.laws = laws;
            this.read = read;
        }

        Host<?, ?, ?> host(ProcessId id) {
            return id.kind() == Kind.ACCOUNT
                    ? new Host<>(
                            id,
                            new Kernel<>(
                                    ByVersion.of(new CrampedAccounts()),
                                    AccountCommand.class,
                                    AccountEvent.class,
                                    genesis,
                                    laws,
                                    guard,
                                    KindCodec::action,
                                    new Admission.ByNonce()),
                            read)
                    : other(id, KindCodec.of(id.kind()));
        }

        private <S, C extends Command, E extends Event> Host<S, C, E> other(ProcessId id, KindCodec<S, C, E> kind) {
            return new Host<>(id, kind.kernel(genesis, laws, guard), read);
        }
    }

    List<Host<?, ?, ?>> all() {
        return new ArrayList<>(hosts.values());
    }
}
