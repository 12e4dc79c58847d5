package computer.autonet.protocol.committee;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import java.util.Map;
import java.util.SortedMap;

/**
 * The logs that grew from one certificate to the next (CERT-01): the content of the blob that the certificate names.
 *
 * @param number of the certificate
 * @param atMillis no entry that it covers is stamped later
 * @param beacon the newest when it was proposed
 * @param law in force at {@code atMillis}
 */
public record Batch(
        Hash network, long number, long atMillis, Beacon beacon, Law law, SortedMap<ProcessId, LogHead> logs) {
    public Batch {
        logs = Tables.copyOf(logs);
    }

    /** Whether no log but the committee's own has grown. */
    public boolean isIdle() {
        return logs.keySet().stream().allMatch(ProcessId.committee(network)::equals);
    }

    /** What the next batch would be if this one had not been certified: with the newest head of each log that either names. */
    public Batch then(Batch next) {
        SortedMap<ProcessId, LogHead> both = logs;
        for (Map.Entry<ProcessId, LogHead> log : next.logs.entrySet()) {
            both = Tables.with(both, log.getKey(), log.getValue());
        }
        return new Batch(next.network, next.number, next.atMillis, next.beacon, next.law, both);
    }
}
