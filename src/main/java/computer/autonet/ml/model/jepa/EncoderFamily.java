package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.ReproducibleFamily;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import java.util.Map;

/** Base class of the families that learn from unlabelled images: it writes and validates their manifests. */
public abstract class EncoderFamily extends ReproducibleFamily {
    EncoderFamily() {}

    /** Builds the architecture, and reads all of its settings. */
    abstract EncoderModel model(ExampleSchema.Pixels image, ModelSettings settings, Backend backend);

    @Override
    public final boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Pixels && schema.learnsEmbeddings();
    }

    final Design assemble(Request request, Map<String, String> settings) {
        ExampleSchema schema = request.sample().schema();
        EncoderModel model = checkedModel(schema, settings, 1);
        return new Design(
                new ModelManifest(
                        name(),
                        schema,
                        settings,
                        Map.of(),
                        request.preprocessing(),
                        model.layout().size(),
                        model.costPerExample()),
                Map.of());
    }

    @Override
    protected final TrainableModel build(ModelManifest manifest, Map<String, byte[]> frozen, int threads) {
        EncoderModel model = checkedModel(manifest.schema(), manifest.settings(), threads);
        if (model.layout().size() != manifest.parameterCount()
                || model.costPerExample() != manifest.costPerExample()
                || !frozen.isEmpty()) {
            throw ModelSettings.invalid(
                    "manifest must declare " + model.layout().size() + " parameters, a cost of "
                            + model.costPerExample() + " and no frozen weights");
        }
        return model;
    }

    private EncoderModel checkedModel(ExampleSchema schema, Map<String, String> values, int threads) {
        if (!supports(schema)) {
            throw ModelSettings.invalid("schema is " + schema + ", and " + name() + " reads unlabelled images");
        }
        var settings = new ModelSettings(values);
        EncoderModel model = model((ExampleSchema.Pixels) schema.input(), settings, Backend.cpu(threads));
        settings.requireAllRead();
        return model;
    }

    static TrainingException tooSmall(ExampleSchema.Pixels image) {
        return new TrainingException(
                TrainingException.Reason.RECIPE_INVALID,
                image + " are too small or too narrow to be masked",
                "scale them with --image-size 16");
    }
}
