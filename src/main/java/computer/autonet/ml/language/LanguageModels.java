package computer.autonet.ml.language;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.Preprocessing;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.data.hub.PretrainedDecoder;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Loads language models and opens them for generation. */
public final class LanguageModels {
    private LanguageModels() {}

    public static boolean generatesText(ModelManifest manifest) {
        return manifest.family().equals(LlamaFamily.NAME) || manifest.family().equals(GrpoFamily.NAME);
    }

    /** Reads a folder that {@code train} wrote, or a Hugging Face model by folder or name, which gets an adapter of zeros. */
    public static SavedModel load(String nameOrFolder, Consumer<String> progress) {
        if (PathNames.existing(nameOrFolder).filter(ModelFolder::holdsModel).isPresent()) {
            return ModelFolder.read(Path.of(nameOrFolder));
        }
        if (!nameOrFolder.contains("/") && !PathNames.isFolder(nameOrFolder)) {
            throw new DataException(
                    DataException.Reason.MODEL_NOT_FOUND,
                    "there is no folder " + nameOrFolder,
                    "give the folder that train wrote, or OWNER/NAME on Hugging Face");
        }
        PretrainedDecoder base = PretrainedDecoder.fetch(nameOrFolder, progress);
        Map<String, byte[]> files = Preprocessing.CorpusInput.files(base, 2);
        Map<String, BlobRef> blobs = new TreeMap<>();
        files.forEach((name, content) -> blobs.put(name, BlobRef.of(content)));
        EncodedExamples sample = RandomExamples.of(Preprocessing.from(files).schema(), 1, 1);
        ModelFamily.Design design =
                new LlamaFamily().design(new ModelFamily.Request(blobs, sample, 1, Optional.of(base.folder()), 1));
        return new SavedModel(
                design.manifest(),
                design.frozen(),
                files,
                Parameters.of(new float[design.manifest().parameterCount()]));
    }

    /** Opens a model on the reproducible kernels; throws MODEL_UNSUPPORTED unless it {@link #generatesText}. */
    public static TextGenerator open(SavedModel model, int threads) {
        return open(model, threads, ComputeEngine.CPU);
    }

    /** Only {@link ComputeEngine#CPU} gives the same text on every machine. */
    public static TextGenerator open(SavedModel trained, int threads, ComputeEngine engine) {
        SavedModel model = GrpoFamily.withoutEnvironment(trained);
        if (!generatesText(model.manifest())
                || !(Preprocessing.from(model.preprocessing()).input() instanceof Preprocessing.CorpusInput input)) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "a model of family " + model.manifest().family() + " does not generate text",
                    "use a language model, or give this one a file of inputs");
        }
        var decoder = new LlamaDecoder(
                engine.apply(model.open(threads), threads), model.parameters().toArray(), threads);
        var tokenizer = new ChatTokenizer(model.preprocessing(), decoder.shape().vocabulary());
        Set<Integer> endTokens = new HashSet<>(input.endTokens());
        tokenizer.endToken().ifPresent(endTokens::add);
        var batch = new BatchRunner(decoder, threads, model.manifest().frozen());
        return LlamaGenerator.of(batch, tokenizer, endTokens);
    }
}
