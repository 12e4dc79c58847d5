package computer.autonet.ml.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;

/** Earlier releases read tables with Commons CSV, and a resumed training needs the same cells. */
class CsvLexerTest {
    private static final List<String> PIECES = List.of(
            "a",
            "1.5",
            "0",
            "-",
            ".",
            "1234567",
            "é",
            ",",
            ",",
            "\t",
            " ",
            "\u2003",
            "\u00a0",
            "\n",
            "\r",
            "\r\n",
            "\"",
            "\"\"",
            "\"x,\ny\"",
            "\\",
            "#");

    @Test
    void randomTextGivesTheCellsLinesAndErrorsOfCommonsCsv() throws IOException {
        for (int seed = 0; seed < 20_000; seed++) {
            var random = new SplittableRandom(seed);
            String text = random.ints(random.nextInt(14), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            char delimiter = ",\t\0".charAt(seed % 3);
            boolean quoting = seed % 5 > 0;
            assertThat(split(text, delimiter, quoting, 1 + random.nextInt(9)))
                    .as("seed %d", seed)
                    .isEqualTo(expected(text, delimiter, quoting));
        }
    }

    private static List<Object> split(String text, char delimiter, boolean quoting, int charsPerRead)
            throws IOException {
        var slow = new StringReader(text) {
            @Override
            public int read(char[] target, int offset, int length) throws IOException {
                return super.read(target, offset, charsPerRead);
            }
        };
        var lexer = new CsvLexer(slow, delimiter, quoting);
        List<Object> found = new ArrayList<>();
        long line = 1;
        try {
            for (var cells = lexer.next(); cells.isPresent(); cells = lexer.next()) {
                found.add(List.of(line, cells.get().isEmpty() ? List.of("") : List.copyOf(cells.get())));
                line = lexer.line();
            }
        } catch (CsvLexer.MisquotedException e) {
            found.add("misquoted in " + line);
        }
        return found;
    }

    private static List<Object> expected(String text, char delimiter, boolean quoting) throws IOException {
        CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(delimiter)
                .setQuote(quoting ? Character.valueOf('"') : null)
                .setIgnoreSurroundingSpaces(true)
                .get();
        List<Object> found = new ArrayList<>();
        long line = 1;
        try (CSVParser parser = format.parse(new StringReader(text))) {
            for (CSVRecord record : parser) {
                found.add(List.of(line, record.toList()));
                line = parser.getCurrentLineNumber() + 1;
            }
        } catch (UncheckedIOException e) {
            found.add("misquoted in " + line);
        }
        return found;
    }
}
