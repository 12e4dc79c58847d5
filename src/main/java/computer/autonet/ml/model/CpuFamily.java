package computer.autonet.ml.model;

import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Base class of supervised families: it writes and validates manifests, and trains the subclass's {@link NeuralNetwork}. */
public abstract class CpuFamily extends ReproducibleFamily {
    private static final String PENALTY = "l2";
    private static final int SEGMENTS = 24;

    /** Builds the architecture, before the tensors of {@code frozen} are loaded. */
    protected abstract NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen);

    @Override
    protected final CpuModel build(ModelManifest manifest, Map<String, byte[]> blobs, int threads) {
        return build(manifest, blobs, threads, (network, frozen) -> frozen.load());
    }

    /** {@code loader} loads the frozen tensors, once the manifest has passed all checks. */
    protected final CpuModel build(
            ModelManifest manifest,
            Map<String, byte[]> blobs,
            int threads,
            BiConsumer<NeuralNetwork, FrozenWeights> loader) {
        requireSupported(manifest.schema());
        var settings = new ModelSettings(manifest.settings());
        var frozen = new FrozenWeights(new FrozenBlobs(manifest.frozen(), blobs));
        NeuralNetwork network = network(manifest.schema(), settings, frozen);
        float penalty = settings.fraction(PENALTY);
        ClassWeights classWeights = ClassWeights.read(settings, manifest.schema());
        settings.allowRowWeights();
        settings.requireAllRead();
        if (network.layout().size() != manifest.parameterCount()
                || network.costPerExample() != manifest.costPerExample()) {
            throw ModelSettings.invalid("manifest must declare "
                    + network.layout().size() + " parameters and a cost of " + network.costPerExample());
        }
        loader.accept(network, frozen);
        return new CpuModel(network, Objective.of(manifest.schema()), classWeights, penalty, Backend.cpu(threads));
    }

    @Override
    public boolean supportsRowWeights() {
        return true;
    }

    @Override
    public Hyperparameters scaledDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return ScaledDefaults.compressed(defaults(manifest, exampleCount, solvers), solvers);
    }

    /** Throws RECIPE_INVALID unless the schema is labelled and this family supports it. */
    protected final void requireSupported(ExampleSchema schema) {
        if (!supports(schema) || schema.learnsEmbeddings()) {
            throw new TrainingException(
                    Reason.RECIPE_INVALID,
                    "model " + name() + " cannot read " + schema.input(),
                    "use mlp for tables, cnn for images or a pretrained BERT model for text");
        }
    }

    /** Checks a request for a family that trains from scratch. */
    protected final void requireFromScratch(Request request) {
        requireSupported(request.sample().schema());
        if (request.pretrained().isPresent() || request.loraRank() != 0) {
            throw new TrainingException(
                    Reason.RECIPE_INVALID,
                    "pretrained models and LoRA are for text, and this data has "
                            + request.sample().schema().input(),
                    "leave out --model and --lora, or name a text column with --text");
        }
    }

    /** The L2 penalty for a Gaussian prior on the weights: it weighs less the more examples there are. */
    protected static double penalty(Request request, double priorPrecision, double max) {
        return Math.min(max, priorPrecision / request.exampleCount());
    }

    /**
     * Builds the manifest of a new model.
     *
     * @param architecture the settings that {@link #network} reads
     * @param penalty the L2 coefficient, from 0 to 1
     * @param frozen the contents of frozen blobs by name
     */
    protected final Design assemble(
            Request request, Map<String, ?> architecture, double penalty, Map<String, byte[]> frozen) {
        return assemble(request, architecture, penalty, FrozenBlobs.of(frozen));
    }

    /** The same for blobs that are already hashed. */
    protected final Design assemble(Request request, Map<String, ?> architecture, double penalty, FrozenBlobs frozen) {
        Map<String, String> settings = new TreeMap<>();
        architecture.forEach((name, value) -> settings.put(name, String.valueOf(value)));
        ExampleSchema schema = request.sample().schema();
        NeuralNetwork network = network(schema, new ModelSettings(settings), new FrozenWeights(frozen));
        settings.put(PENALTY, Float.toHexString((float) penalty));
        return new Design(
                new ModelManifest(
                        name(),
                        schema,
                        settings,
                        frozen.references(),
                        request.preprocessing(),
                        network.layout().size(),
                        network.costPerExample()),
                frozen.contents());
    }

    /** Hyperparameters with which a solver sees about {@code examplesPerRound} examples, within limits on its steps. */
    public static Hyperparameters schedule(
            int rounds, long examplesPerRound, int batch, int minSteps, int maxSteps, int learningRateMicros) {
        int steps = (int) Math.max(minSteps, Math.min(maxSteps, examplesPerRound / batch));
        return new Hyperparameters(rounds, steps, batch, learningRateMicros, (steps + SEGMENTS - 1) / SEGMENTS);
    }
}
