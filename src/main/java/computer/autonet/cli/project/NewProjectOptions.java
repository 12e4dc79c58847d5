package computer.autonet.cli.project;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ImageSets;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.PercentConverter;
import computer.autonet.terminal.TimeConverters;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags that set the terms of a new project. */
@Topic("Project")
final class NewProjectOptions {
    private static final Pattern SHAPE = Pattern.compile("(\\d{1,4})x(\\d{1,4})x(\\d{1,4})");
    private static final long MILLIS = 1_000;
    private static final long DEFAULT_PHASE_MILLIS = 60_000;

    /** The law's default limit. Only this size paid anything after round 1 when it was measured (docs/network/challenges.md). */
    private static final long ADVISED_HELD_OUT = Parameter.TRUTH_EXAMPLES.byDefault();

    @Option(names = "--name", paramLabel = "TEXT", required = true, description = "For people.")
    String name = "";

    @Option(
            names = "--dataset",
            paramLabel = "SET",
            defaultValue = "digits",
            description =
                    "digits, fashion, ROWSxCOLSxCLASSES of grey images (for these three the default model is mlp), or a sample of the solvers' data as train reads it. The sample is not uploaded, but it needs --publish-data; default: ${DEFAULT-VALUE}.")
    String dataset = "digits";

    @Option(
            names = "--publish-data",
            description = "Let anyone read the column names, statistics, categories and labels of your --dataset.")
    boolean publishData;

    @Option(
            names = "--publish-model",
            description = "Let anyone read the weights of --from or of a local or private --model.")
    boolean publishModel;

    @Option(names = "--label", paramLabel = "COLUMN", description = "The column of the sample to predict.")
    @Nullable
    String label;

    @Option(names = "--text", paramLabel = "COLUMN", description = "The column of the sample that has free text.")
    @Nullable
    String text;

    @Option(
            names = "--image-size",
            paramLabel = "PIXELS",
            description = "The side to which images are scaled, as in train.")
    @Nullable
    Integer imageSize;

