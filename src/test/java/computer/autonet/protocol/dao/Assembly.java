package computer.autonet.protocol.dao;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RollBook;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** An organisation with its members, their accounts and its proposals, run by the real kernels on a clock of its own. */
public final class Assembly {
    public static final long HOUR = 3_600_000;
    public static final long DAY = 24 * HOUR;

    /** A day to discuss, three to vote, a fifth of all for it, a day until it takes effect. */
    public static final Procedure.Vote VOTE =
            new Procedure.Vote(DAY, 3 * DAY, 12 * HOUR, 200_000, 500_001, true, false);

    public static final Electorate STAKERS = new Electorate.Stakers(new Deposit(Asset.ATN, Amount.ofTokens(10)));

    public final KernelNetwork network;
    public final ProcessId dao;
    final List<SigningKey> people;

    /** Founded by the first person with 500 ATN in its treasury; where members are named, all people are. */
    public Assembly(Charter charter, int size) {
        this(charter, size, Law.FIRST);
    }

    /** The same in a network that starts with this law. */
    Assembly(Charter charter, int size, Law law) {
        this.people = IntStream.range(0, size)
                .mapToObj(i -> KernelNetwork.key("person " + i))
                .toList();
        this.network = new KernelNetwork(people, law.with(Parameter.ENACTMENT_NOTICE, HOUR));
        boolean named = charter.electorate() instanceof Electorate.Named;
        this.dao = found(charter, named ? IntStream.range(0, size).toArray() : new int[0]);
    }

    /** Another one in the same network, whose members are these. */
    Assembly(Assembly beside, Charter charter, int... members) {
        this.people = beside.people;
        this.network = beside.network;
        this.dao = found(charter, members);
    }

    private ProcessId found(Charter charter, int... members) {
        SealedEntry founding = submit(
                0,
                account(0),
                new AccountCommand.Create(
                        new DaoCommand.Found(
                                who(0),
                                "assembly",
                                "to decide",
                                charter,
                                IntStream.of(members).mapToObj(this::who).toList()),
                        Amount.ofTokens(500),
                        Asset.ATN));
        network.settle();
        ProcessId founded = founding.draft().events().stream()
                .filter(AccountEvent.Created.class::isInstance)
                .map(event -> ((AccountEvent.Created) event).process())
                .findFirst()
                .orElseThrow();
        enrol(founded);
        return founded;
    }

    /** Lists the members of the organisations whose members vote there, as far as that is asked for. */
    void enrol(ProcessId federation) {
        network.state(federation, DaoState.Founded.class)
                .federation()
                .contingents()
                .forEach((organisation, contingent) -> {
                    if (!contingent.listed()) {
                        submit(0, federation, new DaoCommand.Enrol(organisation, membersOf(organisation)));
                    }
                });
    }

    List<Identity> membersOf(ProcessId organisation) {
        return List.copyOf(
                network.state(organisation, DaoState.Founded.class).members().keySet());
    }

    public static Charter charter(Electorate electorate, Procedure procedure) {
        return new Charter(
                electorate,
                procedure,
                DAY,
                2 * DAY,
                Tables.with(Tables.empty(), Asset.ATN, Amount.ofTokens(100)),
                30 * DAY,
                Optional.empty(),
                List.of("money"),
                List.of(),
                Optional.empty());
    }

    /** One in which those who lock ATN vote, the person {@code i} with {@code stakes[i]}. */
    public static Assembly ofStakers(long... stakes) {
        var assembly = new Assembly(charter(STAKERS, VOTE), stakes.length);
        IntStream.range(0, stakes.length).forEach(i -> assembly.join(i, stakes[i]));
        return assembly;
    }

    Identity who(int person) {
        return people.get(person).identity();
    }

    ProcessId account(int person) {
        return network.account(people.get(person));
    }

    ProcessId constitution() {
        return network.owned(Kind.CONSTITUTION, network.genesis.networkId());
    }

    /** From now on the guardian lets it change the law (CONST-07). */
    void govern() {
        submit(
                0,
                constitution(),
                new ConstitutionCommand.ProposeAmendment(
                        "governor", "the assembly may", "", Tables.empty(), Optional.of(dao), Optional.empty()));
        submit(0, constitution(), new ConstitutionCommand.GiveOpinion(1, true, ""));
    }

    SealedEntry submit(int person, ProcessId target, Command command) {
        return network.submit(people.get(person), target, command);
    }

