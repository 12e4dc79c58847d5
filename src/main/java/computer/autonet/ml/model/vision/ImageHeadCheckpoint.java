package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts the folder of a pretrained image model to the manifest and tensors of an {@link ImageHeadModel} (FUNC-07). */
public final class ImageHeadCheckpoint {
    /** The weight and bias of a linear layer on the features. */
    public record Classifier(List<NamedTensor> tensors) {}

    private final BackboneConfig config;
    private final Backbone backbone;
    private final BackboneCheckpoint source;

    public ImageHeadCheckpoint(Path folder) {
        config = BackboneConfig.read(folder);
        backbone = Backbone.read(new ModelSettings(config.settings()));
        source = new BackboneCheckpoint(folder, config);
    }

    /** Throws a {@link TrainingException} with the reason if the head cannot be computed. */
    public Classifier classifier(DeclaredHead head) {
        DeclaredHead.require(
                head.is("ImageClassification") && config.format() != BackboneConfig.Format.DINOV2,
                "only the classifiers of ViT and ResNet are supported");
        DeclaredHead.require(head.target().probabilities() > 0, "it has a single output");
        List<NamedTensor> tensors = new ArrayList<>();
        ImageHeadModel.tensors(backbone, head.outputs())
                .forEach((name, shape) -> tensors.add(new NamedTensor(
                        name, shape, source.readClassifier(name.substring(name.lastIndexOf('.')), shape))));
        return new Classifier(tensors);
    }

    /** Reads the backbone. Without a {@code classifier}, the model gives features. */
    public ModelFamily.Design design(ExampleSchema schema, Optional<Classifier> classifier) {
        LayerSizes sizes = VisionNetwork.requireFits(backbone, ((ExampleSchema.Pixels) schema.input()).width());
        FrozenBlobs frozen = FrozenBlobs.of(FrozenWeights.encode(sizes.tensors(), source::read));
        source.requireAllLayersRead();
        if (classifier.isPresent()) {
            frozen = DeclaredHead.withHead(frozen, classifier.get().tensors());
        }
        return new ModelFamily.Design(
                PretrainedHead.IMAGE.apply(
                        DeclaredHead.manifest(VisionFamily.NAME, schema, config.settings(), frozen, sizes.cost())),
                frozen.contents());
    }
}
