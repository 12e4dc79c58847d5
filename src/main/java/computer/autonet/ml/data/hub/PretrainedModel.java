package computer.autonet.ml.data.hub;

import computer.autonet.ml.model.bert.BertConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A local folder with the config, tokenizer and weights of a pretrained text encoder. */
public record PretrainedModel(Path folder) {
    /** A small English sentence encoder under the Apache licence. */
    public static final String DEFAULT = "sentence-transformers/all-MiniLM-L6-v2";

    /** The folder of a model, which is downloaded if necessary. Its architecture is checked before its weights are fetched. */
    public static Path fetch(String nameOrFolder, Consumer<String> progress) {
        return fetch(nameOrFolder, new ModelHub(System.getenv(), progress));
    }

    static Path fetch(String nameOrFolder, ModelHub hub) {
        Path config = hub.file(nameOrFolder, ModelHub.CONFIG);
        parse(config);
        hub.file(nameOrFolder, ModelHub.TOKENIZER);
        hub.file(nameOrFolder, ModelHub.WEIGHTS);
        return config.resolveSibling("");
    }

    /** The content of tokenizer.json. */
    public byte[] tokenizer() {
        return read(folder.resolve(ModelHub.TOKENIZER));
    }

    public int vocabulary() {
        return parse(folder.resolve(ModelHub.CONFIG)).shape().vocabulary();
    }

    public int maxTokens() {
        return parse(folder.resolve(ModelHub.CONFIG)).maxTokens();
    }

    private static BertConfig parse(Path config) {
        return BertConfig.parse(new String(read(config), StandardCharsets.UTF_8));
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
