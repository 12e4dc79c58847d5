package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.StrictJson;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.problem.Goal;
import computer.autonet.protocol.problem.Numbers;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.Plan;
import computer.autonet.protocol.problem.ProblemTerms;
import computer.autonet.protocol.problem.Reducer;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses a problem's plan from the JSON format in docs/spec/problem.md. */
public final class PlanFile {
    /** Four times the message that carries a problem, which leaves room for JSON syntax. */
    static final int MAX_BYTES = 4 * DataItem.DEFAULT_MAX_SIZE;

    private static final Set<String> FIELDS =
            Set.of("title", "text", "pieces", "reducer", "teams", "stake", "work", "reveal", "within", "goal");
    private static final Set<String> PIECE_FIELDS =
            Set.of("title", "text", "size", "tolerance", "needs", "reward", "skill");
    private static final Set<String> GOAL_FIELDS = Set.of("most", "worth", "limits", "known");
    private static final Set<String> LIMIT_FIELDS = Set.of("weights", "within");

    private PlanFile() {}

    public static Plan read(Path path) {
        if (Files.notExists(path)) {
            throw CliException.users(
                    "FILE_MISSING", "there is no file " + path, "write one as docs/spec/problem.md says");
        }
        try {
            Plan plan = plan(StrictJson.read(TextFile.readJson(path, MAX_BYTES, "a problem"))
                    .object(FIELDS));
            plan.unfit().ifPresent(unfit -> {
                throw invalid(path, RefusalWording.plain(unfit.detail()), RefusalWording.plain(unfit.remedy()));
            });
            return plan;
        } catch (IllegalArgumentException e) {
            throw invalid(path, String.valueOf(e.getMessage()), "see docs/spec/problem.md");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CliException invalid(Path file, String what, String remedy) {
        return CliException.users("PROBLEM_INVALID", file + ": " + what, remedy);
    }

    private static Plan plan(StrictJson root) {
        return new Plan(
                text(root, "title"),
                text(root, "text"),
                root.items("pieces").stream().map(PlanFile::piece).toList(),
                root.field("reducer", "merge", PlanFile::reducer),
                new ProblemTerms(
                        root.field("teams", "3", Parse::number),
                        root.field("stake", "10", Amount::parseTokens),
                        root.field("work", "1h", Unit.TIME::parse),
                        root.field("reveal", "10m", Unit.TIME::parse),
                        root.field("within", "7d", Unit.TIME::parse)),
                root.field("goal").map(PlanFile::goal));
    }

    private static Goal goal(StrictJson goal) {
        return new Goal(
                goal.object(GOAL_FIELDS).field("most", "1", Unit.NUMBER::parse),
                numbers(goal, "worth"),
                goal.items("limits").stream()
                        .map(limit -> new Goal.Limit(
                                numbers(limit.object(LIMIT_FIELDS), "weights"),
                                limit.field("within", "0", Unit.NUMBER::parse)))
                        .toList(),
                new Numbers(numbers(goal, "known")));
    }

    private static List<Long> numbers(StrictJson object, String field) {
        return object.items(field).stream()
                .map(number -> number.as(Unit.NUMBER::parse))
                .toList();
    }

    private static Piece piece(StrictJson piece) {
        return new Piece(
                text(piece.object(PIECE_FIELDS), "title"),
                text(piece, "text"),
                piece.field("size", "1", Parse::number),
                piece.field("tolerance", "0", Unit.NUMBER::parse),
                piece.items("needs").stream()
                        .map(need -> need.as(Parse::number))
                        .toList(),
                piece.field("reward", "1", Amount::parseTokens),
                text(piece, "skill"));
    }

    private static String text(StrictJson object, String field) {
        return object.field(field).map(StrictJson::string).orElse("");
    }

    private static Reducer reducer(String name) {
        return Arrays.stream(Reducer.values())
                .filter(reducer -> named(reducer).equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("reducer is '" + name + "', and not one of "
                        + Arrays.stream(Reducer.values()).map(PlanFile::named).toList()));
    }

    static String named(Reducer reducer) {
        return reducer.name().toLowerCase(Locale.ROOT);
    }
}
