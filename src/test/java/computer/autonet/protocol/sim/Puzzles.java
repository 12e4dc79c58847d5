package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.problem.Numbers;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.Plan;
import computer.autonet.protocol.problem.ProblemCommand;
import computer.autonet.protocol.problem.ProblemState;
import computer.autonet.protocol.problem.ProblemState.Stage;
import computer.autonet.protocol.problem.ProblemTerms;
import computer.autonet.protocol.problem.Reducer;
import computer.autonet.protocol.problem.Team;
import computer.autonet.protocol.problem.Work;
import computer.autonet.protocol.process.Event;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One seed: teams solve problems piece by piece; some are wrong, silent or gone, while hosts and network fail. */
final class Puzzles {
    private static final long FAULTS_MILLIS = 60_000;
    private static final long END_MILLIS = 3_600_000;
    private static final int PEOPLE = 16;
    private static final int ASKING = 3;

    private final World world;
    private final List<Party> people = new ArrayList<>();
    private final Set<ProcessId> problems = new TreeSet<>();
    private final int[] seen = new int[ASKING];
    private final boolean faultless;

    /** The teams that were silent or wrong on purpose. */
    private final Set<Identity> atFault = new HashSet<>();

    private boolean calm;

    Puzzles(long seed) {
        var identities = new ArrayList<Identity>();
        for (int i = 0; i < PEOPLE; i++) {
            identities.add(new Identity(Hash.digest("citizen " + i)));
        }
        this.faultless = seed % 4 == 0;
        this.world = new World(
                seed,
                identities,
                Amount.ofTokens(10_000),
                identities.subList(0, 1),
                faultless ? World.Faults.NONE : World.Faults.MANY);
        identities.forEach(identity -> people.add(new Party(world, identity, Party.Vices.NONE)));
    }

    World world() {
        return world;
    }

