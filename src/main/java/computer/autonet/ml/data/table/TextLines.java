package computer.autonet.ml.data.table;

import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

/** Reads a text file by lines, in any encoding and compression that a table can have. Blank lines are left out, except among inputs. */
public final class TextLines {
    private static final int BUFFER_CHARS = 1 << 13;

    /** Receives the lines in order. */
    @FunctionalInterface
    public interface Visitor {
        /** Unless the line is {@code whole}, the text is only its start. */
        void line(String text, long number, boolean whole);
    }

    private TextLines() {}

    /** The first lines, each cut to the length of a row; none if the file is not text. */
    public static List<String> first(DataFile file, int count) {
        List<String> lines = new ArrayList<>();
        if (file.isText()) {
            read(
                    file,
                    TableText.Kept.NOTHING,
                    DataLimits.MAX_ROW_CHARS,
                    (text, number, whole) -> lines.add(text),
                    () -> lines.size() == count);
        }
        return lines;
    }

    /**
     * Streams inputs with their line numbers. There is at least one. A blank line before the last of them is an empty input (BATCH-18). A
     * line that is longer than a row may be is a bad row.
     */
    public static void forEach(DataFile file, ObjLongConsumer<String> lines) {
        forEach(file, () -> {}, lines);
    }

    /** The same for a caller that holds lines back. {@code flush} passes them on before a bad row is reported. */
    public static void forEach(DataFile file, Runnable flush, ObjLongConsumer<String> lines) {
        BadRows.report(file.notes(), flush, cells -> Map.of());
        Visitor filled = allowed(file, lines);
        var last = new AtomicLong();
        forEach(
                file,
                file.options().verbatim() ? TableText.Kept.MARKS : TableText.Kept.NOTHING,
                DataLimits.MAX_ROW_CHARS,
                (text, number, whole) -> {
                    if (number > DataLimits.MAX_ROWS) {
                        throw DataLimits.exceeded(file.name(), DataLimits.MAX_ROWS, "rows", "use a sample of them");
                    }
                    while (last.incrementAndGet() < number) {
                        lines.accept("", last.get());
                    }
                    filled.line(text, number, whole);
                });
    }

    /** Streams the lines that are not blank, for a reader that says itself which of its passes is the last. */
    static void forEachAllowed(DataFile file, ObjLongConsumer<String> lines) {
        forEach(file, DataLimits.MAX_ROW_CHARS, allowed(file, lines));
    }

    private static Visitor allowed(DataFile file, ObjLongConsumer<String> lines) {
        return (text, number, whole) -> {
            if (whole) {
                lines.accept(text, number);
            } else {
                BadRows.reject(
                        file.notes(),
                        Long.toString(number),
                        List.of(),
                        DataLimits.exceeded(
                                file.name() + ", line " + number + ": the row",
                                DataLimits.MAX_ROW_CHARS,
                                "characters",
                                "shorten the row"));
            }
        };
    }

    /** Streams the lines that are not blank, for a caller that deals with long ones itself. */
    public static void forEach(DataFile file, int maxChars, Visitor visitor) {
        forEach(file, TableText.Kept.NOTHING, maxChars, visitor);
    }

    private static void forEach(DataFile file, TableText.Kept kept, int maxChars, Visitor visitor) {
        if (!read(file, kept, maxChars, visitor, () -> false)) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL, file.name() + " is empty", "give at least one line");
        }
    }

    /** Returns whether there was a line. A long one is reported at the limit, before its rest is skipped. */
    private static boolean read(
            DataFile file, TableText.Kept kept, int maxChars, Visitor visitor, BooleanSupplier enough) {
        boolean found = false;
        try (TableText text = TableText.open(file, kept)) {
            var line = new StringBuilder();
            char[] buffer = new char[BUFFER_CHARS];
            long number = 1;
            boolean skipping = false;
            for (int count = 0; count >= 0 && !enough.getAsBoolean(); ) {
                Cancellation.check();
                text.startRow(number);
                count = text.read(buffer);
                // The end of the file ends its last line.
                String chunk = count < 0 ? "\n" : new String(buffer, 0, count);
                for (int from = 0; from < chunk.length() && !enough.getAsBoolean(); ) {
                    int end = chunk.indexOf('\n', from);
                    int to = end < 0 ? chunk.length() : end;
                    line.append(chunk, from, skipping ? from : to);
                    boolean whole = line.length() <= maxChars;
                    if (!whole || end >= 0) {
                        String content = line.toString();
                        line.setLength(0);
                        if (!whole || !content.isBlank()) {
                            found = true;
                            visitor.line(content, number, whole);
                        }
                        skipping = end < 0;
                        number += end < 0 ? 0 : 1;
                    }
                    from = to + 1;
                }
            }
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
        return found;
    }
}
