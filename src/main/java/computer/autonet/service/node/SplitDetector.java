package computer.autonet.service.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * Finds a second cluster on the keyspace by its members' leases, and decides which one gives way (LEASE-14). One can form while all
 * members of the first are paused or cut off from both the new node and the database.
 */
final class SplitDetector {
    /** Readings in a row. One that has just joined or left can look like a stranger for a moment. */
    static final int READINGS = 4;

    /** The holdings that were seen with a member. One that the cluster has removed keeps its lease until it has stopped. */
    private final Map<String, Long> familiar = new HashMap<>();

    private int readings;

    /**
     * @param strangers the members of another cluster, once they were seen often enough
     * @param giveWay whether this cluster must dissolve: it is the smaller one, or of equal size and without the lowest address
     */
    record Finding(List<String> strangers, boolean giveWay) {
        static final Finding NONE = new Finding(List.of(), false);
    }

    /**
     * @param members of this node's cluster, as owners of leases
     * @param epochs of the member leases that are held, by owner
     */
    Finding read(SortedSet<String> members, Map<String, Long> epochs) {
        familiar.keySet().retainAll(epochs.keySet());
        epochs.forEach((owner, epoch) -> {
            if (members.contains(owner)) {
                familiar.put(owner, epoch);
            }
        });
        List<String> strangers = epochs.entrySet().stream()
                .filter(holding -> !holding.getValue().equals(familiar.get(holding.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        readings = strangers.isEmpty() || members.isEmpty() ? 0 : readings + 1;
        if (readings < READINGS) {
            return Finding.NONE;
        }
        return new Finding(
                strangers,
                strangers.size() > members.size()
                        || (strangers.size() == members.size()
                                && strangers.get(0).compareTo(members.first()) < 0));
    }

    boolean isSuspicious() {
        return readings > 0;
    }
}