    void run() {
        for (int i = 0; i < PEOPLE; i++) {
            int person = i;
            everySoOften(() -> play(person));
        }
        for (Party member : people.subList(0, 3)) {
            everySoOften(() -> member.sit(true));
        }
        long start = world.nowMillis();
        while (world.step(start + FAULTS_MILLIS)) {
            // every step checks its invariants
        }
        calm = true;
        world.calm();
        while (!isOver()) {
            if (world.nowMillis() > start + END_MILLIS) {
                throw new AssertionError("a problem does not end");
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

    private void play(int person) {
        Party party = people.get(person);
        if (person < ASKING) {
            pose(party, person);
            return;
        }
        for (ProcessId problem : List.copyOf(problems)) {
            world.read(problem, ProblemState.Posed.class)
                    .filter(state -> state.stage() == Stage.OPEN)
                    .ifPresent(state -> solve(party, problem, state));
        }
    }

    /** Four numbers, then their sum, which needs the first two. */
    private static Plan plan() {
        Amount reward = Amount.ofTokens(2);
        return new Plan(
                "puzzle",
                "",
                List.of(
                        new Piece("first", "", 2, 0, List.of(), reward, ""),
                        new Piece("second", "", 2, 5, List.of(), reward, "care"),
                        new Piece("third", "", 2, 0, List.of(1, 2), reward, "")),
                Reducer.SUM,
                new ProblemTerms(3, Amount.ofTokens(5), 2_500, 2_500, 120_000),
                Optional.empty());
    }

    private void pose(Party asking, int person) {
        ProcessId account = world.account(asking.identity);
        var journal = world.host(account).journal;
        while (seen[person] < journal.size()) {
            for (Event event : journal.get(seen[person]++).draft().events()) {
                if (event instanceof AccountEvent.Created created) {
                    problems.add(created.process());
                }
            }
        }
        if (!calm && problems.size() < 6 && world.chance(10)) {
            asking.act(
                    account,
                    new AccountCommand.Create(
                            new ProblemCommand.Pose(asking.identity, plan()),
                            plan().cost().plus(Amount.ofTokens(world.random.nextInt(3) / 2)),
                            Asset.ATN));
        }
    }

    private void solve(Party team, ProcessId problem, ProblemState.Posed state) {
        Team own = state.teams().get(team.identity);
        if (own == null) {
            if (!calm || state.teams().size() < 6) {
                int stake = 4 + world.random.nextInt(20);
                var skills = new TreeMap<String, Amount>();
                if (stake >= 10) {
                    skills.put("care", Amount.ofTokens(5));
                }
                team.act(
                        world.account(team.identity),
                        ProblemCommand.Enter.lock(
                                problem, team.identity, Amount.ofTokens(stake), skills, world.nowMillis()));
            }
            return;
        }
        if (world.chance(1)) {
            team.act(problem, new ProblemCommand.Leave());
        }
        Work work = state.works().get(own.piece());
        if (work == null) {
            return;
        }
        Hash salt = Commitment.tagged("salt")
                .with(problem.hash())
                .with(team.identity.address())
                .with(own.piece())
                .with(state.failures().getOrDefault(own.piece(), 0))
                .hash();
        int mood = Math.floorMod(salt.hashCode(), 10);
        if (mood <= 1) {
            atFault.add(team.identity);
        }
        if (mood == 0) {
            return;
        }
        // The second piece lets answers differ a little; one in ten is wrong, each in its own way.
        long value = own.piece() * 100
                + (own.piece() == 2 ? mood % 3 : 0)
                + (mood == 1 ? 50 + (salt.hashCode() & 0xffff) : 0);
        var answer = new Numbers(List.of(value, -value));
        Work.Seat seat = work.seat(team.identity).orElseThrow();
        if (!work.opening() && seat.seal().isEmpty()) {
            team.act(problem, new ProblemCommand.Seal(Work.seal(problem, own.piece(), team.identity, answer, salt)));
        } else if (work.opening() && seat.seal().isPresent() && seat.answer().isEmpty()) {
            team.act(problem, new ProblemCommand.Reveal(answer, salt));
        }
    }

    // The end

    private boolean isOver() {
        return world.isQuiet()
                && world.all().stream()
                        .allMatch(host ->
                                !(host.domain() instanceof ProblemState.Posed posed) || posed.stage() != Stage.OPEN);
    }

    private void afterwards() {
        var sums = new TreeMap<Asset, Amount>();
        for (var host : world.all()) {
            host.verify();
            if (host.domain() instanceof AccountState account) {
                account.totals().forEach((asset, amount) -> sums.merge(asset, amount, Amount::plus));
                assertThat(account.locks().values())
                        .as("nothing stays locked for what is over")
                        .noneMatch(lock -> lock.purpose().equals(ProblemCommand.Enter.PURPOSE) && !lock.released());
            } else if (host.domain() instanceof ProblemState.Posed posed) {
                assertThat(posed.teams()).isEmpty();
                assertThat(posed.works()).isEmpty();
                var invariants = new MoneyInvariants(world);
                invariants.assertReleasedBy(host.id);
                invariants.assertPaymentsCovered(host.id);
                invariants.assertBounded(host.id, 20_000, 100);
            }
        }
        // The rules cannot tell a lost message from silence (PROBLEM-05).
        if (faultless) {
            new MoneyInvariants(world)
                    .assertNotSlashed(
                            people.stream()
                                    .map(person -> person.identity)
                                    .filter(person -> !atFault.contains(person))
                                    .toList(),
                            ProblemCommand.Enter.PURPOSE);
        }
        assertThat(world.invariants.inFlight().values()).containsOnly(BigInteger.ZERO);
        assertThat(sums).isEqualTo(world.genesis.issued());
        people.forEach(Party::checkReceipts);
    }

    /** What solved problems came to. */
    List<Numbers> solved() {
        return world.all().stream()
                .map(Host::domain)
                .filter(ProblemState.Posed.class::isInstance)
                .map(state -> ((ProblemState.Posed) state).result())
                .flatMap(Optional::stream)
                .toList();
    }

    Map<Stage, Long> stages() {
        var stages = new TreeMap<Stage, Long>();
        world.all().stream()
                .map(Host::domain)
                .filter(ProblemState.Posed.class::isInstance)
                .forEach(state -> stages.merge(((ProblemState.Posed) state).stage(), 1L, Long::sum));
        return stages;
    }
}
