package computer.autonet.ml.model;

import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.util.Map;
import java.util.TreeMap;

/** Reads the settings of an untrusted manifest, and refuses any that no reader asked for. */
public final class ModelSettings {
    private final Map<String, String> unread;

    /** Each setting can be read once. A missing or invalid one throws RECIPE_INVALID. */
    public ModelSettings(Map<String, String> settings) {
        this.unread = new TreeMap<>(settings);
    }

    /** Whether an optional setting is present and still unread. */
    public boolean has(String name) {
        return unread.containsKey(name);
    }

    /** A non-negative integer from {@code min} to {@code max}, inclusive. */
    public int integer(String name, int min, int max) {
        String text = unread.remove(name);
        if (text == null
                || !text.matches("[0-9]{1,9}")
                || Integer.parseInt(text) < min
                || Integer.parseInt(text) > max) {
            throw invalid("setting " + name + " is not a whole number from " + min + " to " + max);
        }
        return Integer.parseInt(text);
    }

    /** A string, which the caller must validate. */
    public String text(String name) {
        String text = unread.remove(name);
        if (text == null) {
            throw invalid("setting " + name + " is missing");
        }
        return text;
    }

    /** Up to 64 bits, written by {@link Long#toHexString}. */
    public long mask(String name) {
        String text = text(name);
        if (!text.matches("[0-9a-f]{1,16}")) {
            throw invalid("setting " + name + " is not a hexadecimal mask");
        }
        return Long.parseUnsignedLong(text, 16);
    }

    /** A number from 0 to 1, written by {@link Float#toHexString}: decimal output differs between JDKs. */
    public float fraction(String name) {
        String text = unread.remove(name);
        if (text == null || !text.matches("0x[01]\\.[0-9a-f]{1,6}p-?[0-9]{1,3}") || Float.parseFloat(text) > 1) {
            throw invalid("setting " + name + " is not a hexadecimal float from 0 to 1");
        }
        return Float.parseFloat(text);
    }

    /** Consumes the optional setting of {@link ModelManifest#hasRowWeights}. */
    public void allowRowWeights() {
        unread.remove(ModelManifest.ROW_WEIGHTS, "1");
    }

    /** Throws RECIPE_INVALID if a setting was not read. */
    public void requireAllRead() {
        if (!unread.isEmpty()) {
            throw invalid("settings " + unread.keySet() + " are unknown");
        }
    }

    /** A RECIPE_INVALID error; {@code problem} continues the words "the model's". */
    public static TrainingException invalid(String problem) {
        return new TrainingException(
                Reason.RECIPE_INVALID,
                "the model's " + problem,
                "create the model again with train, or upgrade Autonet");
    }
}
