package computer.autonet.ml.model;

import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.model.cnn.CnnFamily;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.ml.model.onnx.OnnxFamily;
import computer.autonet.ml.model.onnx.SampleGraphs;
import computer.autonet.ml.model.vision.SampleBackbone;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ExampleSchema.Classes;
import computer.autonet.port.training.ExampleSchema.Features;
import computer.autonet.port.training.ExampleSchema.Pixels;
import computer.autonet.port.training.ExampleSchema.Regression;
import computer.autonet.port.training.ExampleSchema.Tokens;
import computer.autonet.port.training.ModelFamily;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A small model of each kind, on random examples. */
public enum SampleModel {
    TABLE,
    REGRESSION,
    IMAGE,
    TINY_IMAGE,
    GRAPH,
    FROZEN_RESNET,
    FROZEN_VIT,
    FROZEN_TEXT,
    LORA_TEXT,
    TEXT_AND_TABLE;

    CpuFamily family() {
        return switch (this) {
            case TABLE, REGRESSION -> new MlpFamily();
            case IMAGE, TINY_IMAGE -> new CnnFamily();
            case GRAPH -> new OnnxFamily();
            case FROZEN_RESNET, FROZEN_VIT -> new VisionFamily();
            case FROZEN_TEXT, LORA_TEXT, TEXT_AND_TABLE -> new BertFamily();
        };
    }

    public EncodedExamples examples(int count) {
        ExampleSchema.Input input = switch (this) {
            case TABLE, REGRESSION -> new Features(300, List.of(3, 5));
            case IMAGE -> new Pixels(3, 13, 14);
            case GRAPH, FROZEN_RESNET, FROZEN_VIT -> new Pixels(3, 13, 13);
            case TINY_IMAGE -> new Pixels(1, 1, 5);
            case FROZEN_TEXT, LORA_TEXT -> new Tokens(100, 12);
            case TEXT_AND_TABLE ->
                new ExampleSchema.TextAndFeatures(new Tokens(100, 12), new Features(4, List.of(3, 5)));
        };
        return RandomExamples.of(
                new ExampleSchema(input, this == REGRESSION ? new Regression(100, 20) : new Classes(4)), count, 1);
    }

    /** Its settings are explicit, so that recorded hashes survive a change of the defaults. */
    ModelFamily.Design design() {
        if (family() instanceof BertFamily bert) {
            return bert.withRandomWeights(
                    new EncoderShape(2, 36, 3, 100, 100, 12, 1e-12f), examples(8), this == LORA_TEXT ? 4 : 0);
        }
        if (family() instanceof VisionFamily vision) {
            return vision.withRandomWeights(
                    this == FROZEN_VIT ? SampleBackbone.TINY_TRANSFORMER : SampleBackbone.TINY_RESNET, examples(8));
        }
        if (family() instanceof OnnxFamily onnx) {
            return onnx.design(examples(8), SampleGraphs.allKernels(13, 4));
        }
        var settings =
                family() instanceof MlpFamily ? Map.of("layers", 2, "width", 100) : Map.of("filters", 13, "hidden", 50);
        return family().assemble(RandomExamples.request(examples(8), 0), settings, 0.001, Map.of());
    }

    public CpuModel open() {
        ModelFamily.Design design = design();
        return (CpuModel) family().open(design.manifest(), design.frozen(), 1);
    }

    public float[] randomParameters() {
        return FloatMatrix.uniform(1, design().manifest().parameterCount(), 0.2, new SplittableRandom(2))
                .values();
    }
}
