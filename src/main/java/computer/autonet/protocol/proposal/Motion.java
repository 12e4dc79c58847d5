package computer.autonet.protocol.proposal;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Roll;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is proposed, to whom, and by which charter it is decided. Nothing of it changes once it is put (VOTE-01).
 *
 * @param dao the organisation that decides
 * @param number its place among the proposals of that organisation, from 1
 * @param slot the organisation's entry that put it; the roll has the members before that entry
 * @param topic by which members delegate their votes; empty: none of its own
 * @param alternatives one to vote for or against, or several to choose from
 * @param openedMillis when it was put
 * @param review added once, by the judges that the charter names
 * @param excluded keys whose Auto ID ended while the proposal was open, in ascending order (VOTE-16)
 */
public record Motion(
        ProcessId dao,
        long number,
        long slot,
        Identity author,
        String title,
        String text,
        String topic,
        List<Alternative> alternatives,
        Charter charter,
        Roll roll,
        long openedMillis,
        Optional<ProposalReview> review,
        List<Identity> excluded) {
    public Motion {
        alternatives = List.copyOf(alternatives);
        excluded = List.copyOf(excluded);
    }

    /** VOTE-15: whether judges must still read it before members vote. */
    public boolean awaitsReview() {
        return charter.judges().isPresent() && review.isEmpty();
    }

    /** VOTE-16: whether this key has lost its vote, although it may be in the roll. */
    public boolean excludes(Identity key) {
        return Collections.binarySearch(excluded, key) >= 0;
    }

    /** Without the review and the exclusions, which are added later. */
    public Motion asProposed() {
        return with(Optional.empty(), List.of());
    }

    Motion excluding(Identity key) {
        return with(
                review,
                Stream.concat(excluded.stream(), Stream.of(key)).sorted().toList());
    }

    Motion with(ProposalReview result) {
        return with(Optional.of(result), excluded);
    }

    private Motion with(Optional<ProposalReview> result, List<Identity> keys) {
        return new Motion(
                dao, number, slot, author, title, text, topic, alternatives, charter, roll, openedMillis, result, keys);
    }
}
