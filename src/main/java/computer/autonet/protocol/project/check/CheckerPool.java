package computer.autonet.protocol.project.check;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.project.Draws;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members that can verify the updates of one pending round (CHECK-03). */
final class CheckerPool {
    private final ProjectState.Founded state;
    private final PanelRoster panels;
    private final Map<Role, Roster> joined = new TreeMap<>();
    private final Set<MemberKey> suspended = new TreeSet<>();
    private final Set<MemberKey> available = new TreeSet<>();

    /** @param slot in which the beacon was requested; members that joined later may have known it */
    CheckerPool(ProjectState.Founded state, PendingRound round, long slot) {
        this.state = state;
        this.panels = round.checked().panelRoster();
        for (Role role : List.of(Role.SOLVER, Role.COORDINATOR)) {
            Roster eligible = state.eligible(role, round.checked().law());
            var places = new TreeMap<Identity, Roster.Place>();
            state.roster().forEach((key, member) -> {
                if (key.role() == role && member.since() <= slot) {
                    places.put(key.identity(), new Roster.Place(member.owner(), member.stake()));
                    if (eligible.places().containsKey(key.identity()) && member.untilMillis() > round.closesMillis()) {
                        available.add(key);
                    }
                }
            });
            joined.put(role, new Roster(places));
        }
        state.scalingOrInitial().checkers().stream()
                .filter(CheckerRecord::suspended)
                .forEach(record -> suspended.add(record.member()));
        state.checkedRounds().forEach(held -> held.checked().forger().ifPresent(available::remove));
    }

    /** CHECK-04: the possible checkers of an update. A replaced checker is the last resort, and only solvers recheck. */
    List<MemberKey> checkers(UpdateCheck check) {
        List<MemberKey> all = impartial(check);
        List<MemberKey> fresh = all.stream()
                .filter(member -> !check.replaced().contains(member))
                .toList();
        Role preferred = check.isRecheck() || 2 * check.replaced().size() < UpdateCheck.MAX_CHECKERS
                ? Role.SOLVER
                : Role.COORDINATOR;
        List<MemberKey> best = inRole(preferred, fresh);
        if (!best.isEmpty() || check.isRecheck()) {
            Set<MemberKey> skipped = skipped(check);
            List<MemberKey> reliable =
                    best.stream().filter(member -> !skipped.contains(member)).toList();
            return reliable.isEmpty() ? best : reliable;
        }
        return fresh.isEmpty() ? all : fresh;
    }

    /** AHEAD-08: late training must not shrink the pool that {@link #isSmall} and {@link #hasSpareSolver} rely on. */
    private Set<MemberKey> skipped(UpdateCheck check) {
        List<MemberKey> remaining =
                available.stream().filter(member -> !suspended.contains(member)).toList();
        if (!check.isRecheck() && !hasFewSolvers(remaining)) {
            return suspended;
        }
        return suspended.stream()
                .filter(member -> state.scalingOrInitial().recordOf(member).misses() > 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** CHECK-05: the possible seats of a panel; empty if they are too few. */
    List<MemberKey> judges(UpdateCheck check) {
        List<MemberKey> judges = impartial(check).stream()
                .filter(member -> panels.admits(
                        member,
                        Tables.at(state.roster(), member),
                        check.verdict().isPresent()))
                .toList();
        return owners(judges) >= TaskRules.leastSeats(UpdateCheck.panelSeats(state.terms())) ? judges : List.of();
    }

    /** CHECK-13: the coordinators that lose their place in appeals if a panel is drawn now. */
    List<MemberKey> absentJudges() {
        return state.roster().keySet().stream()
                .filter(member ->
                        !available.contains(member) && panels.admits(member, Tables.at(state.roster(), member), true))
                .toList();
    }

    /** CHECK-03: whether there are so few solvers that their workloads would tell a forger its checker. */
    boolean isSmall() {
        return hasFewSolvers(available);
    }

    private boolean hasFewSolvers(Collection<MemberKey> members) {
        return owners(inRole(Role.SOLVER, members)) <= Math.max(3, state.terms().solvers() + 1);
    }

    /** CHECK-06: whether a solver is left when every slot has a trainer and a checker. */
    boolean hasSpareSolver() {
        return owners(inRole(Role.SOLVER, available)) > 2L * state.terms().solvers();
    }

    /** Orders candidates by a stake-weighted draw, one per owner. Others are drawn and skipped, so absence cannot change the order. */
    List<MemberKey> order(Hash seed, List<MemberKey> candidates) {
        List<MemberKey> order = new ArrayList<>();
        joined.forEach((role, roster) -> {
            Set<Identity> wanted = new TreeSet<>(MemberKey.in(role, candidates));
            order.addAll(MemberKey.all(
                    role,
                    ProjectTransition.DRAW.draw(
                            seed, roster, wanted::contains, Math.min(wanted.size(), Draws.MAX_CANDIDATES))));
        });
        return order;
    }

    private List<MemberKey> impartial(UpdateCheck check) {
        Set<Hash> involved =
                check.parties().stream().flatMap(this::names).collect(Collectors.toCollection(TreeSet::new));
        return available.stream()
                .filter(member -> names(member).noneMatch(involved::contains))
                .toList();
    }

    private Stream<Hash> names(MemberKey member) {
        return Stream.of(member.identity().address(), owner(member));
    }

    private long owners(List<MemberKey> members) {
        return members.stream().map(this::owner).distinct().count();
    }

    private Hash owner(MemberKey member) {
        return Tables.at(state.roster(), member).owner();
    }

    private static List<MemberKey> inRole(Role role, Collection<MemberKey> members) {
        return members.stream().filter(member -> member.role() == role).toList();
    }
}
