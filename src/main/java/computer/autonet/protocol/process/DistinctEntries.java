package computer.autonet.protocol.process;

import computer.autonet.protocol.law.Law;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Refuses a list that repeats an entry, since a threshold checked against its length might be out of reach (CHARTER-13). */
public final class DistinctEntries {
    private DistinctEntries() {}

    /** The refusal for the first repeat, with the list's name in the plural. Earlier rules versions accept repeats. */
    public static Optional<Refusal> refusal(Law law, String name, List<?> entries) {
        if (!RulesFeature.DISTINCT_ENTRIES.isEnacted(law)) {
            return Optional.empty();
        }
        Set<Object> seen = new HashSet<>();
        for (Object entry : entries) {
            if (!seen.add(entry)) {
                return Optional.of(new Refusal(
                        Code.INVALID_ARGUMENT, "the " + name + " include " + entry + " twice", "name each once"));
            }
        }
        return Optional.empty();
    }
}
