package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.gateway.http.Browser;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ProviderBill;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import computer.autonet.protocol.deployment.ReplicaLease;
import computer.autonet.protocol.deployment.ReplicaUsage;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.proposal.ProposalCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deployment on virtual time. Parties 0 to 2 are the circle, 3 is the watcher, and 4 to 8 are providers. */
class DeploymentSimulationTest {
    private static final List<Identity> PEOPLE = IntStream.range(0, 9)
            .mapToObj(i -> new Identity(Hash.digest("party " + i)))
            .toList();
    private static final Amount FUNDS = Amount.ofTokens(1_000);
    private static final Amount TREASURY = Amount.ofTokens(200);
    private static final Amount ONE = Amount.ofTokens(1);
    private static final Amount BUDGET = Amount.parseTokens("20.5");
    private static final long PERIOD = 60_000;
    private static final long LIFE = 200 * PERIOD;
    private static final int WATCHER = 3;
    private static final ReplicaEndpoint ENDPOINT = new ReplicaEndpoint("127.0.0.1:1", Optional.empty(), false);

    private static final class Run {
        final World world;
        final List<Party> parties;
        final ProcessId circle;
        final ProcessId id;
        final String founding;
        Amount budget = BUDGET;

        Run(long seed, int rules) {
            world = new World(
                    seed,
                    PEOPLE,
                    FUNDS,
                    PEOPLE.subList(0, 1),
                    World.Faults.NONE,
                    Law.FIRST.with(Parameter.RULES_VERSION, rules),
                    false);
            parties = PEOPLE.stream()
                    .map(who -> new Party(world, who, Party.Vices.NONE))
                    .toList();
            circle = ProcessId.created(Kind.DAO, account(0), 0, 0);
            id = ProcessId.created(DeploymentRules.KIND, account(1), 0, 0);
            var charter = new Charter(
                    new Electorate.Named(),
                    new Procedure.Signatures(2, LIFE),
                    0,
                    0,
                    Tables.with(Tables.empty(), Asset.ATN, TREASURY),
                    LIFE,
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    Optional.empty());
            send(
                    0,
                    account(0),
                    new AccountCommand.Create(
                            new DaoCommand.Found(PEOPLE.get(0), "ops", "", charter, PEOPLE.subList(0, 3)),
                            TREASURY,
                            Asset.ATN));
            founding =
                    send(1, account(1), new AccountCommand.Create(new DeploymentCommand.Found(PEOPLE.get(1), circle)));
        }

        ProcessId account(int party) {
            return world.account(PEOPLE.get(party));
        }

        void pass(long millis) {
            long until = world.nowMillis() + millis;
            world.after(millis, () -> {});
            while (world.step(until)) {
                // every step checks its invariants
            }
        }

        String send(int party, ProcessId target, Command command) {
            Optional<Outcome> outcome = parties.get(party).act(target, command);
            pass(1_000);
            return outcome.orElse(null) instanceof Outcome.Refused refused
                    ? refused.refusal().code().name()
                    : "";
        }

        AccountCommand.Lock version(long number, List<Identity> providers) {
            var terms = new ApprovedTerms(
                    new BlobId(Hash.digest("build " + number)),
                    2,
                    3,
                    ONE,
                    ONE,
                    PERIOD,
                    2 * PERIOD,
                    Optional.of(PEOPLE.get(WATCHER)),
                    providers);
            return DeploymentCommand.Approve.lock(id, number, terms, budget, world.nowMillis() + LIFE);
        }

        /** Proposes, with the first of the two signatures. */
        ProcessId propose(AccountCommand.Lock lock) {
            var entry = (Outcome.Record) parties.get(0)
                    .act(
                            circle,
                            new DaoCommand.Propose(
                                    "run", "", "", List.of(new Alternative("", List.of(new Measure.Entrust(lock))))))
                    .orElseThrow();
            pass(1_000);
            ProcessId proposal = entry.draft().created(circle).get(0);
            sign(0, proposal);
            return proposal;
        }

        void sign(int member, ProcessId proposal) {
            var members =
                    world.read(circle, DaoState.Founded.class).orElseThrow().members();
            assertThat(send(
                            member,
                            proposal,
                            new ProposalCommand.Vote(
                                    List.of(1),
                                    RollEntry.of(members, PEOPLE.get(member)).orElseThrow())))
                    .isEmpty();
            pass(3_000);
        }

        Run approved() {
            sign(1, propose(version(1, List.of())));
            return this;
        }

        DeploymentState state() {
            return world.read(id, DeploymentState.class).orElseThrow();
        }

        boolean lease(int party) {
            send(party, account(party), DeploymentCommand.TakeLease.lock(id, state(), ENDPOINT));
            return number(party) > 0;
        }

        long number(int party) {
            return Optional.ofNullable(state().leases().get(PEOPLE.get(party)))
                    .map(ReplicaLease::number)
                    .orElse(0L);
        }

