package computer.autonet.service.train.search;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.TerminalText;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.support.TextTable;
import computer.autonet.support.UserError;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The table of a search's trials, and the trial with the lowest validation loss if any has a model. */
public record SearchResult(List<SearchTrial> trials, Optional<SearchTrial> best) {
    /**
     * One trial.
     *
     * @param batch empty for trees
     * @param validation of its best round
     * @param settings those of its model that differ between trials
     */
    public record Row(
            int trial,
            String family,
            BigDecimal learningRate,
            Optional<Integer> batch,
            int steps,
            int rounds,
            String status,
            Metric metric,
            Optional<RoundReport> validation,
            Map<String, String> settings,
            Optional<String> failure,
            Amount paid,
            ProcessId project) {}

    public SearchTrial winner() {
        return best.orElseThrow(() -> new UserError(
                "SEARCH_FAILED",
                "all " + trials.size()
                        + " trials diverged or ended without a model, and their unspent funds were returned",
                "search again with other options, such as a smaller --learning-rate or another --seed"));
    }

    /** @param local whether the trials ran on this machine, where nothing is paid */
    public void report(TrainingListener listener, boolean local) {
        listener.line("");
        listener.info("trials");
        TextTable.lines(table()).forEach(listener::info);
        trials.forEach(trial ->
                trial.failure().ifPresent(why -> listener.warning("trial %d failed: %s", trial.number(), why)));
        if (trials.stream().anyMatch(trial -> trial.job().plan().optimization().relativeEpsilonMicros() > 0)) {
            listener.note(
                    "these rates belong to the outer optimiser; do not pass them to --learning-rate, which turns it off");
        }
        best.ifPresent(trial -> listener.line(
                "best       trial %d, by validation loss%s",
                trial.number(), local ? "" : "; all trials together paid " + paid().twoDecimals() + " ATN"));
    }

    public Amount paid() {
        return trials.stream().map(trial -> trial.history().totalPay()).reduce(Amount.ZERO, Amount::plus);
    }

    public List<Row> rows() {
        return trials.stream().map(this::row).toList();
    }

    private Row row(SearchTrial trial) {
        TrainingPlan plan = trial.job().plan();
        return new Row(
                trial.number(),
                manifest(trial).family(),
                BigDecimal.valueOf(plan.learningRateMicros(), 6).stripTrailingZeros(),
                Optional.of(plan.batch()).filter(batch -> !trial.job().growsTrees()),
                plan.steps(),
                trial.rounds().size(),
                best.equals(Optional.of(trial)) ? "best" : trial.status().name().toLowerCase(Locale.ROOT),
                manifest(trial).schema().metric(),
                trial.report(),
                variedSettings(trial),
                trial.failure(),
                trial.history().totalPay(),
                trial.project());
    }

    /** The headings, and the cells of each trial. A column that no trial has is left out. */
    private List<List<String>> table() {
        List<Map<String, String>> cells =
                rows().stream().map(SearchResult::cells).toList();
        List<String> headings =
                cells.stream().flatMap(row -> row.keySet().stream()).distinct().toList();
        return Stream.concat(
                        Stream.of(headings),
                        cells.stream()
                                .map(row -> headings.stream()
                                        .map(heading -> TerminalText.escape(row.getOrDefault(heading, "")))
                                        .toList()))
                .toList();
    }

    private static Map<String, String> cells(Row row) {
        Map<String, String> cells = new LinkedHashMap<>();
        cells.put("trial", Integer.toString(row.trial()));
        cells.put("family", row.family());
        cells.put("learning rate", row.learningRate().toString());
        row.batch().ifPresent(batch -> cells.put("batch", batch.toString()));
        cells.put("steps", Integer.toString(row.steps()));
        cells.put("rounds", Integer.toString(row.rounds()));
        cells.put("status", row.status());
        cells.put(
                row.metric().label(),
                row.validation()
                        .map(report -> row.metric().format(report.value()))
                        .orElse("-"));
        cells.put(
                "loss",
                row.validation()
                        .map(report -> String.format(Locale.ROOT, "%.4f", report.loss()))
                        .orElse("-"));
        row.settings().entrySet().stream()
                .map(Object::toString)
                .reduce((left, right) -> left + " " + right)
                .ifPresent(text -> cells.put("settings", text));
        return cells;
    }

    /** The model's settings that differ between trials. Manifests write fractions in hexadecimal. */
    private Map<String, String> variedSettings(SearchTrial trial) {
        Map<String, String> varied = new TreeMap<>();
        manifest(trial).settings().forEach((name, value) -> {
            if (trials.stream()
                    .anyMatch(other -> !value.equals(manifest(other).settings().get(name)))) {
                varied.put(
                        name,
                        value.matches("0x[01]\\.[0-9a-f]+p-?[0-9]+")
                                ? String.format(Locale.ROOT, "%.2g", Float.parseFloat(value))
                                : value);
            }
        });
        return varied;
    }

    private static ModelManifest manifest(SearchTrial trial) {
        return trial.job().initial().manifest();
    }
}
