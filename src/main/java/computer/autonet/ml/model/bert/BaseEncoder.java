package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Describes a text encoder independently of any data set, as a model with an unused head of two classes (FUNC-01). */
public final class BaseEncoder {
    private static final int TYPICAL_TOKENS = 64;
    private static final int CLASSES = 2;

    private BaseEncoder() {}

    /** Reads a Hugging Face folder. The weights are cut into the same blobs as for a training. */
    public static ModelFamily.Design read(Path folder, Map<String, BlobRef> textFiles) {
        Pooling pooling = SentenceEncoder.declaredPooling(folder);
        TextBackbone.Checkpoint source = Backbones.openForInference(folder);
        ModelManifest manifest = manifest(source.backbone(), pooling, 0);
        FrozenBlobs frozen = source.weights().get();
        return new ModelFamily.Design(manifest.withFiles(frozen.references(), textFiles), frozen.contents());
    }

    /** The encoder under a model's head, without anything that was learned from the data. */
    public static ModelManifest of(ModelManifest model) {
        var settings = new ModelSettings(model.settings());
        int length = model.schema().input().textPart().orElseThrow().maxLength();
        return manifest(Backbones.of(model), Pooling.read(settings), length).withFiles(model.frozen(), Map.of());
    }

    /** The number of features of one text. */
    public static int width(ModelManifest model) {
        return Backbones.of(model).width();
    }

    private static ModelManifest manifest(TextBackbone shape, Pooling pooling, int minLength) {
        int length = Math.max(minLength, Math.min(shape.positions(), BertNetwork.MICRO_BATCH_TOKENS));
        int typical = Math.min(length, TYPICAL_TOKENS);
        Map<String, String> settings = new TreeMap<>(
                Map.of("lora_rank", "0", "typical_tokens", Integer.toString(typical), "l2", Float.toHexString(0)));
        shape.toSettings().forEach((name, value) -> settings.put(name, value.toString()));
        pooling.toSettings().forEach((name, value) -> settings.put(name, value.toString()));
        var schema = new ExampleSchema(
                new ExampleSchema.Tokens(shape.vocabulary(), length), new ExampleSchema.Classes(CLASSES));
        NeuralNetwork network =
                new BertFamily().network(schema, new ModelSettings(settings), new FrozenWeights(Map.of()));
        return new ModelManifest(
                "bert", schema, settings, Map.of(), Map.of(), network.layout().size(), network.costPerExample());
    }
}
