package computer.autonet.protocol.problem;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Pieces for which anybody can check what an answer is worth, and skills that teams claim: who could gain by cheating. */
class ContestTest {
    /** Three things weigh 10, 20 and 30, and 50 can be carried; the first two are worth 160. */
    private static final Goal KNAPSACK =
            new Goal(1, List.of(60L, 100L, 120L), List.of(new Goal.Limit(List.of(10L, 20L, 30L), 50)), of(1, 1, 0));

    private static final Piece PIECE = new Piece("pack", "", 3, 0, List.of(), Amount.ofTokens(2), "");

    private static Numbers of(long... values) {
        var numbers = new ArrayList<Long>();
        for (long value : values) {
            numbers.add(value);
        }
        return new Numbers(numbers);
    }

    private static Identity team(int number) {
        return new Identity(Hash.digest("team " + number));
    }

    private static Verdict verdict(@Nullable Numbers... answers) {
        List<Work.Seat> seats = new ArrayList<>();
        for (Numbers answer : answers) {
            seats.add(new Work.Seat(team(seats.size()), Optional.empty(), Optional.ofNullable(answer)));
        }
        return Verdict.byGoal(new Work(seats, true, 0), PIECE, KNAPSACK);
    }

    @Test
    void problem08TheBestAnswerEarnsWhatAllTogetherCould() {
        Verdict verdict = verdict(of(1, 0, 1), of(0, 1, 1), of(1, 1, 0));
        assertThat(verdict.answer()).contains(of(0, 1, 1));
        assertThat(verdict.right()).containsExactly(team(1));
        assertThat(verdict.reward()).isEqualTo(Amount.ofTokens(6));
        assertThat(verdict.wrong()).as("who is only not the best loses nothing").isEmpty();
    }

    @Test
    void problem08WhoeverGivesTheBestAnswerUnderTwoNamesEarnsNoMore() {
        Verdict twice = verdict(of(0, 1, 1), of(0, 1, 1), of(1, 0, 1));
        assertThat(twice.right()).containsExactly(team(0), team(1));
        assertThat(twice.reward().plus(twice.reward())).isEqualTo(Amount.ofTokens(6));
    }

    /** What is too heavy, what is no number of things, what is worse than what all knew, and silence. */
    @Test
    void problem08WhoeverHasNotTriedLosesItsStakeAndWhoeverCopiesEarnsNothing() {
        Verdict verdict = verdict(of(1, 1, 1), of(0, 0, 2), of(-1, 1, 1), of(1, 0, 0), null, of(1, 1, 0));
        assertThat(verdict.wrong()).containsExactly(team(0), team(1), team(2), team(3), team(4));
        assertThat(verdict.right()).isEmpty();
        assertThat(verdict.answer()).as("what was known stays the best").contains(of(1, 1, 0));
    }

    private static Plan plan(Reducer reducer, @Nullable Goal goal, int size) {
        return new Plan(
                "title",
                "",
                List.of(new Piece("pack", "", size, 0, List.of(), Amount.ofTokens(1), "")),
                reducer,
                new ProblemTerms(3, Amount.ofTokens(1), 1, 1, 2),
                Optional.ofNullable(goal));
    }

    /** Nobody can ask for what cannot be, and have teams lose their stakes on it. */
    @Test
    void problem08AGoalThatNobodyCanReachIsRefused() {
        assertThat(plan(Reducer.BEST, KNAPSACK, 3).unfit()).isEmpty();
        assertThat(plan(Reducer.BEST, null, 3).unfit()).isPresent();
        assertThat(plan(Reducer.SUM, KNAPSACK, 3).unfit()).isPresent();
        assertThat(plan(Reducer.BEST, KNAPSACK, 2).unfit()).isPresent();
        var unreachable = new Goal(1, KNAPSACK.worth(), KNAPSACK.limits(), of(1, 1, 1));
        assertThat(plan(Reducer.BEST, unreachable, 3).unfit())
                .map(Refusal::detail)
                .hasValueSatisfying(detail -> assertThat(detail).contains("known answer does not keep"));
        for (long weight : new long[] {Numbers.MOST, -Numbers.MOST, Long.MIN_VALUE}) {
            var overflowing = new Goal(2, List.of(weight), List.of(), of(0));
            assertThat(plan(Reducer.BEST, overflowing, 1).unfit())
                    .map(Refusal::detail)
                    .hasValueSatisfying(detail -> assertThat(detail).contains("above 2^53"));
        }
    }

    /** Answers to a piece are public when it is done, and those to another one may not be sealed yet. */
    @Test
    void problem08NoSecondPieceHasTheSameGoalSoNobodyIsPaidForACopy() {
        Plan one = plan(Reducer.BEST, KNAPSACK, 3);
        Piece piece = one.pieces().get(0);
        var two = new Plan("title", "", List.of(piece, piece), Reducer.BEST, one.terms(), one.goal());
        assertThat(two.unfit())
                .map(Refusal::detail)
                .hasValueSatisfying(detail -> assertThat(detail).contains("could copy"));
        var after = new Piece("pack", "", 3, 0, List.of(1), Amount.ofTokens(1), "");
        assertThat(new Plan("title", "", List.of(piece, after), Reducer.BEST, one.terms(), one.goal()).unfit())
                .as("where teams check one another first")
                .isEmpty();
    }

    @Test
    void problem06TheMajorityOfSeveralAnswers() {
        var answers = List.of(of(1, 5), of(3, 4), of(3, 5), of(1, 6), of(2, 5));
        assertThat(Reducer.MAJORITY.reduce(answers)).as("of equals the least").isEqualTo(of(1, 5));
    }

    private static Team newTeam(long stake, long vision) {
        return new Team(
                Hash.digest("owner"),
                Hash.digest("owner"),
                0,
                Amount.ofTokens(stake),
                0,
                0,
                0,
                0,
                0,
                false,
                Tables.with(Tables.empty(), "vision", Amount.ofTokens(vision)));
    }

    /** The same money stands for one claim only, and whoever is wrong there has less of it each time. */
    @Test
    void problem09WhoeverClaimsASkillThatItLacksPaysForItAndIsDrawnLess() {
        Team team = newTeam(20, 12);
        assertThat(team.score("").plus(team.score("vision")))
                .isEqualTo(newTeam(20, 0).score(""));
        assertThat(team.score("law")).isEqualTo(Amount.ZERO);
        Amount stake = Amount.ofTokens(5);
        Amount before = team.score("vision");
        int wrong = 0;
        while (team.part("vision").covers(stake)) {
            team = team.wasWrong(stake, "vision");
            assertThat(team.score("vision")).isLessThan(before);
            before = team.score("vision");
            wrong++;
        }
        assertThat(wrong).isEqualTo(2);
        assertThat(team.stake()).isEqualTo(Amount.ofTokens(10));
        assertThat(team.part("")).as("what it had put on no skill").isEqualTo(Amount.ofTokens(8));
    }

    @Test
    void problem03WhoeverComesBackUnderAnotherNameIsDrawnNoMore() {
        Team team = newTeam(20, 0);
        for (int answer = 0; answer < 10; answer++) {
            team = answer % 3 == 0 ? team.wasRight() : team.wasWrong(Amount.ofTokens(1), "");
            Amount left = team.stake();
            assertThat(left.share(1, 2)).isLessThanOrEqualTo(team.score(""));
        }
        for (int answer = 0; answer < 20; answer++) {
            team = team.wasRight();
        }
        assertThat(team.score(""))
                .as("and a good record helps")
                .isGreaterThan(team.stake().share(2, 3));
    }
}
