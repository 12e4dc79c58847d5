package computer.autonet.ml.data.table;

import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;
import java.util.Optional;

/**
 * Splits text into records as in RFC 4180, and drops white space around quotes. It scans its buffer in place, because splitting is a large
 * share of every pass over a table.
 */
final class CsvLexer {
    private static final int BUFFER = 1 << 13;
    private static final int END = -1;

    /** A quoted cell is not closed, or text follows its closing quote. */
    static final class MisquotedException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final Reader text;
    private final char delimiter;
    private final boolean quoting;
    private final boolean verbatim;
    private final char[] buffer = new char[BUFFER];
    private int position;
    private int limit;
    private int width = 1;
    private long line = 1;

    /** Unless {@code quoting}, a quote is an ordinary character. White space around cells is dropped. */
    CsvLexer(Reader text, char delimiter, boolean quoting) {
        this(text, delimiter, quoting, false);
    }

    /** If {@code verbatim}, a cell without quotes keeps its white space. */
    CsvLexer(Reader text, char delimiter, boolean quoting, boolean verbatim) {
        this.verbatim = verbatim;
        this.text = text;
        this.delimiter = delimiter;
        this.quoting = quoting;
    }

    /** The line in which the next record starts, from 1. */
    long line() {
        return line;
    }

    /** The next record's cells; empty at the end of the text. A line without characters has none. */
    Optional<String[]> next() throws IOException {
        if (peek() == END) {
            return Optional.empty();
        }
        if (peek() == '\n' || peek() == '\r') {
            takeSeparator();
            return Optional.of(new String[0]);
        }
        String[] cells = new String[width];
        int count = 0;
        do {
            if (count == cells.length) {
                cells = Arrays.copyOf(cells, 2 * count);
            }
            cells[count++] = cell();
        } while (takeSeparator() == delimiter);
        width = count;
        return Optional.of(count == cells.length ? cells : Arrays.copyOf(cells, count));
    }

    private String cell() throws IOException {
        String indent = takeSpaces();
        if (peek() == '"' && quoting) {
            return quotedCell();
        }
        return verbatim ? indent + plainCell() : plainCell().stripTrailing();
    }

    private String plainCell() throws IOException {
        String cell = scan();
        if (position == limit) {
            var whole = new StringBuilder(cell);
            while (!endsCell(peek())) {
                whole.append(scan());
            }
            cell = whole.toString();
        }
        return cell;
    }

    /** Takes the characters up to the end of the cell or of the buffer. */
    private String scan() {
        int start = position;
        int end = start;
        while (end < limit && buffer[end] != delimiter && buffer[end] != '\n' && buffer[end] != '\r') {
            end++;
        }
        position = end;
        return new String(buffer, start, end - start);
    }

    private String quotedCell() throws IOException {
        var cell = new StringBuilder();
        position++;
        for (int next = take(); next != '"' || peek() == '"'; next = take()) {
            if (next == END) {
                throw new MisquotedException();
            }
            cell.append((char) (next == '"' ? take() : next));
        }
        takeSpaces();
        if (!endsCell(peek())) {
            throw new MisquotedException();
        }
        return cell.toString();
    }

    private String takeSpaces() throws IOException {
        if (!isSpace(peek())) {
            return "";
        }
        var spaces = new StringBuilder();
        while (isSpace(peek())) {
            spaces.append((char) take());
        }
        return spaces.toString();
    }

    private boolean isSpace(int character) {
        return !endsCell(character) && Character.isWhitespace(character);
    }

    private boolean endsCell(int character) {
        return character == delimiter || character == '\n' || character == '\r' || character == END;
    }

    /** Takes a delimiter or a whole line end. */
    private int takeSeparator() throws IOException {
        int next = take();
        return next == '\r' && peek() == '\n' ? take() : next;
    }

    private int take() throws IOException {
        int next = peek();
        position += next == END ? 0 : 1;
        line += next == '\n' || (next == '\r' && peek() != '\n') ? 1 : 0;
        return next;
    }

    private int peek() throws IOException {
        if (position == limit) {
            limit = Math.max(0, text.read(buffer));
            position = 0;
        }
        return position < limit ? buffer[position] : END;
    }
}
