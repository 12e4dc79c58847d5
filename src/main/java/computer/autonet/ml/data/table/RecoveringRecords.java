package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Splits delimited text into rows without failing on a stray quote: its line is read literally, and the next starts a row (FEDL-12). */
final class RecoveringRecords implements RowPrefetch.Source {
    private final TableText text;
    private final BufferedReader lines;
    private final char delimiter;
    private final Deque<String> unread = new ArrayDeque<>();

    /** The lines that the lexer has taken for the current row. */
    private final Deque<String> taken = new ArrayDeque<>();

    private long takenChars;
    private long line = 1;
    private CsvLexer lexer;

    RecoveringRecords(TableText text, char delimiter) {
        this.text = text;
        this.lines = new BufferedReader(text);
        this.delimiter = delimiter;
        this.lexer = new CsvLexer(new LineFeed(), delimiter, true);
    }

    @Override
    public Optional<TableRow> next() throws IOException {
        line += taken.size();
        taken.clear();
        takenChars = 0;
        try {
            return lexer.next().map(cells -> TableRow.cleaned(line, cells));
        } catch (CsvLexer.MisquotedException stray) {
            while (taken.size() > 1) {
                unread.addFirst(taken.removeLast());
            }
            lexer = new CsvLexer(new LineFeed(), delimiter, true);
            return new CsvLexer(new StringReader(taken.getFirst()), delimiter, false)
                    .next()
                    .map(cells -> TableRow.cleaned(line, cells));
        }
    }

    /** Gives at most one line per call, so that the lexer never reads past its row. It ends where a row gets too long. */
    private final class LineFeed extends Reader {
        private CharBuffer rest = CharBuffer.allocate(0);

        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            if (!rest.hasRemaining() && (takenChars > DataLimits.MAX_ROW_CHARS || !takeLine())) {
                return -1;
            }
            int count = Math.min(length, rest.remaining());
            rest.get(target, offset, count);
            return count;
        }

        private boolean takeLine() throws IOException {
            text.startRow(line + taken.size());
            String next = unread.isEmpty() ? lines.readLine() : unread.removeFirst();
            if (next == null) {
                return false;
            }
            taken.addLast(next);
            takenChars += next.length() + 1;
            rest = CharBuffer.wrap((next + "\n").toCharArray());
            return true;
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }
}
