package computer.autonet.service.train;

import computer.autonet.base.TerminalText;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.folder.ColumnsOnnx;
import computer.autonet.ml.folder.ModelCard;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.service.train.record.FinalScores;
import computer.autonet.service.train.record.Oversight;
import computer.autonet.service.train.record.RecordedRecipe;
import computer.autonet.service.train.run.ProjectFollower;
import computer.autonet.terminal.Program;
import java.nio.file.Path;
import java.util.Map;

/** A saved model with its scores. It is {@code local} if the network was embedded. */
public record TrainingResult(
        ProjectFollower.Finished run,
        SavedModel model,
        FinalScores scores,
        Path out,
        Path export,
        String verifyFlags,
        boolean local,
        boolean refitted) {
    /** The model card lists all classes. */
    private static final int PRINTED_CLASSES = 10;

    /** A project's settings for people, by name. */
    public static Map<String, String> describe(ProjectTerms terms) {
        return RecordedRecipe.of(terms)
                .describe(ModelDefinition.of(terms.recipe()), Oversight.of(terms), RecordVersion.V2);
    }

    public Metric metric() {
        return model.manifest().schema().metric();
    }

    public void report(TrainingListener listener) {
        listener.line("");
        if (run.terms().scalingOrNone().bestRound().isPresent()) {
            listener.line(
                    "result     round %d, which has the lowest validation loss",
                    run.result().round());
        }
        reportScore(listener);
        HiddenTaskSummary.of(run.result())
                .ifPresent(hidden -> listener.line("hidden     %s, which proposers chose to be hard", hidden.reward()));
        run.encoder().ifPresent(monitor -> monitor.reportResult(model.parameters(), listener));
        listener.line(
                "saved      model %s in %s",
                ModelFolder.savedId(model).hash().brief(), TerminalText.escape(out.toString()));
        listener.line(
                "report     %s",
                ModelFolder.report(out)
                        .map(Path::toString)
                        .orElse("not written, because the folder has a report.html of your own"));
        ColumnsOnnx.of(model)
                .flatMap(ColumnsOnnx::obstacle)
                .ifPresent(reason -> listener.relay("onnx       " + reason));
        listener.line(
                "predict    %s predict %s %s",
                Program.called(), TerminalText.escape(Program.word(out.toString())), ModelCard.predictArguments(model));
        if (model.manifest().schema().target() instanceof ExampleSchema.NextToken) {
            listener.line("           add --no-chat if the model was trained on plain text");
        }
        listener.line(
                "verify     %s verify %s%s",
                Program.called(), TerminalText.escape(Program.word(out.toString())), verifyFlags);
        if (!local) {
            run.bounty().ifPresentOrElse(shares -> shares.report(listener), () -> reportPay(listener));
        }
        listener.line(
                "audit      %s verify %s", Program.called(), TerminalText.escape(Program.word(export.toString())));
    }

    private void reportPay(TrainingListener listener) {
        run.pay()
                .forEach((member, amount) -> listener.line(
                        "paid       %-11s %s  %s ATN",
                        member.role().label(), member.identity().brief(), amount.twoDecimals()));
    }

    private void reportScore(TrainingListener listener) {
        if (scores.evaluation().isPresent()) {
            scores.evaluation().get().lines(PRINTED_CLASSES).forEach(listener::relay);
            return;
        }
        listener.line("%-10s %s", metric().label(), scores.describe(metric()));
        if (HeldOutMetrics.supports(model.manifest().schema())) {
            listener.note("the baseline and the other metrics need examples on this machine; give some with --test");
        }
    }

    /** The final metrics, on the test data or else the validation set. */
    public Figures metrics() {
        Figures metrics = scores.metrics(model, run.encoder());
        HiddenTaskSummary.of(run.result())
                .ifPresent(
                        hidden -> metrics.with("hidden reward", hidden.report().reward()));
        return metrics;
    }
}
