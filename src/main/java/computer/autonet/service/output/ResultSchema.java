package computer.autonet.service.output;

import computer.autonet.base.Passage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns of a result: the input's number and origin, the answer, the error if rows may fail, the warning if a row has one, and the kept columns. */
public final class ResultSchema {
    /** The column that says what the model did not read of a row. */
    public static final String WARNING = "warning";

    /** What the inputs are, which decides the columns between {@code input} and the answer. */
    public enum Origin {
        LINE(ResultColumn.integer("line")),
        IMAGE(ResultColumn.text("file")),
        DOCUMENT(passage(ResultColumn.text("file"))),
        CELL(passage(ResultColumn.integer("row")));

        @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of records.
        private final List<ResultColumn> columns;

        Origin(ResultColumn... columns) {
            this.columns = List.of(columns);
        }

        private static ResultColumn[] passage(ResultColumn source) {
            return new ResultColumn[] {
                ResultColumn.integer("line"),
                source,
                ResultColumn.text("heading"),
                ResultColumn.integer("start"),
                ResultColumn.integer("end"),
                ResultColumn.text("text")
            };
        }

        public static Origin of(Passage passage) {
            return passage.isInDocument() ? DOCUMENT : CELL;
        }
    }

    private final Origin origin;
    private final boolean errors;
    private final boolean warnings;
    private final List<String> kept;
    private final List<ResultColumn> columns = new ArrayList<>();
    private final List<String> header = new ArrayList<>();
    private final int answerColumns;

    /** A name that is taken gets the prefix {@code answer_}, or {@code input_} if it is a kept column's. */
    public ResultSchema(
            Origin origin, List<ResultColumn> answer, boolean errors, boolean warnings, Collection<String> kept) {
        this.origin = origin;
        this.errors = errors;
        this.warnings = warnings;
        this.kept = List.copyOf(kept);
        answerColumns = answer.size();
        columns.add(ResultColumn.integer("input"));
        columns.addAll(origin.columns);
        Set<String> taken = new HashSet<>(List.of("error", "kept"));
        columns.forEach(column -> taken.add(column.name()));
        if (warnings) {
            taken.add(WARNING);
        }
        List<String> names = answer.stream().map(ResultColumn::name).toList();
        answer.forEach(column -> columns.add(column.named(take(column.name(), "answer_", names, taken))));
        taken.remove("kept");
        if (errors) {
            columns.add(ResultColumn.text("error"));
        } else {
            taken.remove("error");
        }
        if (warnings) {
            columns.add(ResultColumn.text(WARNING));
        }
        columns.stream().flatMap(ResultSchema::csvNames).forEach(header::add);
        Set<String> inHeader = new HashSet<>(header);
        kept.forEach(name -> header.add(take(name, "input_", this.kept, inHeader)));
        kept.forEach(name -> columns.add(ResultColumn.text(take(name, "input_", this.kept, taken))));
    }

    private static String take(String wanted, String prefix, List<String> siblings, Set<String> taken) {
        String name = wanted;
        while (taken.contains(name) || (!name.equals(wanted) && siblings.contains(name))) {
            name = prefix + name;
        }
        taken.add(name);
        return name;
    }

    private static Stream<String> csvNames(ResultColumn column) {
        return column.type() == ResultColumn.Type.VECTOR
                ? IntStream.range(0, column.width()).mapToObj(i -> "e" + i)
                : Stream.of(column.name());
    }

    public List<ResultColumn> columns() {
        return Collections.unmodifiableList(columns);
    }

    /** The names in CSV, where a vector takes one column for each number. */
    List<String> header() {
        return header;
    }

    public List<ResultColumn> answer() {
        return columns().subList(firstAnswer(), firstAnswer() + answerColumns);
    }

    int firstAnswer() {
        return 1 + origin.columns.size();
    }

    /** Whether a column has the user's own input, apart from an image's name. */
    boolean isCopied(int column) {
        return column >= firstKept() || (column > 1 && column < firstAnswer());
    }

    /** The index of the first kept column. */
    public int firstKept() {
        return columns.size() - kept.size();
    }

    /** One cell for each of the {@link #columns}. */
    public List<@Nullable Object> cells(ResultRow row) {
        List<@Nullable Object> cells = new ArrayList<>();
        cells.add(row.input());
        cells.add(origin == Origin.IMAGE ? row.origin() : (Object) Long.valueOf(row.origin()));
        row.passage()
                .ifPresent(part -> Collections.addAll(
                        cells,
                        part.isInDocument() ? part.file() : (Object) part.row(),
                        part.heading(),
                        part.start(),
                        part.end(),
                        part.text()));
        for (int i = 0; i < answerColumns; i++) {
            cells.add(row.failed() ? null : row.answer().get(i));
        }
        if (errors) {
            cells.add(row.failed() ? row.error() : null);
        }
        if (warnings) {
            cells.add(row.warning().isEmpty() ? null : row.warning());
        }
        kept.forEach(name -> cells.add(row.kept().get(name)));
        return cells;
    }
}
