package computer.autonet.protocol.rules;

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
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.Seeded;
import computer.autonet.protocol.earnings.Cause;
import computer.autonet.protocol.earnings.PayOrder;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Outgoing;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.FirstGenesis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** One process under its rules alone: asks, keeps what is accepted, and shows what goes out. */
final class Bench<S, C extends Command, E extends Event> {
    static final Identity ALICE = identity("alice");
    static final Identity BOB = identity("bob");
    /** Alice has 300 at genesis. */
    static final Asset GOLD = new Asset(Hash.digest("gold"));

    /** Bob has 40 at genesis, and nothing else. */
    static final Asset SILVER = new Asset(Hash.digest("silver"));

    static final Genesis GENESIS = genesis(List.of(identity("g1"), identity("g2"), identity("g3")));
    static final Refusal NO = new Refusal(Code.WRONG_PHASE, "no", "stop");

    final Rules<S, C, E> rules;
    final ProcessId id;
    S state;
    long slot;
    long nowMillis = 1_000;
    Law law = GENESIS.law();
    List<Outgoing> sent = List.of();
    private List<Event> recorded = List.of();

    /** To whom it has sent something; Alice and Bob know each other. */
    final Set<ProcessId> told = new HashSet<>(Set.of(account(ALICE), account(BOB)));

    Bench(Rules<S, C, E> rules, ProcessId id) {
        this.rules = rules;
        this.id = id;
        this.state = rules.initial(id, GENESIS);
    }

    static Identity identity(String name) {
        return new Identity(Hash.digest(name));
    }

    static BlobId blob(String name) {
        return new BlobId(Hash.digest(name));
    }

    static Genesis genesis(List<Identity> guardians) {
        var grants = new TreeMap<Identity, Amount>();
        grants.put(ALICE, Amount.ofTokens(2_000));
        var assets = new TreeMap<Asset, SortedMap<Identity, Amount>>();
        assets.put(GOLD, new TreeMap<>(Map.of(ALICE, Amount.ofTokens(300))));
        assets.put(SILVER, new TreeMap<>(Map.of(BOB, Amount.ofTokens(40))));
        return FirstGenesis.of("bench", 1, grants, assets, identity("treasury"), guardians);
    }

    static ProcessId owned(Kind kind, Hash owner) {
        return ProcessId.owned(kind, GENESIS.networkId(), owner);
    }

    static ProcessId account(Identity who) {
        return owned(Kind.ACCOUNT, who.address());
    }

    static ProcessId process(Kind kind, String name) {
        return new ProcessId(kind, Hash.digest(name));
    }

    /** As an account tells the project of a stake that it locked under number 0 for a year, with data and a key of its own. */
    static ProjectCommand.Join join(Identity who, Role role, Amount stake, long nowMillis) {
        long until = nowMillis + Duration.ofDays(365).toMillis();
        SortedMap<KeyUse, Bytes> keys = Tables.with(
                Tables.empty(), KeyUse.ENCRYPTION, Bytes.of(who.address().toArray()));
        return new ProjectCommand.Join(Optional.of(who.address()))
                .with(new Backing(who.address(), 0, role.label(), Asset.ATN, stake, until, keys));
    }

    static ProjectTerms terms() {
        return terms("mlp", 2, 1, Amount.ofTokens(100));
    }

    static ProjectTerms terms(Recipe recipe) {
        return terms(recipe, 1, 1, Amount.ofTokens(1));
    }

    static ProjectTerms terms(String model, int rounds, int attempts, Amount reward) {
        return terms(new Recipe(model, 8, 8, 10, 1, 100, 32, 1_000, 32), rounds, attempts, reward);
    }

    private static ProjectTerms terms(Recipe recipe, int rounds, int attempts, Amount reward) {
        return new ProjectTerms(
                "p",
                recipe,
                blob("initial"),
                rounds,
                reward,
                1,
                3,
                1,
                List.of(identity("proposer"), BOB),
                attempts,
                PhaseTimes.each(1_000),
                false);
    }

    private Context context(Origin origin) {
        return new Context(id, origin, slot, nowMillis, GENESIS, law, told);
    }

    Decision<E> ask(Identity signer, C command) {
        return keep(rules.decide(state, command, context(new Origin.Signer(signer))));
    }

    Decision<E> ask(ProcessId source, C command) {
        return ask(source, nowMillis, command);
    }

    Decision<E> ask(ProcessId source, long sentMillis, C command) {
        return keep(rules.decide(state, command, context(new Origin.Process(source, 0, 0, sentMillis))));
    }

    void bounce(ProcessId source, Command ours) {
        bounce(source, ours, NO);
    }

    void bounce(ProcessId source, Command ours, Refusal why) {
        keep(rules.onBounce(state, ours, why, context(new Origin.Process(source, 0, 0, nowMillis))));
    }

    /** The receiver of a command that was awaited has accepted it, and recorded these events. */
    void done(ProcessId source, Command ours, Event... events) {
        keep(rules.onDone(state, ours, List.of(events), context(new Origin.Process(source, 0, 0, nowMillis))));
    }

    /** The network's committee answers what the process has just asked it for. */
    @SuppressWarnings("unchecked") // a process is answered by a command of its own
    void beacon() {
        var asked = (Seeded) sent(CommitteeCommand.Await.class).get(0).answer();
        accepted(ask(ProcessId.committee(GENESIS.networkId()), (C) asked.with(new Beacon(1, Hash.digest("beacon")))));
    }

    void deadline() {
        deadline(0);
    }

    /** Of which the host hears so much later. */
    void deadline(long lateMillis) {
        nowMillis = rules.deadlineMillis(state).orElseThrow() + lateMillis;
        keep(rules.onDeadline(state, context(new Origin.Clock())));
    }

    private Decision<E> keep(Decision<E> decision) {
        if (decision instanceof Decision.Accepted<E> accepted) {
            for (E event : accepted.events()) {
                state = rules.evolve(state, event);
            }
            recorded = List.copyOf(accepted.events());
            sent = accepted.outbox();
            sent.forEach(out -> told.add(out.receiver()));
            slot++;
        }
        return decision;
    }

    List<Command> sent() {
        var commands = new ArrayList<Command>();
        sent.forEach(out -> commands.add(((Payload.Ask) out.payload()).command()));
        return commands;
    }

    <T> List<T> sent(Class<T> type) {
        return sent().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** HTTP-20: the reasons that this member is shown for the penalties of the last decision. */
    List<Reason> penalties(Identity member) {
        List<Parcel> outbox = sent.stream()
                .map(out -> new Parcel(out.receiver(), 1, out.payload()))
                .toList();
        var entry = new Draft(
                slot,
                1,
                nowMillis,
                Optional.of(law),
                new Input.Tick(nowMillis),
                recorded,
                Optional.empty(),
                0,
                outbox,
                Optional.empty());
        return IntStream.range(0, outbox.size())
                .filter(at -> outbox.get(at).receiver().equals(account(member))
                        && sent().get(at) instanceof AccountCommand.Pay)
                .mapToObj(at -> new PayOrder(GENESIS, id, entry, at).penalty())
                .flatMap(Optional::stream)
                .map(Cause::reason)
                .toList();
    }

    static void accepted(Decision<?> decision) {
        assertThat(decision).isInstanceOf(Decision.Accepted.class);
    }

    static void refused(Decision<?> decision, Code code) {
        assertThat(decision).isInstanceOf(Decision.Refused.class);
        var refusal = ((Decision.Refused<?>) decision).refusal();
        assertThat(refusal.code()).isEqualTo(code);
        assertThat(refusal.remedy()).as("a refusal says what to do").isNotBlank();
    }
}
