package computer.autonet.ml.model;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The task head that a Hugging Face {@code config.json} declares (FUNC-07).
 *
 * @param architecture the model's class in transformers, such as {@code BertForSequenceClassification}
 */
public record DeclaredHead(String architecture, JsonNode config) {
    /** The name of the head's weights among a manifest's frozen blobs. The others are the same as without the head. */
    public static final String BLOB = "head.safetensors";

    private static final Pattern TASK = Pattern.compile(
            ".*For(?!(MaskedLM|PreTraining|NextSentencePrediction|CausalLM|MaskedImageModeling)$)[A-Z].*");

    /** Empty for a bare encoder, and for one that has only the heads of its pretraining. */
    public static Optional<DeclaredHead> of(JsonNode config) {
        if (config.has("pretrained_cfg") && config.path("num_classes").asInt() > 0) {
            // timm names no class, and has only classifiers.
            return Optional.of(new DeclaredHead("TimmWrapperForImageClassification", config));
        }
        return config.path("architectures")
                .valueStream()
                .map(JsonNode::asText)
                .filter(TASK.asMatchPredicate())
                .findFirst()
                .map(name -> new DeclaredHead(name, config));
    }

    /** Whether the architecture's name ends in {@code For} and this task. */
    public boolean is(String task) {
        return architecture.endsWith("For" + task);
    }

    /** The number of logits. */
    public int outputs() {
        int count = config.path("id2label").isObject()
                ? config.get("id2label").size()
                : config.path("num_labels").asInt(config.path("num_classes").asInt(2));
        require(count >= 1 && count <= ExampleSchema.MAX_CLASSES, "it has " + count + " outputs");
        return count;
    }

    /** A name for each logit. A name that occurs again gets its index, as in {@code crane (517)}. */
    public List<String> labels() {
        Set<String> labels = new LinkedHashSet<>();
        for (int i = 0; i < outputs(); i++) {
            String label = config.path("id2label")
                    .path(Integer.toString(i))
                    .asText(config.path("label_names").path(i).asText("LABEL_" + i));
            while (!labels.add(label)) {
                label += " (" + i + ")";
            }
        }
        return List.copyOf(labels);
    }

    /** What the logits mean. A single one is a score. */
    public ExampleSchema.Target target() {
        if (outputs() == 1) {
            return new ExampleSchema.Regression(0, 1);
        }
        String problem = config.path("problem_type").asText("");
        require(!problem.equals("regression"), "it predicts several numbers");
        return problem.equals("multi_label_classification")
                ? new ExampleSchema.Tags(outputs())
                : new ExampleSchema.Classes(outputs());
    }

    /** Throws RECIPE_INVALID with a {@code reason} why the head cannot be computed. */
    public static void require(boolean supported, String reason) {
        if (!supported) {
            throw new TrainingException(TrainingException.Reason.RECIPE_INVALID, reason, "choose another model");
        }
    }

    /** The manifest of a pretrained model with a head. Nothing in it is trainable, but a manifest must declare a parameter. */
    public static ModelManifest manifest(
            String family, ExampleSchema schema, Map<String, ?> architecture, FrozenBlobs frozen, long cost) {
        Map<String, String> settings = new TreeMap<>();
        architecture.forEach((name, value) -> settings.put(name, value.toString()));
        return new ModelManifest(family, schema, settings, frozen.references(), Map.of(), 1, cost);
    }

    /** The prediction for each row of logits. It is all NaN if a logit is not finite, which a softmax would hide. */
    public static List<float[]> predictions(Objective objective, float[] logits) {
        List<float[]> predictions = new ArrayList<>();
        for (int start = 0; start < logits.length; start += objective.outputs()) {
            float[] row = Arrays.copyOfRange(logits, start, start + objective.outputs());
            float[] prediction = objective.prediction(row);
            if (!PieceRows.isFinite(row)) {
                Arrays.fill(prediction, Float.NaN);
            }
            predictions.add(prediction);
        }
        return predictions;
    }

    /** The encoder's blobs, and one more with the head's tensors. */
    public static FrozenBlobs withHead(FrozenBlobs encoder, List<NamedTensor> head) {
        byte[] blob = Safetensors.write(head, Map.of());
        Map<String, BlobRef> references = new TreeMap<>(encoder.references());
        Map<String, Supplier<byte[]>> contents = encoder.sources();
        references.put(BLOB, BlobRef.of(blob));
        contents.put(BLOB, () -> blob);
        return new FrozenBlobs(
                references,
                encoder.contents() instanceof LazyBlobs
                        ? LazyBlobs.of(contents)
                        : new TreeMap<>(LazyBlobs.of(contents)));
    }

    /** The blobs of the backbone alone. */
    public static FrozenBlobs withoutHead(FrozenBlobs all) {
        Map<String, BlobRef> references = new TreeMap<>(all.references());
        Map<String, Supplier<byte[]>> contents = all.sources();
        references.remove(BLOB);
        contents.remove(BLOB);
        return new FrozenBlobs(references, LazyBlobs.of(contents));
    }

    /** The architecture, quoted for a message. */
    @Override
    public String toString() {
        return Safetensors.quote(architecture);
    }
}
