package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.quantized.RoundedMatrix;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Estimates an encoder's device memory (KERNEL-15). */
final class EncoderFootprint {
    /** The parameters, their gradients, and the buffer through which those are read. */
    private static final int PARAMETER_COPIES = 3;

    /** The embeddings, the pooling and the gradients in flight together take less than this many layers. */
    private static final int EXTRA_LAYERS = 2;

    /** The most tensors of a head, gradients included. */
    private static final int HEAD_TENSORS = 16;

    private EncoderFootprint() {}

    /** A pass without gradients holds one layer's tensors, and their rounded forms. */
    static DeviceFootprint ofInference(EncoderShape shape, Quantization quantization, long tokens) {
        var weights = shape.tensors().entrySet().stream()
                .mapToLong(tensor -> quantization != Quantization.NONE && EncoderWeights.isRounded(tensor)
                        ? RoundedMatrix.byteSize(tensor.getValue()[0], tensor.getValue()[1])
                        : Safetensors.floatBytes(tensor.getValue()))
                .summaryStatistics();
        long widest = Math.max(
                shape.vocabulary() * (long) shape.width(), tokens * Math.max(shape.width(), shape.intermediate()));
        return new DeviceFootprint(
                weights.getSum(),
                Float.BYTES * tokens * shape.activationsPerToken() * 3 / 2,
                Math.max(weights.getMax(), Float.BYTES * widest));
    }

    /** For training with LoRA, with the head. No layer is recomputed. */
    static DeviceFootprint of(ModelManifest manifest, int length, int loraRank) {
        var settings = new ModelSettings(manifest.settings());
        EncoderShape shape = EncoderShape.read(settings);
        var weights = shape.tensors().entrySet().stream()
                .filter(tensor -> !tensor.getKey().startsWith(EncoderShape.WORDS))
                .mapToLong(tensor -> Arrays.stream(tensor.getValue()).reduce(1, Math::multiplyExact))
                .summaryStatistics();
        long rows = Math.max(BertNetwork.MICRO_BATCH_TOKENS, length);
        long attention = Math.min(DecoderOps.MAX_LOGITS, rows * length * shape.heads());
        long layer = rows * (shape.activationsPerToken() + 2L * loraRank + 4) + attention;
        long headWidth = Math.max(
                Objective.of(manifest.schema()).outputs(),
                manifest.schema()
                        .input()
                        .featurePart()
                        .map(features -> Math.max(
                                TableInputs.width(features),
                                JointHead.read(features, settings).width()))
                        .orElse(0));
        long head = headWidth * BertNetwork.MICRO_BATCH_TOKENS / BertNetwork.MIN_TOKENS;
        long parameters = manifest.parameterCount();
        long pass = (shape.layers() + EXTRA_LAYERS) * layer + HEAD_TENSORS * head + PARAMETER_COPIES * parameters;
        long widest = rows * Math.max(shape.width(), shape.intermediate());
        long largest = Collections.max(List.of(weights.getMax(), attention, widest, head, parameters));
        return new DeviceFootprint(Float.BYTES * weights.getSum(), Float.BYTES * pass, Float.BYTES * largest);
    }
}
