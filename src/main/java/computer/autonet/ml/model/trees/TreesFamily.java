package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.ReproducibleFamily;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The family {@code trees}: gradient-boosted decision trees for classification and regression on tables (TREE-08). */
public final class TreesFamily extends ReproducibleFamily implements BoostedFamily {
    public static final String NAME = "trees";

    /** A step grows a tree for each class, so time and size grow with their number. */
    private static final int MAX_CLASSES = 256;

    /** Every round publishes a whole vector; this one has 64 MiB. */
    private static final int MAX_PARAMETERS = 1 << 24;

    /** The multiply-adds of a network that take about as long as one row's path through one tree. */
    private static final int COST_PER_TREE = 32;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Features && !schema.learnsEmbeddings();
    }

    @Override
    public boolean supportsRowWeights() {
        return true;
    }

    @Override
    public boolean supportsBounty(ModelManifest manifest) {
        return true;
    }

    @Override
    public Design design(Request request) {
        return design(request, defaultsFor(request).settings());
    }

    private static Design design(Request request, TreeSettings settings) {
        ExampleSchema schema = request.sample().schema();
        Hyperparameters schedule = new TreeDefaults(schema, request.exampleCount())
                .schedule(settings.shape(schema), TreeDefaults.USUAL_SOLVERS);
        return design(request, settings, TreeDefaults.USUAL_SOLVERS * schedule.rounds() * schedule.steps());
    }

    /** A model with explicit settings, and room for {@code capacity} boosting steps. */
    public static Design design(Request request, TreeSettings settings, int capacity) {
        ExampleSchema schema = request.sample().schema();
        TreeEnsemble.Shape shape = settings.shape(schema).withCapacity(capacity);
        return new Design(
                new ModelManifest(
                        NAME,
                        schema,
                        settings.toMap(),
                        Map.of(),
                        request.preprocessing(),
                        shape.parameterCount(),
                        cost(shape)),
                Map.of());
    }

    @Override
    public List<Design> variants(Request request) {
        return defaultsFor(request).variants().stream()
                .map(settings -> design(request, settings))
                .toList();
    }

    private TreeDefaults defaultsFor(Request request) {
        ExampleSchema schema = request.sample().schema();
        requireSupported(schema);
        if (request.pretrained().isPresent() || request.loraRank() != 0) {
            throw refusal("trees use neither a pretrained model nor LoRA", "leave out --lora");
        }
        if (Math.min(request.exampleCount(), EncodedExamples.maxCount(schema)) * BoostingLoss.outputs(schema)
                > MAX_SCORES) {
            throw refusal(
                    request.exampleCount() + " rows of " + schema.target() + " are too many for trees",
                    "use --model mlp, or merge rare classes");
        }
        return new TreeDefaults(schema, request.exampleCount());
    }

    private void requireSupported(ExampleSchema schema) {
        if (!supports(schema)) {
            throw refusal(
                    "model trees needs a labelled table, and this data has " + schema.input(), "use --model auto");
        }
        if (BoostingLoss.outputs(schema) > MAX_CLASSES) {
            throw refusal(
                    "trees take at most " + MAX_CLASSES + (schema.hasTags() ? " tags" : " classes")
                            + ", and this data has " + BoostingLoss.outputs(schema),
                    "use --model mlp, or merge rare classes");
        }
        if (TreeSettings.inputs(schema) > Tree.MAX_VALUE) {
            throw refusal(
                    "trees take at most " + Tree.MAX_VALUE + " inputs, and this data has "
                            + TreeSettings.inputs(schema),
                    "use --model mlp, or leave out columns with --ignore");
        }
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return new TreeDefaults(manifest.schema(), exampleCount).schedule(shape(manifest), solvers);
    }

    /** Each solver would score the trees of all others, and its own trees would not correct theirs. */
    @Override
    public OptionalInt localSolvers() {
        return OptionalInt.of(1);
    }

    @Override
    public Hyperparameters localDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return new TreeDefaults(manifest.schema(), exampleCount).localSchedule(shape(manifest), isAdaptive(manifest));
    }

    /** Whether the model consists of trees that are grown by the rules for large tables (TREE-09 to TREE-11). */
    public static boolean isAdaptive(ModelManifest manifest) {
        return manifest.family().equals(NAME)
                && TreeSettings.read(new ModelSettings(manifest.settings())).adaptive();
    }

    /**
     * A new model with the settings that suit the {@link #localDefaults} for this many rows.
     *
     * @param adaptive whether a large table gets adaptive trees
     */
    public static SavedModel withLocalSettings(SavedModel model, long rows, boolean adaptive) {
        ModelManifest manifest = model.manifest();
        TreeSettings local = new TreeDefaults(manifest.schema(), rows)
                .local(TreeSettings.read(new ModelSettings(manifest.settings())), adaptive);
        for (var setting : local.toMap().entrySet()) {
            manifest = manifest.withSetting(setting.getKey(), setting.getValue());
        }
        int capacity = shape(model.manifest()).capacity();
        return holding(
                model, manifest, new TreeEnsemble(local.shape(manifest.schema()).withCapacity(capacity), List.of()));
    }

    @Override
    protected TrainableModel build(ModelManifest manifest, Map<String, byte[]> frozen, int threads) {
        TreeEnsemble.Shape shape = shape(manifest);
        var declared = new ModelSettings(manifest.settings());
        TreeSettings settings = TreeSettings.read(declared);
        ClassWeights weights = ClassWeights.read(declared, manifest.schema());
        boolean privateRows = declared.has(PRIVATE_ROWS) && declared.integer(PRIVATE_ROWS, 1, 1) == 1;
        declared.allowRowWeights();
        declared.requireAllRead();
        if (!manifest.frozen().isEmpty() || manifest.costPerExample() != cost(shape)) {
            throw ModelSettings.invalid("manifest must declare no frozen weights and a cost of " + cost(shape));
        }
        if (shape.leaves() > TreeSettings.maxLeaves(manifest.schema(), settings.bins())) {
            throw ModelSettings.invalid("trees have too many leaves for " + shape.inputs() + " inputs");
        }
        return new TreesModel(manifest, settings, weights, privateRows, threads);
    }

    @Override
    public TreeEnsemble.Shape ensembleShape(ModelManifest manifest) {
        return shape(manifest);
    }

    /** The sizes that an untrusted manifest declares; throws RECIPE_INVALID if they are inconsistent. */
    public static TreeEnsemble.Shape shape(ModelManifest manifest) {
        new TreesFamily().requireSupported(manifest.schema());
        TreeEnsemble.Shape empty =
                TreeSettings.read(new ModelSettings(manifest.settings())).shape(manifest.schema());
        TreeEnsemble.Shape shape =
                empty.withCapacity((manifest.parameterCount() - TreeEnsemble.HEADER_SIZE) / empty.stepSize());
        if (shape.parameterCount() != manifest.parameterCount()
                || shape.capacity() < 1
                || shape.capacity() > maxCapacity(shape)) {
            throw ModelSettings.invalid(
                    "parameter count is not that of 1 to " + maxCapacity(shape) + " boosting steps");
        }
        return shape;
    }

    private static long cost(TreeEnsemble.Shape shape) {
        return (long) COST_PER_TREE * shape.capacity() * shape.outputs();
    }

    /** The trees in untrusted parameters; throws PARAMETERS_MISMATCH if they are malformed or of another model (TREE-02). */
    public static TreeEnsemble read(ModelManifest manifest, float[] parameters) {
        String remedy = "fetch the model again, or train a new one";
        try {
            TreeEnsemble ensemble = TreeEnsemble.parse(parameters);
            if (!ensemble.shape().equals(shape(manifest))) {
                throw new TrainingException(
                        TrainingException.Reason.PARAMETERS_MISMATCH,
                        "the trees' header does not match the manifest",
                        remedy);
            }
            return ensemble;
        } catch (MalformedParameters e) {
            throw new TrainingException(
                    TrainingException.Reason.PARAMETERS_MISMATCH,
                    "the trees are malformed (" + e.getMessage() + ")",
                    remedy,
                    e);
        }
    }

    /** The boosting steps that a model holds, of all its solvers together. */
    public static int usedSteps(SavedModel model) {
        return read(model.manifest(), model.parameters().toArray()).steps();
    }

    /** The most boosting steps that a vector of such trees can hold. */
    public static int maxCapacity(ModelManifest manifest) {
        return maxCapacity(shape(manifest));
    }

    static int maxCapacity(TreeEnsemble.Shape shape) {
        return Math.min(Tree.MAX_VALUE, (MAX_PARAMETERS - TreeEnsemble.HEADER_SIZE) / shape.stepSize());
    }

    /** The same trees with room for {@code steps} boosting steps in all; throws RECIPE_INVALID if that is too few or too many. */
    public static SavedModel withCapacity(SavedModel model, int steps) {
        ModelManifest old = model.manifest();
        TreeEnsemble ensemble = read(old, model.parameters().toArray());
        int min = Math.max(1, ensemble.steps());
        if (steps < min || steps > maxCapacity(old)) {
            throw refusal(
                    "this model can hold " + min + " to " + maxCapacity(old) + " boosting steps, not " + steps,
                    "change --rounds, --steps or --solvers");
        }
        return holding(model, old, ensemble.withCapacity(steps));
    }

    /** The model with other trees, and with a manifest like {@code old} that declares their size. */
    private static SavedModel holding(SavedModel model, ModelManifest old, TreeEnsemble resized) {
        var manifest = new ModelManifest(
                NAME,
                old.schema(),
                old.settings(),
                old.frozen(),
                old.preprocessing(),
                resized.shape().parameterCount(),
                cost(resized.shape()));
        return new SavedModel(manifest, model.frozen(), model.preprocessing(), Parameters.of(resized.toArray()));
    }

    @Override
    protected float[] knownAnswerStart(ModelManifest manifest) {
        return new TreeEnsemble(shape(manifest), List.of()).toArray();
    }

    @Override
    protected KnownAnswer knownAnswer() {
        return knownAnswer(
                new TreeSettings(6, 2, 16, 500, 80, 60, 50, 3, false),
                60,
                "078255c55f576cf784cb43570f989d583faa58f5b7d7f710c712171ac97b9749");
    }

    /** An adaptive tree, with enough thresholds for both searches of TREE-10. */
    @Override
    protected List<KnownAnswer> knownAnswersOfVariants() {
        return List.of(knownAnswer(
                new TreeSettings(6, 2, 64, 500, 80, 60, 0, 3, true),
                100,
                "4a5808bfff2a57422c58f1f42a8112971371cef97b66cec44bc35f3ad10de417"));
    }

    private KnownAnswer knownAnswer(TreeSettings settings, int rows, String expected) {
        var schema = new ExampleSchema(new ExampleSchema.Features(4, List.of(3, 4)), new ExampleSchema.Classes(3));
        EncodedExamples examples = RandomExamples.of(schema, rows, 1);
        return new KnownAnswer(design(RandomExamples.request(examples, 0), settings, 2), examples, expected);
    }

    private static TrainingException refusal(String problem, String remedy) {
        return new TrainingException(TrainingException.Reason.RECIPE_INVALID, problem, remedy);
    }
}
