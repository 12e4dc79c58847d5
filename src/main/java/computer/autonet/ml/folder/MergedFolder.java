package computer.autonet.ml.folder;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.MergedWeights;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.training.SavedModel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes a language model as a complete Hugging Face folder, with its adapter merged into the weights (LLAMA-12). */
public final class MergedFolder {
    private MergedFolder() {}

    /**
     * Writes under a temporary name, so that a failure leaves no partial model.
     *
     * @param out a new or empty folder
     * @param base the name or folder of the base model, to take its config instead of deriving one
     */
    public static void write(SavedModel trained, Path out, Optional<String> base, Consumer<String> notes) {
        SavedModel model = GrpoFamily.withoutEnvironment(trained);
        var configs = new MergedConfigs(model, requireDecoder(model), base, notes);
        try {
            requireEmpty(out, 0);
            ModelFolder.requireWritable(out);
            publish(out, configs.files(), new MergedWeights(model));
        } catch (IOException e) {
            Cancellation.check();
            throw ModelFolder.notWritten(out + " cannot be written: " + IoFailure.reason(e));
        }
    }

    private static Preprocessing.CorpusInput requireDecoder(SavedModel model) {
        String family = model.manifest().family();
        if (family.equals(LlamaFamily.NAME)
                && Preprocessing.from(model.preprocessing()).input() instanceof Preprocessing.CorpusInput input) {
            return input;
        }
        throw new DataException(
                DataException.Reason.MODEL_UNSUPPORTED,
                family.equals("bert")
                        ? "a text encoder cannot be merged: transformers has no class with its pooling and head"
                        : "a model of family " + family + " has no adapter to merge",
                "reach it through autonet serve, or use its model.onnx if it has one");
    }

    private static void requireEmpty(Path out, int scratchFolders) throws IOException {
        if (Files.isDirectory(out)) {
            try (Stream<Path> entries = Files.list(out)) {
                if (entries.count() > scratchFolders) {
                    throw ModelFolder.notWritten(out + " is not empty");
                }
            }
        }
    }

    private static void publish(Path out, Map<String, byte[]> files, MergedWeights weights) throws IOException {
        boolean exists = Files.isDirectory(out);
        Path parent = exists ? out : out.toAbsolutePath().resolveSibling("");
        try (var scratch = ScratchFolder.in(Files.isDirectory(parent) ? parent : Files.createDirectories(parent))) {
            Path draft = Files.createDirectory(scratch.newPath());
            for (var file : files.entrySet()) {
                WholeFile.replace(draft.resolve(file.getKey()), ByteBuffer.wrap(file.getValue()));
            }
            try (OutputStream stream = Files.newOutputStream(draft.resolve(ModelHub.WEIGHTS))) {
                weights.writeTo(stream, Cancellation::check);
            }
            if (exists) {
                WholeFile.sync(draft.resolve(ModelHub.WEIGHTS));
                requireEmpty(out, 1);
                var update = new FolderUpdate(out);
                update.commit(draft);
                update.finish();
            } else {
                Folders.publish(draft, out);
            }
        }
    }
}
