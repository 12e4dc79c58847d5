package computer.autonet.ml.language;

import computer.autonet.base.Causes;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Loads language models and opens them for generation. */
public final class LanguageModels {
    private LanguageModels() {}

    public static boolean generatesText(ModelManifest manifest) {
        return Set.of(LlamaFamily.NAME, GrpoFamily.NAME, DpoFamily.NAME).contains(manifest.family());
    }

    /**
     * Whether a prompt belongs in the model's chat template: as in its training by rewards, and otherwise if it has one.
     *
     * @param hasTemplate asked only if the manifest does not decide
     */
    public static boolean expectsChat(ModelManifest manifest, BooleanSupplier hasTemplate) {
        return manifest.family().equals(GrpoFamily.NAME)
                ? GrpoSettings.of(manifest).chat()
                : hasTemplate.getAsBoolean();
    }

    /** Reads a folder that {@code train} wrote, or a Hugging Face model by folder or name, which gets an adapter of zeros. */
    public static SavedModel load(String nameOrFolder, Consumer<String> progress) {
        return load(nameOrFolder, Quantization.NONE, progress);
    }

    /** The same model. The {@code planned} quantization only decides whether it fits in memory, which is checked before a download. */
    public static SavedModel load(String nameOrFolder, Quantization planned, Consumer<String> progress) {
        if (PathNames.existing(nameOrFolder).filter(ModelFolder::holdsModel).isPresent()) {
            return ModelFolder.read(Path.of(nameOrFolder));
        }
        if (!nameOrFolder.contains("/") && !PathNames.isFolder(nameOrFolder)) {
            throw new DataException(
                    DataException.Reason.MODEL_NOT_FOUND,
                    "there is no folder " + nameOrFolder,
                    "give the folder that train wrote, or OWNER/NAME on Hugging Face");
        }
        return of(fetch(nameOrFolder, planned, new ModelHub(System.getenv(), progress)), planned);
    }

