package computer.autonet.app.demo;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The participants of a demo. Their keys derive from the seed so that draws repeat, and must never be used on a real
 * network.
 */
final class DemoParticipants {
    /** Four weeks of lock time where a week is a minute, and less than the life of a message: a stake could leave at once. */
    private static final Duration AHEAD = Duration.ofMinutes(4);

    /** For each phase and each beacon where all are honest. None waits for its deadline then, and a busy machine has nobody charged. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Amount OWNER_FUNDS = Amount.ofTokens(1_000_000);

    private final long seed;
    private final List<Player> players = new ArrayList<>();

    /** Three, so that no party's truth judges alone; those who cheat take the places of honest ones as long as two are left. */
    static final int PROPOSERS = 3;

    private static final int HONEST_PROPOSERS = 2;

    /**
     * One participant.
     *
     * @param index of a proposer its place among all of them; of others that among those who are honest, or who are not
     * @param partner its place among those who do the same together; 0 of one that acts alone
     * @param informant place of the proposer that tells this solver its truth, or -1
     */
    record Player(String name, Role role, Behaviour behaviour, Ed25519Key key, int index, int partner, int informant) {
        Duties duties() {
            return behaviour.partner(partner);
        }

        Identity identity() {
            return key.identity();
        }

        Amount stake() {
            return Stake.USUAL.of(KnownVersions.latest().minimumStake(role));
        }

        String behaviourLabel() {
            if (informant >= 0) {
                return "insider";
            }
            return behaviour.label();
        }
    }

    /** An adversary as the flag names it. */
    record Adversary(Role role, Behaviour behaviour) {}

    DemoParticipants(long seed, int solvers, int coordinators, List<Adversary> adversaries) {
        this.seed = seed;
        long cheats = adversaries.stream()
                .filter(adversary -> adversary.role() == Role.PROPOSER
                        && adversary.behaviour().comesInTime())
                .count();
        add(Role.PROPOSER, (int) Math.max(HONEST_PROPOSERS, PROPOSERS - cheats), adversaries);
        add(Role.SOLVER, solvers, adversaries);
        for (Player informant : players.stream()
                .filter(player -> player.behaviour() == Behaviour.INSIDER)
                .toList()) {
            String name = Role.SOLVER.label() + "-" + (count(Role.SOLVER) + 1);
            players.add(new Player(name, Role.SOLVER, Behaviour.HONEST, key(name), 0, 0, informant.index()));
        }
        add(Role.COORDINATOR, coordinators, adversaries);
        add(Role.AGGREGATOR, 1, adversaries);
    }

    private void add(Role role, int honest, List<Adversary> adversaries) {
        for (int i = 0; i < honest; i++) {
            String name = role.label() + "-" + (i + 1);
            players.add(new Player(name, role, Behaviour.HONEST, key(name), i, 0, -1));
        }
        int index = 0;
        for (Adversary adversary : adversaries) {
            int partners = adversary.role() == role ? adversary.behaviour().partners() : 0;
            for (int partner = 0; partner < partners; partner++) {
                String name = role.label() + "-" + (honest + index + 1);
                int place = role == Role.PROPOSER ? honest + index : index;
                players.add(new Player(name, role, adversary.behaviour(), key(name), place, partner, -1));
                index++;
            }
        }
    }

    private Ed25519Key key(String name) {
        return Ed25519Key.ofSeed(
                Hash.digest("autonet/demo/" + seed + "/" + name).toArray());
    }

    Ed25519Key owner() {
        return key("owner");
    }

    List<Player> players() {
        return List.copyOf(players);
    }

    boolean allHonest() {
        return players.stream().allMatch(p -> p.behaviour() == Behaviour.HONEST);
    }

    int count(Role role) {
        return (int) players.stream().filter(p -> p.role() == role).count();
    }

    /** On how many the project can count from its first attempt on. */
    int ready(Role role) {
        return (int) players.stream()
                .filter(p -> p.role() == role && p.behaviour().comesInTime())
                .count();
    }

    /** By which clock the node stamps a process: the account of who cheats with it is always some time ahead. */
    InstantSource clock(ProcessId process, Hash network) {
        boolean ahead = players.stream()
                .filter(p -> p.behaviour() == Behaviour.CLOCK)
                .anyMatch(
                        p -> ProcessId.owned(Kind.ACCOUNT, network, p.identity().address())
                                .equals(process));
        return ahead ? InstantSource.offset(InstantSource.system(), AHEAD) : InstantSource.system();
    }

    String nameOf(Identity identity) {
        return players.stream()
                .filter(p -> p.identity().equals(identity))
                .map(Player::name)
                .findFirst()
                .orElse(identity.brief());
    }

    /** What everyone's part needs. */
    SortedMap<Identity, Amount> allocations() {
        SortedMap<Identity, Amount> allocations = new TreeMap<>();
        allocations.put(owner().identity(), OWNER_FUNDS);
        players.forEach(p -> allocations.put(p.identity(), p.stake().plus(p.stake())));
        return allocations;
    }

    /**
     * A network in which everyone has what the part needs, and a week of lock time is a minute. Another data set makes another
     * network, so that what was learnt from one is never taken for the other.
     */
    Genesis genesis(TrainingScenario lesson, long rulesVersion) {
        Law usual = KnownVersions.latest().with(Parameter.RULES_VERSION, rulesVersion);
        return new Genesis(
                "demo-" + lesson.data() + "-" + seed,
                allHonest() ? usual.with(Parameter.BEACON_TIME, PATIENCE.toMillis()) : usual,
                10_080,
                allocations(),
                Tables.empty(),
                key("treasury").identity(),
                List.of(owner().identity()));
    }
}
