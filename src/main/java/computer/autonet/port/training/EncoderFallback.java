package computer.autonet.port.training;

import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import java.util.Optional;

/**
 * The cases in which {@code --model auto} cannot take {@code conv-jepa} for unlabelled images. Release 0.5 trained {@code jepa} there,
 * so the command still does, with a warning.
 */
public final class EncoderFallback {
    public static final String PREFERRED = "conv-jepa";
    public static final String FALLBACK = "jepa";

    private EncoderFallback() {}

    /** The warning if the fallback must be used; empty if the preferred family can be trained. */
    public static Optional<String> warning(Law law, Optional<Integer> batch) {
        if (batch.equals(Optional.of(1))) {
            return Optional.of(warning("conv-jepa cannot learn with --batch 1", "leave out --batch"));
        }
        return RulesFeature.CONV_JEPA_WORKERS.isEnacted(law)
                ? Optional.empty()
                : Optional.of(warning(
                        "a network with rules before version 4 may have workers without conv-jepa",
                        "give --model conv-jepa if all workers run release 0.4 or later, or train without --gateway"));
    }

    private static String warning(String cause, String remedy) {
        return cause + ", so --model auto takes jepa, whose embeddings can be worse than raw pixels; " + remedy;
    }
}
