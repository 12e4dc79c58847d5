package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.column.NumberFit;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.TagSyntax;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises a label that is probably a count, a skewed amount or a list of tags (DATA-41). */
public record LabelAdvice(String place, Consumer<String> progress) {
    /** Deviation over mean. An exponential distribution has 1, and longer tails have more. */
    private static final double SKEWED = 1.25;

    private static final Pattern WHOLE = Pattern.compile("\\d{1,9}");
    private static final Pattern COUNT_NAME = Pattern.compile("(.*_)?(counts?|cnt)(_.*)?|(n|num|nb|number_of)_.+");

    /** Abandons a table's inference, so that {@link DataImporter} can repeat it for tags. */
    public static final class TagsFound extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Throws {@link TagsFound} if the values are lists. */
    public void requireNoLists(List<Occurrence> values, ReaderRevision revision) {
        if (exampleList(values, revision).isPresent()) {
            progress.accept(
                    "note: " + place
                            + ": the label holds lists, so their tags are learned one by one; --task classification makes each list a class");
            throw new TagsFound();
        }
    }

    /** Whether these would-be classes are named as counts. Those that only have the shape of counts may be either, and are refused. */
    public boolean isCount(String column, List<Occurrence> values) {
        if (!looksCounted(column, values)) {
            return false;
        }
        if (!COUNT_NAME.matcher(column).matches()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    place + ": the label's numbers start at 0 and thin out, so they may be counts or classes",
                    "say which, with --task count or --task classification");
        }
        progress.accept("note: " + place
                + ": the label is learned as a count; --task classification makes each number a class");
        return true;
    }

    public void aboutLists(List<Occurrence> values, ReaderRevision revision) {
        exampleList(values, revision).ifPresent(list -> warnOfLists(list, "add --task tags to learn them one by one"));
    }

    public void aboutClasses(String column, List<Occurrence> values) {
        if (looksCounted(column, values)) {
            warnOfCount("add --task count for a regression on counts, or --task classification if they are classes");
        }
    }

    public void aboutNumbers(NumberFit fit, boolean whole) {
        if (fit.adjustment().flatMap(ValueAdjustment::exactOffset).isEmpty()) {
            aboutSkew(
                    fit.min(),
                    fit.mean(),
                    fit.scale(),
                    "add --task amount" + (whole ? ", or --task count if it counts events" : ""));
        }
    }

    /** For a member of a study, which learns only classes and plain numbers. */
    public void aboutStudy(Preprocessing.TargetEncoding target, ParsedColumn labels) {
        if (target instanceof Preprocessing.ClassTarget classes) {
            exampleList(
                            classes.labels().stream()
                                    .map(name -> new Occurrence(name, CellType.STRING, 0, 1))
                                    .toList(),
                            FileOptions.DEFAULTS.revision())
                    .ifPresent(list -> warnOfLists(list, "a study cannot learn tags, so consider one study for each"));
            if (looksCounted(classes.column(), occurrences(classes.labels(), labels))) {
                warnOfCount("a study has no loss for counts, so consider leaving out classes for a plain regression");
            }
            return;
        }
        double[] values = IntStream.range(0, labels.size())
                .mapToDouble(row -> labels.value(row, ParsedColumn.CellKind.NUMBER))
                .toArray();
        double mean = Arrays.stream(values).average().orElse(0);
        double variance = Arrays.stream(values)
                .map(value -> (value - mean) * (value - mean))
                .average()
                .orElse(0);
        aboutSkew(
                Arrays.stream(values).min().orElse(0),
                mean,
                Math.sqrt(variance),
                "a study has only the squared error, so consider agreeing on log(1 + label)");
    }

    private static List<Occurrence> occurrences(List<String> classes, ParsedColumn labels) {
        int[] rows = new int[classes.size()];
        for (int row = 0; row < labels.size(); row++) {
            rows[(int) labels.value(row, ParsedColumn.CellKind.NUMBER)]++;
        }
        return IntStream.range(0, rows.length)
                .filter(index -> rows[index] > 0)
                .mapToObj(index -> new Occurrence(classes.get(index), CellType.STRING, 0, rows[index]))
                .toList();
    }

    private void warnOfCount(String remedy) {
        warn("looks like a count, but each number becomes a class; " + remedy);
    }

    private void aboutSkew(double min, double mean, double deviation, String remedy) {
        if (min >= 0 && mean > 0 && deviation > SKEWED * mean) {
            warn(String.format(
                    Locale.ROOT,
                    "is skewed (never negative, with a deviation of %.1f times its mean), so large values dominate and predictions may be negative; %s",
                    deviation / mean,
                    remedy));
        }
    }

    private void warnOfLists(String example, String remedy) {
        warn("seems to hold lists of tags, such as " + Cells.quote(example) + ", but each list is read as one value; "
                + remedy);
    }

    private void warn(String finding) {
        progress.accept("warning: " + place + ": the label " + finding);
    }

    /** Tags recur in different company and positions, unlike the parts of {@code Portland, OR}. */
    private static Optional<String> exampleList(List<Occurrence> values, ReaderRevision revision) {
        var syntax = new TagSyntax(revision);
        values.stream()
                .filter(each -> !isNumber(each.value()))
                .forEach(each -> syntax.notice(each.value(), each.count()));
        String separator = syntax.separator();
        if (separator.equals(TagSyntax.SPACE)) {
            return Optional.empty();
        }
        Set<String> first = new HashSet<>();
        Set<String> later = new HashSet<>();
        for (Occurrence each : values) {
            List<String> tags = TagSyntax.split(each.value(), separator);
            tags.stream().limit(1).forEach(first::add);
            tags.stream().skip(1).forEach(later::add);
        }
        long moving = later.stream().filter(first::contains).count();
        if (moving == 0 || first.size() + later.size() - moving > values.size()) {
            return Optional.empty();
        }
        return values.stream()
                .map(Occurrence::value)
                .filter(value ->
                        !isNumber(value) && TagSyntax.split(value, separator).size() > 1)
                .findFirst();
    }

    private static boolean isNumber(String cell) {
        return CellInterpreter.isQuantity(cell, CellType.UNTYPED);
    }

    /** Counts start at 0, have one peak and thin out. Numbered classes and ratings rarely do all three. */
    private static boolean looksCounted(String column, List<Occurrence> values) {
        if (values.size() < 3
                || !values.stream().allMatch(each -> WHOLE.matcher(each.value()).matches())) {
            return false;
        }
        if (COUNT_NAME.matcher(column).matches()) {
            return true;
        }
        var byValue = new TreeMap<Integer, Long>();
        values.forEach(each -> byValue.put(Integer.valueOf(each.value()), each.count()));
        List<Long> rows = List.copyOf(byValue.values());
        long most = rows.stream().max(Comparator.naturalOrder()).orElseThrow();
        int peak = rows.indexOf(most);
        for (int i = 1; i < rows.size(); i++) {
            long rise = rows.get(i) - rows.get(i - 1);
            if ((i <= peak ? -rise : rise) > 3 * Math.sqrt((double) rows.get(i) + rows.get(i - 1))) {
                return false;
            }
        }
        return byValue.firstKey() == 0 && rows.get(rows.size() - 1) * (rows.size() == 3 ? 50 : 10) <= most;
    }
}
