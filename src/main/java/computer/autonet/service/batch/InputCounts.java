package computer.autonet.service.batch;

import computer.autonet.support.Plural;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Counts the inputs that a model does not see whole, and the answers that are cut (BATCH-11). Its memory is bounded. */
final class InputCounts {
    private static final int MAX_CAUSES = 20;
    private static final int LISTED_ORIGINS = 3;

    enum Kind {
        CUT,
        EMPTY,
        UNREADABLE,
        OVERLONG,
        CUT_ANSWER
    }

    private record Cause(String problem, String remedy) {}

    private static final class Tally {
        final List<String> origins = new ArrayList<>();
        long count;
    }

    private final Map<Kind, Long> totals = new EnumMap<>(Kind.class);
    private final Map<Cause, Tally> untold = new LinkedHashMap<>();

    /**
     * Counts one input.
     *
     * @param origin its line, or the name of its image
     * @param problem a clause about one input, such as "the text is cut to 256 tokens"
     */
    void add(Kind kind, String origin, String problem, String remedy) {
        totals.merge(kind, 1L, Long::sum);
        var cause = new Cause(problem, remedy);
        if (untold.size() < MAX_CAUSES || untold.containsKey(cause)) {
            Tally tally = untold.computeIfAbsent(cause, key -> new Tally());
            if (tally.count++ < LISTED_ORIGINS) {
                tally.origins.add(origin);
            }
        }
    }

    /** Counts an input, and adds the problem to its {@code warnings}. */
    void mark(Kind kind, String origin, String problem, String remedy, List<String> warnings) {
        add(kind, origin, problem, remedy);
        warnings.add(problem);
    }

    /** Counts an input that gets an error, {@code CODE: cause; remedy}, instead of a result. */
    void addFailed(String origin, String error) {
        String code = error.split(":", 2)[0];
        String remedy = "its row in the result has the error";
        if (code.equals("CONTEXT_EXCEEDED") || code.endsWith("TOO_LARGE") || error.contains("the row has more than")) {
            add(Kind.OVERLONG, origin, "the input is too long", remedy);
        } else if (error.contains("is empty")) {
            add(Kind.EMPTY, origin, "the input is empty", remedy);
        } else {
            add(Kind.UNREADABLE, origin, "the input cannot be read", remedy);
        }
    }

    /** Prints a warning for each cause that was counted since the last call. */
    void warn(long inputs, Consumer<String> progress) {
        untold.forEach((cause, tally) -> {
            String unit = !tally.origins.get(0).matches("\\d+") ? "" : tally.count == 1 ? "line " : "lines ";
            progress.accept("warning: in " + tally.count + " of " + Plural.count(inputs, "input") + " (" + unit
                    + String.join(", ", tally.origins) + (tally.count > LISTED_ORIGINS ? ", ..." : "") + "), "
                    + cause.problem + "; " + cause.remedy);
        });
        untold.clear();
    }

    InputFindings findings(List<String> warnings) {
        return new InputFindings(
                total(Kind.CUT),
                total(Kind.EMPTY),
                total(Kind.UNREADABLE),
                total(Kind.OVERLONG),
                total(Kind.CUT_ANSWER),
                warnings);
    }

    private long total(Kind kind) {
        return totals.getOrDefault(kind, 0L);
    }
}
