package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Which members a project can draw, and which it still lacks (JOIN-06, JOIN-07). An owner has one part in a round. If a role has no
 * more owners than places, each of them has that part in every round, and so is never drawn for a later role.
 */
public record ProjectStaffing(ProjectState.Founded state) {
    /**
     * Why the terms rule out that this participant is ever drawn.
     *
     * @param owner its registered root, or its own address
     */
    public Optional<String> permanentObstacle(MemberKey who, Hash owner) {
        boolean proposes = drawnBefore(who.role()).contains(Role.PROPOSER)
                && fixedProposers().stream()
                        .anyMatch(proposer -> proposer.equals(who.identity())
                                || proposer.address().equals(owner));
        return proposes ? Optional.of(conflict(Role.PROPOSER, who.role())) : Optional.empty();
    }

    /** The same, or why it cannot be drawn until the members change. */
    public Optional<String> obstacle(MemberKey who, Hash owner) {
        if (who.role() == Role.PROPOSER && !state.terms().mayPropose(state.owner(), who.identity(), owner)) {
            return Optional.of("the project's owner did not name it as a proposer");
        }
        if (who.role() == Role.SOLVER
                && BountyStatus.of(state).filter(BountyStatus::isOwnerAway).isPresent()) {
            return Optional.of("the bounty's owner is away, and no round can start until it returns");
        }
        return permanentObstacle(who, owner)
                .or(() -> drawnBefore(who.role()).stream()
                        .filter(earlier -> alwaysDrawn(earlier).test(who.identity(), owner))
                        .findFirst()
                        .map(earlier -> conflict(earlier, who.role()) + "; that changes when the project has more than "
                                + places(earlier) + " " + earlier.label() + (places(earlier) == 1 ? "" : "s")));
    }

    private static String conflict(Role earlier, Role role) {
        return "its owner is a " + earlier.label() + " in every round, and is therefore never drawn as a "
                + role.label();
    }

    /** The roles that lack members, such as {@code solvers (1 of 2)}; empty if none does. */
    public List<String> missing(Law law) {
        List<String> missing = new ArrayList<>();
        for (Role role : Role.values()) {
            long present = RulesFeature.DRAWABLE_MEMBERS.isEnacted(law)
                    ? eligibleOwners(role, law)
                    : state.eligible(role, law).owners();
            // JOIN-12: aggregators spread their stakes over the joining time, so none is late before it ends.
            if (present < awaited(role)
                    && !(role == Role.AGGREGATOR && state.stage().isJoiningTime())) {
                missing.add(role.label() + "s (" + present + " of " + awaited(role) + ")");
            }
        }
        return missing;
    }

    /** JOIN-07: whether PROJ-05 fails once the members that cannot be drawn are left out. */
    public boolean lacksDrawableMembers(Law law) {
        return RulesFeature.DRAWABLE_MEMBERS.isEnacted(law)
                && (lacks(Role.SOLVER, law)
                        || lacks(Role.COORDINATOR, law)
                        || eligibleOwners(Role.COORDINATOR, law) < TaskRules.leastSeats(places(Role.COORDINATOR)));
    }

    private boolean lacks(Role role, Law law) {
        return owners(drawable(role)) < awaited(role) || 2 * eligibleOwners(role, law) < awaited(role);
    }

    private int awaited(Role role) {
        return role == Role.SOLVER ? RoundPolicies.data(state.terms()).awaitedSolvers(state) : places(role);
    }

    private long eligibleOwners(Role role, Law law) {
        SortedMap<Identity, Hash> members = drawable(role);
        members.keySet().retainAll(state.eligible(role, law).places().keySet());
        return owners(members);
    }

    private static long owners(Map<Identity, Hash> members) {
        return new TreeSet<>(members.values()).size();
    }

    /**
     * The members of a role that some round can draw, with their owners. Those that are away or short of stake count, so that a
     * cheater or an outage in one role cannot make the members of another disappear.
     */
    private SortedMap<Identity, Hash> drawable(Role role) {
        var members = new TreeMap<Identity, Hash>();
        state.roster().forEach((key, member) -> {
            if (key.role() == role
                    && !member.leaving()
                    && permanentObstacle(key, member.owner()).isEmpty()) {
                members.put(key.identity(), member.owner());
            }
        });
        for (Role earlier : drawnBefore(role)) {
            BiPredicate<Identity, Hash> taken = alwaysDrawn(earlier);
            members.entrySet().removeIf(member -> taken.test(member.getKey(), member.getValue()));
        }
        return members;
    }

    /** Tests whether an identity or its owner has this role in every round. */
    private BiPredicate<Identity, Hash> alwaysDrawn(Role role) {
        SortedMap<Identity, Hash> members = drawable(role);
        var owners = new TreeSet<>(members.values());
        boolean all = owners.size() <= places(role);
        return (identity, owner) -> all && (members.containsKey(identity) || owners.contains(owner));
    }

    /** PROJ-26: the proposers of every round, if the terms leave no choice. */
    private List<Identity> fixedProposers() {
        ProjectTerms terms = state.terms();
        if (terms.proposers().isEmpty()) {
            return terms.truths() == 1 ? List.of(state.owner()) : List.of();
        }
        return terms.proposers().size() <= terms.truths() ? terms.proposers() : List.of();
    }

    private List<Role> drawnBefore(Role role) {
        return RoundPolicies.data(state.terms()).drawnBefore(role);
    }

    /** The number of members that a full round has in this role. */
    public int places(Role role) {
        return switch (role) {
            case PROPOSER -> state.terms().truths();
            case SOLVER -> state.terms().solvers();
            case COORDINATOR -> state.terms().coordinators();
            case AGGREGATOR -> 1;
        };
    }
}