    /** Downloads a pretrained model if necessary. Throws MODEL_UNSUPPORTED if its files declare another job than generation. */
    public static PretrainedDecoder fetch(String nameOrFolder, Quantization planned, ModelHub hub) {
        Optional<DeclaredHead> head = DeclaredHead.of(ConfigFile.read(hub.file(nameOrFolder, ModelHub.CONFIG)))
                .filter(declared -> !declared.is("ConditionalGeneration"));
        if (head.isPresent()) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    "the model's head " + head.get() + " generates no text",
                    "use a language model, or an encoder with a supported head and a file of inputs");
        }
        return PretrainedDecoder.fetchForGeneration(nameOrFolder, planned, hub);
    }

    /** Reads a model that has been fetched. */
    public static SavedModel of(PretrainedDecoder base, Quantization planned) {
        Map<String, byte[]> files = Preprocessing.CorpusInput.files(base, 2);
        Map<String, BlobRef> blobs = new TreeMap<>();
        files.forEach((name, content) -> blobs.put(name, BlobRef.of(content)));
        EncodedExamples sample = RandomExamples.of(Preprocessing.from(files).schema(), 1, 1);
        ModelFamily.Design design = new LlamaFamily()
                .designForGeneration(new ModelFamily.Request(blobs, sample, 1, Optional.of(base.folder()), 1), planned);
        return new SavedModel(
                design.manifest(),
                design.frozen(),
                files,
                Parameters.of(new float[design.manifest().parameterCount()]));
    }

    /**
     * Opens a model with its manifest's {@link Quantization}; throws MODEL_UNSUPPORTED unless it {@link #generatesText}. Other packages
     * call it through {@code ModelLoader}.
     */
    public static TextGenerator open(SavedModel trained, Backend backend, int threads, BlobOrigin origin) {
        SavedModel model = withoutEnvironment(trained);
        if (!generatesText(model.manifest())
                || !(Preprocessing.from(model.preprocessing()).input() instanceof Preprocessing.CorpusInput input)) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "a model of family " + model.manifest().family() + " does not generate text",
                    "use a language model, or give this one a file of inputs");
        }

        var family = new LlamaFamily();
        family.requireRoomForGeneration(model.manifest());
        int vocabulary = DecoderShape.of(model.manifest()).vocabulary();
        // On a second start the tokenizer takes as long as the weights.
        CompletableFuture<ChatTokenizer> loading = CompletableFuture.supplyAsync(
                () -> new ChatTokenizer(model.preprocessing(), vocabulary),
                task -> DaemonThreads.start("autonet-tokenizer", task));
        LlamaDecoder decoder;
        ChatTokenizer tokenizer;
        try {
            decoder = new LlamaDecoder(
                    ComputeEngine.place(family.openForGeneration(model, origin, threads), backend),
                    model.parameters().toArray());
            tokenizer = loading.join();
        } catch (RuntimeException e) {
            var unused = loading.thenAccept(ChatTokenizer::close);
            if (Causes.of(e) instanceof Error error) {
                throw error;
            }
            throw Causes.of(e) instanceof RuntimeException cause ? cause : e;
        }
        Set<Integer> endTokens = new HashSet<>(input.endTokens());
        tokenizer.endToken().ifPresent(endTokens::add);
        var batch = new BatchRunner(decoder, threads, HeapShare.Weights.of(model.manifest()));
        return LlamaGenerator.of(batch, tokenizer, endTokens);
    }

    /** The model as the family {@code llama} reads it, in the same quantization and form. */
    private static SavedModel withoutEnvironment(SavedModel model) {
        ModelManifest given = model.manifest();
        SavedModel plain = GrpoFamily.withoutEnvironment(
                new SavedModel(PackedForm.unmark(given), model.frozen(), model.preprocessing(), model.parameters()));
        ModelManifest quantized = Quantization.of(given).apply(plain.manifest());
        return new SavedModel(
                PackedForm.isPacked(given) ? PackedForm.mark(quantized) : quantized,
                plain.frozen(),
                plain.preprocessing(),
                plain.parameters());
    }

    /**
     * The same quantized model in its {@link PackedForm}, which gives the same answers and is all that a provider needs. The first call
     * for a model quantizes and hashes its weights. While the result is in use, opening it reads no blob.
     */
    public static SavedModel packed(SavedModel model, int threads, BlobOrigin origin) {
        ModelManifest given = model.manifest();
        if (Quantization.of(given) == Quantization.NONE) {
            throw new IllegalArgumentException("only quantized weights have a packed form");
        }
        if (PackedForm.isPacked(given)) {
            return model;
        }
        SavedModel plain = withoutEnvironment(model);
        ModelFamily.Design packed = new LlamaFamily().pack(plain, origin, threads);
        Map<String, BlobRef> blobs = new TreeMap<>(given.frozen());
        blobs.keySet().removeAll(plain.manifest().frozen().keySet());
        blobs.putAll(packed.manifest().frozen());
        Map<String, Supplier<byte[]>> contents = new TreeMap<>();
        for (String name : blobs.keySet()) {
            Map<String, byte[]> source = packed.frozen().containsKey(name) ? packed.frozen() : model.frozen();
            contents.put(name, () -> Objects.requireNonNull(source.get(name)));
        }
        return new SavedModel(
                PackedForm.mark(given).withFiles(blobs, given.preprocessing()),
                LazyBlobs.of(contents),
                model.preprocessing(),
                model.parameters());
    }

    /** Reads and checks prompts as the open model does, without its weights. */
    public static PromptTokenizer tokenizer(ModelManifest manifest, Map<String, byte[]> preprocessing) {
        DecoderShape shape = DecoderShape.of(manifest);
        return new DecoderTokenizer(new ChatTokenizer(preprocessing, shape.vocabulary()), shape);
    }

    /** Throws OPTIONS_INVALID unless the engine computes with such weights. */
    public static void requireCompatible(Quantization quantization, ComputeEngine engine) {
        if (quantization != Quantization.NONE && !engine.isExact()) {
            throw new UserError(
                    "OPTIONS_INVALID", "--quantize does not work with --engine " + engine, "leave out one of them");
        }
    }
}
