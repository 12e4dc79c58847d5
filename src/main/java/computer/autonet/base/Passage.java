package computer.autonet.base;

import java.util.Optional;

/**
 * A part of a document or of a table's cell (BATCH-21).
 *
 * @param file the document's path within its folder, with {@code /} as the separator; empty for a cell
 * @param row the index of the cell's row, from 0; 0 for a document
 * @param heading the headings above it, joined by {@code " > "}
 * @param start its offset in Unicode code points, after any byte order mark
 * @param end the offset after its last character
 * @param text exactly those characters
 */
public record Passage(String file, long row, String heading, int start, int end, String text) {
    /** Stands for a whole document or row that cannot be read. */
    public static Passage unreadable(String file, long row) {
        return new Passage(file, row, "", 0, 0, "");
    }

    public boolean isInDocument() {
        return !file.isEmpty();
    }

    /** What warnings call an input: {@code FILE:LINE} in a document, and otherwise the number of its line. */
    public static String locate(Optional<Passage> passage, long line) {
        return passage.filter(Passage::isInDocument)
                        .map(part -> part.file + ":")
                        .orElse("")
                + line;
    }
}
