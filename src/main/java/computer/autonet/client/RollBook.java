package computer.autonet.client;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Pledge;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.proposal.Chain;
import computer.autonet.protocol.proposal.Motion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/**
 * The members of an organisation when something was proposed, read from its log: from here members show what their votes weigh
 * (VOTE-02).
 */
public final class RollBook {
    private final Motion motion;
    private final SortedMap<Identity, Voter> members;

    private RollBook(Motion motion, SortedMap<Identity, Voter> members) {
        this.motion = motion;
        this.members = members;
    }

    /** Reads the organisation's log up to the entry that put the motion. */
    public static CompletionStage<RollBook> read(NetworkClient client, Motion motion) {
        var reader = new Reader(motion);
        return client.entries(motion.dao(), () -> reader.slot, entry -> reader.take(entry.draft()))
                .thenApply(all -> reader.book());
    }

    /** @param log of the organisation, from its first entry */
    public static RollBook of(Motion motion, Iterable<Draft> log) {
        var reader = new Reader(motion);
        log.forEach(reader::take);
        return reader.book();
    }

    private static final class Reader {
        private final DaoRules rules = new DaoRules();
        private final Motion motion;
        private DaoState state = new DaoState.Unfounded();
        private long slot;

        Reader(Motion motion) {
            this.motion = motion;
        }

        void take(Draft entry) {
            if (entry.slot() != slot || slot >= motion.slot()) {
                return;
            }
            slot++;
            for (Event event : entry.events()) {
                state = rules.evolve(state, (DaoEvent) event);
            }
        }

        RollBook book() {
            return new RollBook(motion, state instanceof DaoState.Founded founded ? founded.members() : Tables.empty());
        }
    }

    public SortedMap<Identity, Voter> members() {
        return members;
    }

    /** A member's row with its way to the roll's root; absent if it was none. */
    public Optional<RollEntry> entry(Identity member) {
        return RollEntry.of(members, member);
    }

    /** What somebody shows with its vote: its own row, or as an agent that of a member who has given it a mandate (CHARTER-12). */
    public Optional<RollEntry> ballot(Identity voter) {
        return isAgent(voter)
                ? chains(voter).stream()
                        .map(chain -> chain.entries().get(0))
                        .max(Comparator.comparingLong(entry ->
                                entry.voter().pledge().map(Pledge::untilMillis).orElse(Long.MAX_VALUE)))
                : entry(voter);
    }

    private boolean isAgent(Identity voter) {
        Voter own = members.get(voter);
        return own == null || own.weight().isZero();
    }

    /**
     * All who want this member to vote for them on the motion, directly or through others, each with the way there. An agent votes
     * only for those who have named it themselves.
     */
    public List<Chain> chains(Identity delegate) {
        List<Chain> chains = new ArrayList<>();
        members.keySet().stream()
                .filter(member -> !member.equals(delegate))
                .forEach(member -> way(member, delegate).ifPresent(chains::add));
        return chains;
    }

    private Optional<Chain> way(Identity member, Identity delegate) {
        List<RollEntry> way = new ArrayList<>();
        Identity at = member;
        int depth = isAgent(delegate) ? 1 : Delegation.MAX_DEPTH + 1;
        while (depth > 0) {
            Voter voter = members.get(at);
            Optional<Delegation> next =
                    voter == null ? Optional.empty() : voter.delegation(motion.topic(), motion.openedMillis());
            if (next.isEmpty() || motion.excludes(at)) {
                return Optional.empty();
            }
            way.add(entry(at).orElseThrow());
            at = next.get().to();
            if (at.equals(delegate)) {
                return Optional.of(new Chain(way));
            }
            depth = Math.min(depth - 1, next.get().depth());
        }
        return Optional.empty();
    }
}
