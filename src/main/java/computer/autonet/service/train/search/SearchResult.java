package computer.autonet.service.train.search;

import computer.autonet.base.Amount;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.support.UserError;
import computer.autonet.terminal.output.Report;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The table of a search's trials, and the trial with the lowest validation loss if any has a model. */
public record SearchResult(List<SearchTrial> trials, Optional<SearchTrial> best) {
    public SearchTrial winner() {
        return best.orElseThrow(() -> new UserError(
                "SEARCH_FAILED",
                "all " + trials.size()
                        + " trials diverged or ended without a model, and their unspent funds were returned",
                "search again with other options, such as a smaller --learning-rate or another --seed"));
    }

    public void report(TrainingListener listener) {
        listener.line("");
        new Report().with("trials", rows(false)).text().lines().forEach(listener::relay);
        trials.forEach(trial ->
                trial.failure().ifPresent(why -> listener.warning("trial %d failed: %s", trial.number(), why)));
        if (trials.stream().anyMatch(trial -> trial.job().plan().optimization().relativeEpsilonMicros() > 0)) {
            listener.note(
                    "these rates belong to the outer optimiser; do not pass them to --learning-rate, which turns it off");
        }
        best.ifPresent(trial -> listener.line(
                "best       trial %d, by validation loss; all trials together paid %s ATN",
                trial.number(), paid().twoDecimals()));
    }

    public Report addTo(Report result) {
        return result.with("best trial", winner().number()).with("paid", paid()).with("trials", rows(true));
    }

    private Amount paid() {
        return trials.stream().map(trial -> trial.history().totalPay()).reduce(Amount.ZERO, Amount::plus);
    }

    private List<Report> rows(boolean json) {
        return trials.stream()
                .map(trial -> json ? jsonRow(trial) : textRow(trial))
                .toList();
    }

    private Report row(SearchTrial trial) {
        TrainingPlan plan = trial.job().plan();
        return new Report()
                .with("trial", trial.number())
                .with("family", manifest(trial).family())
                .with(
                        "learning rate",
                        BigDecimal.valueOf(plan.learningRateMicros(), 6).stripTrailingZeros())
                .with(
                        "batch",
                        Optional.of(plan.batch()).filter(batch -> !trial.job().growsTrees()))
                .with("steps", plan.steps())
                .with("rounds", trial.rounds().size())
                .with(
                        "status",
                        best.equals(Optional.of(trial))
                                ? "best"
                                : trial.status().name().toLowerCase(Locale.ROOT));
    }

    private Report textRow(SearchTrial trial) {
        Metric metric = manifest(trial).schema().metric();
        return row(trial)
                .with(
                        metric.label(),
                        trial.report()
                                .map(report -> metric.format(report.value()))
                                .orElse("-"))
                .with(
                        "loss",
                        trial.report()
                                .map(report -> String.format(Locale.ROOT, "%.4f", report.loss()))
                                .orElse("-"))
                .with(
                        "settings",
                        variedSettings(trial).entrySet().stream()
                                .map(Object::toString)
                                .reduce((left, right) -> left + " " + right));
    }

    private Report jsonRow(SearchTrial trial) {
        var settings = new Report();
        variedSettings(trial).forEach(settings::with);
        return row(trial)
                .with(manifest(trial).schema().metric().label(), trial.report().map(RoundReport::value))
                .with("loss", trial.report().map(RoundReport::loss))
                .with("settings", settings)
                .with("failure", trial.failure())
                .with("paid", trial.history().totalPay())
                .with("project", trial.project());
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
