package computer.autonet.ml.selection;

import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.onnx.UserGraph;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The ONNX file that {@code --model} names. It is read before the data, because it decides the size of the inputs. */
record GraphChoice(Path path, UserGraph graph) {
    /** PyTorch's own formats are included, so that they are refused by name and not looked up on a hub. */
    private static final Pattern MODEL_FILE = Pattern.compile("(?i).*\\.(onnx|pt|pth|pkl|ckpt)");

    static Optional<GraphChoice> of(ModelDesigner.Choice choice, boolean namesFamily) {
        return choice.model()
                .filter(name -> !namesFamily)
                .map(Path::of)
                .filter(path -> Files.isRegularFile(path)
                        || MODEL_FILE.matcher(path.toString()).matches())
                .map(path -> new GraphChoice(path, UserGraph.read(path, choice.trainable())));
    }

    DataAnalysis analyze(DataImporter importer, Path data) {
        int[] shape = graph.inputShape();
        return importer.fit(importer.analyze(data, this::tokenizerFolder), shape);
    }

    private Path tokenizerFolder() {
        for (String name : List.of(ModelHub.TOKENIZER, ModelHub.CONFIG)) {
            if (!Files.isRegularFile(path.resolveSibling(name))) {
                throw new UserError(
                        "MODEL_NOT_FOUND",
                        "--text needs a " + name + " beside " + path,
                        "save the tokenizer and the config of a BERT-family model there with save_pretrained");
            }
        }
        return path.toAbsolutePath().resolveSibling("");
    }
}
