package computer.autonet.engine.survival;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Decides which of a node's spores may be deleted (AUDIT-16). It reads no clock. */
final class SporeRetention {
    private SporeRetention() {}

    /** A spore's state, compared with the one that was just written. */
    enum Condition {
        GOOD,
        DAMAGED,
        /** It has history or files that the new one lacks, or could not be read to find out. */
        IRREPLACEABLE
    }

    /** Those that are older than the newest {@code keep} good ones, and replaceable. */
    static List<SporeName> expendable(Map<SporeName, Condition> spores, int keep) {
        List<SporeName> expendable = new ArrayList<>();
        int good = 0;
        for (SporeName name :
                spores.keySet().stream().sorted(SporeName.NEWEST_FIRST).toList()) {
            Condition condition = spores.get(name);
            if (good >= keep && condition != Condition.IRREPLACEABLE) {
                expendable.add(name);
            } else if (condition == Condition.GOOD) {
                good++;
            }
        }
        return expendable;
    }
}
