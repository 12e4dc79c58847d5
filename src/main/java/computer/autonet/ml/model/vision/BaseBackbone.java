package computer.autonet.ml.model.vision;

import computer.autonet.base.Tables;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Describes an image backbone independently of any data set, as a model with an unused head of two classes (FUNC-01). */
public final class BaseBackbone {
    private static final String CENTERING_BLOB = "centering.safetensors";

    private BaseBackbone() {}

    /** The backbone under a model's head. The centring bias, which comes from the data, is replaced by zeros. */
    public static ModelFamily.Design of(SavedModel model) {
        var unread = new ModelSettings(model.manifest().settings());
        int width = Backbone.read(unread).width();
        Map<String, String> settings = new TreeMap<>(model.manifest().settings());
        settings.keySet().removeIf(unread::has);
        settings.put("l2", Float.toHexString(0));

        byte[] zeros = Safetensors.write(
                List.of(new NamedTensor(VisionNetwork.CENTERING, new int[] {width}, new float[width])), Map.of());
        Map<String, BlobRef> blobs = new TreeMap<>(model.manifest().frozen());
        blobs.put(CENTERING_BLOB, BlobRef.of(zeros));
        Map<String, Supplier<byte[]>> contents = new TreeMap<>();
        blobs.keySet().forEach(name -> contents.put(name, () -> Tables.at(model.frozen(), name)));
        contents.put(CENTERING_BLOB, () -> zeros);

        var schema = new ExampleSchema(model.manifest().schema().input(), new ExampleSchema.Classes(2));
        NeuralNetwork network =
                new VisionFamily().network(schema, new ModelSettings(settings), new FrozenWeights(Map.of()));
        return new ModelFamily.Design(
                new ModelManifest(
                        VisionFamily.NAME,
                        schema,
                        settings,
                        blobs,
                        Map.of(),
                        network.layout().size(),
                        network.costPerExample()),
                LazyBlobs.of(contents));
    }

    /** The number of features of one image. */
    public static int width(ModelManifest model) {
        return Backbone.read(new ModelSettings(model.settings())).width();
    }
}
