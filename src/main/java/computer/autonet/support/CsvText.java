package computer.autonet.support;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Writes RFC 4180 CSV. Text that a spreadsheet would run as a formula gets a leading apostrophe. */
public final class CsvText {
    private static final Pattern FORMULA = Pattern.compile("(?s)[\\s\\p{Z}]*+[=+@-].+");

    /** A signed number, or a grade such as {@code ++}. */
    private static final Pattern LITERAL = Pattern.compile("\\s*+([+-][\\d.,]++([eE][+-]?\\d++)?%?|[+-]++)\\s*+");

    /** A leading equals sign, cell reference or arithmetic, a function call, or a link to a program. */
    private static final Pattern COMPUTES =
            Pattern.compile("^[\\s\\p{Z}]*+(=|[+-]\\$?[A-Z]{1,3}\\$?\\d++\\b|[+-][\\d.()\\s]++[+*^&])"
                    + "|\\p{L}[\\d\\s]*+\\(|\\|[^|!]*+!");

    private CsvText() {}

    /** A name or a generated text as a cell. */
    public static String text(String cell) {
        return isFormula(cell) ? "'" + cell : cell;
    }

    /** A cell of the user's input. Keys such as {@code +1 (555) 0100} and {@code @bob} must still match their source. */
    public static String copied(String cell) {
        return isFormula(cell) && COMPUTES.matcher(cell).find() ? "'" + cell : cell;
    }

    /** Quotes and joins the cells, and ends the line. */
    public static String line(List<String> cells) {
        var line = new StringJoiner(",", "", "\n");
        cells.forEach(cell -> line.add(quoted(cell)));
        return line.toString();
    }

    private static boolean isFormula(String cell) {
        return FORMULA.matcher(cell).matches() && !LITERAL.matcher(cell).matches();
    }

    /** A cell in quotes, if it needs them. */
    public static String quoted(String cell) {
        return cell.chars().anyMatch(c -> c == ',' || c == '"' || c < ' ') || !cell.equals(cell.strip())
                ? '"' + cell.replace("\"", "\"\"") + '"'
                : cell;
    }
}
