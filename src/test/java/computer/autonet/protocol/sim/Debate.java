package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.sim.SimulatedProcess.Stored;
import computer.autonet.audit.Recount;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RollBook;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.charter.VetoRight;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.proposal.Chain;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.Remark;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One seed: people found organisations of several kinds, join, leave, propose, vote and pay, while hosts and network fail. */
final class Debate {
    private static final long FAULTS_MILLIS = 60_000;
    private static final long END_MILLIS = 3_600_000;

    private final World world;
    private final List<Party> people = new ArrayList<>();
    private final Set<ProcessId> organisations = new TreeSet<>();
    private final Map<ProcessId, RollBook> books = new HashMap<>();
    private final int wanted;
    private final long seed;
    private boolean calm;
    private int seen;

    Debate(long seed) {
        this.seed = seed;
        var identities = new ArrayList<Identity>();
        for (int i = 0; i < 8; i++) {
            identities.add(new Identity(Hash.digest("citizen " + i)));
        }
        this.world = new World(
                seed,
                identities,
                Amount.ofTokens(10_000),
                identities.subList(0, 1),
                seed % 10 == 0 ? World.Faults.NONE : World.Faults.MANY);
        identities.forEach(identity -> people.add(new Party(world, identity, Party.Vices.NONE)));
        this.wanted = 2 + world.random.nextInt(2);
    }

    World world() {
        return world;
    }

    private Party anybody() {
        return people.get(world.random.nextInt(people.size()));
    }

    void run() {
        for (Party person : people) {
            everySoOften(() -> play(person));
        }
        everySoOften(() -> {
            if (!calm) {
                anybody().repeatSomething();
            }
        });
        long start = world.nowMillis();
        while (world.step(start + FAULTS_MILLIS)) {
            // every step checks its invariants
        }
        calm = true;
        world.calm();
        while (!isOver()) {
            if (world.nowMillis() > start + END_MILLIS) {
                throw new AssertionError("a proposal does not end");
            }
            long next = world.nowMillis() + 500;
            while (world.step(next)) {
                // every step checks its invariants
            }
        }
        afterwards();
    }

    private void everySoOften(Runnable action) {
        world.after(30 + world.random.nextLong(370), () -> {
            action.run();
            everySoOften(action);
        });
    }

    // What people do

    private void play(Party person) {
        if (calm) {
            return;
        }
        if (person == people.get(0)) {
            found(person);
            appoint(person);
        }
        for (ProcessId dao : organisations) {
            world.read(dao, DaoState.Founded.class).ifPresent(state -> play(person, dao, state));
        }
    }

    private Charter charter() {
        var vote = new Procedure.Vote(
                world.random.nextInt(2) * 1_500L, 3_000, 600, 100_000, 500_001, world.chance(80), false);
        var deposit = new Deposit(Asset.ATN, Amount.ofTokens(10));
        List<Identity> registrars = List.of(people.get(1).identity);
        Procedure signatures = new Procedure.Signatures(3, 5_000);
        return switch ((int) ((seed + organisations.size()) % 6)) {
            case 0 -> charter(new Electorate.Named(), signatures);
            case 1 -> charter(new Electorate.People(registrars), vote);
            case 2 -> charter(new Electorate.StakingPeople(registrars, deposit), vote);
            case 3 -> approving(charter(new Electorate.Stakers(deposit), new Procedure.Approval(6_000, 100_000)));
            default -> charter(new Electorate.Stakers(deposit), vote);
        };
    }

    /** Members stop what they approved by approving something else, so nobody has a veto. */
    private static Charter approving(Charter charter) {
        return new Charter(
                charter.electorate(),
                charter.procedure(),
                charter.delayMillis(),
                charter.changeDelayMillis(),
                charter.spending(),
                charter.spendingMillis(),
                Optional.empty(),
                charter.topics(),
                charter.moderators(),
                Optional.empty());
    }

    private Charter charter(Electorate electorate, Procedure procedure) {
        return new Charter(
                electorate,
                procedure,
                800,
                1_600,
                Tables.with(Tables.empty(), Asset.ATN, Amount.ofTokens(200)),
                20_000,
                world.chance(50)
                        ? Optional.of(new VetoRight(
                                List.of(people.get(2).identity, people.get(3).identity),
                                1 + world.random.nextInt(2),
                                600_000))
                        : Optional.empty(),
                List.of("money"),
                List.of(people.get(4).identity),
                Optional.empty());
    }

