package computer.autonet.cli.project;

import computer.autonet.service.serve.Predictor;
import computer.autonet.terminal.Report;
import java.util.Collection;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Formats predictions as RFC 4180 CSV. Text that a spreadsheet would run gets a leading apostrophe. */
final class PredictionCsv {
    private static final Pattern FORMULA = Pattern.compile("(?s)\\s*[=+@-].*[(|!].*");

    /** A function call or a link to a program. Other kept cells, such as {@code +1 (555) 0100}, must still match their source. */
    private static final Pattern CALL = Pattern.compile("\\p{L}[\\d\\s]*+\\(|\\|[^|!]*+!");

    private final PredictionTable table;
    private boolean started;
    private long changedCells;

    PredictionCsv(PredictionTable table) {
        this.table = table;
    }

    /** The line of the next prediction, after the header if it is the first. */
    String add(Predictor.Result result) {
        Map<String, Object> row = table.addCells(result, String::valueOf);
        String header = started ? "" : line(row.keySet(), row.size());
        started = true;
        return header + line(row.values(), row.size() - result.kept().size());
    }

    /** Reports the kept cells that differ from the input's. */
    void finish() {
        if (changedCells > 0) {
            table.progress("note: an apostrophe precedes " + Report.count(changedCells, "kept cell")
                    + " that a spreadsheet would run as a formula; --json without --out changes no cell");
        }
    }

    private String line(Collection<?> cells, int firstKept) {
        var line = new StringJoiner(",", "", "\n");
        int column = 0;
        for (Object cell : cells) {
            String text = cell.toString();
            boolean kept = column++ >= firstKept;
            if (FORMULA.matcher(text).matches() && (!kept || CALL.matcher(text).find())) {
                text = "'" + text;
                changedCells += kept ? 1 : 0;
            }
            line.add(quoted(text));
        }
        return line.toString();
    }

    private static String quoted(String cell) {
        return cell.chars().anyMatch(c -> c == ',' || c == '"' || c < ' ') || !cell.equals(cell.strip())
                ? '"' + cell.replace("\"", "\"\"") + '"'
                : cell;
    }
}
