package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.DecimalMark;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Orders a sample of cells whose column has no format, because no model reads it. */
public final class SampledTimes {
    private static final int FIRST_CELLS = 10;

    private SampledTimes() {}

    /** Seconds since 1970, in the order of day and month that makes the most cells valid; NaN for other cells. */
    public static double[] ofDates(List<String> cells) {
        double[] best = new double[cells.size()];
        Arrays.fill(best, Double.NaN);
        if (cells.stream().limit(FIRST_CELLS).allMatch(cell -> date(cell).isEmpty())) {
            return best;
        }
        List<Optional<DateText>> dates = cells.stream().map(SampledTimes::date).toList();
        for (DateOrder order : DateOrder.values()) {
            double[] seconds = dates.stream()
                    .mapToDouble(date -> date.isPresent() ? date.get().seconds(order) : Double.NaN)
                    .toArray();
            best = valid(seconds) > valid(best) ? seconds : best;
        }
        return best;
    }

    private static Optional<DateText> date(String cell) {
        return DateText.of(cell).filter(date -> !date.timeOnly() && !date.isPlaceholder());
    }

    public static int valid(double[] times) {
        int count = 0;
        for (double time : times) {
            count += Double.isFinite(time) ? 1 : 0;
        }
        return count;
    }

    /** NaN for a cell that is no plain number. */
    public static double[] ofNumbers(List<String> cells) {
        double[] numbers = new double[cells.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = DecimalMark.POINT.parseDouble(cells.get(i));
        }
        return numbers;
    }
}
