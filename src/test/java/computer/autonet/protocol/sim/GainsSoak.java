package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.Campaign;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One to three participants of a project look for ways of cheating that together pay them more than honest work. They change one
 * after the other as long as it pays better. What they found is then judged by other seeds, as chance pays anybody on some.
 * Any gain there is a failure. Each seed also searches for profitable cheating at a market, and tries the {@link IdleGains}.
 */
@Tag("soak")
class GainsSoak {
    private static final int MOST_CHEATS = 3;
    private static final int CHANGES = 4;
    private static final int ROUNDS = 3;
    private static final int JUDGED_ON = 3;

    /** Of those who have a seat: more decide what they like, which docs/spec/draw.md gives the chances of. */
    private static final Map<Role, Integer> MOST = Map.of(
            Role.PROPOSER, 1,
            Role.SOLVER, 3,
            Role.COORDINATOR, 2,
            Role.AGGREGATOR, 1);

    private static final List<Behaviour> TOGETHER =
            Arrays.stream(Behaviour.values()).filter(any -> any.partners() > 1).toList();

    /** What everybody has in the end if all are honest, by seed. */
    private final Map<Long, double[]> honest = new TreeMap<>();

    @Test
    void nobodyFindsAnythingThatPaysMoreThanHonestWork() throws Exception {
        Campaign.run("gains", seed -> {
            var random = new SplittableRandom(seed);
            SortedMap<Integer, Behaviour> best = group(seed, random);
            double most = gain(seed, best);
            String first = String.format(Locale.ROOT, "%.2f by %s", most, names(best));
            for (int change = 0; change < CHANGES; change++) {
                var changed = new TreeMap<>(best);
                int person = List.copyOf(changed.keySet()).get(random.nextInt(changed.size()));
                changed.put(person, random.nextInt(4) == 0 ? Behaviour.HONEST : Workshop.vice(person, random));
                double now = gain(seed, changed);
                if (now > most) {
                    most = now;
                    best = changed;
                }
            }
            SortedMap<Integer, Behaviour> found = best;
            double gained = LongStream.rangeClosed(1, JUDGED_ON)
                    .mapToDouble(other -> gain(1_000 * seed + other, found))
                    .average()
                    .orElseThrow();
            String said = String.format(
                    Locale.ROOT, "%.2f, where found %.2f, by %s; at first %s", gained, most, names(found), first);
            assertThat(gained).as(said).isLessThanOrEqualTo(0);
            return said + "; " + searchMarket(seed, random) + "; " + idleGains(seed);
        });
    }

    private static String idleGains(long seed) {
        Map<String, Double> gains = IdleGains.of(seed);
        String said = gains.entrySet().stream()
                .map(gain -> String.format(Locale.ROOT, "%.4f ATN by %s", gain.getValue(), gain.getKey()))
                .collect(Collectors.joining(", "));
        assertThat(gains.values()).as(said).allMatch(gain -> gain <= IdleGains.ROUNDING);
        return said;
    }

    /** A provider changes the pieces that it falsifies, wholly or in their dearest rows, while that pays better. A buyer makes false challenges. */
    static String searchMarket(long seed, SplittableRandom random) {
        var market = new MarketCheating(seed, MarketCheating.MAX_COST.share(random.nextInt(50, 101), 100));
        int minTokens = List.of(1, 300, 560).get((int) (seed % 3));
        Set<Integer> best = Set.of();
        double most = Double.NEGATIVE_INFINITY;
        for (int change = 0; change < CHANGES; change++) {
            Set<Integer> changed = new TreeSet<>(best);
            changed.removeIf(piece -> random.nextBoolean());
            random.ints(2, 0, MarketCheating.PIECES).forEach(changed::add);
            double now = market.falsifying(changed, minTokens);
            if (now > most) {
                most = now;
                best = changed;
            }
        }
        double withheld = market.withholding();
        double denied = market.callingUnreadable(1 + random.nextInt(MOST_CHEATS), random.nextBoolean());
        double accused = market.challengingTrueRow(seed % 2 == 0);
        String said = String.format(
                Locale.ROOT,
                "%.2f ATN by falsifying rows from %d tokens in pieces %s, %.2f by withholding, %.2f by calling answers unreadable, %.2f by challenging a true row",
                most,
                minTokens,
                best,
                withheld,
                denied,
                accused);
        assertThat(List.of(most, withheld, denied, accused)).as(said).allMatch(gain -> gain <= 0);
        return said;
    }

    private static String names(SortedMap<Integer, Behaviour> cheats) {
        return cheats.entrySet().stream()
                .map(cheat -> cheat.getValue().label(Workshop.role(cheat.getKey())))
                .collect(Collectors.joining(" and "));
    }

    /** Every second search begins with a pair, a trio or a cartel, in turn. */
    private static SortedMap<Integer, Behaviour> group(long seed, SplittableRandom random) {
        int size = 1 + random.nextInt(MOST_CHEATS);
        var group = new TreeMap<Integer, Behaviour>();
        if (seed % 2 == 1) {
            group.putAll(Workshop.partners(TOGETHER.get((int) (seed / 2 % TOGETHER.size()))));
        }
        while (group.size() < size) {
            int person = 1 + random.nextInt(Workshop.PEOPLE - 1);
            Role role = Workshop.role(person);
            long others = group.keySet().stream()
                    .filter(other -> other != person && Workshop.role(other) == role)
                    .count();
            if (others < MOST.getOrDefault(role, 0)) {
                group.putIfAbsent(person, Workshop.vice(person, random));
            }
        }
        return group;
    }

    /** What they have more than if all were honest, in parts of what they earn then. */
    private double gain(long seed, SortedMap<Integer, Behaviour> cheats) {
        // Every third seed has a network without faults.
        long peaceful = 3 * seed;
        double[] before = honest.computeIfAbsent(peaceful, unused -> worth(new TreeMap<>(), peaceful));
        double[] now = worth(cheats, peaceful);
        double earned = 0;
        double gained = 0;
        for (int person : cheats.keySet()) {
            earned += before[person] - Workshop.BEGINNING.units().doubleValue();
            gained += now[person] - before[person];
        }
        return gained / earned;
    }

    /** What everybody has in the end. */
    private static double[] worth(SortedMap<Integer, Behaviour> cheats, long seed) {
        var workshop = new Workshop(seed, cheats, ROUNDS);
        workshop.run();
        return IntStream.range(0, Workshop.PEOPLE)
                .mapToDouble(person -> workshop.worth(person).units().doubleValue())
                .toArray();
    }
}
