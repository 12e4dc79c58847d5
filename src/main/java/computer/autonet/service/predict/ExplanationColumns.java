package computer.autonet.service.predict;

import computer.autonet.port.training.PredictionDetails;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The part of a result row that {@code --explain} adds. */
final class ExplanationColumns {
    private static final MathContext PRINTED_DIGITS = new MathContext(5);

    private ExplanationColumns() {}

    static void addCells(Predictor.Result result, boolean rounded, Map<String, Object> row) {
        result.details().explanation(result.output()).ifPresent(score -> {
            score.label().ifPresent(label -> row.put("explained", label));
            row.put("base", rounded ? brief(score.base()) : score.base());
            score.byColumn()
                    .forEach((column, value) -> row.put("contribution_" + column, rounded ? brief(value) : value));
        });
    }

    /** The numbers that a printed row gains. */
    static int count(Predictor.Result result, boolean json) {
        List<PredictionDetails.Contributions> all = result.details().explanations();
        return all.isEmpty() ? 0 : all.get(0).byColumn().size() * (json ? all.size() : 1);
    }

    private static String brief(double value) {
        return Math.abs(value) < 1e4
                ? new BigDecimal(value, PRINTED_DIGITS).toString()
                : String.format(Locale.ROOT, "%.0f", value);
    }
}
