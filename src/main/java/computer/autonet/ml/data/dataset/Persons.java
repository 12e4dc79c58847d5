package computer.autonet.ml.data.dataset;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.column.CategoryMatcher;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Which of a federation member's rows belong to the same person (FEDL-13). Unless a column says so, each row is a person. */
public final class Persons {
    public static final Persons EACH_ROW = new Persons(new int[0]);

    private final int[] firstRows;
    private final int[] sizes;

    private Persons(int[] firstRows) {
        this.firstRows = firstRows;
        this.sizes = new int[firstRows.length];
        for (int first : firstRows) {
            sizes[first]++;
        }
    }

    /** Collects the persons of the rows that are used. Case, spacing and the spelling of a number do not matter. */
    static final class Reader {
        private final int index;
        private final Map<Hash, Integer> known = new HashMap<>();
        private final IntStream.Builder firstRows = IntStream.builder();
        private int rows;

        /** Makes the table skip rows without a person, whose influence cannot be bounded. */
        Reader(TableFile table, String column, Consumer<String> progress) {
            index = table.require(column);
            var notes = new ColumnNotes(table, index);
            UnusableRows.leaveOut(
                    table,
                    row -> {
                        if (Cells.isMissing(row.cell(index))) {
                            throw notes.refusal(row, "names no person", "fill in this column");
                        }
                        return row;
                    },
                    progress);
        }

        void add(TableRow row) {
            String name =
                    CategoryMatcher.fold(CategoryMatcher.key(row.cell(index), row.type(index), DecimalMark.POINT));
            firstRows.add(known.computeIfAbsent(Hash.digest(name), key -> rows));
            rows++;
        }

        Persons finish() {
            return new Persons(firstRows.build().toArray());
        }
    }

    /** The index of the first row of this row's person. */
    public int firstRow(int row) {
        return firstRows.length == 0 ? row : firstRows[row];
    }

    /** The shares of a person's rows add up to 1. */
    public double share(int row) {
        return firstRows.length == 0 ? 1 : 1.0 / sizes[firstRows[row]];
    }

    public int countAmong(int rows) {
        return (int)
                IntStream.range(0, rows).filter(row -> firstRow(row) == row).count();
    }

    /** Extends a fingerprint of the rows by their grouping. */
    public Hash extend(Hash fingerprint) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * firstRows.length);
        bytes.asIntBuffer().put(firstRows);
        return firstRows.length == 0 ? fingerprint : Hash.digest(fingerprint.toArray(), bytes.array());
    }
}
