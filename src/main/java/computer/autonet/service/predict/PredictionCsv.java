package computer.autonet.service.predict;

import computer.autonet.support.CsvText;
import computer.autonet.support.Plural;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Formats predictions as RFC 4180 CSV. Text that a spreadsheet would run gets a leading apostrophe. */
public final class PredictionCsv {
    private final PredictionTable table;
    private boolean started;
    private long changedCells;

    public PredictionCsv(PredictionTable table) {
        this.table = table;
    }

    /** The line of the next prediction, after the header if it is the first. */
    public String add(Predictor.Result result) {
        Map<String, Object> row = table.addCells(result, false);
        String header = started ? "" : line(row.keySet(), row.size());
        started = true;
        return header + line(row.values(), row.size() - result.kept().size());
    }

    /** Reports the kept cells that differ from the input's. */
    void finish() {
        if (changedCells > 0) {
            table.progress("note: an apostrophe precedes " + Plural.count(changedCells, "kept cell")
                    + " that a spreadsheet would run as a formula; --json without --out changes no cell");
        }
    }

    private String line(Collection<?> cells, int firstKept) {
        List<String> line = new ArrayList<>();
        for (Object cell : cells) {
            String text = cell.toString();
            if (line.size() < firstKept) {
                line.add(cell instanceof Number ? text : CsvText.text(text));
            } else {
                String copy = CsvText.copied(text);
                changedCells += copy.equals(text) ? 0 : 1;
                line.add(copy);
            }
        }
        return CsvText.line(line);
    }
}