    /** What somebody is told who asks for what cannot be. */
    void refused(int person, ProcessId target, Command command, Code code) {
        assertThat(refusal(person, target, command)).hasValueSatisfying(refusal -> {
            assertThat(refusal.code()).as(refusal.toString()).isEqualTo(code);
            assertThat(refusal.remedy()).as("a refusal says what to do").isNotBlank();
        });
    }

    /** Does something that may be refused. */
    void tries(int person, ProcessId target, Command command) {
        refusal(person, target, command);
    }

    private Optional<Refusal> refusal(int person, ProcessId target, Command command) {
        Outcome outcome = network.handle(target, network.sign(people.get(person), target, command));
        return outcome instanceof Outcome.Refused refused ? Optional.of(refused.refusal()) : Optional.empty();
    }

    /** What the organisation answers to a message that another process never sent; a forger writes it into its own log. */
    Code bounced(ProcessId source, Command command) {
        return network.bounced(source, dao, command);
    }

    void join(int person, long stake) {
        submit(
                person,
                account(person),
                DaoCommand.Join.lock(
                        dao, new Deposit(Asset.ATN, Amount.ZERO), Amount.ofTokens(stake), network.nowMillis));
        network.settle();
    }

    static Alternative doing(Measure... measures) {
        return new Alternative("", List.of(measures));
    }

    Measure.Pay paying(int person, long amount) {
        return new Measure.Pay(Asset.ATN, List.of(new Payment(who(person).address(), Amount.ofTokens(amount))));
    }

    static DaoCommand.Propose proposal(Alternative... alternatives) {
        return new DaoCommand.Propose("something", "because", "", List.of(alternatives));
    }

    /** Puts something, and waits until members vote. */
    ProcessId propose(int person, Alternative... alternatives) {
        return propose(person, proposal(alternatives));
    }

    ProcessId propose(int person, DaoCommand.Propose command) {
        SealedEntry entry = submit(person, dao, command);
        network.settle();
        ProcessId proposal = entry.draft().created(dao).get(0);
        if (state(proposal) instanceof ProposalState.Discussing discussing) {
            network.elapse(discussing.untilMillis() - network.nowMillis);
        }
        return proposal;
    }

    ProposalState state(ProcessId proposal) {
        return network.state(proposal, ProposalState.class);
    }

    Motion motion(ProcessId proposal) {
        return ((ProposalState.Put) state(proposal)).motion();
    }

    DaoState.Founded state() {
        return network.state(dao, DaoState.Founded.class);
    }

    RollBook book(ProcessId proposal) {
        return RollBook.of(
                motion(proposal),
                network.log(dao).stream().map(SealedEntry::draft).toList());
    }

    RollEntry entry(int person, ProcessId proposal) {
        return book(proposal).entry(who(person)).orElseThrow();
    }

    void vote(int person, ProcessId proposal, Integer... ranking) {
        submit(person, proposal, new ProposalCommand.Vote(List.of(ranking), entry(person, proposal)));
        network.settle();
    }

    /** Shows who has delegated to a person. */
    void represent(int person, ProcessId proposal) {
        submit(person, proposal, new ProposalCommand.Represent(book(proposal).chains(who(person))));
        network.settle();
    }

    ProposalState.Closed closed(ProcessId proposal) {
        network.elapse(30 * DAY);
        return (ProposalState.Closed) state(proposal);
    }

    Amount balance(int person) {
        return network.state(account(person), AccountState.class).balance();
    }

    Amount treasury() {
        return network.state(network.owned(Kind.ACCOUNT, dao.hash()), AccountState.class)
                .total();
    }

    /** The organisation's process as it would be with other members. */
    public ProcessState<DaoState> withMembers(SortedMap<Identity, Voter> members) {
        DaoState.Founded now = state();
        var changed = new DaoState.Founded(
                now.founder(),
                now.name(),
                now.purpose(),
                now.issue(),
                now.charter(),
                members,
                now.weight(),
                now.ends(),
                now.proposals(),
                now.authors(),
                now.boundMillis(),
                now.spent(),
                now.adopted(),
                now.execution(),
                now.standing(),
                now.federation(),
                Optional.empty());
        return new ProcessState<>(
                dao,
                network.genesis.law(),
                1,
                1,
                network.nowMillis,
                dao.hash(),
                Nonces.NONE,
                Receipts.NONE,
                Tables.empty(),
                Tables.empty(),
                changed);
    }

    SortedMap<Long, Tabled> proposals() {
        return state().proposals();
    }
}
