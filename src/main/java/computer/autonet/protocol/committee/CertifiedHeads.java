package computer.autonet.protocol.committee;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import java.util.Map;
import java.util.SortedMap;

/**
 * How far each log is certified, as the batches of all certificates say together.
 *
 * @param entries of each log
 * @param heads hash of the last of them
 * @param states root of the state after it
 */
public record CertifiedHeads(
        SortedMap<ProcessId, Long> entries, SortedMap<ProcessId, Hash> heads, SortedMap<ProcessId, Hash> states) {
    public static final CertifiedHeads NONE = new CertifiedHeads(Tables.empty(), Tables.empty(), Tables.empty());

    public CertifiedHeads {
        entries = Tables.copyOf(entries);
        heads = Tables.copyOf(heads);
        states = Tables.copyOf(states);
    }

    /** Builds each table at once, which is cheaper than adding its rows in turn. */
    public static CertifiedHeads of(SortedMap<ProcessId, LogHead> logs) {
        return new CertifiedHeads(
                Tables.mapValues(logs, LogHead::entries),
                Tables.mapValues(logs, LogHead::head),
                Tables.mapValues(logs, LogHead::stateRoot));
    }

    public long entries(ProcessId process) {
        return entries.getOrDefault(process, 0L);
    }

    public CertifiedHeads with(Batch batch) {
        return with(batch.logs());
    }

    public CertifiedHeads with(Map<ProcessId, LogHead> grown) {
        SortedMap<ProcessId, Long> counts = entries;
        SortedMap<ProcessId, Hash> hashes = heads;
        SortedMap<ProcessId, Hash> roots = states;
        for (Map.Entry<ProcessId, LogHead> log : grown.entrySet()) {
            counts = Tables.with(counts, log.getKey(), log.getValue().entries());
            hashes = Tables.with(hashes, log.getKey(), log.getValue().head());
            roots = Tables.with(roots, log.getKey(), log.getValue().stateRoot());
        }
        return new CertifiedHeads(counts, hashes, roots);
    }

    /**
     * CERT-01: the certificate that follows from a batch, which must have more entries of each log that it names.
     *
     * @param before heads without the batch
     * @throws IllegalArgumentException if the batch takes entries back
     */
    public static Certificate next(CertifiedHeads before, Batch batch, Hash parent, BlobId blob) {
        long grown = 0;
        for (Map.Entry<ProcessId, LogHead> log : batch.logs().entrySet()) {
            long more = log.getValue().entries() - before.entries(log.getKey());
            if (more <= 0) {
                throw new IllegalArgumentException("the batch names " + log.getKey() + ", whose log has not grown");
            }
            grown += more;
        }
        CertifiedHeads after = before.with(batch);
        return new Certificate(
                batch.number(), parent, root(after.heads), root(after.states), Certificate.NO_WITHDRAWALS, grown, blob);
    }

    /** Whether these are all the heads and states that a certificate has the roots of. */
    public boolean match(Certificate certificate) {
        return root(heads).equals(certificate.logRoot()) && root(states).equals(certificate.stateRoot());
    }

    private static Hash root(SortedMap<ProcessId, Hash> rows) {
        return Tables.root(rows, (process, hash) -> hash.toArray());
    }
}
