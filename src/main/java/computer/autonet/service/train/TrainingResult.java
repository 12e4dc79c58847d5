package computer.autonet.service.train;

import computer.autonet.base.TerminalText;
import computer.autonet.ml.data.dataset.Preprocessing;
import computer.autonet.ml.data.folder.ModelCard;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.report.HtmlReport;
import computer.autonet.ml.report.ModelEvaluation;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Report;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of {@code train}, as text, JSON, a model card and a report.
 *
 * @param value the final metric; empty if there is neither test data nor a committee's report
 * @param baselineLoss a language model's loss or reward before training
 * @param evaluation empty unless the model is supervised and this machine has held-out data
 * @param measuredOn {@code test} or {@code validation}
 */
record TrainingResult(
        ProjectFollower.Finished run,
        SavedModel model,
        Optional<Double> value,
        Optional<Double> baselineLoss,
        Optional<ModelEvaluation> evaluation,
        String measuredOn,
        Path out,
        Path export) {
    /** The model card lists all classes. */
    private static final int PRINTED_CLASSES = 10;

    /** A project's settings for people, by name. */
    static Map<String, String> describe(ProjectTerms terms) {
        Recipe recipe = terms.recipe();
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(
                "training",
                String.format(
                        Locale.ROOT,
                        "%s, %s, %s, learning rate %s, seed %d",
                        Report.count(terms.rounds(), "round"),
                        Report.count(terms.solvers(), "solver"),
                        terms.safeguardsOrNone().aggregation().appendsTrees()
                                ? Report.count(recipe.steps(), "boosting step")
                                : Report.count(recipe.steps(), "step") + " of " + recipe.batch() + " examples",
                        fromMicros(recipe.learningRateMicros()),
                        recipe.seed()));
        optimiser(terms.scalingOrNone().optimization()).ifPresent(text -> lines.put("optimiser", text));
        terms.scalingOrNone()
                .bestRound()
                .map(BestRound::patience)
                .filter(patience -> patience > 0 && patience + 1 < terms.rounds())
                .ifPresent(patience -> lines.put(
                        "patience",
                        "stops after " + Report.count(patience, "round") + " without a lower validation loss"));
        if (ModelDefinition.of(recipe) instanceof ModelManifest manifest
                && ClassWeights.of(manifest).isBalanced()) {
            lines.put("weights", "balanced: every class counts equally in the training and validation loss");
        }
        if (ModelDefinition.of(recipe) instanceof ModelManifest manifest && manifest.hasRowWeights()) {
            lines.put("rows", "weighted in the training and validation loss; the scores count each row once");
        }
        lines.put("replay", replay(terms));
        terms.taskProposers()
                .ifPresent(proposers -> lines.put(
                        "proposers",
                        "up to " + proposers.proposers() + " per round, with " + proposers.tasks()
                                + " hidden tasks each"));
        if (terms.safeguardsOrNone().aggregation().comparesUpdates()) {
            lines.put("aggregate", terms.aggregationRule().name());
        }
        terms.challenges()
                .ifPresent(challenges -> lines.put(
                        "challenges",
                        "at " + challenges.court().brief() + ", for " + Unit.TIME.write(challenges.windowMillis())
                                + " after each round"));
        return lines;
    }

    private static Optional<String> optimiser(Optimization optimization) {
        List<String> parts = new ArrayList<>();
        if (optimization.momentumMicros() > 0) {
            parts.add("outer momentum " + fromMicros(optimization.momentumMicros()));
        }
        if (optimization.relativeEpsilonMicros() > 0) {
            parts.add("relative epsilon " + fromMicros(optimization.relativeEpsilonMicros()));
        }
        if (optimization.eightBit()) {
            parts.add("eight-bit updates");
        }
        return parts.stream().reduce((left, right) -> left + ", " + right);
    }

    private static String fromMicros(int micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
    }

    private static String replay(ProjectTerms terms) {
        if (terms.scalingOrNone().checkers()) {
            return "every step, by a checker while the next round runs; a round is pending until it is checked";
        }
        if (terms.privateData()) {
            return "none, because the solvers' data is private";
        }
        return terms.escapeProbability() == 0
                ? "every step; the chance that a forged segment escapes is 0%"
                : String.format(
                        Locale.ROOT,
                        "%d of %d segments; the chance that one forged segment escapes is %.0f%% (--samples 0 replays all)",
                        terms.samples(),
                        terms.recipe().segments(),
                        100 * terms.escapeProbability());
    }

    private Metric metric() {
        return model.manifest().schema().metric();
    }

    private String score() {
        return value.map(known -> metric().format(known) + " on the " + measuredOn + " set")
                        .orElse("not measured")
                + baselineLoss
                        .map(before -> "; " + metric().format(before) + " before training")
                        .orElse("");
    }

    private String verifyCommand() {
        return Program.called() + " verify " + Program.word(export.toString());
    }

    private String html(String result) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("shape", model.manifest().toString());
        facts.putAll(describe(run.terms()));
        facts.put("model", model.id().toString());
        facts.put("project", run.project().toString());
        List<HtmlReport.RoundLoss> curve = run.rounds().stream()
                .flatMap(round ->
                        round.report().map(report -> new HtmlReport.RoundLoss(round.round(), report.loss())).stream())
                .toList();
        return new HtmlReport(result, facts, curve, run.result().round(), evaluation).render();
    }

    ModelCard card(List<String> data) {
        String result = metric().label() + " " + score()
                + run.encoder()
                        .map(monitor -> "; " + monitor.describe(model.parameters()))
                        .orElse("");
        return new ModelCard(
                run.project().toString(),
                data,
                describe(run.terms()),
                run.rounds().stream()
                        .flatMap(
                                round -> round
                                        .report()
                                        .map(report -> new ModelCard.RoundMetric(round.round(), report.value()))
                                        .stream())
                        .toList(),
                result + "; model of round " + run.result().round(),
                run.pay().entrySet().stream()
                        .map(paid -> new ModelCard.Contributor(
                                paid.getKey().identity().toString(),
                                paid.getKey().role().label(),
                                paid.getValue().brief() + " ATN"))
                        .toList(),
                "autonet verify " + Program.portableWord(export),
                evaluation.map(known -> known.lines(Integer.MAX_VALUE)).orElse(List.of()),
                Optional.of(html(result)));
    }

    void report(TrainingListener listener) {
        listener.line("");
        run.pay()
                .forEach((member, amount) -> listener.line(
                        "paid       %-11s %s  %s ATN",
                        member.role().label(), member.identity().brief(), amount.twoDecimals()));
        if (run.terms().scalingOrNone().bestRound().isPresent()) {
            listener.line(
                    "result     round %d, which has the lowest validation loss",
                    run.result().round());
        }
        reportScore(listener);
        HiddenTaskSummary.of(run.result())
                .ifPresent(hidden -> listener.line("hidden     %s, which proposers chose to be hard", hidden.reward()));
        run.encoder().ifPresent(monitor -> monitor.reportResult(model.parameters(), listener));
        listener.line("saved      model %s in %s", model.id().hash().brief(), TerminalText.escape(out.toString()));
        listener.line(
                "report     %s",
                ModelFolder.report(out)
                        .map(Path::toString)
                        .orElse("not written, because the folder has a report.html of your own"));
        listener.line(
                "predict    %s predict %s %s",
                Program.called(), TerminalText.escape(Program.word(out.toString())), ModelCard.predictArguments(model));
        listener.line("verify     %s", TerminalText.escape(verifyCommand()));
    }

    private void reportScore(TrainingListener listener) {
        if (evaluation.isPresent()) {
            evaluation.get().lines(PRINTED_CLASSES).forEach(listener::relay);
            return;
        }
        listener.line("%-10s %s", metric().label(), score());
        if (HeldOutMetrics.supports(model.manifest().schema())) {
            listener.note("the baseline and the other metrics need examples on this machine; give some with --test");
        }
    }

    private Report json(RoundSummary round) {
        var report = new Report().with("round", round.round());
        run.encoder().ifPresent(monitor -> monitor.addRound(report, round));
        HiddenTaskSummary.of(round).ifPresent(hidden -> hidden.addTo(report));
        return report;
    }

    Report json() {
        Report metrics = new Report().with(metric().label(), value);
        evaluation.map(EvaluationJson::new).ifPresent(json -> json.addMetrics(metrics));
        baselineLoss.ifPresent(before -> metrics.with("baseline " + metric().label(), before));
        HiddenTaskSummary.of(run.result())
                .ifPresent(
                        hidden -> metrics.with("hidden reward", hidden.report().reward()));
        run.encoder().ifPresent(monitor -> monitor.addResult(metrics, model.parameters()));
        return new Report()
                .with("task", Preprocessing.from(model.preprocessing()).task())
                .with("model", model.id())
                .with("metrics", metrics)
                .with("measured on", measuredOn)
                .with(
                        "rounds",
                        run.rounds().stream()
                                .map(round -> json(round)
                                        .with(metric().label(), round.report().map(RoundReport::value))
                                        .with("loss", round.report().map(RoundReport::loss))
                                        .with("accepted", round.accepted().size())
                                        .with("earned", round.earned())
                                        .with("model", round.model()))
                                .toList())
                .with(
                        "participants",
                        run.pay().entrySet().stream()
                                .map(paid -> new Report()
                                        .with("identity", paid.getKey().identity())
                                        .with("role", paid.getKey().role().label())
                                        .with("earned", paid.getValue()))
                                .toList())
                .with("result round", run.result().round())
                .with("stopped early", run.stoppedEarly())
                .with("withdrawn rounds", (Object) run.withdrawn())
                .with("escape probability", run.terms().escapeProbability())
                .with("project", run.project())
                .with("out", out)
                .with("export", export)
                .with("report", ModelFolder.report(out))
                .with("evaluation", evaluation.map(EvaluationJson::new).map(EvaluationJson::details));
    }
}