    private void found(Party founder) {
        ProcessId account = world.account(founder.identity);
        var journal = world.host(account).journal;
        while (seen < journal.size()) {
            for (Event event : journal.get(seen++).draft().events()) {
                if (event instanceof AccountEvent.Created created) {
                    organisations.add(created.process());
                }
            }
        }
        if (organisations.size() <= wanted) {
            // The last one is of the members of all others.
            Charter charter = organisations.size() < wanted
                    ? charter()
                    : charter(
                            new Electorate.Members(List.copyOf(organisations)),
                            new Procedure.Vote(0, 3_000, 600, 100_000, 500_001, true, false));
            List<Identity> members = charter.electorate() instanceof Electorate.Named
                    ? people.subList(0, 5).stream()
                            .map(person -> person.identity)
                            .toList()
                    : List.of();
            founder.act(
                    account,
                    new AccountCommand.Create(
                            new DaoCommand.Found(
                                    founder.identity,
                                    "debaters",
                                    "",
                                    charter,
                                    members,
                                    new Amount(BigInteger.valueOf(world.random.nextInt(2) * 1_000L)),
                                    Optional.empty()),
                            Amount.ofTokens(world.random.nextInt(400)),
                            Asset.ATN));
        }
    }

    /** The only guardian lets one organisation change the law. */
    private void appoint(Party guardian) {
        if (organisations.isEmpty()) {
            return;
        }
        ProcessId constitution = world.constitution();
        ConstitutionState state =
                world.read(constitution, ConstitutionState.class).orElse(null);
        if (state == null || state.amendments().isEmpty()) {
            guardian.act(
                    constitution,
                    new ConstitutionCommand.ProposeAmendment(
                            "governor",
                            "it may",
                            "",
                            Tables.empty(),
                            organisations.stream().findFirst(),
                            Optional.empty()));
        } else if (state.governor().isEmpty()) {
            guardian.act(constitution, new ConstitutionCommand.GiveOpinion(1, true, ""));
        }
    }

    private void play(Party person, ProcessId dao, DaoState.Founded state) {
        Identity who = person.identity;
        if (state.issue().isPresent() && world.chance(2)) {
            person.act(world.account(who), new AccountCommand.Accept(List.of(dao.hash())));
        }
        boolean registrar = state.charter().electorate().registrars().contains(who);
        if (registrar && world.chance(50)) {
            Party other = anybody();
            person.act(
                    dao,
                    state.members().containsKey(other.identity) && world.chance(10)
                            ? new DaoCommand.Strike(other.identity)
                            : new DaoCommand.Register(other.identity, Optional.empty()));
        }
        boolean staked = state.members().containsKey(who)
                && state.members().get(who).pledge().isPresent();
        if (state.charter().electorate().locks().isPresent() && (!staked || world.chance(3))) {
            person.act(
                    world.account(who),
                    DaoCommand.Join.lock(
                            dao,
                            state.charter().electorate().locks().get(),
                            Amount.ofTokens(5 + world.random.nextInt(300)),
                            world.nowMillis()));
        }
        if (state.charter().electorate() instanceof Electorate.Members && world.chance(2)) {
            person.act(dao, new DaoCommand.Assemble());
        }
        state.federation().contingents().forEach((organisation, contingent) -> {
            if (!contingent.listed()) {
                world.read(organisation, DaoState.Founded.class)
                        .ifPresent(other -> person.act(
                                dao,
                                new DaoCommand.Enrol(
                                        organisation,
                                        List.copyOf(other.members().keySet()))));
            }
        });
        if (!state.members().containsKey(who)) {
            debateAny(person, state);
            return;
        }
        if (state.charter().procedure() instanceof Procedure.Approval && world.chance(30)) {
            person.act(dao, new DaoCommand.Approve(slate(state)));
        }
        int wish = world.random.nextInt(100);
        if (wish < 2) {
            person.act(dao, new DaoCommand.Leave());
        } else if (wish < 10) {
            delegate(person, dao, state);
        } else if (wish < 30 && !state.authors().containsKey(who)) {
            person.act(dao, proposal(state));
        }
        debateAny(person, state);
    }

    /** Members do, and those who have been members or are agents of some. */
    private void debateAny(Party person, DaoState.Founded state) {
        List<Tabled> open =
                state.proposals().values().stream().filter(Tabled::isOpen).toList();
        if (!open.isEmpty()) {
            ProcessId proposal = open.get(world.random.nextInt(open.size())).proposal();
            world.read(proposal, ProposalState.class).ifPresent(now -> debate(person, proposal, now));
        }
    }

