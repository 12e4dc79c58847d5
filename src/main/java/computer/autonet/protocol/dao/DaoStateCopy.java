package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Voter;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** A mutable copy of the components of an organisation's state that events change. */
final class DaoStateCopy {
    Charter charter;
    SortedMap<Identity, Voter> members;
    Amount weight;
    SortedMap<PledgeEnd, Long> ends;
    SortedMap<Long, Tabled> proposals;
    SortedMap<Identity, Long> authors;
    long boundMillis;
    SortedMap<Asset, Spending> spent;
    SortedMap<Long, Integer> adopted;
    Optional<Execution> execution;
    Standing standing;
    Federation federation;
    Optional<IdLinks> links;

    private DaoStateCopy(DaoState.Founded state) {
        charter = state.charter();
        members = state.members();
        weight = state.weight();
        ends = state.ends();
        proposals = state.proposals();
        authors = state.authors();
        boundMillis = state.boundMillis();
        spent = state.spent();
        adopted = state.adopted();
        execution = state.execution();
        standing = state.standing();
        federation = state.federation();
        links = state.links();
    }

    /** Returns {@code state} with the components that {@code change} assigns. */
    static DaoState.Founded of(DaoState.Founded state, Consumer<DaoStateCopy> change) {
        var copy = new DaoStateCopy(state);
        change.accept(copy);
        return new DaoState.Founded(
                state.founder(),
                state.name(),
                state.purpose(),
                state.issue(),
                copy.charter,
                copy.members,
                copy.weight,
                copy.ends,
                copy.proposals,
                copy.authors,
                copy.boundMillis,
                copy.spent,
                copy.adopted,
                copy.execution,
                copy.standing,
                copy.federation,
                copy.links);
    }
}
