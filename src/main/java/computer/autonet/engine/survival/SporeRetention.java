package computer.autonet.engine.survival;

import computer.autonet.base.BlobId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides which of a node's spores may be deleted (AUDIT-16). It reads no clock. */
final class SporeRetention {
    private SporeRetention() {}

    /** A spore's state, compared with the one that was just written. */
    enum Condition {
        GOOD,
        DAMAGED,
        /** It has history that the new one lacks, or could not be read to find out. */
        IRREPLACEABLE
    }

    /**
     * Those that are older than the newest {@code keep} good ones, and replaceable. The newest spore that has a lost blob stays too,
     * but at most {@code keep} do so: a provider that withholds a file in every interval must not fill the disk.
     *
     * @param lost for each spore, its blobs that the network should have and cannot deliver
     */
    static List<SporeName> expendable(Map<SporeName, Condition> spores, Map<SporeName, Set<BlobId>> lost, int keep) {
        List<SporeName> expendable = new ArrayList<>();
        Set<BlobId> saved = new HashSet<>();
        int good = 0;
        int further = 0;
        for (SporeName name :
                spores.keySet().stream().sorted(SporeName.NEWEST_FIRST).toList()) {
            Condition condition = spores.get(name);
            Set<BlobId> blobs = lost.getOrDefault(name, Set.of());
            if (good >= keep && condition != Condition.IRREPLACEABLE) {
                if (further >= keep || saved.containsAll(blobs)) {
                    expendable.add(name);
                    continue;
                }
                further++;
            }
            if (condition == Condition.GOOD) {
                good++;
                saved.addAll(blobs);
            }
        }
        return expendable;
    }
}
