package computer.autonet.protocol.committee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.draw.SeededDraw;
import computer.autonet.testkit.TestData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What beacons are worth as seeds of draws, and what members gain who withhold their outputs. */
class BeaconTest {
    private static final Hash NETWORK = Hash.digest("network");
    private static final int MEMBERS = 12;
    private static final int TRIALS = 4_000;

    private static Identity party(int i) {
        return new Identity(Hash.digest("party " + i));
    }

    private static Hash output(int member, long epoch) {
        return Hash.digest("output of " + member + " in " + epoch);
    }

    private static Roster roster(int size) {
        var places = new TreeMap<Identity, Roster.Place>();
        for (int i = 0; i < size; i++) {
            places.put(party(i), new Roster.Place(party(i).address(), Amount.ofTokens(100)));
        }
        return new Roster(places);
    }

    /** Nine degrees of freedom: chi squared stays below 27.9 with probability 0.999; the outputs are fixed. */
    @Test
    void comm07AHundredThousandDrawsFromBeaconsAreEven() {
        Roster roster = roster(10);
        var draw = new SeededDraw();
        var won = new TreeMap<Identity, Integer>();
        Beacon beacon = Beacon.origin(NETWORK);
        int draws = 100_000;
        for (int i = 0; i < draws; i++) {
            var outputs = new TreeMap<Identity, Hash>();
            outputs.put(party(0), output(0, i));
            beacon = beacon.next(NETWORK, outputs);
            won.merge(draw.draw(beacon.value(), roster, 1).get(0), 1, Integer::sum);
        }
        double expected = draws / 10.0;
        double chi = won.values().stream()
                .mapToDouble(n -> (n - expected) * (n - expected) / expected)
                .sum();
        assertThat(won).hasSize(10);
        assertThat(chi).isLessThan(27.9);
    }

    /**
     * The last k of twelve members know all other outputs, and hand in those of their own with which one of ten solvers is
     * drawn. The table of docs/spec/committee.md is this test's.
     */
    @Test
    void comm08WithholdingGivesAsManyChoicesAsTheSpecificationSays() throws Exception {
        Roster roster = roster(10);
        var draw = new SeededDraw();
        var table = new ArrayList<String>();
        for (int k = 0; k <= 4; k++) {
            int choices = 1 << k;
            int won = 0;
            for (int trial = 0; trial < TRIALS; trial++) {
                var honest = new TreeMap<Identity, Hash>();
                for (int i = k; i < MEMBERS; i++) {
                    honest.put(party(i), output(i, trial));
                }
                boolean wins = false;
                for (int choice = 0; choice < choices && !wins; choice++) {
                    var outputs = new TreeMap<>(honest);
                    for (int i = 0; i < k; i++) {
                        if ((choice >> i & 1) == 0) {
                            outputs.put(party(i), output(i, trial));
                        }
                    }
                    Beacon beacon = Beacon.origin(NETWORK).next(NETWORK, outputs);
                    wins = draw.draw(beacon.value(), roster, 1).get(0).equals(party(0));
                }
                won += wins ? 1 : 0;
            }
            double share = won / (double) TRIALS;
            assertThat(share)
                    .as("%d withhold", k)
                    .isCloseTo(1 - StrictMath.pow(0.9, choices), within(5 * 0.5 / StrictMath.sqrt(TRIALS)));
            table.add(String.format(Locale.ROOT, "| %d | %d | %.1f %% |", k, choices, 100 * share));
        }
        assertThat(Files.readString(Path.of("docs/spec/committee.md")))
                .as("the measured bias")
                .contains(String.join("\n", table));
    }

    /** The chance that a committee of n has a third, or two thirds, of its seats from the bad members of a small pool. */
    @Test
    void draw05SeatsAreCapturedAsOftenAsTheSharedFiguresSay() throws Exception {
        Path file = TestData.require("vectors/sortition_results.txt");
        var draw = new SeededDraw();
        int compared = 0;
        for (String line : Files.readAllLines(file)) {
            // 30 bad 0.2 n 7 >=ceil(n/3): 1.20e-01  >=ceil(2n/3): 8.25e-04
            String[] words = line.trim().split("\\s+", -1);
            if (words.length != 9 || !words[1].equals("bad") || Integer.parseInt(words[0]) > 100) {
                continue;
            }
            int pool = Integer.parseInt(words[0]);
            int bad = (int) StrictMath.round(pool * Double.parseDouble(words[2]));
            int seats = Integer.parseInt(words[4]);
            Roster roster = roster(pool);
            List<Identity> captors = new ArrayList<>();
            for (int i = 0; i < bad; i++) {
                captors.add(party(i));
            }
            int third = 0;
            int twoThirds = 0;
            for (int i = 0; i < TRIALS; i++) {
                long taken = draw.draw(output(pool + seats, i), roster, seats).stream()
                        .filter(captors::contains)
                        .count();
                third += taken * 3 >= seats ? 1 : 0;
                twoThirds += taken * 3 >= 2L * seats ? 1 : 0;
            }
            assertThat(third / (double) TRIALS).as(line).isCloseTo(Double.parseDouble(words[6]), near(words[6]));
            assertThat(twoThirds / (double) TRIALS).as(line).isCloseTo(Double.parseDouble(words[8]), near(words[8]));
            compared++;
        }
        assertThat(compared).isPositive();
    }

    /** Five standard deviations, and two cases where almost none is expected. */
    private static org.assertj.core.data.Offset<Double> near(String expected) {
        double p = Double.parseDouble(expected);
        return within(5 * StrictMath.sqrt(p * (1 - p) / TRIALS) + 2.0 / TRIALS);
    }
}
