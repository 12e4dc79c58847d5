package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.io.NumberInput;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;

/**
 * Splits text into records as in RFC 4180, and drops white space around quotes. It scans its buffer in place, because splitting is a large
 * share of every pass over a table.
 */
final class CsvLexer {
    private static final int BUFFER = 1 << 13;
    private static final int END = -1;

    /** Enough for any double that is printed without an exponent. */
    private static final int MAX_DECIMAL_DIGITS = 24;

    /** A quoted cell is not closed, or text follows its closing quote. */
    static final class MisquotedException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final Reader text;
    private final char delimiter;
    private final boolean quoting;
    private final boolean verbatim;

    /** A NUL follows the characters, and ends any scan for digits. */
    private final char[] buffer = new char[BUFFER + 1];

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
    Optional<CsvCells> next() throws IOException {
        if (peek() == END) {
            return Optional.empty();
        }
        if (peek() == '\n' || peek() == '\r') {
            takeSeparator();
            return Optional.of(new CsvCells(0));
        }
        var cells = new CsvCells(width);
        do {
            if (!takeDecimal(cells)) {
                cells.addText(cell());
            }
        } while (takeSeparator() == delimiter);
        width = cells.size();
        return Optional.of(cells);
    }

    /** Takes the next cell if it is a {@link TableRow#decimal plain decimal} that ends within the buffer. */
    private boolean takeDecimal(CsvCells cells) {
        char[] chars = buffer;
        int sign = chars[position] == '-' ? 1 : 0;
        int first = position + sign;
        int end = first;
        long digits = 0;
        for (; isDigit(chars[end]); end++) {
            digits = digits * 10 + (chars[end] - '0');
        }
        int whole = end - first;
        int scale = 0;
        if (chars[end] == '.' && isDigit(chars[end + 1])) {
            for (end++; isDigit(chars[end]); end++) {
                digits = digits * 10 + (chars[end] - '0');
                scale++;
            }
        }
        if (whole == 0
                || (whole > 1 && chars[first] == '0')
                || whole + scale > MAX_DECIMAL_DIGITS
                || (digits == 0 && sign == 1)
                || end == limit
                || !endsCell(chars[end])) {
            return false;
        }
        if (whole + scale <= DecimalMark.EXACT_DIGITS) {
            cells.addDecimal((double) (digits * (1 - 2 * sign)) / DecimalMark.powerOfTen(scale), scale, null);
        } else {
            int length = end - position;
            cells.addDecimal(
                    NumberInput.parseDouble(chars, position, length, true), scale, new String(chars, position, length));
        }
        position = end;
        return true;
    }

    private static boolean isDigit(char character) {
        return (char) (character - '0') < 10;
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
        int start = ++position;
        while (position < limit && buffer[position] != '"' && buffer[position] > '\r') {
            position++;
        }
        if (position + 1 < limit && buffer[position] == '"' && endsCell(buffer[position + 1])) {
            return new String(buffer, start, position++ - start);
        }
        var cell = new StringBuilder().append(buffer, start, position - start);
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
            fill();
        }
        return position < limit ? buffer[position] : END;
    }

    private void fill() throws IOException {
        limit = Math.max(0, text.read(buffer, 0, BUFFER));
        buffer[limit] = 0;
        position = 0;
    }
}
