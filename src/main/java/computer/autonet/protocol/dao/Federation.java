package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Electorate;
import java.util.Collection;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Organisations whose members are the members of this one, too (DAO-10).
 *
 * @param askedMillis when they were last asked for their members
 * @param contingents of those that have answered
 */
public record Federation(long askedMillis, SortedMap<ProcessId, Contingent> contingents) {
    static final Federation NONE = new Federation(0, Tables.empty());

    public Federation {
        contingents = Tables.copyOf(contingents);
    }

    Federation asked(long millis) {
        return new Federation(millis, contingents);
    }

    Federation with(ProcessId organisation, UnaryOperator<Contingent> change) {
        Contingent before = contingents.getOrDefault(organisation, Contingent.NOBODY);
        return new Federation(askedMillis, Tables.with(contingents, organisation, change.apply(before)));
    }

    /** Without those that a charter does not name. */
    Federation of(Electorate electorate) {
        SortedMap<ProcessId, Contingent> left = contingents;
        for (ProcessId organisation : contingents.keySet()) {
            if (!(electorate instanceof Electorate.Members members)
                    || !members.organisations().contains(organisation)) {
                left = Tables.without(left, organisation);
            }
        }
        return new Federation(askedMillis, left);
    }

    /** Whether all organisations have said since then who their members are, and these are listed. */
    public boolean isSince(long millis, Electorate.Members electorate) {
        return electorate.organisations().stream()
                .map(organisation -> contingents.get(organisation))
                .allMatch(contingent -> contingent != null && contingent.listed() && contingent.atMillis() >= millis);
    }

    /** CHARTER-10: whoever is in several organisations counts once, with the most that one of them gives it. */
    Amount weight(Identity member) {
        Amount most = Amount.ZERO;
        for (Contingent contingent : contingents.values()) {
            if (contingent.has(member)) {
                Amount share = Electorate.Members.share(contingent.members().size());
                most = share.covers(most) ? share : most;
            }
        }
        return most;
    }

    /** Those whose weight may be another one by the next: members of organisations that have changed. */
    Collection<Identity> changed(Federation next) {
        var changed = new TreeSet<Identity>();
        contingents.forEach((organisation, before) -> {
            Contingent after = next.contingents.get(organisation);
            if (after == null || !Objects.equals(after.members(), before.members())) {
                changed.addAll(before.members());
            }
        });
        next.contingents.forEach((organisation, after) -> {
            Contingent before = contingents.get(organisation);
            if (before == null || !Objects.equals(after.members(), before.members())) {
                changed.addAll(after.members());
            }
        });
        return changed;
    }
}
