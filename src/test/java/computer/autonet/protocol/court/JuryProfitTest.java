package computer.autonet.protocol.court;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.draw.SeededDraw;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group of jurors that agrees on lies, by the rules that draw, count and pay. */
class JuryProfitTest {
    private static final int JURORS = 200;
    private static final int TRIALS = 400;
    private static final int TRUTH = 1;
    private static final int LIE = 2;
    private static final CourtTerms TERMS = new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(2), 1, 1, 1, 1, 0);

    private static Identity juror(int number) {
        return new Identity(Hash.digest("juror " + number));
    }

    private static Set<Identity> group(int size) {
        Set<Identity> group = new HashSet<>();
        for (int i = 0; i < size; i++) {
            group.add(juror(i));
        }
        return group;
    }

    /** What the first {@code liars} jurors earn in all trials, in ATN; they pay for appeals if they like. */
    private static double earned(int liars, boolean lie, boolean appeal) {
        Set<Identity> group = group(liars);
        double earned = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            List<Panel> panels = new ArrayList<>();
            Set<Identity> seated = new HashSet<>();
            int ruling = 0;
            for (int round = 0; round <= CourtTerms.MAX_APPEALS; round++) {
                boolean wanted = round == 0 || ruling != TRUTH || appeal;
                if (!wanted) {
                    break;
                }
                if (round > 0 && ruling == TRUTH) {
                    earned -= TERMS.seats(round);
                }
                Panel panel = panel(trial, round, seated, group, lie);
                panels.add(panel);
                int found = count(panel);
                ruling = found == 0 ? ruling : found;
            }
            earned += earned(Dues.of(ruling, panels), group);
        }
        return earned;
    }

    private static Panel panel(int trial, int round, Set<Identity> seated, Set<Identity> group, boolean lie) {
        var places = new TreeMap<Identity, Roster.Place>();
        for (int i = 0; i < JURORS; i++) {
            if (!seated.contains(juror(i))) {
                places.put(juror(i), new Roster.Place(juror(i).address(), Amount.ofTokens(10)));
            }
        }
        List<Identity> drawn = new SeededDraw()
                .draw(Hash.digest("trial " + trial + ", round " + round), new Roster(places), TERMS.seats(round));
        seated.addAll(drawn);
        return new Panel(drawn.stream()
                .map(who -> new JurySeat(
                        who, "", Optional.empty(), lie && group.contains(who) ? LIE : TRUTH, Optional.empty(), ""))
                .toList());
    }

    private static int count(Panel panel) {
        long lies = panel.seats().stream().filter(seat -> seat.choice() == LIE).count();
        return 2 * lies > panel.seats().size() ? LIE : TRUTH;
    }

    private static double earned(Dues dues, Set<Identity> group) {
        long fees = dues.winners().stream().filter(group::contains).count();
        long lost = dues.losers().stream().filter(group::contains).count();
        double bonds = dues.losers().size() * 2.0;
        double won =
                dues.winners().isEmpty() ? 0 : bonds * fees / dues.winners().size();
        return fees + won - lost * 2.0;
    }

    @ParameterizedTest
    @CsvSource({"2", "20", "40", "60", "80", "98"})
    @Tag("integration")
    @Tag("computing")
    void court05WhoLiesEarnsLessThanWhoDoesNot(int liars) {
        double honest = earned(liars, false, false);
        assertThat(honest).isPositive();
        assertThat(earned(liars, true, false)).as("lies").isLessThan(honest);
        assertThat(earned(liars, true, true)).as("lies and appeals").isLessThan(honest);
    }

    /** Of a hundred trials, how many end as liars want if rulings are appealed so often. */
    private static long swayed(int liars, int appeals) {
        Set<Identity> group = group(liars);
        long swayed = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            Set<Identity> seated = new HashSet<>();
            int ruling = 0;
            for (int round = 0; round <= appeals; round++) {
                ruling = count(panel(trial, round, seated, group, true));
            }
            swayed += ruling == LIE ? 1 : 0;
        }
        return 100 * swayed / TRIALS;
    }

    /** Panels are drawn, so that a group can be lucky once; the figures stand in docs/spec/court.md. */
    @Test
    void court06WhoAppealsOvercomesAGroupThatWasLucky() {
        assertThat(LongStream.rangeClosed(0, CourtTerms.MAX_APPEALS).map(appeals -> swayed(60, (int) appeals)))
                .containsExactly(20L, 11L, 2L, 0L);
    }

    @Test
    void court05WithoutARulingOnlyTheSilentLose() {
        var panel = new Panel(List.of(
                new JurySeat(juror(1), "", Optional.empty(), 0, Optional.empty(), ""),
                new JurySeat(juror(2), "", Optional.empty(), LIE, Optional.empty(), ""),
                new JurySeat(juror(3), "", Optional.empty(), JurySeat.SILENT, Optional.empty(), "")));
        Dues dues = Dues.of(0, List.of(panel));
        assertThat(dues.losers()).containsExactly(juror(3));
        assertThat(dues.winners()).containsExactly(juror(1), juror(2));
    }
}
