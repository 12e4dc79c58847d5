package computer.autonet.service.predict;

import computer.autonet.terminal.CliException;
import java.util.HashMap;
import java.util.Map;

/** Bounds the predictions that are printed, because they are held in memory; {@code --out} streams. */
public final class PrintLimits {
    private static final int MAX_PRINTED_ROWS = 100_000;

    private static final int MAX_PRINTED_PROBABILITIES = 10_000_000;

    /** Limits on the columns that {@code --probabilities}, {@code --explain} and {@code --keep} add. */
    private static final int MAX_PRINTED_CELLS = 1_000_000;

    private static final int MAX_PRINTED_CHARS = 20_000_000;

    private final boolean json;
    private final boolean probabilities;
    private final Map<String, Integer> widths = new HashMap<>();
    private long keptChars;
    private long contributions;
    private long count;

    public PrintLimits(boolean json, boolean probabilities) {
        this.json = json;
        this.probabilities = probabilities;
    }

    void addContributions(int added) {
        contributions += added;
    }

    /** Counts a row with these kept cells and this many output values, or refuses it. */
    public void add(Map<String, String> kept, int outputs) {
        kept.forEach((column, cell) -> {
            keptChars += (long) column.length() + cell.length();
            widths.merge(column, Math.max(column.length(), cell.length()), Math::max);
        });
        // A text table pads every cell to the width of its column.
        long chars = json
                ? keptChars
                : count * widths.values().stream().mapToLong(width -> width).sum();
        if (count == MAX_PRINTED_ROWS
                || (json && count * outputs >= MAX_PRINTED_PROBABILITIES)
                || count * (widths.size() + (probabilities && !json ? outputs : 0)) + contributions >= MAX_PRINTED_CELLS
                || chars > MAX_PRINTED_CHARS) {
            throw CliException.users(
                    "INPUT_INVALID",
                    "more than " + count + " predictions cannot be printed",
                    "write them to a file with --out");
        }
        count++;
    }
}
