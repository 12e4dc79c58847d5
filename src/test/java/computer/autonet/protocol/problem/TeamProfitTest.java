package computer.autonet.protocol.problem;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.draw.SeededDraw;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Teams that agree on a false answer, by the rules that draw, compare and pay. */
class TeamProfitTest {
    private static final int TEAMS = 100;
    private static final int PIECES = 1_000;
    private static final double REWARD = 1;

    /** The least that is allowed: as much as can be earned. */
    private static final double STAKE = 1;

    private static final Numbers TRUTH = new Numbers(List.of(7L));
    private static final Numbers LIE = new Numbers(List.of(8L));

    private static final List<Identity> ALL = IntStream.range(0, TEAMS)
            .mapToObj(number -> new Identity(Hash.digest("team " + number)))
            .toList();

    private static Work work(int piece, int liars, boolean lie) {
        var places = new TreeMap<Identity, Roster.Place>();
        for (int i = 0; i < TEAMS; i++) {
            places.put(ALL.get(i), new Roster.Place(ALL.get(i).address(), Amount.ofTokens(10)));
        }
        List<Identity> drawn = new SeededDraw().draw(Hash.digest("piece " + piece), new Roster(places), 3);
        return new Work(
                drawn.stream()
                        .map(who -> new Work.Seat(
                                who, Optional.empty(), Optional.of(lie && isIn(liars, who) ? LIE : TRUTH)))
                        .toList(),
                true,
                0);
    }

    private static boolean isIn(int group, Identity who) {
        return ALL.indexOf(who) < group;
    }

    /**
     * What the first teams earn with all pieces.
     *
     * @param owner whether the problem is their own under other names: then they save what they pay to nobody
     */
    private static double earned(int group, boolean lie, boolean owner) {
        double earned = 0;
        for (int piece = 0; piece < PIECES; piece++) {
            Work work = work(piece, group, lie);
            Numbers agreed = work.agreed(0).orElseThrow();
            for (Work.Seat seat : work.seats()) {
                boolean right = seat.answer().orElseThrow().equals(agreed);
                if (isIn(group, seat.team())) {
                    earned += right ? owner ? 0 : REWARD : -STAKE;
                } else if (owner && right) {
                    earned -= REWARD;
                }
            }
        }
        return earned;
    }

    @ParameterizedTest
    @CsvSource({"1", "10", "20", "30"})
    void problem05WhoLiesEarnsLessThanWhoDoesNot(int liars) {
        assertThat(earned(liars, true, false)).isLessThan(earned(liars, false, false) / 4);
    }

    /** Labels honest teams as wrong to have their work for nothing. */
    @ParameterizedTest
    @CsvSource({"10", "20", "30"})
    void problem05WhoPosesAProblemDoesNotSaveByCheatingItsTeams(int liars) {
        assertThat(earned(liars, true, true)).isLessThan(earned(liars, false, true));
    }

    @Test
    void problem06AnswersBecomeOne() {
        var answers = List.of(new Numbers(List.of(1L, 9L)), new Numbers(List.of(5L, 2L)), new Numbers(List.of(3L, 3L)));
        assertThat(Reducer.SUM.reduce(answers).values()).containsExactly(9L, 14L);
        assertThat(Reducer.MEDIAN.reduce(answers).values()).containsExactly(3L, 3L);
        assertThat(Reducer.GREATEST.reduce(answers).values()).containsExactly(5L, 9L);
        assertThat(Reducer.MERGE.reduce(answers).values()).containsExactly(1L, 9L, 5L, 2L, 3L, 3L);
    }

    private static Piece piece(int size, Integer... needs) {
        return new Piece("part", "", size, 0, List.of(needs), Amount.ofTokens(1), "");
    }

    private static Plan plan(ProblemTerms terms, Piece... pieces) {
        return new Plan("title", "", List.of(pieces), Reducer.SUM, terms, Optional.empty());
    }

    @Test
    void problem01APlanThatNobodyCouldSolveIsRefused() {
        var terms = new ProblemTerms(3, Amount.ofTokens(1), 1, 1, 2);
        assertThat(plan(terms, piece(2), piece(2), piece(9, 1)).unfit())
                .hasValueSatisfying(refusal -> assertThat(refusal.detail()).contains("different sizes"));
        assertThat(plan(terms, piece(2), piece(2), piece(9, 1, 2)).unfit()).isEmpty();
        assertThat(plan(terms, piece(2, 1)).unfit()).isPresent();
        assertThat(plan(terms).unfit()).isPresent();
        assertThat(plan(new ProblemTerms(2, Amount.ofTokens(1), 1, 1, 2), piece(1))
                        .unfit())
                .hasValueSatisfying(refusal -> assertThat(refusal.remedy()).contains("majority"));
        assertThat(plan(new ProblemTerms(3, Amount.ZERO, 1, 1, 2), piece(1)).unfit())
                .hasValueSatisfying(refusal -> assertThat(refusal.remedy()).contains("risk at least"));
        assertThat(plan(new ProblemTerms(3, Amount.ofTokens(1), 1, 2, 2), piece(1))
                        .unfit())
                .isPresent();
    }
}
