package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the proposers of hidden tasks for the attempt that is about to open (PROPOSE-02). */
public record ProposerSelection(ProjectState.Founded state, Law law) {
    /** In the order that was drawn at the last publication, and then by seniority. */
    public List<Identity> choose(int places) {
        Set<Identity> eligible = state.eligible(Role.PROPOSER, law).places().keySet();
        Stream<Identity> bySeniority = eligible.stream()
                .sorted(Comparator.comparingLong(who -> Tables.at(state.roster(), new MemberKey(Role.PROPOSER, who))
                        .since()));
        List<Identity> order = Stream.concat(state.turns().stream().filter(eligible::contains), bySeniority)
                .distinct()
                .toList();
        Set<Hash> solvers = owners(Role.SOLVER);
        Set<Hash> coordinators = owners(Role.COORDINATOR);
        List<Identity> chosen = new ArrayList<>();
        Set<Hash> taken = new TreeSet<>();
        for (Identity proposer : order) {
            Set<Hash> own = owners(proposer);
            if (chosen.size() < places && Collections.disjoint(own, taken) && canSpare(own, solvers, coordinators)) {
                chosen.add(proposer);
                taken.addAll(own);
                solvers.removeAll(own);
                coordinators.removeAll(own);
            }
        }
        return chosen;
    }

    /** A proposer's owner is drawn neither as a solver nor for a seat, and the round needs those more. */
    private boolean canSpare(Set<Hash> own, Set<Hash> solvers, Set<Hash> coordinators) {
        if (Collections.disjoint(own, solvers) && Collections.disjoint(own, coordinators)) {
            return true;
        }
        List<Hash> solving =
                solvers.stream().filter(owner -> !own.contains(owner)).toList();
        long voting =
                coordinators.stream().filter(owner -> !own.contains(owner)).count();
        long inBothRoles = solving.stream().filter(coordinators::contains).count();
        ProjectTerms terms = state.terms();
        return solving.size() >= terms.solvers()
                && voting - Math.min(inBothRoles, terms.solvers()) >= terms.coordinators();
    }

    private Set<Hash> owners(Role role) {
        return state.eligible(role, law).places().values().stream()
                .map(Roster.Place::owner)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** PROJ-22: the owners that the attempt's draws will leave out. */
    private Set<Hash> owners(Identity proposer) {
        return ProjectState.Founded.ownersOf(List.of(proposer), state.roster());
    }
}
