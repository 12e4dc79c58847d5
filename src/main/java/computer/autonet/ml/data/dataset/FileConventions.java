package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.column.ClockForm;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnProfile;
import computer.autonet.ml.data.column.DateOrder;
import computer.autonet.ml.data.column.DateProfile;
import computer.autonet.ml.data.column.NumberProfile;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides the decimal mark and the date order of each column of a file: the user's option, else what the file proves, else the
 * model's convention. A file in the model's conventions proves nothing else, so its rows do not affect each other.
 */
public final class FileConventions {
    private final TableProfile profile;
    private final Map<Integer, ColumnFormat> learned;
    private final ReadOptions options;
    private final Consumer<String> progress;
    private final Set<DecimalMark> learnedMarks = new HashSet<>();
    private final Set<DecimalMark> evidentMarks = new HashSet<>();
    private final Set<DecimalMark> likelyMarks = new HashSet<>();
    private final Set<DateOrder> learnedOrders = new HashSet<>();
    private final Set<DateOrder> evidentOrders = new HashSet<>();

    /** For the training data of a new model. */
    public FileConventions(TableProfile profile, ReadOptions options, Consumer<String> progress) {
        this(
                profile,
                Map.of(),
                index -> profile.column(index).traits().looksNumeric()
                        || profile.column(index).traits().looksLikeDates(),
                options,
                progress);
    }

    /**
     * For data that a model reads.
     *
     * @param learned the model's formats, by the file's column
     * @param numeric the columns that are evidence for others
     */
    public FileConventions(
            TableProfile profile,
            Map<Integer, ColumnFormat> learned,
            Predicate<Integer> numeric,
            ReadOptions options,
            Consumer<String> progress) {
        this.profile = profile;
        this.learned = learned;
        this.options = options;
        this.progress = progress;
        profile.indices().stream().filter(numeric).forEach(index -> {
            ColumnProfile column = profile.column(index);
            column.numbers().evidentMark().ifPresent(evidentMarks::add);
            column.numbers().likelyMark().ifPresent(likelyMarks::add);
            learnedMark(index).ifPresent(learnedMarks::add);
            learnedOrder(index).ifPresent(learnedOrders::add);
            if (column.dates().ordered().count() > 0
                    && learnedOrder(index).filter(column.dates()::allows).isEmpty()) {
                column.dates().evidentOrder().ifPresent(evidentOrders::add);
            }
        });
    }

    private Optional<DecimalMark> learnedMark(int index) {
        return Optional.ofNullable(learned.get(index)).map(ColumnFormat::decimal);
    }

    private Optional<ColumnFormat.Dates> learnedDates(int index) {
        return Optional.ofNullable(learned.get(index)).map(ColumnFormat::dates);
    }

    private Optional<DateOrder> learnedOrder(int index) {
        return learnedDates(index).map(ColumnFormat.Dates::order);
    }

    private static <T> Optional<T> only(Set<T> values) {
        return values.size() == 1 ? values.stream().findAny() : Optional.empty();
    }

    /** Empty if nothing shows it. */
    public Optional<DecimalMark> mark(int index) {
        if (profile.table().isRowByRow()) {
            return options.decimal().or(() -> learnedMark(index)).or(() -> Optional.of(DecimalMark.POINT));
        }
        NumberProfile numbers = profile.column(index).numbers();
        return options.decimal()
                .or(numbers::evidentMark)
                .or(() -> only(evidentMarks).filter(mark -> !learnedMarks.contains(mark)))
                .or(() -> learnedMark(index))
                .or(() -> only(learnedMarks))
                .or(numbers::likelyMark)
                .or(() -> only(likelyMarks));
    }

    /** The format of a column of training data that holds dates, or else numbers. */
    public ColumnFormat infer(int index, boolean date, List<String> missingWords) {
        ColumnProfile column = profile.column(index);
        var dates = date
                ? new ColumnFormat.Dates(
                        null, column.dates().dotted(), column.dates().timeOnly(), false)
                : null;
        boolean durations = !date && column.traits().hasDurations();
        ColumnFormat format = apply(
                index,
                new ColumnFormat(
                        null,
                        durations ? "s" : column.numbers().unit(),
                        dates,
                        missingWords,
                        column.missing() > 0,
                        false));
        if (!profile.table().revision().has(ReaderFeature.CLOCK_FORMATS)) {
            return format;
        }
        return (durations || (date && column.dates().timeOnly()) ? format.withClock(clock(index)) : format)
                .withOffsets(column.dates().offsets(format.order()));
    }

    /** What this file means by a clock such as 12:30. */
    ClockForm clock(int index) {
        if (profile.table().isRowByRow()) {
            return ClockForm.HOURS_MINUTES;
        }
        return profile.column(index).durations().clock(profile.table().columns().get(index));
    }

