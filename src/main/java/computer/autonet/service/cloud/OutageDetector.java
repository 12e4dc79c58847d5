package computer.autonet.service.cloud;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides from rounds of probes which leases are down, and whether the watcher itself may be cut off (CLOUD-06). */
final class OutageDetector {
    private static final int MAX_MISSES = 3;

    private final boolean trustsProbes;

    /** Consecutive misses by lease number. */
    private final Map<Long, Integer> misses = new HashMap<>();

    private boolean cutOff;

    /** @param trustsProbes whether misses count however few replicas answer */
    OutageDetector(boolean trustsProbes) {
        this.trustsProbes = trustsProbes;
    }

    /** Takes the leases that missed this round and the number that answered. Returns those to report. */
    List<Long> observe(Set<Long> missed, int answered) {
        cutOff = !trustsProbes && missed.size() > answered;
        if (cutOff) {
            misses.clear();
            return List.of();
        }
        misses.keySet().retainAll(missed);
        missed.forEach(lease -> misses.merge(lease, 1, Integer::sum));
        return missed.stream()
                .filter(lease -> misses.getOrDefault(lease, 0) >= MAX_MISSES)
                .toList();
    }

    /** Whether most replicas missed the last round, which a failure of the watcher's own links would explain. */
    boolean mayBeCutOff() {
        return cutOff;
    }
}
