package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketGenerator;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.TrainedFunctions;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The model that runs over a file.
 *
 * @param id the hash of its parameters, or of a base's description
 * @param function empty if it is a round at its project's market, or a folder that runs here
 * @param published whether its files come from the network
 * @param takesPieces false at a market that takes only JSON
 * @param training known only for the folder of a trained model
 * @param device present if {@code local} computes on a GPU
 */
public record JobModel(
        ModelDefinition definition,
        Hash id,
        int round,
        Optional<LocalFunction> function,
        boolean published,
        boolean takesPieces,
        Supplier<Map<String, byte[]>> preprocessing,
        Supplier<MarketModel> local,
        TrainingColumns training,
        Optional<GuardedDevice> device) {
    public JobModel(
            ModelDefinition definition,
            Hash id,
            int round,
            Optional<LocalFunction> function,
            boolean published,
            boolean takesPieces,
            Supplier<Map<String, byte[]>> preprocessing,
            Supplier<MarketModel> local) {
        this(
                definition,
                id,
                round,
                function,
                published,
                takesPieces,
                preprocessing,
                local,
                TrainingColumns.UNKNOWN,
                Optional.empty());
    }

    /** A trained model's folder or archive, or a pretrained base by its name or folder. {@code use} selects an encoder's function. */
    public static JobModel local(
            Path source,
            Quantization quantization,
            EncoderUse use,
            EngineChoice engine,
            int threads,
            Consumer<String> progress) {
        if (namesBase(source)) {
            LocalFunction base = base(source, quantization, use, progress);
            if (base.function() instanceof MarketFunction.Model model) {
                ModelLoader.requireSupport(engine, model.manifest());
            }
            return of(base, false, 0, ModelLoader.on(engine, threads, progress));
        }
        SharedModel trained = SharedModel.readForInference(source);
        ModelLoader.requireSupport(engine, trained.saved().manifest());
        return of(trained, quantization, ModelLoader.on(engine, threads, progress));
    }

    /** A trained model that is loaded already. */
    public static JobModel of(SharedModel trained, Quantization quantization, ModelLoader loader) {
        SavedModel saved = quantization.apply(trained.saved());
        return new JobModel(
                saved.manifest(),
                saved.id().hash(),
                0,
                Optional.empty(),
                false,
                true,
                saved::preprocessing,
                () -> loader.sold(saved),
                trained.training(),
                loader.device());
    }

    /** The same model with the function that a market sells (FUNC-09). */
    public static JobModel forSale(SharedModel trained, Quantization quantization, ModelLoader loader) {
        JobModel here = of(trained, quantization, loader);
        return new JobModel(
                here.definition,
                here.id,
                0,
                Optional.of(TrainedFunctions.of(quantization.apply(trained.saved()))),
                false,
                true,
                here.preprocessing,
                here.local,
                here.training,
                here.device);
    }

    /** A name of which the Hub supplies nothing may be a mistyped folder, and fails with that code. */
    private static LocalFunction base(
            Path source, Quantization quantization, EncoderUse use, Consumer<String> progress) {
        String name = Files.notExists(source) ? PathNames.portable(source) : source.toString();
        try {
            return BaseFunctions.of(name, quantization, use, progress);
        } catch (DataFileException hub) {
            if (Files.notExists(source)
                    && !hub.code().equals("MODEL_UNSUPPORTED")
                    && !new ModelHub(System.getenv(), progress).knows(name)) {
                try {
                    ModelFolder.read(source);
                } catch (CodedException folder) {
                    throw new UserError(
                            folder.code(),
                            folder.problem() + " (as a Hugging Face name: " + hub.getMessage() + ")",
                            folder.remedy(),
                            folder);
                }
            }
            throw hub;
        }
    }

    /** Whether it is a Hugging Face folder or name. A missing entry of an existing folder is a mistyped path. */
    public static boolean namesBase(Path source) {
        if (Files.notExists(source)) {
            return source.getFileSystem().equals(FileSystems.getDefault())
                    && !source.isAbsolute()
                    && (source.getNameCount() == 2
                            || (source.getNameCount() > 2 && ModelHub.isName(PathNames.portable(source))))
                    && Files.notExists(source.getName(0));
        }
        try {
            byte[] config = BoundedInput.read(source.resolve(ModelHub.CONFIG), 1 << 20, "a config");
            JsonNode json = MarketJson.read(Bytes.of(config));
            return (json.has("model_type") || json.has("pretrained_cfg")) && !ModelFolder.holdsModel(source);
        } catch (IOException e) {
            // The reader of trained models explains what is missing.
            return false;
        }
    }

    /** {@code round} is 0 for a base. */
    public static JobModel of(LocalFunction local, boolean published, int round, ModelLoader loader) {
        if (!(local.function() instanceof MarketFunction.Model model)) {
            throw CliException.users("MODEL_UNSUPPORTED", "the function is a program, not a model", "use program map");
        }
        ModelManifest manifest = model.manifest();
        if (published
                && BlobRef.totalSize(manifest.preprocessing())
                        > Runtime.getRuntime().maxMemory() / 8) {
            throw CliException.users(
                    "MODEL_UNUSABLE", "the model's preprocessing files do not fit in the heap", "raise AUTONET_HEAP");
        }
        return new JobModel(
                manifest,
                model.trained().orElseGet(model::id).hash(),
                round,
                Optional.of(local),
                published,
                true,
                () -> Interruptibly.join(local.blobs().readAll(manifest.preprocessing())),
                () -> {
                    requireHeap(manifest);
                    return loader.sold(manifest, model.parameters(local.blobs()), local.blobs());
                },
                TrainingColumns.UNKNOWN,
                loader.device());
    }

    /** BATCH-05: a buyer that cannot check its answers ends before it pays. */
    public static void requireLoaded(CompletionStage<?> loading) {
        try {
            var unused = Interruptibly.join(loading);
        } catch (CompletionException failure) {
            if (!(Causes.of(failure) instanceof CodedException e)) {
                throw failure;
            }
            throw CliException.users(
                    e.code(),
                    "answers cannot be checked, because the model does not run here: " + e.problem(),
                    "buy them unchecked with --check 0%");
        }
    }

    static void requireHeap(ModelDefinition definition) {
        if (definition instanceof ModelManifest manifest
                && leastHeap(manifest) > Runtime.getRuntime().maxMemory()) {
            throw CliException.users(
                    "MODEL_UNUSABLE",
                    "the model does not fit in this machine's heap",
                    "raise AUTONET_HEAP, or buy with infer --check 0%");
        }
    }

    /** A text encoder estimates its own need when it is opened. A provider's estimate allows for the slowest kernels, and is far higher. */
    private static long leastHeap(ModelManifest manifest) {
        return manifest.family().equals("bert")
                ? BlobRef.totalSize(manifest.frozen())
                        + new MarketFunction.Model(manifest.withFiles(Map.of(), manifest.preprocessing())).heapBytes()
                : new MarketFunction.Model(manifest).heapBytes();
    }

    /** Empty unless this machine has the model from the Hub. A market's claim is never taken for it. */
    public Optional<ModelName> name() {
        return function.flatMap(LocalFunction::name);
    }

    /** BATCH-09: what a batch line calls the model. A quantized language model is sold under another hash than it has here. */
    String label() {
        return name().map(ModelName::name)
                .orElseGet(() -> isBase() && generates() && quantization() != Quantization.NONE
                        ? ((ModelManifest) definition).family() + "-" + quantization()
                        : id.toHex());
    }

    public boolean generates() {
        return definition.schema().target() instanceof ExampleSchema.NextToken;
    }

    /** Empty for a trained model, a language model, and an encoder that gives unit-length vectors. */
    Optional<PretrainedHead> head() {
        return definition instanceof ModelManifest manifest ? PretrainedHead.of(manifest) : Optional.empty();
    }

    boolean isBase() {
        return function.isPresent()
                && function.get().function() instanceof MarketFunction.Model model
                && model.trained().isEmpty();
    }

    /** The function of this language model that also answers extended requests (LLAMA-21). */
    public JobModel extended() {
        ModelManifest other = GenerationJson.extended((ModelManifest) definition);
        return new JobModel(
                other,
                id,
                round,
                function.map(own -> new LocalFunction(
                        new MarketFunction.Model(other, ((MarketFunction.Model) own.function()).trained()),
                        own.blobs(),
                        own.name())),
                published,
                takesPieces,
                preprocessing,
                () -> MarketGenerator.extended(local.get()));
    }

    public SoldWork work(PieceFormat format) {
        return new SoldWork(function, published, function.isPresent() ? SoldFunction.ROUND : round, format, local);
    }

    public Quantization quantization() {
        return definition instanceof ModelManifest manifest ? Quantization.of(manifest) : Quantization.NONE;
    }
}
