package computer.autonet.ml.data.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a JSON table, so that later passes need not parse them again. Their cells share a few large arrays, which are cheap for
 * the garbage collector, and most numbers are kept without their text.
 */
final class HeldRows {
    private static final int BLOCK_ROWS = 256;
    private static final int MAX_SHARED_TEXTS = 4_096;
    private static final int BYTES_PER_CELL = 16;
    private static final int BYTES_PER_OBJECT = 64;

    /** A decimal of this length cannot overflow a float. */
    private static final int MAX_DECIMAL_CHARS = 30;

    /** @param whole the row itself if cleaning changed a cell; its cells are then not in the block */
    private record Entry(
            long line, List<CellType> types, @Nullable TableRow whole) {}

    private record Block(List<Entry> rows, CsvCells cells) {}

    private final List<Block> blocks = new ArrayList<>();
    private final Map<String, String> sharedTexts = new HashMap<>(Map.of("", ""));
    private final long maxBytes;
    private List<CellType> lastTypes = List.of();
    private long bytes;

    HeldRows(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Whether all rows have fitted. Otherwise none is held. */
    boolean isComplete() {
        return bytes <= maxBytes;
    }

    /** The row's numbers must be in JSON's syntax. */
    void add(TableRow row) {
        if (!isComplete()) {
            return;
        }
        int width = row.types().size();
        if (blocks.isEmpty() || blocks.get(blocks.size() - 1).rows.size() == BLOCK_ROWS) {
            // The first block grows as needed, because many tables are one row.
            int rows = blocks.isEmpty() ? 1 : BLOCK_ROWS;
            blocks.add(new Block(new ArrayList<>(rows), new CsvCells(rows * Math.max(1, width))));
        }
        Block block = blocks.get(blocks.size() - 1);
        boolean sameTypes = lastTypes.size() == width;
        boolean clean = true;
        for (int i = 0; i < width; i++) {
            sameTypes = sameTypes && lastTypes.get(i) == row.type(i);
            clean = clean && row.cell(i).equals(row.originals().get(i));
        }
        lastTypes = sameTypes ? lastTypes : row.types();
        block.rows.add(new Entry(row.line(), lastTypes, clean ? null : row));
        bytes += (sameTypes ? 1L : 2L) * BYTES_PER_OBJECT + (long) BYTES_PER_CELL * width;
        for (int i = 0; i < width; i++) {
            if (!clean) {
                bytes += 2 * size(row.originals().get(i));
            } else if (row.type(i) != CellType.NUMBER || !addDecimal(row.cell(i), block.cells)) {
                block.cells.addText(shared(row.cell(i)));
            }
        }
        if (!isComplete()) {
            blocks.clear();
            sharedTexts.clear();
        }
    }

    /** Returns false unless the number is a {@link TableRow#decimal plain decimal}. */
    private boolean addDecimal(String number, CsvCells cells) {
        int length = number.length();
        if (length > MAX_DECIMAL_CHARS || number.indexOf('e') >= 0 || number.indexOf('E') >= 0) {
            return false;
        }
        double value = DecimalMark.POINT.parseDouble(number);
        boolean negative = number.charAt(0) == '-';
        if (Double.isNaN(value) || (negative && value == 0)) {
            return false;
        }
        int point = number.indexOf('.');
        boolean needsText = length - (negative ? 1 : 0) - (point < 0 ? 0 : 1) > DecimalMark.EXACT_DIGITS;
        cells.addDecimal(value, point < 0 ? 0 : length - point - 1, needsText ? number : null);
        bytes += needsText ? size(number) : 0;
        return true;
    }

    private String shared(String text) {
        String known = sharedTexts.get(text);
        if (known != null) {
            return known;
        }
        if (sharedTexts.size() < MAX_SHARED_TEXTS) {
            sharedTexts.put(text, text);
        }
        bytes += size(text);
        return text;
    }

    private static long size(String text) {
        return BYTES_PER_OBJECT + 2L * text.length();
    }

    void forEach(Consumer<TableRow> rows) {
        for (Block block : blocks) {
            int start = 0;
            for (Entry row : block.rows) {
                if (row.whole != null) {
                    rows.accept(row.whole);
                } else {
                    CsvCells cells = block.cells.copy(start, start + row.types.size());
                    start += cells.size();
                    rows.accept(new TableRow(row.line, cells, row.types, cells));
                }
            }
        }
    }
}