        String beat(int party) {
            return send(
                    party,
                    id,
                    new DeploymentCommand.ReportAlive(number(party), new ReplicaUsage(Long.MAX_VALUE, 1, 1)));
        }

        void periods(int count, int... alive) {
            for (int i = 0; i < count && state().active().isPresent(); i++) {
                IntStream.of(alive).forEach(this::beat);
                pass(state().active().orElseThrow().dueMillis() - world.nowMillis() + 2_000);
            }
        }

        Amount balance(Identity owner) {
            return world.read(world.account(owner), AccountState.class)
                    .map(AccountState::balance)
                    .orElse(FUNDS);
        }

        void assertSettled() {
            assertThat(state().active()).isEmpty();
            assertThat(state().leases()).isEmpty();
            assertThat(state().paid().plus(state().returned())).isEqualTo(budget.share(state().version(), 1));
            assertThat(balance(new Identity(circle.hash()))).isEqualTo(TREASURY.minus(state().paid()));
            state().bills()
                    .forEach((provider, bill) ->
                            assertThat(balance(provider)).isEqualTo(FUNDS.plus(Amount.ofTokens(bill.periods()))));
            var invariants = new MoneyInvariants(world);
            invariants.assertReleasedBy(id);
            invariants.assertNotSlashed(PEOPLE, "replica");
            invariants.assertBounded(id, 4_000, 20);
            world.all().forEach(Host::verify);
        }
    }

    private final Run run = new Run(1, 2);

    @Test
    void cloud01ADeploymentNeedsRulesVersion2() {
        assertThat(run.founding).isEmpty();
        assertThat(new Run(1, 1).founding).isEqualTo("WRONG_PHASE");
    }

    @Test
    void cloud02EachVersionAndTheStopNeedTheCirclesSignatures() {
        for (int version = 1; version <= 2; version++) {
            ProcessId proposal = run.propose(run.version(version, List.of()));
            run.send(1, run.account(1), run.version(version, List.of()));
            assertThat(run.state().version()).isEqualTo(version - 1);
            run.sign(2, proposal);
            assertThat(run.state().version()).isEqualTo(version);
            assertThat(run.state().leases()).isEmpty();
            assertThat(run.lease(4)).isTrue();
        }
        run.sign(1, run.propose(run.version(1, List.of())));
        run.send(WATCHER, run.account(WATCHER), DeploymentCommand.Stop.lock(run.id, run.world.nowMillis()));
        assertThat(run.state().active().orElseThrow().terms().manifest().hash()).isEqualTo(Hash.digest("build 2"));
        run.sign(1, run.propose(DeploymentCommand.Stop.lock(run.id, run.world.nowMillis())));
        run.assertSettled();
    }

    @Test
    void cloud03OnlyListedProvidersTakeFreePlacesOnceEach() {
        run.sign(1, run.propose(run.version(1, PEOPLE.subList(4, 7))));
        assertThat(Stream.of(8, 4, 4, 5, 6).map(run::lease)).containsExactly(false, true, true, true, false);
        assertThat(Stream.of(8, 4, 6).map(PEOPLE::get).map(run::balance))
                .containsExactly(FUNDS, FUNDS.minus(ONE), FUNDS);
    }

    @Test
    @Tag("integration")
    void http10TheConsoleListsADeploymentAndShowsItsProvidersEarnings(@TempDir Path folder) throws IOException {
        Browser.assumeInstalled();
        run.approved().lease(4);
        run.periods(4, 4);
        try (var served = new ServedWorld(run.world, folder)) {
            assertThat(Browser.views(
                            "cloud",
                            served.http(),
                            "#/cloud",
                            run.id.brief() + "|1 of 2 ready|1 ATN per 60 s",
                            "#/process/" + run.id,
                            "2 to 3 approved|127.0.0.1:1|Show the log",
                            "#/identity/" + PEOPLE.get(4),
                            "Hosting|" + run.state().paid() + " ATN in 24 h"))
                    .isEqualTo("passed: 9\n");
        }
    }

    @Test
    void cloud04OnlyWholePeriodsArePaidAndOnlyOnce() {
        run.approved().lease(4);
        run.periods(1, 4);
        assertThat(run.state().paid()).isEqualTo(Amount.ZERO);
        assertThat(List.of(run.beat(4), run.beat(4), run.beat(5))).containsExactly("", "ALREADY_DONE", "NOT_A_MEMBER");
        run.periods(2);
        assertThat(run.state().paid()).isEqualTo(ONE);
        assertThat(run.state().bill(PEOPLE.get(4)).usage()).isEqualTo(new ReplicaUsage(Long.MAX_VALUE, 2, 2));
    }

