package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.column.CategoryHash;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.column.ColumnProfile;
import computer.autonet.ml.data.column.ColumnTraits;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.dataset.advice.IdentifierCheck;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Function;

/** Fills a {@link ParsedColumn}. Given the file's conventions, a cell's result depends on no other row, and no cell is refused. */
final class CellParser {
    private static final int MAX_CACHED = 500;

    private record Parsed(CellKind kind, double value) {}

    private record Spelling(String cell, CellType type) {}

    private final ParsedColumn column;
    private final int index;
    private final boolean categorical;
    private final boolean looksNumeric;
    private final boolean durations;
    private final boolean zoned;
    private final boolean rowByRow;
    private final DecimalMark mark;
    private final CellInterpreter numbers;
    private final CellInterpreter dates;
    private final CellInterpreter times;
    private final ColumnNotes strays;
    private final IdentifierCheck identifiers = new IdentifierCheck();
    private final Map<Spelling, Parsed> cache = new HashMap<>();

    CellParser(TableProfile profile, int index, FileConventions conventions, ReadOptions options) {
        TableFile table = profile.table();
        ColumnProfile cells = profile.column(index);
        ColumnTraits traits = cells.traits();
        this.column = new ParsedColumn(Cells.columnKey(table.columns().get(index)));
        this.index = index;
        this.categorical = options.categorical().stream().anyMatch(name -> table.require(name) == index);
        this.looksNumeric = !categorical && (traits.looksNumeric() || traits.looksLikeDates());
        this.strays = new ColumnNotes(table, index);
        ColumnFormat number = looksNumeric && traits.looksNumeric()
                ? conventions.apply(index, ColumnFormat.PLAIN)
                : ColumnFormat.PLAIN.withDecimal(conventions.mark(index));
        ColumnFormat date = looksNumeric && !traits.looksNumeric()
                ? conventions.apply(index, MemberTable.format(CellKind.DATE, false))
                : MemberTable.format(CellKind.DATE, false).withOrder(options.dateOrder(), true);
        this.mark = number.mark();
        Function<ColumnFormat, CellInterpreter> reader = format ->
                new CellInterpreter(table, index, format, new ColumnNotes(table, index), OptionalDouble.of(0));
        this.rowByRow = table.isRowByRow();
        this.durations = rowByRow || traits.looksLikeDurations();
        this.numbers = durations
                ? new CellInterpreter(
                        table, index, number.withClock(conventions.clock(index)), strays, OptionalDouble.of(0))
                : reader.apply(number);
        this.zoned = !cells.dates().offsets(date.order()).isEmpty();
        this.dates = reader.apply(date);
        this.times = reader.apply(MemberTable.jointFormat(CellKind.TIME, false, table.revision()));
    }

    void add(TableRow row) {
        var spelling = new Spelling(row.cell(index), row.type(index));
        Parsed parsed = cache.get(spelling);
        if (parsed == null) {
            parsed = parse(row);
            if ((rowByRow || !durations) && cache.size() < MAX_CACHED) {
                cache.put(spelling, parsed);
            }
        }
        if (looksNumeric && parsed.kind() == CellKind.WORD) {
            strays.add("no plain number or date, so it is missing unless such cells prevail", row);
        }
        column.add(parsed.kind(), parsed.value());
        identifiers.add(parsed.kind(), row.cell(index));
    }

    private Parsed parse(TableRow row) {
        String cell = row.cell(index);
        if (Cells.isMissing(cell)) {
            return new Parsed(CellKind.MISSING, 0);
        }
        if (!categorical && cell.chars().anyMatch(Character::isDigit)) {
            double number = rowByRow && CellInterpreter.isTimeOfDay(cell) ? Double.NaN : number(row);
            if (!Double.isNaN(number)) {
                return new Parsed(CellKind.NUMBER, (float) number);
            }
            double date = dates.read(row);
            if (!Double.isNaN(date)) {
                return new Parsed(CellKind.DATE, date);
            }
            double time = CellInterpreter.isTimeOfDay(cell) ? times.read(row) : Double.NaN;
            if (!Double.isNaN(time)) {
                return new Parsed(CellKind.TIME, time);
            }
        }
        return new Parsed(CellKind.WORD, CategoryHash.bucket(cell, row.type(index), mark));
    }

    private double number(TableRow row) {
        if (!durations && Double.isNaN(CellInterpreter.magnitude(row.cell(index), row.type(index), mark))) {
            return Double.NaN;
        }
        try {
            return numbers.read(row);
        } catch (DataException otherUnit) {
            // Members cannot compare units, so such a cell is a word.
            return Double.NaN;
        }
    }

    boolean looksLikeIdentifiers(int persons) {
        return identifiers.isLikely(column.key(), persons);
    }

    /** Also reports the words in what looks like a column of numbers. */
    ParsedColumn finish(Consumer<String> progress) {
        strays.report(progress);
        if (zoned && looksNumeric) {
            progress.accept("note: the column " + Cells.quote(column.key())
                    + " has time zones, and is converted to UTC; any member's times without a zone are taken as UTC");
        }
        return column;
    }
}
