package computer.autonet.protocol.project;

import computer.autonet.base.Identity;
import computer.autonet.protocol.role.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The trainings and replays that members owe a project, by which one draw ranks its candidates (CHECK-03). */
public final class Workload {
    private final ProjectState.Founded state;
    private final Map<MemberKey, Integer> checks = new TreeMap<>();
    private final Map<MemberKey, Integer> owed = new TreeMap<>();
    private final Map<MemberKey, Integer> drawn = new TreeMap<>();
    private final Set<MemberKey> onlyChecking = new TreeSet<>();

    public Workload(ProjectState.Founded state) {
        this.state = state;
        state.checkedRounds().stream()
                .flatMap(round -> round.checked().updates().stream())
                .flatMap(check -> check.step().replaying().stream())
                .forEach(member -> checks.merge(member, 1, Integer::sum));
        owed.putAll(checks);
        onlyChecking.addAll(owed.keySet());
        for (MemberKey trainer : MemberKey.all(Role.SOLVER, trainers())) {
            owed.merge(trainer, 1, Integer::sum);
            onlyChecking.remove(trainer);
        }
    }

    public int of(MemberKey member) {
        return owed.getOrDefault(member, 0) + drawn.getOrDefault(member, 0);
    }

    public int checksOf(Identity solver) {
        return checks.getOrDefault(new MemberKey(Role.SOLVER, solver), 0);
    }

    public void add(MemberKey member) {
        drawn.merge(member, 1, Integer::sum);
    }

    /** Counts only the checks of this draw. */
    public Comparator<MemberKey> leastDrawnFirst() {
        return Comparator.comparingInt(member -> drawn.getOrDefault(member, 0));
    }

    /** A solver that missed the draw for training counts as training. Otherwise absence would guarantee it a check. */
    public Comparator<MemberKey> leastFirst() {
        return Comparator.comparingInt(member -> of(member) + (missedDraw(member) ? 1 : 0));
    }

    /** Breaks ties in favour of members that are already checking, since they can work through the gap between two rounds. */
    public Comparator<MemberKey> soonestFirst() {
        return leastFirst().thenComparing(member -> !onlyChecking.contains(member));
    }

    private boolean missedDraw(MemberKey member) {
        return member.role() == Role.SOLVER && (missedOpening(member) || missedLineup(member.identity()));
    }

    private boolean missedOpening(MemberKey solver) {
        Member atOpening = state.frozen().get(solver);
        return !state.frozen().isEmpty() && (atOpening == null || atOpening.away() || atOpening.unconfirmed() > 0);
    }

    /** AHEAD-03: a lineup counts as training from its draw on, also while no attempt is open. */
    private boolean missedLineup(Identity solver) {
        return Lineup.upcoming(state)
                        .or(() -> Lineup.current(state))
                        .filter(lineup -> !lineup.eligible().contains(solver))
                        .isPresent()
                && !trainers().contains(solver);
    }

    private List<Identity> trainers() {
        Stage stage = state.stage();
        if (stage instanceof Stage.Drawing drawing) {
            return drawing.invitation()
                    .candidates()
                    .subList(0, drawing.invitation().asked());
        }
        return stage instanceof Stage.Running running && running.committees() == 0
                ? running.solvers()
                : Lineup.upcoming(state).map(Lineup::solvers).orElse(List.of());
    }
}
