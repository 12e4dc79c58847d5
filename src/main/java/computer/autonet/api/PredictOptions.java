package computer.autonet.api;

import computer.autonet.ml.data.column.DateOrder;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.prediction.DecisionThreshold;
import computer.autonet.ml.prediction.DetailRequest;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.PromptSettings;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The flags of {@code autonet predict}. It is immutable: each method returns a changed copy, or throws {@link AutonetException}
 * for an invalid value. Prediction ignores the options for generation, and generation those for tables.
 */
public final class PredictOptions {
    /** Changed only before it is assigned to the final field, which publishes it safely. */
    private static final class Values {
        Optional<String> text = Optional.empty();
        Optional<DecimalMark> decimal = Optional.empty();
        Optional<DateOrder> dateOrder = Optional.empty();
        Optional<String> encoding = Optional.empty();
        Optional<String> sheet = Optional.empty();
        List<String> keep = List.of();
        ComputeEngine engine = ComputeEngine.CPU;
        Optional<Integer> device = Optional.empty();
        Quantization quantization = Quantization.NONE;
        boolean keepGoing = false;
        boolean explain = false;
        Optional<Double> interval = Optional.empty();
        Optional<DecisionThreshold> threshold = Optional.empty();
        Optional<Boolean> chat = Optional.empty();
        Optional<String> system = Optional.empty();
        int maxTokens = 128;
        Optional<Double> temperature = Optional.empty();
        double topP = 0.9;
        long seed = 1;
        List<String> stop = List.of();

        Values copy() {
            var copy = new Values();
            copy.text = text;
            copy.decimal = decimal;
            copy.dateOrder = dateOrder;
            copy.encoding = encoding;
            copy.sheet = sheet;
            copy.keep = keep;
            copy.engine = engine;
            copy.device = device;
            copy.quantization = quantization;
            copy.keepGoing = keepGoing;
            copy.explain = explain;
            copy.interval = interval;
            copy.threshold = threshold;
            copy.chat = chat;
            copy.system = system;
            copy.maxTokens = maxTokens;
            copy.temperature = temperature;
            copy.topP = topP;
            copy.seed = seed;
            copy.stop = stop;
            return copy;
        }
    }

    private final Values values;
    private final GenerationSettings generation;
    private final DetailRequest details;

    private PredictOptions(Values values) {
        LanguageModels.requireCompatible(values.quantization, values.engine);
        this.values = values;
        details = new DetailRequest(values.explain, values.interval, values.threshold);
        generation = generation(values, false);
    }

    private static GenerationSettings generation(Values values, boolean restricted) {
        double temperature = values.temperature.orElse(PromptSettings.defaultTemperature(restricted));
        return new GenerationSettings(values.maxTokens, temperature, values.topP, values.seed, values.stop, 0);
    }

    public static PredictOptions defaults() {
        return new PredictOptions(new Values());
    }

    /** The text column, if its name differs from that in the training data. */
    public PredictOptions text(String column) {
        return with(copy -> copy.text = Optional.of(column));
    }

    /** The decimal mark: {@code point} or {@code comma}. Default: the model's, unless the numbers prove another. */
    public PredictOptions decimal(String mark) {
        return with(copy -> copy.decimal = Optional.of(choice("decimal", mark, DecimalMark.values())));
    }

    /** How to read 01/02/03: {@code dmy}, {@code mdy} or {@code ymd}. Default: the model's, unless the dates prove another. */
    public PredictOptions dateOrder(String order) {
        return with(copy -> copy.dateOrder = Optional.of(choice("dateOrder", order, DateOrder.values())));
    }

    /** The encoding of a text file, such as windows-1251. Default: UTF-8. */
    public PredictOptions encoding(String name) {
        return with(copy -> copy.encoding = Optional.of(name));
    }

    /** The sheet of a workbook, by name or number. Default: the first with the model's columns. */
    public PredictOptions sheet(String name) {
        return with(copy -> copy.sheet = Optional.of(name));
    }

    /** The columns to copy to {@link Prediction#kept}. */
    public PredictOptions keep(String... columns) {
        return with(copy -> copy.keep = List.of(columns));
    }

    /**
     * Answers a table in which a column is unusable in nearly all rows, each with its {@link Prediction#warning}, instead of refusing
     * it. A malformed row still ends the call.
     */
    public PredictOptions keepGoing(boolean enabled) {
        return with(copy -> copy.keepGoing = enabled);
    }

    /** Trees: computes {@link Prediction#explanations}. */
    public PredictOptions explain(boolean enabled) {
        return with(copy -> copy.explain = enabled);
    }

    /** Regression: computes {@link Prediction#low} and {@link Prediction#high} for this percentage of true values, from 50 to 99. */
    public PredictOptions interval(double percent) {
        return with(copy -> copy.interval = Optional.of(percent));
    }

