package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A pretrained image model with its own classifier, if it has one (FUNC-07). One thread calls it at a time. */
public final class ImageHeadModel {
    private static final String OUTPUT = "head.output";

    private final Backbone backbone;
    private final int side;
    private final BackboneWeights weights;
    private final Backend backend;

    /** Empty if the model gives features. */
    private final Optional<Objective> objective;

    /** Opens an untrusted manifest; throws RECIPE_INVALID if it is inconsistent. */
    public ImageHeadModel(ModelManifest manifest, Map<String, byte[]> blobs, int threads) {
        var family = new VisionFamily();
        KnownAnswer.requireOnce(family);
        ExampleSchema schema = manifest.schema();
        if (!family.supports(schema) || !(schema.learnsEmbeddings() || schema.hasLabels())) {
            throw ModelSettings.invalid("head cannot compute " + schema);
        }
        var settings = new ModelSettings(
                manifest.withoutSetting(PretrainedHead.SETTING).settings());
        backbone = Backbone.read(settings);
        settings.requireAllRead();
        side = ((ExampleSchema.Pixels) schema.input()).width();
        objective = schema.hasLabels() ? Optional.of(Objective.of(schema)) : Optional.empty();
        var frozen = new FrozenWeights(blobs);
        frozen.declareStored(VisionNetwork.requireFits(backbone, side).tensors());
        objective.ifPresent(classes -> frozen.declareStored(tensors(backbone, classes.outputs())));
        frozen.load();
        weights = new BackboneWeights(frozen);
        backend = Backend.cpu(threads);
    }

    /** The shapes of the classifier, in a fixed order. */
    static Map<String, int[]> tensors(Backbone backbone, int outputs) {
        return new TreeMap<>(Map.of(
                OUTPUT + Layers.WEIGHT, new int[] {outputs, backbone.width()}, OUTPUT + Layers.BIAS, new int[] {outputs
                }));
    }

    /** The probabilities or the features of each image. {@code beforeBatch} may throw to cancel the rest. */
    public List<float[]> predict(EncodedExamples images, Runnable beforeBatch) {
        List<float[]> rows = new ArrayList<>();
        for (int[] part : NeuralNetwork.split(
                IntStream.range(0, images.count()).toArray(), index -> 1, VisionNetwork.imagesPerPass(side))) {
            beforeBatch.run();
            float[] values = backend.run(ops -> pass(ops, VisionNetwork.images(images, part)));
            if (objective.isPresent()) {
                rows.addAll(DeclaredHead.predictions(objective.get(), values));
            } else {
                for (int i = 0; i < part.length; i++) {
                    rows.add(Arrays.copyOfRange(values, i * backbone.width(), (i + 1) * backbone.width()));
                }
            }
        }
        return rows;
    }

    private <T> float[] pass(Ops<T> ops, FloatMatrix images) {
        var layers = new ComputedLayers<>(ops, weights, images.rows());
        T features = backbone.features(layers, ops.constant(images), side);
        return ops.values(objective
                .map(classes -> layers.linear(OUTPUT, features, backbone.width(), classes.outputs()))
                .orElse(features));
    }
}