    private List<Long> slate(DaoState.Founded state) {
        List<Long> open = state.proposals().entrySet().stream()
                .filter(entry -> entry.getValue().isOpen() || world.chance(5))
                .map(Map.Entry::getKey)
                .filter(number -> world.chance(60))
                .limit(3)
                .toList();
        return world.chance(10) ? List.of(0L) : open;
    }

    private void delegate(Party person, ProcessId dao, DaoState.Founded state) {
        boolean locks = state.charter().electorate().locks().isPresent();
        var to = new Delegation(
                anybody().identity,
                locks ? 1 + world.random.nextInt(1_000_000) : Law.WHOLE,
                world.nowMillis() + world.random.nextInt(60_000),
                world.random.nextInt(4));
        person.act(
                dao,
                new DaoCommand.Delegate(
                        world.chance(30) ? "money" : "", world.chance(20) ? Optional.empty() : Optional.of(to)));
    }

    private DaoCommand.Propose proposal(DaoState.Founded state) {
        int count = state.charter().procedure() instanceof Procedure.Vote ? 1 + world.random.nextInt(3) : 1;
        List<Alternative> alternatives = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            alternatives.add(new Alternative("number " + i, measures(state)));
        }
        return new DaoCommand.Propose("something", "", world.chance(30) ? "money" : "", alternatives);
    }

    private List<Measure> measures(DaoState.Founded state) {
        List<Measure> measures = new ArrayList<>();
        if (state.issue().isPresent() && world.chance(30)) {
            measures.add(new Measure.Pay(
                    state.issue().get().asset(),
                    List.of(new Payment(anybody().identity.address(), new Amount(BigInteger.valueOf(20))))));
        } else if (world.chance(60)) {
            measures.add(new Measure.Pay(
                    Asset.ATN,
                    List.of(
                            new Payment(anybody().identity.address(), Amount.ofTokens(1 + world.random.nextInt(40))),
                            new Payment(anybody().identity.address(), new Amount(BigInteger.valueOf(1))))));
        }
        if (world.chance(20)) {
            var changes = new TreeMap<String, Long>();
            changes.put("solver-pay", 500_000L + world.random.nextInt(100));
            measures.add(new Measure.ChangeLaw(changes));
        }
        if (world.chance(10)) {
            measures.add(new Measure.Amend(
                    charter(state.charter().electorate(), state.charter().procedure())));
        }
        if (state.charter().electorate() instanceof Electorate.Named && world.chance(40)) {
            Identity comes = anybody().identity;
            Identity goes = anybody().identity;
            measures.add(
                    switch (world.random.nextInt(3)) {
                        case 0 -> new Measure.Admit(comes);
                        case 1 -> new Measure.Expel(goes);
                        default -> new Measure.Replace(goes, comes);
                    });
        }
        return measures;
    }

    private RollBook book(ProcessId proposal, Motion motion) {
        return books.computeIfAbsent(
                proposal,
                p -> RollBook.of(
                        motion,
                        world.host(motion.dao()).journal.stream()
                                .map(Stored::draft)
                                .toList()));
    }

    private void debate(Party person, ProcessId proposal, ProposalState now) {
        if (!(now instanceof ProposalState.Put put)) {
            return;
        }
        Motion motion = put.motion();
        if (now instanceof ProposalState.Adopted) {
            if (world.chance(20)) {
                person.act(proposal, new ProposalCommand.Veto("no"));
            }
            return;
        }
        if (world.chance(5)) {
            person.act(
                    proposal,
                    world.chance(50)
                            ? new ProposalCommand.Cancel()
                            : new ProposalCommand.Hide(1 + world.random.nextInt(3), "rude"));
            return;
        }
        RollBook book = book(proposal, motion);
        Optional<RollEntry> entry = book.ballot(person.identity);
        if (entry.isEmpty()) {
            return;
        }
        if (now instanceof ProposalState.Discussing || world.chance(10)) {
            person.act(proposal, new ProposalCommand.Post("I think", 0, entry.get(), Remark.Side.NEITHER));
        } else if (world.chance(70)) {
            person.act(
                    proposal,
                    new ProposalCommand.Vote(ranking(motion.alternatives().size()), entry.get()));
        } else {
            List<Chain> chains = book.chains(person.identity);
            person.act(proposal, new ProposalCommand.Represent(chains));
        }
    }

    private List<Integer> ranking(int alternatives) {
        List<Integer> left = new ArrayList<>();
        for (int i = 0; i <= alternatives; i++) {
            left.add(i);
        }
        List<Integer> ranking = new ArrayList<>();
        int length = world.chance(10) ? 0 : 1 + world.random.nextInt(alternatives + 1);
        while (ranking.size() < length) {
            // Mostly in favour, so that something is adopted.
            ranking.add(left.remove(left.size() > 1 && world.chance(80) ? 1 : 0));
        }
        return ranking;
    }

    // The end

    private boolean isOver() {
        return world.isQuiet()
                && world.all().stream()
                        .allMatch(host -> !(host.domain() instanceof ProposalState)
                                || host.domain() instanceof ProposalState.Closed
                                || host.domain() instanceof ProposalState.Unopened);
    }

    private void afterwards() {
        var invariants = new MoneyInvariants(world);
        Amount spent = Amount.ZERO;
        for (Host<?, ?, ?> host : world.all()) {
            host.verify();
            if (host.domain() instanceof ProposalState.Closed) {
                ProcessId dao = ((ProposalState.Closed) host.domain()).motion().dao();
                assertThat(Recount.of(log(host), dao, log(world.host(dao))))
                        .hasValueSatisfying(result -> assertThat(result.agrees())
                                .as("the messages of %s come to %s", host.id, result)
                                .isTrue());
            } else if (host.domain() instanceof DaoState.Founded dao) {
                spent = spent.plus(afterwards(host, dao));
                invariants.assertPaymentsCovered(host.id);
                invariants.assertBounded(host.id, 50_000, 100);
            }
        }
        invariants.assertEveryLockEnds();
        invariants.assertNotSlashed(
                people.stream().map(person -> person.identity).toList(), DaoCommand.Join.PURPOSE);
        assertThat(world.invariants.inFlight().values()).containsOnly(BigInteger.ZERO);
        people.forEach(Party::checkReceipts);
    }

    private static List<Draft> log(Host<?, ?, ?> host) {
        return host.journal.stream().map(Stored::draft).toList();
    }

    /** Nothing is under way, and what left the treasury was decided. */
    private Amount afterwards(Host<?, ?, ?> host, DaoState.Founded dao) {
        assertThat(dao.execution()).isEmpty();
        assertThat(dao.adopted()).isEmpty();
        assertThat(dao.authors()).isEmpty();
        Amount weight = Amount.ZERO;
        for (var member : dao.members().values()) {
            weight = weight.plus(member.weight());
        }
        assertThat(dao.weight()).isEqualTo(weight);
        Amount spent = Amount.ZERO;
        for (Stored stored : host.journal) {
            for (Event event : stored.draft().events()) {
                if (event instanceof DaoEvent.Spent payment) {
                    spent = spent.plus(payment.amount());
                }
            }
        }
        Amount paid = Amount.ZERO;
        ProcessId treasury = world.owned(Kind.ACCOUNT, host.id.hash());
        for (Stored stored : world.host(treasury).journal) {
            for (Event event : stored.draft().events()) {
                if (event instanceof AccountEvent.Paid payment) {
                    paid = paid.plus(payment.amount());
                }
            }
        }
        assertThat(paid).as("what %s paid", host.id).isEqualTo(spent);
        assertThat(world.read(treasury, AccountState.class).orElseThrow().locks())
                .as("nothing stays locked in a treasury")
                .isEmpty();
        dao.members()
                .forEach((member, voter) -> voter.pledge()
                        .ifPresent(pledge -> assertThat(world.read(world.account(member), AccountState.class)
                                        .orElseThrow()
                                        .locks()
                                        .get(pledge.lock()))
                                .satisfies(lock -> {
                                    assertThat(lock.holder()).isEqualTo(host.id);
                                    assertThat(lock.amount()).isEqualTo(pledge.amount());
                                    assertThat(lock.released()).isFalse();
                                })));
        return spent;
    }

    /** How often something that people decided took effect. */
    long done() {
        return world.all().stream()
                .filter(host -> host.domain() instanceof ProposalState.Closed closed
                        && closed.ending() == ProposalState.Ending.DONE
                        && !closed.motion()
                                .alternatives()
                                .get(closed.count().winner() - 1)
                                .measures()
                                .isEmpty())
                .count();
    }
}