    /** Predicts the class 1, true or yes from this probability on, or each tag above it. Other classes must be named. */
    public PredictOptions threshold(double probability) {
        return with(copy -> copy.threshold = Optional.of(new DecisionThreshold(Optional.empty(), probability)));
    }

    /** Predicts this one of two classes from this probability on. */
    public PredictOptions threshold(String label, double probability) {
        return with(copy -> copy.threshold = Optional.of(new DecisionThreshold(Optional.of(label), probability)));
    }

    /** {@code cpu}, the default, or {@code gpu}, which give the same bits on every machine, or {@code djl} for PyTorch. See {@link TrainOptions#engine}. */
    public PredictOptions engine(String name) {
        return with(copy -> copy.engine = choice("engine", name, ComputeEngine.values()));
    }

    /** The GPU, by its number in {@code autonet device check}. Default: the fastest exact one. */
    public PredictOptions device(int number) {
        return with(copy -> copy.device = Optional.of(number));
    }

    /**
     * Rounds the weights, which changes the results a little. {@code int8} halves a language model's memory, and {@code int4} cuts it to a
     * third. A text encoder takes {@code int8}. Default: {@code none}.
     */
    public PredictOptions quantize(String type) {
        return with(copy -> copy.quantization = choice("quantize", type, Quantization.values()));
    }

    /** Generation: whether the prompt is a user's message, in the model's chat template. Default: true for a chat model. */
    public PredictOptions chat(boolean enabled) {
        return with(copy -> copy.chat = Optional.of(enabled));
    }

    /** Generation: the system message, which makes the prompt a chat. */
    public PredictOptions system(String message) {
        return with(copy -> copy.system = Optional.of(message));
    }

    /** Generation: the most tokens to generate. Default: 128. */
    public PredictOptions maxTokens(int count) {
        return with(copy -> copy.maxTokens = count);
    }

    /** Generation: from 0, always the most probable token, to 2. Default: 0.7, or 0 for a file with choices or a schema. */
    public PredictOptions temperature(double value) {
        return with(copy -> copy.temperature = Optional.of(value));
    }

    /** Generation: samples from the likeliest tokens with this total probability. Default: 0.9. */
    public PredictOptions topP(double probability) {
        return with(copy -> copy.topP = probability);
    }

    /** Generation: the same seed gives the same text. Default: 1. */
    public PredictOptions seed(long value) {
        return with(copy -> copy.seed = value);
    }

    /** Generation: ends before any of these texts. */
    public PredictOptions stop(String... texts) {
        return with(copy -> copy.stop = List.of(texts));
    }

    private PredictOptions with(Consumer<Values> change) {
        return AutonetException.guard(() -> {
            Values copy = values.copy();
            change.accept(copy);
            return new PredictOptions(copy);
        });
    }

    private static <E extends Enum<E>> E choice(String option, String name, E[] choices) {
        return Stream.of(choices)
                .filter(choice -> choice.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        "OPTIONS_INVALID",
                        option + " is '" + name + "'",
                        "give one of "
                                + Stream.of(choices)
                                        .map(choice -> choice.name().toLowerCase(Locale.ROOT))
                                        .toList()));
    }

    ModelFiles.InputFile file(Path input) {
        return new ModelFiles.InputFile(
                input,
                values.text,
                values.decimal.map(DecimalMark.COMMA::equals),
                values.dateOrder.map(DateOrder::name),
                values.encoding,
                values.sheet,
                Optional.empty(),
                values.keep,
                values.keepGoing);
    }

    DetailRequest details() {
        return details;
    }

    EngineChoice computeEngine() {
        return new EngineChoice(values.engine, values.device);
    }

    Quantization quantization() {
        return values.quantization;
    }

    GenerationSettings generation() {
        return generation;
    }

    int[] encode(ModelManifest model, TextGenerator generator, String prompt) {
        if (!prompts(Optional.empty(), List.of(), Optional.empty())
                .chats(() -> LanguageModels.expectsChat(model, generator::hasChatTemplate))) {
            return generator.encode(prompt);
        }
        var question = new ChatTurn("user", prompt);
        return generator.encodeChat(values.system
                .map(system -> List.of(new ChatTurn("system", system), question))
                .orElse(List.of(question)));
    }

    PromptSettings prompts(Optional<String> template, List<String> choices, Optional<String> schema) {
        boolean restricted = !choices.isEmpty() || schema.isPresent();
        PromptSettings settings =
                new PromptSettings(values.chat, values.system, generation(values, restricted)).withChoices(choices);
        settings = template.map(settings::withTemplate).orElse(settings);
        return schema.map(settings::withSchema).orElse(settings);
    }
}