    @Test
    void cloud05SilentProvidersLoseTheirPlacesButNotTheirBonds() {
        run.approved().lease(4);
        run.lease(5);
        run.periods(2, 4);
        run.periods(3);
        assertThat(run.state().bills().values())
                .extracting(ProviderBill::lastEnd)
                .containsExactlyInAnyOrder("silent", "did not start");
        assertThat(Stream.of(4, 6).map(run::lease)).containsExactly(false, true);
        run.periods(5, 6);
        assertThat(run.balance(PEOPLE.get(4))).isEqualTo(FUNDS.plus(ONE));
        assertThat(run.lease(4)).isTrue();
    }

    @Test
    void cloud06TheWatcherScalesWithinBoundsAndWithholdsOnePeriodAtMost() {
        run.approved();
        assertThat(Stream.of(1, 4, 3).map(count -> run.send(WATCHER, run.id, new DeploymentCommand.Scale(count))))
                .containsExactly("BEYOND_MANDATE", "BEYOND_MANDATE", "");
        assertThat(Stream.of(4, 5, 6).map(run::lease)).containsOnly(true);
        run.periods(1, 4, 5, 6);
        run.send(WATCHER, run.id, new DeploymentCommand.Scale(2));
        run.periods(1, 4, 5, 6);
        run.beat(4);
        var down = new DeploymentCommand.ReportDown(PEOPLE.get(4), run.number(4));
        assertThat(Stream.of(0, 5, WATCHER).map(party -> run.send(party, run.id, down)))
                .containsExactly("NOT_AUTHORISED", "NOT_AUTHORISED", "");
        run.periods(1, 5);
        assertThat(Stream.of(4, 6).map(PEOPLE::get).map(run::balance)).containsOnly(FUNDS.plus(ONE));
    }

    @Test
    void cloud07AUsedUpBudgetEndsTheVersionAndAddsUp() {
        run.approved().lease(4);
        run.lease(5);
        run.periods(2, 4);
        run.periods(20, 4, 5);
        assertThat(run.state().lastEnd()).isEqualTo("budget used up");
        assertThat(run.state().paid()).isEqualTo(Amount.ofTokens(20));
        run.assertSettled();
    }

    @ParameterizedTest
    @CsvSource({"2, false, 0", "3, false, 1", "3, true, 0"})
    void cloud04APeriodIsPaidAfterAnOutageBeyondTheBudgetsLockUnlessItWasWithdrawn(
            int rules, boolean withdrawn, long paid) {
        Run late = new Run(1, rules).approved();
        late.lease(4);
        late.periods(1, 4);
        late.beat(4);
        ActiveVersion active = late.state().active().orElseThrow();
        late.world.host(late.id).downUntilMillis = active.untilMillis();
        late.pass(active.untilMillis() - late.world.nowMillis() + PERIOD);
        if (withdrawn) {
            ProcessId treasury = late.world.account(new Identity(late.circle.hash()));
            assertThat(late.send(5, treasury, new AccountCommand.Withdraw(active.lock())))
                    .isEmpty();
        }
        late.world.offer(late.id, new Input.Tick(active.dueMillis()));
        late.pass(LIFE);
        assertThat(late.state().paid()).isEqualTo(Amount.ofTokens(paid));
        late.assertSettled();
    }

    @Test
    void anUnservedVersionExpiresWithOneEntry() {
        int entries = run.approved().world.host(run.id).journal.size();
        run.pass(LIFE + PERIOD);
        assertThat(run.world.host(run.id).journal).hasSize(entries + 1);
        run.assertSettled();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void underFaultsAndALyingWatcherEveryUnitIsAccountedFor(long seed) {
        Run faulty = new Run(seed, 2 + (int) seed % 2);
        // Exactly twenty periods, with nothing to spare.
        faulty.budget = Amount.ofTokens(20);
        faulty.approved().world.disturb(World.Faults.MANY);
        for (int step = 0; step < 400 && faulty.state().active().isPresent(); step++) {
            int party = faulty.world.random.nextInt(4, PEOPLE.size());
            switch (faulty.world.random.nextInt(25)) {
                case 0 ->
                    faulty.send(
                            WATCHER,
                            faulty.id,
                            new DeploymentCommand.ReportDown(PEOPLE.get(party), faulty.number(party)));
                case 1 -> faulty.send(party, faulty.id, new DeploymentCommand.Vacate(faulty.number(party), "crashed"));
                case 2, 3 -> faulty.send(WATCHER, faulty.id, new DeploymentCommand.Scale(party - 4));
                case 4, 5, 6, 7, 8 -> faulty.lease(party);
                default -> faulty.beat(party);
            }
            faulty.pass(faulty.world.random.nextLong(8_000));
            assertThat(faulty.state().leases()).hasSizeLessThanOrEqualTo(3);
        }
        faulty.world.calm();
        faulty.pass(3 * LIFE);
        assertThat(faulty.state().paid()).isGreaterThan(ONE);
        new MoneyInvariants(faulty.world).assertPaymentsCovered(faulty.id);
        faulty.assertSettled();
    }
}
