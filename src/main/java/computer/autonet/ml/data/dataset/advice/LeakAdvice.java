package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.table.Cells;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Words what the checks for leaks have found, with the remedy that the user has. */
public enum LeakAdvice {
    /** For the owner of all the data. */
    FLAGS,
    /** For a member of a federation. */
    STUDY_FILE;

    private static final Pattern PLAIN = Pattern.compile("\\w[-.\\w]{0,63}");

    ScoreCaveat label(List<String> columns) {
        return new ScoreCaveat(
                "LABEL_LEAK",
                (columns.size() == 1 ? "the column " : "each of the columns ") + Cells.list(columns)
                        + " alone gives the label away; if that is a leak, and unknown when you predict, "
                        + (this == FLAGS ? "leave it out with --ignore" : "name it under ignore in the study file")
                        + "; if it names a group of rows, such as a patient, "
                        + (this == FLAGS ? "use --split-by" : "name it as person there"));
    }

    /** @param time whether the groups are days or other times */
    ScoreCaveat groups(String column, ScoreGap gap, boolean time) {
        String remedy = this == FLAGS ? "add --split-by " + word(column) : "name it as person in the study file";
        String finding = "rows with the same " + Cells.quote(column)
                + " are on both sides of the split, which flatters the validation score: a quick model gets "
                + gap.random() + " under a random split, but " + gap.strict() + " for values that it has not seen";
        return new ScoreCaveat(
                time ? "SPLIT_MIXES_TIMES" : "SPLIT_MIXES_GROUPS",
                finding + "; if you will predict for new ones, " + (time ? timeRemedy(column) : remedy),
                Optional.of(new ScoreCaveat.Remedy(column, time, finding)));
    }

    ScoreCaveat times(String column, ScoreGap gap) {
        String finding = "the split ignores the order of " + Cells.quote(column)
                + ", which flatters the validation score: on the latest rows a quick model gets " + gap.random()
                + " under a random split, but " + gap.strict() + " if it learns only from earlier ones";
        return new ScoreCaveat(
                "SPLIT_MIXES_TIMES",
                finding + "; if you will predict later rows, " + timeRemedy(column),
                Optional.of(new ScoreCaveat.Remedy(column, true, finding)));
    }

    private String timeRemedy(String column) {
        return this == FLAGS
                ? "add --split-time " + word(column)
                : "set your latest rows aside, and score them with --test";
    }

    /** A name that a shell would interpret is not offered for pasting. */
    public static String word(String column) {
        String key = Cells.columnKey(column);
        return PLAIN.matcher(column).matches() ? column : PLAIN.matcher(key).matches() ? key : "with this column";
    }
}
