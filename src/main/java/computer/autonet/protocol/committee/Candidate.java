package computer.autonet.protocol.committee;

import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A certificate that members are checking or signing.
 *
 * @param atMillis no entry that it covers is stamped later
 * @param deadlineMillis until then members can say what they think of it, and are waited for
 * @param agreed enough members have checked it; all sign it now, and no other can take its place
 * @param opinions of those who have checked it
 * @param signatures by members' chain keys
 */
public record Candidate(
        Certificate certificate,
        Identity proposer,
        long atMillis,
        long deadlineMillis,
        boolean agreed,
        SortedMap<Identity, Opinion> opinions,
        SortedMap<Identity, Bytes> signatures) {
    public Candidate {
        opinions = Tables.copyOf(opinions);
        signatures = Tables.copyOf(signatures);
    }

    /** @param broken the process whose log does not hold; absent if all do */
    public record Opinion(Optional<ProcessId> broken) {}

    static Candidate of(Certificate certificate, Identity proposer, long atMillis, long deadlineMillis) {
        return new Candidate(certificate, proposer, atMillis, deadlineMillis, false, Tables.empty(), Tables.empty());
    }

    /** How many members object to it. */
    public int objections() {
        return (int) opinions.values().stream()
                .filter(opinion -> opinion.broken().isPresent())
                .count();
    }

    Candidate with(Identity member, Opinion opinion) {
        return new Candidate(
                certificate,
                proposer,
                atMillis,
                deadlineMillis,
                agreed,
                Tables.with(opinions, member, opinion),
                signatures);
    }

    /** CERT-05: an objection gives all others reason to look again. */
    Candidate doubted(long deadline) {
        SortedMap<Identity, Opinion> objections = opinions;
        for (var opinion : opinions.entrySet()) {
            if (opinion.getValue().broken().isEmpty()) {
                objections = Tables.without(objections, opinion.getKey());
            }
        }
        return new Candidate(certificate, proposer, atMillis, deadline, agreed, objections, signatures);
    }

    Candidate agreed(long deadline) {
        return new Candidate(certificate, proposer, atMillis, deadline, true, opinions, signatures);
    }

    Candidate until(long deadline) {
        return new Candidate(certificate, proposer, atMillis, deadline, agreed, opinions, signatures);
    }

    Candidate signed(Identity member, Bytes signature) {
        return new Candidate(
                certificate,
                proposer,
                atMillis,
                deadlineMillis,
                agreed,
                opinions,
                Tables.with(signatures, member, signature));
    }
}
