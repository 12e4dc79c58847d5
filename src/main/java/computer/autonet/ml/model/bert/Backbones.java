package computer.autonet.ml.model.bert;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.model.llama.DecoderBackbone;
import computer.autonet.ml.tensor.Batching;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import java.nio.file.Files;
import java.nio.file.Path;

/** Chooses between the backbones of the family {@code bert}: an encoder, or the decoder of Qwen3-Embedding or Qwen3-Reranker (KERNEL-08). */
public final class Backbones {
    private static final String CONFIG = "config.json";
    private static final int CLASSIC_TOKENS = 512;

    private Backbones() {}

    /** Whether the folder's config is of a decoder that can embed. Only its {@link SentenceModules} tell whether it does. */
    public static boolean hasDecoder(Path folder) {
        return Files.exists(folder.resolve(CONFIG))
                && ConfigFile.read(folder.resolve(CONFIG))
                        .path("model_type")
                        .asText()
                        .equals(DecoderBackbone.TYPE);
    }

    /** Whether the folder has such a decoder, and turns its states into a vector or a score. */
    public static boolean hasPooledDecoder(Path folder) {
        return hasDecoder(folder) && (SentenceModules.hasPooling(folder) || LogitScore.isStepOf(folder));
    }

    /** The backbone of a Hugging Face folder, which needs no weights yet. */
    public static TextBackbone describe(Path folder) {
        JsonNode config = ConfigFile.read(folder.resolve(CONFIG));
        return hasPooledDecoder(folder)
                ? DecoderBackbone.parse(config)
                : BertConfig.parse(config).shape();
    }

    static TextBackbone.Checkpoint open(Path folder) {
        if (hasPooledDecoder(folder)) {
            return DecoderBackbone.open(folder);
        }
        return new PretrainedEncoder(folder).checkpoint();
    }

    /** The same blobs, which an encoder reads only when they are asked for. */
    static TextBackbone.Checkpoint openForInference(Path folder) {
        return hasPooledDecoder(folder)
                ? DecoderBackbone.open(folder)
                : new PretrainedEncoder(folder).checkpoint(EncoderCache.ofUser(BlobOrigin.LOCAL));
    }

    /** The weights that turn a decoder's state into the logit of one token. */
    static float[] outputWeights(Path folder, int token) {
        return DecoderBackbone.outputWeights(folder, token);
    }

    static TextBackbone read(ModelSettings settings, long storedBytes) {
        return settings.has("key_value_heads")
                ? DecoderBackbone.read(settings, storedBytes)
                : EncoderShape.read(settings);
    }

    public static TextBackbone of(ModelManifest manifest) {
        return read(new ModelSettings(manifest.settings()), BlobRef.totalSize(manifest.frozen()));
    }

    /** What inference with a manifest's backbone and head needs on a device (KERNEL-15). */
    public static DeviceFootprint footprint(ModelManifest manifest, Batching batching) {
        TextBackbone backbone = of(manifest);
        DeviceFootprint layers = footprint(backbone, Quantization.of(manifest), batching);
        // A head may have logits for every token.
        long logits = (long) Float.BYTES
                * passTokens(backbone, batching)
                * manifest.schema().target().probabilities();
        return new DeviceFootprint(
                layers.weightBytes() + (long) Float.BYTES * manifest.parameterCount(),
                layers.passBytes() + logits,
                Math.max(layers.largestTensorBytes(), logits));
    }

    /** The same without a head. */
    public static DeviceFootprint footprint(TextBackbone backbone, Quantization quantization, Batching batching) {
        return backbone.inferenceFootprint(quantization, passTokens(backbone, batching));
    }

    private static int passTokens(TextBackbone backbone, Batching batching) {
        return Math.max(batching.encoderTokens(), maxTokens(backbone));
    }

    /** Whether it has BERT's own layers, with absolute positions. */
    static boolean isClassic(TextBackbone backbone) {
        return backbone instanceof EncoderShape shape && shape.modernBert().isEmpty();
    }

    /** The limit on an embedded text, beside the backbone's positions. The longest text must fit into one request to a market. */
    public static int tokenLimit(TextBackbone backbone) {
        return isClassic(backbone) ? CLASSIC_TOKENS : InputBatch.MAX_TOKENS;
    }

    /** The longest sequence that is embedded or given to a pretrained head. */
    public static int maxTokens(TextBackbone backbone) {
        return Math.min(backbone.positions(), tokenLimit(backbone));
    }
}
