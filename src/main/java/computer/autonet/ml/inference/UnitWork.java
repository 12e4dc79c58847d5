package computer.autonet.ml.inference;

import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;

/** Estimates the work for one unit that a market sells: a language model's token, or another model's row (SELL-07). */
public final class UnitWork {
    /** The length that stands for every text, and for a token's context. */
    static final int TOKENS = 64;

    static final int LAYERS = 6;

    /** The shape of all-MiniLM-L6-v2. */
    private static final EncoderShape REFERENCE = reference(LAYERS, 30_522);

    private UnitWork() {}

    static EncoderShape reference(int layers, int vocabulary) {
        return new EncoderShape(layers, 384, 12, 1_536, vocabulary, 512, 1e-12f);
    }

    /** The multiply-adds of one row of all-MiniLM-L6-v2. */
    static long ofReference() {
        return REFERENCE.cost(TOKENS);
    }

    /** The work as a multiple of one row of all-MiniLM-L6-v2. */
    public static double relative(ModelManifest model) {
        return (double) multiplyAdds(model) / ofReference();
    }

    private static long multiplyAdds(ModelManifest model) {
        if (LanguageModels.generatesText(model)) {
            return DecoderShape.of(model).cost(TOKENS) / TOKENS;
        }
        // A buyer writes the manifest, so the length of text that it declares must not lower the price.
        return model.schema()
                .input()
                .textPart()
                .map(text -> ModelFamily.named(model.family())
                        .costByLength(model)
                        .applyAsLong(Math.min(TOKENS, text.maxLength())))
                .orElse(model.costPerExample());
    }
}