    @Option(names = "--max-tokens", paramLabel = "N", description = "The tokens of one example, as in train.")
    @Nullable
    Integer maxTokens;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "Models to publish; default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--reward",
            paramLabel = "ATN",
            defaultValue = "100",
            description = "Reward per round; default: ${DEFAULT-VALUE}.")
    String reward = "100";

    @Option(
            names = "--truths",
            paramLabel = "1|3|5",
            defaultValue = "3",
            description = "Number of held-out sets that evaluate each round, from proposers with different "
                    + "owners. With 1, a single party supplies it: you or a --proposer; default: "
                    + "${DEFAULT-VALUE}.")
    int truths;

    @Option(
            names = "--proposer",
            paramLabel = "OWNER",
            description = "An allowed proposer, by address or name in the keystore; repeatable. Default: anyone"
                    + " if --truths is above 1; otherwise only you.")
    List<String> proposers = List.of();

    @Option(
            names = "--attempts",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often a round may fail before the project pauses; default: ${DEFAULT-VALUE}.")
    int attempts;

    @Option(
            names = "--phase-seconds",
            converter = TimeConverters.FractionalSeconds.class,
            paramLabel = "SECONDS",
            description =
                    "Maximum duration of each phase; default: 60, or more if a large model cannot be evaluated in that time.")
    @Nullable
    Double phaseSeconds;

    @Option(names = "--private-data", description = "Keep solvers' data private. Their training cannot be verified.")
    boolean privateData;

    @Option(
            names = "--member",
            paramLabel = "ID",
            arity = "1..*",
            split = ",",
            description =
                    "With --private-data: a consortium, as addresses, keystore names or files of addresses. Only these may solve, and each accepted update earns a fixed share.")
    List<String> members = new ArrayList<>();

    @Option(
            names = "--open-data",
            description =
                    "With --court: solvers publish their data, so that anyone can challenge an update. Otherwise only its committee can.")
    boolean openData;

    @Option(
            names = "--work-pay",
            paramLabel = "PERCENT",
            converter = PercentConverter.class,
            description = "Share of the solvers' reward paid for training verified by replay; the rest is for "
                    + "usefulness. 25%% to 100%%, not with --private-data; default: 50%%.")
    @Nullable
    Long workPay;

    @Option(
            names = "--private-weight",
            paramLabel = "PERCENT",
            converter = PercentConverter.class,
            description = "With --private-data: factor applied to an update's step in the average and to its "
                    + "reward. 25%% to 100%%; default: 50%%.")
    @Nullable
    Long privateWeight;

    @Option(
            names = "--samples",
            paramLabel = "N",
            defaultValue = "0",
            description = "Replay only N segments of 32 steps from each training run, sampled after the solver "
                    + "commits; default: the full run.")
    int samples;

    @Option(
            names = "--learning-rate-micros",
            paramLabel = "N",
            description = "In millionths; default: the model's standard.")
    @Nullable
    Integer learningRateMicros;

    @Option(names = "--fund", paramLabel = "ATN", description = "Amount to send to the project's escrow.")
    @Nullable
    String fund;

    @Mixin
    TrainingOptions training = new TrainingOptions();

    Amount reward() {
        return Parse.amount(reward);
    }

    Amount funds() {
        return fund == null ? Amount.ZERO : Parse.amount(fund);
    }

    /** A model's default plan, its initial parameters, all blobs that participants need, and the sizes of the tensors in each. */
    record StartingPoint(
            TrainingPlan plan, BlobId parameters, List<byte[]> blobs, Function<byte[], List<Integer>> tensorSizes) {}

    StartingPoint startingPoint(CliContext context, Consumer<String> progress) {
        boolean builtIn = label == null
                && text == null
                && training.from == null
                && imageSize == null
                && maxTokens == null
                && training.trainable.isEmpty()
                && training.loraTargets.isEmpty()
                && (training.model == null
                        || !training.model.toLowerCase(Locale.ROOT).endsWith(".onnx"))
                && training.loraRank == 0
                && !"jepa".equals(training.model)
                && !"conv-jepa".equals(training.model)
                && (SHAPE.matcher(dataset).matches()
                        || PathNames.existing(dataset).isEmpty()
                        || context.images().test(dataset).isPresent());
        if (builtIn) {
            ModelSpec spec = spec(context.images());
            progress.accept("computing initial parameters of " + spec);
            Parameters initial = Parameters.of(context.trainer().get().initial(spec, training.seed));
            return new StartingPoint(
                    TrainingPlan.standard(spec, training.seed),
                    initial.id(),
                    List.of(initial.encode()),
                    blob -> List.of());
        }
        if (!publishData && PathNames.existing(dataset).isPresent()) {
            throw CliException.users(
                    "CONSENT_MISSING",
                    "the project would publish the column names, statistics, categories and labels of " + dataset,
                    "add --publish-data to let anyone read them");
        }
        requireConsent(hasOwnWeights());
        ModelDesigner.Designed designed = design(context.designer(), progress);
        requireConsent(designed.privateBase());
        if (training.batch != null) {
            designed.checkBatch(training.batch);
        }
        ModelFamily.Hyperparameters defaults = designed.defaults();
        var plan = new TrainingPlan(
                designed.model().manifest(),
                training.seed,
                defaults.steps(),
                defaults.batch(),
                defaults.learningRateMicros());
        return new StartingPoint(plan, designed.model().id(), designed.model().blobs(), designed.model()::tensorSizes);
    }

    private void requireConsent(boolean privateWeights) {
        if (privateWeights && !publishModel) {
            throw CliException.users(
                    "CONSENT_MISSING",
                    "the project would publish the weights that it starts from",
                    "add --publish-model to let anyone read them");
        }
    }

    private boolean hasOwnWeights() {
        return training.from != null
                || (training.model != null && PathNames.existing(training.model).isPresent());
    }

    private ModelDesigner.Designed design(ModelDesigner designer, Consumer<String> progress) {
        var sample = new ModelDesigner.SampleData(
                Path.of(dataset),
                Optional.ofNullable(label),
                Optional.ofNullable(text),
                Optional.ofNullable(imageSize),
                Optional.ofNullable(maxTokens));
        return designer.design(sample, training.choice(), progress);
    }

    private ModelSpec spec(ImageSets images) {
        Optional<GreyImages> known = images.test(dataset);
        if (known.isPresent()) {
            GreyImages set = known.get();
            return new ModelSpec(architecture(), set.rows(), set.cols(), set.classes());
        }
        Matcher shape = SHAPE.matcher(dataset);
        if (!shape.matches()) {
            throw CliException.users(
                    "DATASET_UNKNOWN",
                    "'" + dataset + "' is neither a set nor a shape nor a file",
                    "write digits, fashion, or ROWSxCOLSxCLASSES such as 28x28x10");
        }
        return new ModelSpec(
                architecture(),
                Integer.parseInt(shape.group(1)),
                Integer.parseInt(shape.group(2)),
                Integer.parseInt(shape.group(3)));
    }

    private ModelSpec.Architecture architecture() {
        return ModelSpec.Architecture.ofLabel(
                "auto".equals(training.model) ? "cnn" : Objects.requireNonNullElse(training.model, "mlp"));
    }

    /** DATA-02: participants that divide the named set could not do more rounds, and the project would wait for ever. */
    void requireTruth(ImageSets images) {
        OptionalInt most = images.rounds(dataset);
        if (most.isPresent() && rounds > most.getAsInt()) {
            throw CliException.users(
                    "ROUNDS_EXCEED_TRUTH",
                    dataset + " has held-out data for " + Plural.count(most.getAsInt(), "round") + ", not for "
                            + rounds,
                    "ask for fewer; or, if proposers have other images, give --dataset their shape");
        }
    }

    /** On private data, solvers outside a consortium earn only for gains that stand out from the measurement's noise (SCORE-09). */
    Optional<String> heldOutWarning(ProjectTerms terms, Law law, ImageSets images) {
        if (!terms.privateData() || terms.isConsortium()) {
            return Optional.empty();
        }
        int limit = terms.phases().examples(law, terms.recipe(), training.solvers, truths);
        OptionalInt perRound =
                terms.recipe().manifest().isEmpty() ? images.heldOutPerRound(dataset) : OptionalInt.empty();
        int size = perRound.isPresent() ? Math.min(limit, perRound.getAsInt() / truths) : limit;
        return size >= ADVISED_HELD_OUT
                ? Optional.empty()
                : Optional.of("held-out sets of at most " + size
                        + " examples are too small to tell a gain from noise, so honest solvers may earn nothing after the first round; sets of "
                        + ADVISED_HELD_OUT
                        + " help a little, and a consortium (--member) pays for every accepted update");
    }

    /** Doubles the default until coordinators can evaluate the smallest held-out sets (PROJ-29). The rules check the counts later. */
    private PhaseTimes phases(Recipe recipe, Law law, Consumer<String> progress) {
        if (phaseSeconds != null) {
            return PhaseTimes.each(Math.round(phaseSeconds * MILLIS));
        }
        long millis = DEFAULT_PHASE_MILLIS;
        while (recipe.manifest().isPresent()
                && 2 * millis <= law.get(Parameter.LONGEST_PHASE)
                && PhaseTimes.each(millis).examples(law, recipe, Math.max(1, training.solvers), Math.max(1, truths))
                        < Parameter.TRUTH_EXAMPLES.least()) {
            millis *= 2;
        }
        if (millis > DEFAULT_PHASE_MILLIS) {
            progress.accept("each phase may take " + millis / MILLIS
                    + " s, so that coordinators can evaluate this model; --phase-seconds changes that");
        }
        return PhaseTimes.each(millis);
    }

    ProjectTerms terms(StartingPoint start, List<Identity> named, Amount perRound, Law law, Consumer<String> progress) {
        Recipe standard = start.plan().toRecipe();
        var recipe = new Recipe(
                standard.model(),
                standard.rows(),
                standard.cols(),
                standard.classes(),
                training.seed,
                training.steps == null ? standard.steps() : training.steps,
                training.batch == null ? standard.batch() : training.batch,
                learningRateMicros == null ? standard.learningRateMicros() : learningRateMicros,
                standard.segmentSteps(),
                standard.manifest());
        return new ProjectTerms(
                name,
                recipe,
                start.parameters(),
                rounds,
                perRound,
                training.solvers,
                training.coordinators,
                truths,
                named,
                attempts,
                phases(recipe, law, progress),
                privateData,
                samples,
                Objects.requireNonNullElse(workPay, privateData ? 0 : ProjectTerms.USUAL_SHARE),
                Objects.requireNonNullElse(privateWeight, privateData ? ProjectTerms.USUAL_SHARE : 0),
                Optional.empty(),
                Optional.empty());
    }
}
