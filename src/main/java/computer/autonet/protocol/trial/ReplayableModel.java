package computer.autonet.protocol.trial;

import computer.autonet.base.Hash;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name under which a judge enlists if anybody can recompute its votes (COURT-13).
 *
 * @param weights the first 24 hexadecimal digits of the hash of the published weights
 * @param method the hash of the model, its prompts and its decoding
 */
public record ReplayableModel(String weights, Hash method) {
    private static final int WEIGHT_DIGITS = 24;
    private static final Pattern NAME = Pattern.compile("replay:([0-9a-f]{" + WEIGHT_DIGITS + "}):([0-9a-f]{64})");

    public static ReplayableModel of(Hash weights, Hash method) {
        return new ReplayableModel(weights.toHex().substring(0, WEIGHT_DIGITS), method);
    }

    /** Empty for any other name, such as that of a model at an endpoint. */
    public static Optional<ReplayableModel> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new ReplayableModel(parts.group(1), Hash.ofHex(parts.group(2))))
                : Optional.empty();
    }

    public String name() {
        return "replay:" + weights + ":" + method.toHex();
    }
}
