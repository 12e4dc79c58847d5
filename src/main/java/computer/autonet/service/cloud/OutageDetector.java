package computer.autonet.service.cloud;

import java.util.Collections;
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

    /**
     * Takes the leases that missed this round and the number that answered. Returns those to report.
     *
     * @param silent the leases without a heartbeat in the last whole period or since; the log thus breaks a tie
     */
    List<Long> observe(Set<Long> missed, int answered, Set<Long> silent) {
        boolean tied = missed.size() == answered && !missed.isEmpty();
        boolean outnumbered = missed.size() > answered;
        cutOff = !trustsProbes && (outnumbered || (tied && Collections.disjoint(missed, silent)));
        if (cutOff && outnumbered) {
            misses.clear();
            return List.of();
        }
        misses.keySet().retainAll(missed);
        missed.forEach(lease -> misses.merge(lease, 1, Integer::sum));
        return missed.stream()
                .filter(lease -> misses.getOrDefault(lease, 0) >= MAX_MISSES)
                .filter(lease -> trustsProbes || !tied || silent.contains(lease))
                .toList();
    }

    /** Whether a failure of the watcher's own links would explain the last round, so that it reported nothing. */
    boolean mayBeCutOff() {
        return cutOff;
    }
}
