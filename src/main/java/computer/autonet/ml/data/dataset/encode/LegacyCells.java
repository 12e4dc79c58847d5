package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Reads cells for a model without conventions: plain numbers, with a decimal mark that is inferred for each file. Saved models,
 * resumed trainings and market answers depend on these results, so they must not change.
 */
final class LegacyCells implements CellReaders {
    private final TableFile table;
    private final ReadOptions options;
    private final Map<Integer, MarkVotes> columns = new HashMap<>();
    private final List<DecimalMark> evidentMarks;

    private static final class MarkVotes {
        final CellTally ambiguous = new CellTally();
        long present;
        long numbers;
        long pointOnly;
        long commaOnly;

        void add(long line, String cell) {
            boolean point = Float.isFinite(CellInterpreter.plainFloat(cell, DecimalMark.POINT));
            boolean comma = Float.isFinite(CellInterpreter.plainFloat(cell, DecimalMark.COMMA));
            present += Cells.isMissing(cell) ? 0 : 1;
            numbers += point || comma ? 1 : 0;
            pointOnly += point && !comma ? 1 : 0;
            commaOnly += comma && !point ? 1 : 0;
            if (point && comma && cell.contains(",")) {
                ambiguous.add(line, cell);
            }
        }

        Optional<DecimalMark> winner() {
            return pointOnly + commaOnly == 0
                    ? Optional.empty()
                    : Optional.of(commaOnly > pointOnly ? DecimalMark.COMMA : DecimalMark.POINT);
        }
    }

    /** Scans the {@code wanted} columns, without the rows in which {@code label} is missing. */
    LegacyCells(TableFile table, Collection<Integer> wanted, Optional<Integer> label, ReadOptions options) {
        this.table = table;
        this.options = options;
        wanted.forEach(index -> columns.put(index, new MarkVotes()));
        if (options.legacy() && options.text().isEmpty()) {
            // The training that is resumed also saw the columns that it did not use.
            IntStream.range(0, table.columns().size()).forEach(index -> columns.put(index, new MarkVotes()));
            options.ignored()
                    .forEach(name -> table.find(name)
                            .filter(index -> !wanted.contains(index))
                            .ifPresent(columns::remove));
        }
        table.forEach(row -> {
            if (label.isEmpty() || !Cells.isMissing(row.cell(label.get()))) {
                columns.forEach((index, votes) -> votes.add(row.line(), row.cell(index)));
            }
        });
        evidentMarks = columns.values().stream()
                .filter(votes -> votes.numbers * 10 >= votes.present * 9)
                .flatMap(votes -> votes.winner().stream())
                .distinct()
                .toList();
    }

    @Override
    public TableFile table() {
        return table;
    }

    private DecimalMark mark(int index) {
        if (table.isRowByRow()) {
            return options.decimal().orElse(DecimalMark.POINT);
        }
        MarkVotes votes = Objects.requireNonNull(columns.get(index));
        Optional<DecimalMark> mark = options.decimal()
                .or(votes::winner)
                .or(() -> evidentMarks.size() == 1 ? Optional.of(evidentMarks.get(0)) : Optional.empty());
        if (mark.isEmpty() && votes.ambiguous.count() > 0) {
            throw DataException.malformed(
                    table.locate(votes.ambiguous.firstLine(), index) + ": the comma in "
                            + Cells.quote(votes.ambiguous.values().get(0)) + " could mark decimals or thousands",
                    "give --decimal comma or --decimal point");
        }
        return mark.orElse(DecimalMark.POINT);
    }

    @Override
    public ToDoubleFunction<TableRow> numbers(int index, NumericColumn column, ColumnNotes notes) {
        DecimalMark mark = mark(index);
        boolean guessed = options.decimal().isEmpty() && evidentMarks.isEmpty();
        return row -> {
            boolean typed = row.type(index).isNumber() && !options.legacy();
            float value = CellInterpreter.plainFloat(row.cell(index), typed ? DecimalMark.POINT : mark);
            if (!Float.isFinite(value) && !Cells.isMissing(row.cell(index))) {
                throw notes.refusal(
                        row,
                        "is not a finite number with a decimal " + mark.name().toLowerCase(Locale.ROOT),
                        "write a plain number without a unit, or leave the cell empty");
            }
            if (guessed && !typed && row.cell(index).contains(".")) {
                notes.add("read with a decimal point, because the model does not record its mark (see --decimal)", row);
            }
            return value;
        };
    }

    @Override
    public Function<TableRow, String> categories(int index, List<String> known, ColumnNotes notes) {
        return row -> Cells.category(row.cell(index));
    }

    @Override
    public String text(TableRow row, int index) {
        return Cells.isMissing(row.cell(index)) ? "" : row.cell(index);
    }
}
