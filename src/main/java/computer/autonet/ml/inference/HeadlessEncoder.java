package computer.autonet.ml.inference;

import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.bert.BaseEncoder;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Derives a text model's embeddings from the function of its head, so that one published id serves both (FUNC-07). */
public final class HeadlessEncoder {
    private static final Set<PretrainedHead> TEXT_HEADS = Set.of(PretrainedHead.SEQUENCE, PretrainedHead.TOKEN);

    private HeadlessEncoder() {}

    /** The function of the encoder under a text head if {@code use} asks for vectors, and otherwise the given one. */
    public static MarketFunction select(MarketFunction function, EncoderUse use) {
        if (!use.embed()
                || !(function instanceof MarketFunction.Model model)
                || !Quantization.isEncoder(model.manifest())
                || PretrainedHead.of(model.manifest())
                        .filter(TEXT_HEADS::contains)
                        .isEmpty()) {
            return function;
        }
        Map<String, BlobRef> weights = new TreeMap<>(model.manifest().frozen());
        weights.remove(DeclaredHead.BLOB);
        Map<String, BlobRef> files = new TreeMap<>(model.manifest().preprocessing());
        files.keySet().retainAll(Set.of(ModelHub.TOKENIZER, ChatTokenizer.CONFIG));
        // Without that setting the vectors are means, whichever token the head reads.
        ModelManifest encoder =
                BaseEncoder.of(model.manifest().withoutSetting("pooling")).withFiles(weights, files);
        return new MarketFunction.Model(use.normalize().orElse(true) ? encoder : PretrainedHead.POOLING.apply(encoder));
    }
}
