package computer.autonet.ml.model.bert;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a reranker that is a language model, such as Qwen3-Reranker, to a {@link TextHeadModel} (FUNC-07). Its score is the logit of
 * one next token minus that of another, which is a linear head on the last token's state.
 */
public final class LogitScore {
    /** The step's name in sentence-transformers. */
    public static final String STEP = "LogitScore";

    public static final String CONFIG = "1_LogitScore/config.json";

    /** A short pair with its template. */
    private static final int TYPICAL_TOKENS = 128;

    private LogitScore() {}

    public static boolean isStepOf(Path folder) {
        return SentenceModules.steps(folder).contains(STEP);
    }

    /**
     * Reads all weights. Throws RECIPE_INVALID with the reason if the score cannot be computed.
     *
     * @param step the content of {@link #CONFIG}
     * @param tokenizerLimit the longest input that the model's tokenizer allows
     */
    public static ModelFamily.Design design(Path folder, JsonNode step, int tokenizerLimit) {
        TextBackbone.Checkpoint source = Backbones.open(folder);
        TextBackbone backbone = source.backbone();
        float[] weights = Backbones.outputWeights(folder, token(step, "true_token_id", backbone));
        if (step.hasNonNull("false_token_id")) {
            float[] against = Backbones.outputWeights(folder, token(step, "false_token_id", backbone));
            for (int i = 0; i < weights.length; i++) {
                weights[i] -= against[i];
            }
        }
        Map<String, Object> settings = new HashMap<>(backbone.toSettings());
        settings.put(HeadLayers.SETTING, HeadLayers.LINEAR);
        settings.putAll(Pooling.LAST.toSettings());
        FrozenBlobs frozen = DeclaredHead.withHead(
                source.weights().get(),
                List.of(
                        new NamedTensor(HeadLayers.OUTPUT + ".weight", new int[] {1, weights.length}, weights),
                        new NamedTensor(HeadLayers.OUTPUT + ".bias", new int[] {1}, new float[1])));
        int length = Math.min(tokenizerLimit, Backbones.maxTokens(backbone));
        ModelManifest manifest = DeclaredHead.manifest(
                "bert",
                new ExampleSchema(
                        new ExampleSchema.Tokens(backbone.vocabulary(), length), new ExampleSchema.Regression(0, 1)),
                settings,
                frozen,
                backbone.cost(Math.min(length, TYPICAL_TOKENS)));
        return new ModelFamily.Design(PretrainedHead.SEQUENCE.apply(manifest), frozen.contents());
    }

    private static int token(JsonNode step, String key, TextBackbone backbone) {
        int id = step.path(key).asInt(-1);
        DeclaredHead.require(
                step.path(key).isInt() && id >= 0 && id < backbone.vocabulary(),
                CONFIG + " has no " + key + " of the model's vocabulary");
        return id;
    }
}
