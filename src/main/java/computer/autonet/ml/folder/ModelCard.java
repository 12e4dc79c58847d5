package computer.autonet.ml.folder;

import computer.autonet.base.TerminalText;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelOrigin;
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
 * @param privacy the guarantee of a federation's study, whose card has no curve, contributors or replay; empty for a project
 * @param baseModel the name of a pretrained base on the Hub
 * @param attachments further files of the folder that were measured on the data, by name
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
        Optional<String> html,
        List<String> privacy,
        Optional<String> baseModel,
        Map<String, byte[]> attachments) {
    /** The command that compares the current folder with its record. */
    public static final String CHECK_FILES = "autonet verify .";

    private static final String DATA_INTRODUCTION = "The training data was read as follows.";
    private static final String INDENT = "    ";

    /** A card without an evaluation or a report. */
    public ModelCard(
            String project,
            List<String> data,
            Map<String, String> recipe,
            List<RoundMetric> curve,
            String result,
            List<Contributor> contributors,
            String verifyCommand) {
        this(
                project,
                data,
                recipe,
                curve,
                result,
                contributors,
                verifyCommand,
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Map.of());
    }

    /** The card of a federation's study. */
    public static ModelCard ofStudy(
            String name,
            List<String> data,
            Map<String, String> recipe,
            String result,
            List<String> privacy,
            List<String> evaluation,
            Optional<String> html) {
        return new ModelCard(
                name,
                data,
                recipe,
                List.of(),
                result,
                List.of(),
                "",
                evaluation,
                html,
                privacy,
                Optional.empty(),
                Map.of());
    }

    /** The card that a node can write from a project's state, without its data or logs. */
    static ModelCard of(ModelOrigin origin, ExampleSchema schema) {
        Metric metric = schema.metric();
        String score = Optional.ofNullable(origin.curve().get(origin.round()))
                .map(value -> ", " + metric.label() + " " + metric.format(value) + " on the validation set")
                .orElse("");
        return new ModelCard(
                origin.project().toString(),
                List.of(schema.toString()),
                Map.of(),
                origin.curve().entrySet().stream()
                        .map(point -> new RoundMetric(point.getKey(), point.getValue()))
                        .toList(),
                "round " + origin.round() + score + (origin.pending() ? "; not yet final when downloaded" : ""),
                List.of(),
                CHECK_FILES);
    }

    /** A point of the learning curve. */
    public record RoundMetric(int round, double value) {}

    /** A participant and its total pay. */
    public record Contributor(String identity, String role, String paid) {}

    /** The provenance of a model of which only this card is known. */
    Provenance withoutTraining() {
        return Provenance.of(privacy.isEmpty() ? Provenance.Origin.DOWNLOAD : Provenance.Origin.FEDERATION);
    }

    /** Markdown. Everything that users wrote is in indented code blocks, where it cannot become markup. */
    String render(SavedModel model, Provenance.Origin origin, RecordVersion version) {
        String text = privacy.isEmpty() ? renderProject(model, origin) : renderStudy(model);
        return version == RecordVersion.V1
                ? text
                : CardMetadata.of(model, baseModel)
                        + text
                        + ColumnsOnnx.of(model).map(ModelCard::onnx).orElse("");
    }

    private static String onnx(ColumnsOnnx export) {
        return section(
                "## ONNX",
                export.obstacle().isPresent()
                        ? "No ONNX file of this model takes raw columns."
                        : "`model.onnx` takes encoded features. `" + ColumnsOnnx.FILE
                                + "` takes these raw columns, each of shape `[N, 1]`:",
                export.description().stream());
    }

    private String renderStudy(SavedModel model) {
        return summary(model, Provenance.Origin.FEDERATION.introduction(), "study    ")
                + (evaluation.isEmpty()
                        ? ""
                        : section("## Evaluation", "From sums over the held-out rows.", evaluation.stream()))
                + section(
                        "## Privacy",
                        "Nobody can verify a member's rows, training or noise, and the implementation has had no independent audit.",
                        privacy.stream())
                + description(model);
    }

    private String renderProject(SavedModel model, Provenance.Origin origin) {
        Metric metric = model.manifest().schema().metric();
        return summary(model, origin.introduction(), "project  ")
                + (evaluation.isEmpty()
                        ? ""
                        : section(
                                "## Evaluation",
                                "A baseline is the score of the best constant prediction.",
                                evaluation.stream()))
                + description(model)
                + section(
                        "## Learning curve",
                        "Validation " + metric.label() + " after each round.",
                        curve.stream().map(point -> "round " + point.round() + ": " + metric.format(point.value())))
                + (contributors.isEmpty()
                        ? ""
                        : section(
                                "## Contributors",
                                "Identity, role and pay.",
                                contributors.stream()
                                        .map(each -> each.identity() + "  " + each.role() + "  " + each.paid())))
                + section("## Verify", howToVerify(origin), Stream.of(verifyCommand));
    }

    private static String howToVerify(Provenance.Origin origin) {
        return "This card and `" + ModelStatement.FILE + "` are unsigned claims. "
                + origin.obstacle()
                        .map(reason -> "The model cannot be trained again: " + reason
                                + ".\nTo compare the files with that record:")
                        .orElse("That record has digests of the data, with which anyone can confirm a guessed file.\n"
                                + "To train again on the data, and compare the weights, metrics and files:");
    }

    private String summary(SavedModel model, String introduction, String origin) {
        return section(
                "# Model card",
                introduction,
                Stream.of(
                        "model    " + ModelFolder.savedId(model),
                        origin + project,
                        "shape    " + model.manifest(),
                        "result   " + result));
    }

    private String description(SavedModel model) {
        return section(
                        "## Use",
                        "`model.safetensors` has the trained tensors, and `config.json` the preprocessing and labels. In this folder:",
                        Stream.of("autonet predict . " + predictArguments(model)))
                + section("## Data", DATA_INTRODUCTION, data.stream())
                + section(
                        "## Recipe",
                        "The model has " + model.manifest().parameterCount() + " trained parameters.",
                        Stream.of(recipe, model.manifest().settings())
                                .flatMap(settings -> settings.entrySet().stream())
                                .map(setting -> setting.getKey() + ": " + setting.getValue()));
    }

    /** The lines of a rendered card's section about the data, up to the one about the split. */
    static List<String> dataLines(String card) {
        return card.lines()
                .dropWhile(line -> !line.equals(DATA_INTRODUCTION))
                .skip(2)
                .takeWhile(line -> line.startsWith(INDENT) && !line.startsWith(INDENT + "split "))
                .map(line -> line.substring(INDENT.length()))
                .toList();
    }

    /** What follows the folder in a {@code predict} command for this model. */
    public static String predictArguments(SavedModel model) {
        ExampleSchema schema = model.manifest().schema();
        return schema.target() instanceof ExampleSchema.NextToken || schema.hasRewards() ? "--prompt TEXT" : "INPUT";
    }

    private static String section(String heading, String introduction, Stream<String> lines) {
        return lines.map(line -> INDENT + TerminalText.escape(line) + "\n")
                .collect(Collectors.joining("", heading + "\n\n" + introduction + "\n\n", "\n"));
    }
}
