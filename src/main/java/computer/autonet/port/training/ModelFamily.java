package computer.autonet.port.training;

import computer.autonet.protocol.learning.Optimization;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.function.IntToLongFunction;

/** A kind of model, such as an MLP or a BERT encoder. Implementations are found by {@link ServiceLoader} and are cheap to create. */
public interface ModelFamily {
    /**
     * What a project owner asks for.
     *
     * @param preprocessing copied into the manifest
     * @param sample some training examples; they give the schema and typical sequence lengths
     * @param exampleCount size of the whole training set
     * @param pretrained a folder with {@code config.json} and {@code model.safetensors}
     * @param loraRank 0 to keep a pretrained model frozen
     * @param loraTargets the layers of a language model that LoRA adapts, as peft names them; empty for the default
     */
    record Request(
            Map<String, BlobRef> preprocessing,
            EncodedExamples sample,
            long exampleCount,
            Optional<Path> pretrained,
            int loraRank,
            List<String> loraTargets) {
        public Request {
            loraTargets = List.copyOf(loraTargets);
        }

        /** With the family's default targets. */
        public Request(
                Map<String, BlobRef> preprocessing,
                EncodedExamples sample,
                long exampleCount,
                Optional<Path> pretrained,
                int loraRank) {
            this(preprocessing, sample, exampleCount, pretrained, loraRank, List.of());
        }
    }

    /** A new model, and the contents of its manifest's frozen blobs by name. */
    record Design(ModelManifest manifest, Map<String, byte[]> frozen) {}

    /**
     * Recommended settings for federated averaging.
     *
     * @param steps of one solver in one round
     * @param optimization the learning rate is tuned for it, and does not suit another
     */
    record Hyperparameters(
            int rounds, int steps, int batch, int learningRateMicros, int segmentSteps, Optimization optimization) {
        /** Settings for plain averaging. */
        public Hyperparameters(int rounds, int steps, int batch, int learningRateMicros, int segmentSteps) {
            this(rounds, steps, batch, learningRateMicros, segmentSteps, Optimization.PLAIN);
        }

        /** The same settings, with updates a quarter of the size. */
        public Hyperparameters withEightBitUpdates() {
            return withOptimization(
                    new Optimization(optimization.momentumMicros(), optimization.relativeEpsilonMicros(), true));
        }

        /** The same settings with outer momentum and a relative epsilon, both in millionths, and uncompressed updates. */
        public Hyperparameters withOuterOptimizer(int momentumMicros, int relativeEpsilonMicros) {
            return withOptimization(new Optimization(momentumMicros, relativeEpsilonMicros, false));
        }

        public Hyperparameters withOptimization(Optimization other) {
            return new Hyperparameters(rounds, steps, batch, learningRateMicros, segmentSteps, other);
        }
    }

    /** The name in manifests and in {@code --model}. */
    String name();

    /** Whether this family has a model for such examples. */
    boolean supports(ExampleSchema schema);

    /** Chooses an architecture; throws RECIPE_INVALID, naming what is supported, if there is none. */
    Design design(Request request);

    /** Other architectures and penalties for {@code train --search}. A family that has any joins every search on data that it supports. */
    default List<Design> variants(Request request) {
        return List.of();
    }

    /** Defaults for plain averaging, with {@code exampleCount} examples divided among {@code solvers} solvers. */
    Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers);

    /**
     * Defaults for a project that may use any {@link Optimization}: one with the owner's data, under rules version 3. A family whose
     * updates are not averaged, or that has no measured gain, does not override this.
     */
    default Hyperparameters scaledDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return defaults(manifest, exampleCount, solvers);
    }

    /**
     * The number of solvers of a training on one machine, where they take turns. It must not depend on the machine. Empty if such a
     * training gets the defaults of a network.
     */
    default OptionalInt localSolvers() {
        return OptionalInt.empty();
    }

    /** Defaults for a training with the {@link #localSolvers}. They must not depend on the machine. */
    default Hyperparameters localDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return scaledDefaults(manifest, exampleCount, solvers);
    }

    /**
     * Adapts the learning rate and optimiser of {@link #scaledDefaults} or {@link #localDefaults} to the length of a run. Other changes are ignored.
     *
     * @param planned those defaults, with the rounds, steps and batch that follow from the user's options
     */
    default Hyperparameters forSchedule(Hyperparameters planned, int solvers) {
        return planned;
    }

    /** Throws RECIPE_INVALID if a new project could learn nothing with this many examples per step. */
    default void checkBatch(int batch) {}

    /**
     * Builds the model of an untrusted manifest.
     *
     * @param frozen the contents of the manifest's frozen blobs by name, already checked against their hashes
     * @param threads how many threads it may use; results do not depend on it
     * @throws TrainingException RECIPE_INVALID if the manifest is inconsistent or too large; NOT_REPRODUCIBLE if this machine fails
     *     the known-answer test
     */
    TrainableModel open(ModelManifest manifest, Map<String, byte[]> frozen, int threads);

    /**
     * Like {@link #open}, for a caller that uses only {@code tensors}, {@code initial}, {@code validate} and {@code toOnnx}. A family
     * that needs no frozen weights for these overrides this, so that saving a model does not load a second copy.
     */
    default TrainableModel outline(ModelManifest manifest, Map<String, byte[]> frozen) {
        return open(manifest, frozen, 1);
    }

    /** Multiply-adds of one forward pass over a text, by its number of tokens. */
    default IntToLongFunction costByLength(ModelManifest manifest) {
        return tokens -> manifest.costPerExample();
    }

    /** Whether the model trains a head on a frozen encoder, whose output is computed only once for each example. */
    default boolean cachesEmbeddings(ModelManifest manifest) {
        return false;
    }

    /**
     * For how many typical examples this JVM can cache the output of the model's frozen layers (OWNED-13). Empty if the model has no
     * such cache, so that a timed step includes all layers. By default, frozen weights imply a cache that holds every example.
     */
    default OptionalLong cacheCapacity(ModelManifest manifest) {
        return manifest.frozen().isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.MAX_VALUE);
    }

    /** The memory that the model needs on an OpenCL device; empty if it runs only on the CPU. */
    default Optional<DeviceFootprint> deviceFootprint(ModelManifest manifest) {
        return Optional.empty();
    }

    /** Whether training and the measured losses follow {@link EncodedExamples#weight}. */
    default boolean supportsRowWeights() {
        return false;
    }

    /** Whether a bounty can pay for this model: a weighted sum of its steps must act much like that of their outputs (FIT-07). */
    default boolean supportsBounty(ModelManifest manifest) {
        return cachesEmbeddings(manifest);
    }

    /** All families on the class path. Autonet's own come first, so that no other can take over their names. */
    static List<ModelFamily> installed() {
        return FamilyProviders.all().stream().map(ServiceLoader.Provider::get).toList();
    }

    /** The installed family with that name; throws RECIPE_INVALID if there is none. */
    static ModelFamily named(String name) {
        List<ModelFamily> families = installed();
        return families.stream()
                .filter(family -> family.name().equals(name))
                .findFirst()
                .orElseThrow(() -> TrainingException.recipeInvalid(
                        "no model family is called '" + name + "'",
                        "use one of " + families.stream().map(ModelFamily::name).toList() + ", or upgrade Autonet"));
    }
}
