package computer.autonet.protocol.process;

import computer.autonet.protocol.law.Law;
import java.util.Optional;

/** Gates the features that were added after version 1 of the rules. */
public final class RulesVersion {
    private RulesVersion() {}

    /**
     * Returns a refusal that says how to upgrade if the network still runs version 1. Its text can appear in bounces, so it must not
     * change once released.
     *
     * @param feature the subject of the message, such as {@code a bridge}
     */
    public static Optional<Refusal> unlessVersion2(Law law, String feature) {
        return law.rulesVersion() >= 2
                ? Optional.empty()
                : Optional.of(
                        new Refusal(
                                Code.WRONG_PHASE,
                                feature + " needs version 2 of the rules, and the network has version "
                                        + law.rulesVersion(),
                                "upgrade every node, then have the guardians adopt: autonet law propose --title Upgrade rules-version=2"));
    }
}
