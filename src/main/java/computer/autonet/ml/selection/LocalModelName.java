package computer.autonet.ml.selection;

import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Keywords of {@code --model} that earlier releases read as paths. They still name a text model or an ONNX graph at that path. */
public final class LocalModelName {
    private static final Set<String> KEYWORDS = Set.of(AutoModel.NAME, TreesFamily.NAME, VisionFamily.NAME);
    private static final int MAX_CONFIG_BYTES = 1 << 20;

    /** The protobuf tag of {@code ir_version}, with which an ONNX file starts. */
    private static final int ONNX_FIRST_BYTE = 0x08;

    private LocalModelName() {}

    /** Replaces a keyword with a path if {@code directory} has such a model. Data or a training's result of that name is no such model. */
    public static ModelDesigner.Choice resolve(ModelDesigner.Choice choice, Path directory) {
        return choice.withModel(choice.model()
                .map(name ->
                        isShadowed(name, directory) ? directory.resolve(name).toString() : name));
    }

    /** Whether {@link #resolve} replaces this keyword. */
    public static boolean isShadowed(String name, Path directory) {
        return KEYWORDS.contains(name) && holdsModel(directory.resolve(name));
    }

    private static boolean holdsModel(Path path) {
        boolean isFile = Files.isRegularFile(path);
        if (!isFile && !Files.isRegularFile(path.resolve(ModelHub.TOKENIZER))) {
            return false;
        }
        try (InputStream in = Files.newInputStream(isFile ? path : path.resolve(ModelHub.CONFIG))) {
            return isFile
                    ? in.read() == ONNX_FIRST_BYTE
                    : JsonMappers.JSON.readTree(in.readNBytes(MAX_CONFIG_BYTES)).has("model_type");
        } catch (IOException unreadable) {
            return false;
        }
    }
}
