package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyProof;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.project.check.RoundChecks;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.testkit.LedgerCapture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/** An exactly funded project with scaling terms, under the real rules of all processes, with scripted members instead of engines. */
final class ScriptedProject {
    static final long TRAINING_MILLIS = 10_000;
    static final Amount REWARD = Amount.ofTokens(100);
    static final Optional<Quorum> QUORUM = Optional.of(new Quorum(1_000, TRAINING_MILLIS, 0));
    static final ScalingTerms CHECKED = new ScalingTerms(600_000, 0, true, true, QUORUM, Optional.empty(), 0, false);
    static final Law LAW = Law.FIRST
            .with(Parameter.RULES_VERSION, 3)
            .with(Parameter.BEACON_MEMBERS, 1)
            .with(Parameter.BEACON_PATIENCE, 60_000);
    private static final Amount FUNDS = Amount.ofTokens(10_000);

    final World world;
    final ProjectTerms terms;
    final ProcessId id;
    final Party owner;
    final List<ScriptedMember> solvers;
    final List<ScriptedMember> coordinators;
    private final Map<Identity, ScriptedMember> members = new TreeMap<>();
    private final Map<Identity, Party> parties;
    private final Party validator;
    private final long seed;

    ScriptedProject(long seed, ProjectTerms terms, int solverCount, int coordinatorCount) {
        this(
                seed,
                terms,
                solverCount,
                coordinatorCount,
                all -> new World(seed, all, FUNDS, all.subList(0, 3), World.Faults.NONE, LAW, false),
                new TreeMap<>());
    }

    static ScriptedProject atVersion4(long seed, ProjectTerms terms, int solverCount, int coordinatorCount) {
        Law law = LAW.with(Parameter.RULES_VERSION, 4);
        return new ScriptedProject(
                seed,
                terms,
                solverCount,
                coordinatorCount,
                all -> new World(seed, all, FUNDS, all.subList(0, 3), World.Faults.NONE, law, false),
                new TreeMap<>());
    }

    /** The same under rules version 4, with undivided lock times. */
    static ScriptedProject withRealLockTimes(long seed, ProjectTerms terms, int solverCount, int coordinatorCount) {
        return new ScriptedProject(
                seed,
                terms,
                solverCount,
                coordinatorCount,
                all -> World.withRealLockTimes(seed, all, FUNDS, LAW.with(Parameter.RULES_VERSION, 4)),
                new TreeMap<>());
    }

    /** The same under any law, with undivided lock times. */
    static ScriptedProject under(Law law, long seed, ProjectTerms terms, int solverCount, int coordinatorCount) {
        return new ScriptedProject(
                seed,
                terms,
                solverCount,
                coordinatorCount,
                all -> World.withRealLockTimes(seed, all, FUNDS, law),
                new TreeMap<>());
    }

    /** Another project with the same terms, network and identities. */
    ScriptedProject next() {
        return new ScriptedProject(seed, terms, solvers.size(), coordinators.size(), all -> world, parties);
    }

