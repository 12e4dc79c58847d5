package computer.autonet.ml.inference;

import computer.autonet.ml.device.Device;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderCache;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.model.bert.TextHeadModel;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.model.vision.ImageHeadModel;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.ModelKind;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.learning.Parameters;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Opens saved models for inference: for a file, a server, a judge or a market. A model gets the quantization of its manifest, and one
 * that cannot run on the back end is refused. The CPU and a device give the same bits on every machine.
 *
 * @param threads for the work that stays on this machine's processors
 * @param device present if the back end is a device's. The CPU then takes over from a {@link #generator}, a {@link #sold} function
 *     and a {@link #failover}
 */
public record ModelLoader(Backend backend, int threads, Optional<GuardedDevice> device) {
    private static final String IMAGE_MODEL = "a pretrained image model";

    public ModelLoader(Backend backend, int threads) {
        this(backend, threads, Optional.empty());
    }

    /** Opens and checks a device, if the engine uses one. It stays open until the program ends. */
    public static ModelLoader on(EngineChoice choice, int threads, Consumer<String> progress) {
        return choice.admitForInference(notice -> progress.accept(notice.line()))
                .map(device -> on(device, threads))
                .orElseGet(() -> new ModelLoader(choice.engine().backend(threads), threads));
    }

    public static ModelLoader on(GuardedDevice device, int threads) {
        return new ModelLoader(device.backend(), threads, Optional.of(device));
    }

    /** Opens a model that needs no closing, with the CPU behind it. */
    public <M> ModelFailover<M> failover(Function<ModelLoader, M> open) {
        ModelFailover<M> models = lazily(open, model -> {});
        var unused = models.current();
        return models;
    }

    private <M> ModelFailover<M> lazily(Function<ModelLoader, M> open, Consumer<M> close) {
        var plain = new ModelLoader(backend, threads);
        return ModelFailover.of(
                device, () -> open.apply(plain), () -> open.apply(device.isPresent() ? cpu(threads) : plain), close);
    }

    public static ModelLoader cpu(int threads) {
        return new ModelLoader(Backend.cpu(threads), threads);
    }

    /** Whether the back end runs this kind of model, however large it is. */
    public boolean supports(ModelManifest manifest) {
        return backend.supports(isText(manifest) ? textWorkload(Quantization.of(manifest)) : ModelKind.OTHER);
    }

    /** Refuses a model of a kind that no device runs, so that the refusal does not wait for a device's comparison (DEVICE-01). */
    public static void requireSupport(EngineChoice choice, ModelDefinition model) {
        if (choice.engine().usesDevice() && !(model instanceof ModelManifest text && isText(text))) {
            throw unsupported(
                    model instanceof ModelManifest other ? describe(other) : "a built-in network", Device.NAME);
        }
    }

    /** The same for a pretrained image classifier. */
    public static void requireImageSupport(EngineChoice choice) {
        if (choice.engine().usesDevice()) {
            throw unsupported(IMAGE_MODEL, Device.NAME);
        }
    }

    /** The model's back end. Throws unless that {@link #supports} the model and has room for it. It needs none of the model's files. */
    private Backend admit(ModelManifest manifest) {
        if (backend instanceof Backend.Cpu) {
            return backend;
        }
        if (!supports(manifest)) {
            throw unsupported(describe(manifest));
        }
        if (LanguageModels.generatesText(manifest)) {
            return backend.admit(LlamaDecoder.footprint(manifest, backend.batching()));
        }
        return isText(manifest) ? backend.admit(Backbones.footprint(manifest, backend.batching())) : backend;
    }

    private static boolean isText(ModelManifest manifest) {
        return LanguageModels.generatesText(manifest) || manifest.family().equals("bert");
    }

    private static ModelKind textWorkload(Quantization quantization) {
        return quantization == Quantization.NONE ? ModelKind.TEXT : ModelKind.QUANTIZED_TEXT;
    }

    private static String describe(ModelManifest manifest) {
        return describe("a model of family " + manifest.family(), Quantization.of(manifest));
    }

    private static String describe(String model, Quantization quantization) {
        return quantization == Quantization.NONE ? model : model + " with " + quantization + " weights";
    }

    TrainingException unsupported(String model) {
        return unsupported(model, backend.name());
    }

    private static TrainingException unsupported(String model, String engine) {
        return new TrainingException(
                TrainingException.Reason.ENGINE_UNAVAILABLE,
                model + " does not run on " + engine,
                "leave out --engine");
    }

    /** Throws MODEL_UNSUPPORTED unless the model {@link LanguageModels#generatesText}. */
    public TextGenerator generator(SavedModel model) {
        return generator(model, BlobOrigin.LOCAL);
    }

    /** For a model that someone else may have chosen. */
    public TextGenerator generator(SavedModel model, BlobOrigin origin) {
        if (device.isPresent()) {
            ModelFailover<TextGenerator> models =
                    lazily(loader -> loader.generator(model, origin), TextGenerator::close);
            return new FailoverGenerator(models, models.current());
        }
        return LanguageModels.open(model, admit(model.manifest()), threads, origin);
    }

    /** A trained model that does not generate text. It serves one thread at a time. */
    public TrainableModel predictor(SavedModel model) {
        return predictor(model, BlobOrigin.LOCAL);
    }

    TrainableModel predictor(SavedModel model, BlobOrigin origin) {
        ModelManifest manifest = model.manifest();
        Backend admitted = admit(manifest);
        Quantization.of(manifest).requireSupport(false, Quantization.isEncoder(manifest));
        return ComputeEngine.place(
                Quantization.isEncoder(manifest)
                        ? new BertFamily().openForInference(model, EncoderCache.ofUser(origin), threads)
                        : Quantization.NONE.apply(model).open(threads),
                admitted);
    }

    /** A pretrained text encoder with its own head. */
    public TextHeadModel textHead(SavedModel model) {
        return textHead(model, BlobOrigin.LOCAL);
    }

    TextHeadModel textHead(SavedModel model, BlobOrigin origin) {
        return new TextHeadModel(model.manifest(), model.frozen(), origin, admit(model.manifest()), threads);
    }

    /** A pretrained image classifier. */
    public ImageHeadModel imageHead(SavedModel model) {
        if (!(backend instanceof Backend.Cpu)) {
            throw unsupported(IMAGE_MODEL);
        }
        return new ImageHeadModel(model.manifest(), model.frozen(), threads);
    }

    /** The encoder in a Hugging Face folder. */
    public SentenceEncoder sentenceEncoder(Path folder, Quantization quantization) {
        Backend admitted = backend;
        if (!(backend instanceof Backend.Cpu)) {
            if (!backend.supports(textWorkload(quantization))) {
                throw unsupported(describe("a text encoder", quantization));
            }
            admitted = backend.admit(Backbones.footprint(Backbones.describe(folder), quantization, backend.batching()));
        }
        return SentenceEncoder.pretrained(folder, quantization, admitted, threads);
    }

    /** A model of any family on this machine, as the function that a market sells. */
    public MarketModel sold(SavedModel model) {
        return sold(model, BlobOrigin.LOCAL);
    }

    /** The same for a published model, whose files come from {@code blobs}. */
    public MarketModel sold(ModelManifest manifest, Parameters parameters, BlobSource blobs) {
        return sold(download(manifest, parameters, blobs), blobs.origin());
    }

    /** A device gets the model only for its first answer, because a juror needs only the CPU's. */
    private MarketModel sold(SavedModel model, BlobOrigin origin) {
        if (device.isPresent()) {
            ModelFailover<MarketModel> models = lazily(loader -> loader.sold(model, origin), MarketModel::close);
            var unused = models.cpu();
            return new SpotCheckedModel(models, device.get(), new SpotChecks(System::nanoTime, SpotChecks.PATIENCE));
        }
        if (LanguageModels.generatesText(model.manifest())) {
            return MarketGenerator.open(model, this, origin);
        }
        return PretrainedHead.of(model.manifest())
                .map(head -> HeadPieces.open(head, model, this, origin))
                .orElseGet(() -> new MarketPredictor(model, this, origin));
    }

    static SavedModel download(ModelManifest manifest, Parameters parameters, BlobSource blobs) {
        boolean cached = EncoderCache.suits(manifest) && blobs.origin() != BlobOrigin.UNKNOWN;
        return new SavedModel(
                manifest,
                cached
                        ? blobs.lazily(manifest.frozen())
                        : blobs.stream(manifest.frozen()).toCompletableFuture().join(),
                blobs.readAll(manifest.preprocessing()).toCompletableFuture().join(),
                parameters);
    }
}
