package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.Ops;
import java.util.Locale;
import java.util.Map;

/** How the token states of a text become its embedding (KERNEL-12). */
public enum Pooling {
    MEAN,

    /** The state of the first token. */
    CLS,

    /** The state of the last token, the only one that sees the whole text in a decoder. */
    LAST;

    private static final String SETTING = "pooling";

    static Pooling read(ModelSettings settings) {
        if (!settings.has(SETTING)) {
            return MEAN;
        }
        return switch (settings.text(SETTING)) {
            case "cls" -> CLS;
            case "last" -> LAST;
            default -> throw ModelSettings.invalid("setting " + SETTING + " is not cls or last");
        };
    }

    Map<String, Object> toSettings() {
        return this == MEAN ? Map.of() : Map.of(SETTING, name().toLowerCase(Locale.ROOT));
    }

    <T> T apply(Ops<T> ops, T states, int[] lengths) {
        if (this == MEAN) {
            return ops.meanPool(states, lengths);
        }
        int[] rows = new int[lengths.length];
        int start = 0;
        for (int i = 0; i < lengths.length; i++) {
            rows[i] = this == CLS ? start : start + lengths[i] - 1;
            start += lengths[i];
        }
        return ops.selectRows(states, rows);
    }
}