    /** A format for numbers or dates with this file's convention. Throws if a cell needs one and nothing decides it. */
    public ColumnFormat apply(int index, ColumnFormat format) {
        if (profile.table().isRowByRow()) {
            return stated(index, format);
        }
        if (format.dates() == null) {
            return format.withDecimal(requireMark(index));
        }
        Optional<DateOrder> order = requireOrder(index);
        return format.withOrder(order, profile.column(index).traits().hasStrayDates(order));
    }

    /** The user's or the model's convention. What the rows suggest only causes a warning. */
    private ColumnFormat stated(int index, ColumnFormat format) {
        ColumnProfile column = profile.column(index);
        String warning = "warning: with epsilon, the format of the column "
                + Cells.quote(profile.table().columns().get(index)) + " is not inferred from its rows, and ";
        if (format.dates() == null) {
            NumberProfile numbers = column.numbers();
            if (options.decimal().isEmpty()
                    && numbers.evidentMark()
                            .map(evident -> !mark(index).equals(Optional.of(evident)))
                            .orElseGet(numbers::hasAmbiguousComma)) {
                progress.accept(warning + "its numbers may be misread; give --decimal comma or --decimal point");
            }
            if (column.traits().looksLikeDurations()) {
                progress.accept(warning + "a duration such as 12:30 may be misread; write durations as numbers");
            }
            return format.withDecimal(mark(index));
        }
        Optional<DateOrder> order = options.dateOrder().or(() -> learnedOrder(index));
        if (options.dateOrder().isEmpty()
                && column.dates().ordered().count() > 0
                && order.filter(column.dates()::allows).isEmpty()) {
            progress.accept(warning + "its dates may be misread; give --date-order");
        }
        return format.withOrder(order, true);
    }

    private Optional<DecimalMark> requireMark(int index) {
        NumberProfile numbers = profile.column(index).numbers();
        Optional<DecimalMark> found = mark(index);
        CellTally cells = numbers.ambiguous();
        if (cells.count() == 0
                || options.decimal().isPresent()
                || numbers.evidentMark().isPresent()) {
            return found;
        }
        if (found.isEmpty() && numbers.hasAmbiguousComma()) {
            throw DataException.malformed(
                    first(cells, index) + " could have decimals or thousands",
                    "give --decimal comma or --decimal point, or write numbers like 1234.5");
        }
        DecimalMark mark = found.orElse(DecimalMark.POINT);
        boolean unusual = mark == DecimalMark.COMMA && profile.table().format().contains("comma");
        boolean doubtful = found.isEmpty()
                ? !evidentMarks.isEmpty() || profile.table().format().contains("semicolon")
                : learnedMark(index).map(usual -> usual != mark).orElse(evidentMarks.isEmpty() || unusual);
        if (doubtful || numbers.likelyMark().orElse(mark) != mark) {
            progress.accept("note: " + first(cells, index) + " is read with a decimal "
                    + mark.name().toLowerCase(Locale.ROOT) + "; --decimal chooses the mark");
        }
        return Optional.of(mark);
    }

    private Optional<DateOrder> requireOrder(int index) {
        DateProfile dates = profile.column(index).dates();
        if (options.dateOrder().isPresent() || dates.ordered().count() == 0) {
            return options.dateOrder();
        }
        // Dates with full stops start with the day almost everywhere.
        Optional<DateOrder> dotted = Optional.of(DateOrder.DMY)
                .filter(order -> dates.dotted()
                        && !dates.mayStartWithYear()
                        && learnedDates(index)
                                .filter(ColumnFormat.Dates::dotted)
                                .isEmpty());
        Optional<DateOrder> found = Stream.of(
                        only(evidentOrders).filter(order -> !learnedOrders.contains(order)),
                        dotted,
                        learnedOrder(index),
                        dates.evidentOrder(),
                        only(evidentOrders))
                .flatMap(Optional::stream)
                .filter(dates::allows)
                .findFirst();
        CellTally cells = dates.ambiguous().count() > 0 ? dates.ambiguous() : dates.ordered();
        if (found.isEmpty()
                && !dates.rarelyNeedsOrder()
                && (dates.ambiguous().count() > 0 || dates.mayStartWithYear())) {
            throw DataException.malformed(
                    first(cells, index) + " is ambiguous: the dates could start with the day"
                            + (dates.allows(DateOrder.YMD) ? ", the month or the year" : " or the month"),
                    "give --date-order dmy or --date-order mdy"
                            + (dates.allows(DateOrder.YMD) ? " or --date-order ymd" : "")
                            + ", or write dates like 2024-01-31");
        }
        boolean assumed =
                learnedOrder(index).isPresent() ? !found.equals(learnedOrder(index)) : evidentOrders.isEmpty();
        found.filter(order -> assumed)
                .ifPresent(order -> progress.accept("note: " + first(cells, index) + " is read in the order " + order
                        + "; --date-order chooses the order of day and month"));
        return found;
    }

    private String first(CellTally cells, int index) {
        return profile.table().locate(cells.firstLine(), index) + ": "
                + Cells.quote(cells.values().get(0));
    }
}
