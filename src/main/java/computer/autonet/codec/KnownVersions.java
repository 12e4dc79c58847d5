package computer.autonet.codec;

import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import java.util.Optional;

/** The versions of rules and constitution that this program has: all from 1 to the latest (PROC-15). */
public final class KnownVersions {
    private KnownVersions() {}

    /** What a new network begins with. */
    public static Law latest() {
        return Law.FIRST
                .with(Parameter.RULES_VERSION, KindCodec.latestRules())
                .with(Parameter.CONSTITUTION_VERSION, ConstitutionGuard.LATEST);
    }

    /** Why this program cannot decide by a law, if so; it names the remedy. */
    public static Optional<UnknownVersionException> lacking(Law law) {
        try {
            law.changed().forEach(KnownVersions::require);
            return Optional.empty();
        } catch (UnknownVersionException e) {
            return Optional.of(e);
        }
    }

    /** @throws UnknownVersionException if a parameter of the law names a version that is later than what this program has */
    static void require(String label, long value) {
        // Only a plugin can have a later version than the built-in one, and looking for it builds every codec.
        if (label.equals(Parameter.RULES_VERSION.label())
                && value > RulesFeature.LATEST_VERSION
                && value > KindCodec.latestRules()) {
            throw new UnknownVersionException("rules", value, KindCodec.latestRules());
        }
        if (label.equals(Parameter.CONSTITUTION_VERSION.label()) && value > ConstitutionGuard.LATEST) {
            throw new UnknownVersionException("constitution", value, ConstitutionGuard.LATEST);
        }
    }
}
