package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/** The sums of a table's columns over the blocks of rows that a subtotal at any level could summarize. */
final class RunningSums {
    /** How well a row's numbers summarize a block. */
    enum Match {
        NONE,
        /** As a copy of one row does, or small numbers may by chance. */
        POSSIBLE,
        PROVEN
    }

    private static final int MAX_LEVELS = 8;
    private static final int MIN_PROVING_SUM = 10;

    /** Exported numbers are often rounded after they were added. */
    private static final double TOLERANCE = 1e-3;

    private final int width;

    /** The blocks since the last subtotal of each level, innermost first. The last one starts with the table. */
    private final List<DoubleSummaryStatistics[]> blocks = new ArrayList<>();

    /** The rows since the last comparison, so that one wrong subtotal does not hide the following ones. */
    private DoubleSummaryStatistics[] recent;

    private boolean compared;

    RunningSums(int width) {
        this.width = width;
        recent = emptyBlock();
        blocks.add(emptyBlock());
    }

    private DoubleSummaryStatistics[] emptyBlock() {
        return Stream.generate(DoubleSummaryStatistics::new).limit(2L * width).toArray(DoubleSummaryStatistics[]::new);
    }

    /** Each cell with a decimal point and with a decimal comma; NaN if it is no number. */
    static double[] values(TableRow row, int width) {
        double[] values = new double[2 * width];
        Arrays.setAll(
                values,
                i -> CellInterpreter.summand(
                        row.cell(i / 2), row.type(i / 2), i % 2 == 0 ? DecimalMark.POINT : DecimalMark.COMMA));
        return values;
    }

    /** Takes every row, after any comparison. */
    void add(double[] values, boolean total) {
        if (!total) {
            blocks.forEach(block -> accumulate(block, values));
        }
        if (compared) {
            recent = emptyBlock();
        } else if (!total) {
            accumulate(recent, values);
        }
        compared = false;
    }

    private static void accumulate(DoubleSummaryStatistics[] block, double[] values) {
        for (int i = 0; i < values.length; i++) {
            if (!Double.isNaN(values[i])) {
                block[i].accept(values[i]);
            }
        }
    }

    /** Compares a row with each block, and restarts the one that it summarizes and those inside it. */
    Match close(double[] values, boolean mean) {
        compared = true;
        for (int level = 0; level < blocks.size(); level++) {
            Match match = compare(blocks.get(level), values, mean);
            if (match != Match.NONE) {
                if (level == blocks.size() - 1 && blocks.size() < MAX_LEVELS) {
                    blocks.add(blocks.get(level));
                }
                for (int inner = 0; inner <= level; inner++) {
                    blocks.set(inner, emptyBlock());
                }
                return match;
            }
        }
        return compare(recent, values, mean);
    }

    /** A total may also hold ratios, or repeat a value that is constant in its block, so a third of its other numbers suffice. */
    private Match compare(DoubleSummaryStatistics[] block, double[] values, boolean mean) {
        int numbers = 0;
        int matches = 0;
        boolean proven = false;
        for (int column = 0; column < width; column++) {
            boolean number = false;
            boolean equal = false;
            for (int i = 2 * column; i < 2 * column + 2; i++) {
                DoubleSummaryStatistics cells = block[i];
                double size = Math.abs(values[i]);
                double range = cells.getMax() - cells.getMin();
                if (!(size > 0) || (cells.getCount() > 1 && range == 0 && values[i] == cells.getMax())) {
                    continue;
                }
                boolean isSum = Math.abs(values[i] - cells.getSum()) <= TOLERANCE * size;
                boolean isMean = mean && Math.abs(values[i] - cells.getAverage()) <= TOLERANCE * Math.min(size, range);
                boolean fraction = size != Math.rint(size);
                number = true;
                equal |= isSum || isMean;
                proven |= cells.getCount() > 1
                        && values[i] != cells.getMax()
                        && ((isSum && (fraction || size >= MIN_PROVING_SUM)) || (isMean && fraction));
            }
            numbers += number ? 1 : 0;
            matches += equal ? 1 : 0;
        }
        if (matches == 0 || matches * (proven && !mean ? 3 : 1) < numbers) {
            return Match.NONE;
        }
        return proven ? Match.PROVEN : Match.POSSIBLE;
    }
}
