package computer.autonet.protocol.problem;

import computer.autonet.base.Amount;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A problem, and the pieces that it falls into (PROBLEM-01). Nothing of it changes.
 *
 * @param goal by which the answers of the last pieces are compared, where the best one is wanted; absent elsewhere
 */
public record Plan(
        String title, String text, List<Piece> pieces, Reducer reducer, ProblemTerms terms, Optional<Goal> goal) {
    static final int MAX_TITLE = 100;
    static final int MAX_TEXT = 10_000;
    static final int MAX_PIECES = 100;
    static final int MAX_SIZE = 1_000;

    /** With two, one of them could stop everything and lose nothing. */
    private static final int LEAST_TEAMS = 3;

    private static final int MOST_TEAMS = 9;
    private static final long MOST_MILLIS = Duration.ofDays(365).toMillis();

    private static final Pattern SKILL = Pattern.compile("[a-z0-9-]{0,32}");

    public Plan {
        pieces = List.copyOf(pieces);
    }

    /** Whether the best answer to a piece counts, and not what most teams say (PROBLEM-08). */
    boolean isContest(long piece) {
        return goal.isPresent() && last().contains(piece);
    }

    /** PROBLEM-06: what the answers of the last pieces come to. */
    Numbers together(List<Numbers> answers) {
        return reducer.reduce(answers);
    }

    /** Those that pieces need. */
    public SortedSet<String> skills() {
        return pieces.stream()
                .map(Piece::skill)
                .filter(skill -> !skill.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What all pieces cost if all teams are right. */
    public Amount cost() {
        Amount sum = Amount.ZERO;
        for (Piece piece : pieces) {
            sum = sum.plus(piece.reward().share(terms.teams(), 1));
        }
        return sum;
    }

    /** By number, from 1: pieces from which no other starts. Their answers together are the problem's. */
    public List<Long> last() {
        Set<Integer> needed = new HashSet<>();
        pieces.forEach(piece -> needed.addAll(piece.needs()));
        return LongStream.rangeClosed(1, pieces.size())
                .filter(number -> !needed.contains((int) number))
                .boxed()
                .toList();
    }

    /** PROBLEM-09: a skill is claimed with money that can be lost on it, and the same money stands for one claim only. */
    public Optional<Refusal> unfit(SortedMap<String, Amount> claims, Amount stake) {
        Set<String> needed = skills();
        if (!needed.containsAll(claims.keySet())) {
            return refuse(
                    "you claim skills that no piece needs", needed.isEmpty() ? "claim none" : "take some of " + needed);
        }
        BigInteger sum = claims.values().stream().map(Amount::units).reduce(BigInteger.ZERO, BigInteger::add);
        return sum.compareTo(stake.units()) > 0 || claims.values().stream().anyMatch(put -> !put.covers(terms.stake()))
                ? Optional.of(new Refusal(
                        Code.STAKE_TOO_LOW,
                        "of " + stake + " ATN you put " + claims.values() + " on skills",
                        "put at least " + terms.stake() + " on each, and no more than you lock on all"))
                : Optional.empty();
    }

    Piece piece(long number) {
        return pieces.get((int) number - 1);
    }

    /** Why nobody could solve this, or could cheat and gain. */
    public Optional<Refusal> unfit() {
        if (isNoText(title, MAX_TITLE) || text.length() > MAX_TEXT) {
            return refuse(
                    "a title of " + title.length() + " characters, a text of " + text.length(),
                    "write a title of 1 to " + MAX_TITLE + ", and at most " + MAX_TEXT + " more");
        }
        if (pieces.isEmpty() || pieces.size() > MAX_PIECES) {
            return refuse(pieces.size() + " pieces", "have 1 to " + MAX_PIECES);
        }
        for (int i = 0; i < pieces.size(); i++) {
            Optional<Refusal> unfit = unfit(i + 1, pieces.get(i));
            if (unfit.isPresent()) {
                return unfit;
            }
        }
        if (reducer != Reducer.MERGE
                && last().stream()
                                .map(number -> piece(number).size())
                                .distinct()
                                .count()
                        > 1) {
            return refuse("the last pieces have answers of different sizes", "give them one size, or merge them");
        }
        return unfitGoal().or(this::unfitTerms);
    }

    /** PROBLEM-08. */
    private Optional<Refusal> unfitGoal() {
        if (goal.isPresent() != (reducer == Reducer.BEST)) {
            return refuse(
                    goal.isPresent() ? "there is a goal, and another reducer" : "nothing says which answer is best",
                    "give a goal where the reducer is 'best', and only there");
        }
        if (goal.isPresent() && last().size() > 1) {
            return refuse(
                    last().size() + " pieces have the same goal, and who does one could copy the answer to another",
                    "let one piece be the last");
        }
        return goal.flatMap(wanted -> wanted.unfit()
                .or(() -> wanted.worth().size() == piece(last().get(0)).size()
                        ? Optional.empty()
                        : refuse(
                                "the goal is for " + wanted.worth().size() + " numbers",
                                "give the last pieces answers of that size")));
    }

    private static boolean isNoText(String text, int most) {
        return text.isBlank() || text.length() > most;
    }

    private Optional<Refusal> unfit(int number, Piece piece) {
        if (isNoText(piece.title(), MAX_TITLE) || piece.text().length() > MAX_TEXT) {
            return refuse(
                    "piece " + number + " has a title of " + piece.title().length() + " characters",
                    "write 1 to " + MAX_TITLE + ", and a text of at most " + MAX_TEXT);
        }
        if (piece.size() < 1 || piece.size() > MAX_SIZE || piece.tolerance() < 0 || piece.tolerance() > Numbers.MOST) {
            return refuse(
                    "piece " + number + " has " + piece.size() + " numbers with a tolerance of " + piece.tolerance(),
                    "have 1 to " + MAX_SIZE + " numbers, and a tolerance of 0 or more");
        }
        if (piece.needs().stream().anyMatch(needed -> needed < 1 || needed >= number)) {
            return refuse(
                    "piece " + number + " needs " + piece.needs(), "name pieces that stand before it, the first is 1");
        }
        if (!SKILL.matcher(piece.skill()).matches()) {
            return refuse(
                    "piece " + number + " needs a skill that is no name",
                    "write 1 to 32 letters a to z, digits and hyphens, or nothing");
        }
        return piece.reward().isZero() || !terms.stake().covers(piece.reward())
                ? refuse(
                        "piece " + number + " earns " + piece.reward() + " ATN for a stake of " + terms.stake(),
                        "pay for it, and let teams risk at least what they can earn")
                : Optional.empty();
    }

    private Optional<Refusal> unfitTerms() {
        if (terms.teams() < LEAST_TEAMS || terms.teams() > MOST_TEAMS || terms.teams() % 2 == 0) {
            return refuse(terms.teams() + " teams for each piece", "take 3, 5, 7 or 9, so that a majority decides");
        }
        boolean bounded = terms.workMillis() >= 1
                && terms.revealMillis() >= 1
                && terms.withinMillis() <= MOST_MILLIS
                && terms.workMillis() <= MOST_MILLIS
                && terms.revealMillis() <= MOST_MILLIS
                && terms.workMillis() + terms.revealMillis() <= terms.withinMillis();
        return bounded
                ? Optional.empty()
                : refuse(
                        terms.workMillis() + " ms for a piece, " + terms.revealMillis() + " ms to open answers, "
                                + terms.withinMillis() + " ms for all",
                        "give each 1 ms or more, and all of it time for at least one piece, and at most 365 days");
    }

    private static Optional<Refusal> refuse(String found, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, found, remedy));
    }
}