    private ScriptedProject(
            long seed,
            ProjectTerms terms,
            int solverCount,
            int coordinatorCount,
            Function<List<Identity>, World> network,
            Map<Identity, Party> parties) {
        this.parties = parties;
        this.seed = seed;
        this.terms = terms;
        List<Identity> all = IntStream.range(0, 3 + solverCount + coordinatorCount)
                .mapToObj(i -> LedgerCapture.identity(seed + " member " + i))
                .toList();
        world = network.apply(all);
        owner = party(all.get(0));
        validator = party(all.get(1));
        cast(Role.AGGREGATOR, all.subList(2, 3));
        solvers = cast(Role.SOLVER, all.subList(3, 3 + solverCount));
        coordinators = cast(Role.COORDINATOR, all.subList(3 + solverCount, all.size()));
        ProcessId account = world.account(owner.identity);
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(owner.identity, terms), terms.reward().share(terms.rounds(), 1), Asset.ATN);
        id = ((Outcome.Record) owner.act(account, create).orElseThrow())
                .draft()
                .created(account)
                .get(0);
        pass(1_000);
    }

    static ProjectTerms terms(int rounds, int slots) {
        return terms(rounds, slots, CHECKED, 0, REWARD);
    }

    static ProjectTerms terms(int rounds, int slots, ScalingTerms scaling, int samples, Amount reward) {
        List<BlobId> shards = IntStream.range(0, 17)
                .mapToObj(i -> new BlobId(Hash.digest("shard " + i)))
                .toList();
        var data = new OwnerData(
                shards,
                new BlobId(Hash.digest("validation")),
                Optional.empty(),
                false,
                true,
                Optional.empty(),
                Optional.empty());
        return ProjectTerms.withOwnerData(
                "scaled",
                new Recipe("mlp", 8, 8, 10, 1, 96, 32, 1_200, 8),
                new BlobId(Hash.digest("initial")),
                rounds,
                reward,
                slots,
                3,
                20,
                PhaseTimes.each(6 * TRAINING_MILLIS),
                samples,
                data.with(scaling));
    }

    /** A network that sends the commands of checks and quorums, for the table of states. */
    static World played() {
        var project = new ScriptedProject(1, terms(2, 4), 4, 3);
        project.solvers.get(0).conduct = ScriptedMember.Conduct.VANISHED;
        return project.start().finish().world;
    }

    private List<ScriptedMember> cast(Role role, List<Identity> identities) {
        identities.forEach(who -> members.put(who, new ScriptedMember(this, new MemberKey(role, who))));
        return identities.stream().map(this::member).toList();
    }

    Party party(Identity who) {
        return parties.computeIfAbsent(who, absent -> new Party(world, who, Party.Vices.NONE));
    }

    List<ScriptedMember> members() {
        return List.copyOf(members.values());
    }

    ScriptedMember member(Identity who) {
        return Tables.at(members, who);
    }

    ProjectState.Founded state() {
        return world.read(id, ProjectState.Founded.class).orElseThrow();
    }

    /** Registers one root as the owner of these members. */
    void shareOwner(List<ScriptedMember> owned) {
        var root = Ed25519Key.ofSeed(Hash.digest("root").toArray());
        Bytes address = Bytes.of(root.identity().address().toArray());
        for (ScriptedMember member : owned) {
            Hash message = KeyProof.message(world.genesis.networkId(), member.key.identity(), KeyUse.OWNER, address, 0);
            member.party.act(
                    world.account(member.key.identity()),
                    new AccountCommand.RegisterKey(KeyUse.OWNER, address, Optional.of(KeyProof.by(root, message))));
        }
    }

    /** Joins all other members, the aggregator last so that the first round has them all. */
    ScriptedProject start(ScriptedMember... except) {
        for (Role role : List.of(Role.SOLVER, Role.COORDINATOR, Role.AGGREGATOR)) {
            members.values().stream()
                    .filter(member ->
                            member.key.role() == role && !List.of(except).contains(member))
                    .forEach(ScriptedMember::join);
            pass(500);
        }
        return this;
    }

    void pass(long millis) {
        long until = world.nowMillis() + millis;
        // The clock only moves to the time of an event.
        world.after(millis, () -> {});
        while (world.step(until)) {
            // Each step checks that the money adds up.
        }
    }

    void until(BooleanSupplier reached) {
        long limit = world.nowMillis() + 7_200_000;
        while (!reached.getAsBoolean()) {
            if (world.nowMillis() > limit || state().nonFinal().pending().size() > RoundChecks.MAX_PENDING) {
                throw new AssertionError(
                        "seed " + seed + " is stuck or unbounded: " + state().stage() + " " + state().finality());
            }
            if (!validatorIsIdle()) {
                validator.sit(true);
            }
            members.values().forEach(ScriptedMember::play);
            pass(250);
        }
    }

    private boolean validatorIsIdle() {
        return world.read(world.committee(), CommitteeState.class)
                .filter(committee -> committee.awaited().isEmpty())
                .map(committee -> committee.members().get(validator.identity))
                .filter(CommitteeState.Member::present)
                .isPresent();
    }

    /** Runs to the end, lets everyone leave, and checks the logs, the ledger and every lock. */
    ScriptedProject finish() {
        until(() -> state().stage() instanceof Stage.Complete);
        assertThat(state().nonFinal().pending()).as("seed %d", seed).isEmpty();
        world.calm();
        var aftermath = new Aftermath(world);
        until(() -> {
            state().roster()
                    .keySet()
                    .forEach(key -> member(key.identity()).party.act(id, new ProjectCommand.Leave(key.role())));
            return state().roster().isEmpty() && aftermath.isOver(List.of(id));
        });
        aftermath.check(Set.of());
        assertThat(total(id.hash())).as("the escrow of seed %d", seed).isEqualTo(Amount.ZERO);
        return this;
    }

    /** The free and locked ATN of an identity or a process. */
    Amount total(Hash holder) {
        return world.read(world.owned(Kind.ACCOUNT, holder), AccountState.class)
                .map(AccountState::total)
                .orElse(Amount.ZERO);
    }

    /** In ATN: the fees that the validator has received, and those that await its payout. */
    double fees() {
        return gain(validator) + tokens(total(NetworkFee.collector(world.genesis)));
    }

    /** In ATN, including locked money. */
    double gain(Party party) {
        return tokens(total(party.identity.address())) - tokens(FUNDS);
    }

    /** In ATN, for one training or replay. */
    double price() {
        return tokens(terms.updatePay(LAW));
    }

    static double tokens(Amount amount) {
        return amount.units().doubleValue() / 1e18;
    }

    <E> List<E> events(Class<E> type) {
        return world.host(id).journal.stream()
                .flatMap(entry -> entry.draft().events().stream())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** The time from each round's publication to the next. */
    List<Long> roundMillis() {
        List<Long> ends = world.host(id).journal.stream()
                .filter(entry -> entry.draft().events().stream().anyMatch(ProjectEvent.AttemptEnded.class::isInstance))
                .map(entry -> entry.draft().timestampMillis())
                .toList();
        return IntStream.range(1, ends.size())
                .mapToObj(i -> ends.get(i) - ends.get(i - 1))
                .toList();
    }

    List<MemberKey> charged() {
        return events(ProjectEvent.Charged.class).stream()
                .map(ProjectEvent.Charged::member)
                .distinct()
                .toList();
    }

    /** The members that lost more than the charge for silence. */
    List<MemberKey> slashed() {
        return events(ProjectEvent.Owing.class).stream()
                .map(ProjectEvent.Owing::member)
                .distinct()
                .toList();
    }

    List<RoundSummary> settled() {
        return state().summaries().stream()
                .filter(round -> round.model().isPresent() && state().isFinal(round.round()))
                .toList();
    }

    long settledForgeries() {
        return settled().stream()
                .flatMap(round -> round.accepted().stream()
                        .filter(solver -> member(solver).forged(round.task().orElseThrow())))
                .count();
    }

    TaskTerms taskOf(RoundSummary round) {
        return world.read(round.task().orElseThrow(), TaskState.Decided.class)
                .orElseThrow()
                .evidence()
                .terms();
    }

    /** The job of a member that has this action to take, once there is one. */
    CheckJob awaitJob(CheckJob.Action action) {
        until(() -> job(action).isPresent());
        return job(action).orElseThrow();
    }

    private Optional<CheckJob> job(CheckJob.Action action) {
        return members.values().stream()
                .flatMap(member -> state().checkJobs(member.key).stream())
                .filter(job -> job.action() == action)
                .findFirst();
    }
}
