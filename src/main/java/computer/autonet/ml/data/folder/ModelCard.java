package computer.autonet.ml.data.folder;

import computer.autonet.base.TerminalText;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.SavedModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts about a training run that a model folder's README.md reports.
 *
 * @param data lines that describe the training data
 * @param recipe settings by name, in the order in which to show them
 * @param curve the validation metric after each round
 * @param result the final metric, and what it was measured on
 * @param evaluation lines with further metrics and warnings; empty if there are none
 * @param html the content of report.html
 */
public record ModelCard(
        String project,
        List<String> data,
        Map<String, String> recipe,
        List<RoundMetric> curve,
        String result,
        List<Contributor> contributors,
        String verifyCommand,
        List<String> evaluation,
        Optional<String> html) {
    /** A card without an evaluation or a report. */
    public ModelCard(
            String project,
            List<String> data,
            Map<String, String> recipe,
            List<RoundMetric> curve,
            String result,
            List<Contributor> contributors,
            String verifyCommand) {
        this(project, data, recipe, curve, result, contributors, verifyCommand, List.of(), Optional.empty());
    }

    /** A point of the learning curve. */
    public record RoundMetric(int round, double value) {}

    /** A participant and its total pay. */
    public record Contributor(String identity, String role, String paid) {}

    /** Markdown. Everything that users wrote is in indented code blocks, where it cannot become markup. */
    String render(SavedModel model) {
        Metric metric = model.manifest().schema().metric();
        return section(
                        "# Model card",
                        "Trained and verified with Autonet.",
                        Stream.of(
                                "model    " + model.id(),
                                "project  " + project,
                                "shape    " + model.manifest(),
                                "result   " + result))
                + (evaluation.isEmpty()
                        ? ""
                        : section(
                                "## Evaluation",
                                "A baseline is the score of the best constant prediction.",
                                evaluation.stream()))
                + section(
                        "## Use",
                        "`model.safetensors` has the trained tensors, and `config.json` the preprocessing and labels. In this folder:",
                        Stream.of("autonet predict . " + predictArguments(model)))
                + section("## Data", "The training data was read as follows.", data.stream())
                + section(
                        "## Recipe",
                        "The model has " + model.manifest().parameterCount() + " trained parameters.",
                        Stream.of(recipe, model.manifest().settings())
                                .flatMap(settings -> settings.entrySet().stream())
                                .map(setting -> setting.getKey() + ": " + setting.getValue()))
                + section(
                        "## Learning curve",
                        "Validation " + metric.label() + " after each round.",
                        curve.stream().map(point -> "round " + point.round() + ": " + metric.format(point.value())))
                + section(
                        "## Contributors",
                        "Identity, role and pay.",
                        contributors.stream().map(each -> each.identity() + "  " + each.role() + "  " + each.paid()))
                + section("## Verify", "To check the project's record:", Stream.of(verifyCommand));
    }

    /** What follows the folder in a {@code predict} command for this model. */
    public static String predictArguments(SavedModel model) {
        return model.manifest().schema().target() instanceof ExampleSchema.NextToken ? "--prompt TEXT" : "INPUT";
    }

    private static String section(String heading, String introduction, Stream<String> lines) {
        return lines.map(line -> "    " + TerminalText.escape(line) + "\n")
                .collect(Collectors.joining("", heading + "\n\n" + introduction + "\n\n", "\n"));
    }
}
