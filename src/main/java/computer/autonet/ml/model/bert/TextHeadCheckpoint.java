package computer.autonet.ml.model.bert;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts the task head in a text encoder's folder to the manifest and tensors of a {@link TextHeadModel} (FUNC-07). */
public final class TextHeadCheckpoint {
    private static final int TYPICAL_TOKENS = 64;

    private final PretrainedEncoder source;
    private final PretrainedHead kind;
    private final ExampleSchema.Target target;
    private final Map<String, Object> settings;
    private final List<NamedTensor> tensors = new ArrayList<>();

    /** Reads the head's weights. Throws a {@link TrainingException} with the reason if the head cannot be computed. */
    public TextHeadCheckpoint(Path folder, DeclaredHead head) {
        DeclaredHead.require(
                head.is("SequenceClassification") || head.is("TokenClassification"),
                "only sequence and token classification are supported");
        source = new PretrainedEncoder(folder);
        kind = head.is("TokenClassification") ? PretrainedHead.TOKEN : PretrainedHead.SEQUENCE;
        target = kind == PretrainedHead.TOKEN ? new ExampleSchema.Classes(head.outputs()) : head.target();
        EncoderShape shape = source.shape();
        HeadLayers layers = layers();
        settings = new HashMap<>(shape.toSettings());
        settings.put(HeadLayers.SETTING, layers);
        if (kind == PretrainedHead.SEQUENCE) {
            settings.putAll(pooling(head.config()).toSettings());
        }
        boolean biased = layers != HeadLayers.GELU
                || head.config().path("classifier_bias").asBoolean();
        if (layers == HeadLayers.GELU) {
            BertConfig.requireDefault(head.config(), "classifier_activation", "gelu");
        }
        layers.tensors(shape.width(), head.outputs())
                .forEach((name, dimensions) -> tensors.add(new NamedTensor(
                        name,
                        dimensions,
                        !biased && name.equals(HeadLayers.DENSE + ".bias")
                                ? new float[shape.width()]
                                : source.readHead(storedName(name), dimensions))));
        if (shape.modernBert().isEmpty()) {
            tensors.add(
                    new NamedTensor(TextHeadModel.SECOND_TYPE, new int[] {1, shape.width()}, source.secondTokenType()));
        }
    }

    private HeadLayers layers() {
        if (source.shape().modernBert().isPresent()) {
            return HeadLayers.GELU;
        }
        if (kind == PretrainedHead.TOKEN) {
            return HeadLayers.LINEAR;
        }
        return source.config().type().equals("distilbert") ? HeadLayers.RELU : HeadLayers.TANH;
    }

    private Pooling pooling(JsonNode config) {
        return source.shape().modernBert().isPresent()
                        && config.path("classifier_pooling").asText().equals("mean")
                ? Pooling.MEAN
                : Pooling.CLS;
    }

    private String storedName(String name) {
        return switch (kind == PretrainedHead.TOKEN ? "" : source.config().type()) {
            case "bert" -> name.replace(HeadLayers.DENSE, "pooler.dense").replace(HeadLayers.OUTPUT, "classifier");
            case "distilbert" ->
                name.replace(HeadLayers.DENSE, "pre_classifier").replace(HeadLayers.OUTPUT, "classifier");
            case "roberta", "xlm-roberta", "mpnet" ->
                name.replace(HeadLayers.DENSE, "classifier.dense").replace(HeadLayers.OUTPUT, "classifier.out_proj");
            default -> name.replace(HeadLayers.OUTPUT, "classifier");
        };
    }

    /**
     * Hashes the encoder's weights too, unless the cache has their hashes.
     *
     * @param tokenizerLimit the longest input that the model's tokenizer allows
     */
    public ModelFamily.Design design(int tokenizerLimit) {
        EncoderShape shape = source.shape();
        int length = Math.min(tokenizerLimit, Backbones.maxTokens(shape));
        FrozenBlobs frozen = DeclaredHead.withHead(
                source.checkpoint(EncoderCache.ofUser(BlobOrigin.LOCAL))
                        .weights()
                        .get(),
                tensors);
        ModelManifest manifest = DeclaredHead.manifest(
                "bert",
                new ExampleSchema(new ExampleSchema.Tokens(shape.vocabulary(), length), target),
                settings,
                frozen,
                shape.cost(Math.min(length, TYPICAL_TOKENS)));
        return new ModelFamily.Design(kind.apply(manifest), frozen.contents());
    }
}
