package computer.autonet.protocol.project;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Draws checkers, rechecks and panels (CHECK-03). The network's committee keeps one beacon request per process, so checks share the
 * running attempt's request, and make their own only while it has none.
 */
final class CheckDraws {
    private final ProjectTransition progress;
    private final Context context;

    CheckDraws(ProjectTransition progress) {
        this.progress = progress;
        this.context = progress.context();
    }

    /** Lets waiting checks use a beacon that is being requested. */
    void share(Hash reference) {
        if (progress.state().scalingOrInitial().beacon().isPresent() || needsBeacon()) {
            progress.record(new ProjectEvent.CheckBeaconAsked(reference, context.slot()));
        }
    }

    void askBeaconIfNeeded() {
        Stage stage = progress.state().stage();
        ScalingState scaling = progress.state().scalingOrInitial();
        boolean attemptAsks = stage instanceof Stage.Funding || stage.seeded().isPresent();
        if (!attemptAsks && scaling.beacon().isEmpty() && scaling.askMillis() == 0 && needsBeacon()) {
            progress.askBeacon(Commitment.tagged("autonet/check-draw/1")
                    .with(context.self().hash())
                    .with(context.slot())
                    .hash());
        }
    }

    /** Handles a beacon request that the committee refused. */
    void postpone(Hash reference) {
        if (progress.state().scalingOrInitial().beacon().equals(Optional.of(reference))) {
            progress.record(
                    new ProjectEvent.CheckBeaconCleared(context.timestampMillis() + ProjectRules.ASK_AGAIN_MILLIS));
        }
    }

    private boolean needsBeacon() {
        return progress.state().checkedRounds().stream()
                .anyMatch(round -> round.checked().recheckSlot() > 0 || canStaff(round));
    }

    private boolean canStaff(PendingRound round) {
        List<UpdateCheck> waiting = waiting(round, context.slot());
        if (waiting.isEmpty()) {
            return false;
        }
        var pool = new CheckerPool(progress.state(), round, context.slot());
        return waiting.stream()
                .anyMatch(check -> check.isRecheck()
                        || !(check.accuser().isPresent() ? pool.judges(check) : pool.checkers(check)).isEmpty());
    }

    private static List<UpdateCheck> waiting(PendingRound round, long slot) {
        return round.checked().updates().stream()
                .filter(check -> check.step() instanceof CheckStep.Waiting step && step.sinceSlot() <= slot)
                .toList();
    }

    /** CHECK-06: the update is drawn after its approval, so its checker cannot know of the recheck. */
    void planRechecks() {
        for (PendingRound round : progress.state().checkedRounds()) {
            if (round.checked().isFirstPassOver() && !round.checked().recheckPlanned()) {
                boolean wanted = !progress.state().isWithdrawn(round.round())
                        && new CheckerPool(progress.state(), round, context.slot()).hasSpareSolver();
                progress.record(new ProjectEvent.RecheckPlanned(round.task(), wanted ? context.slot() : 0));
            }
        }
    }

    /** Staffs the checks that were waiting when this beacon was requested, in {@code slot}. */
    void draw(Hash beacon, long slot) {
        progress.record(new ProjectEvent.CheckBeaconCleared(0));
        for (PendingRound round : progress.state().checkedRounds()) {
            List<UpdateCheck> waiting = new ArrayList<>(waiting(round, slot));
            RoundChecks checks = round.checked();
            if (checks.recheckSlot() > 0 && checks.recheckSlot() <= slot) {
                progress.record(new ProjectEvent.RecheckPlanned(round.task(), 0));
                List<UpdateCheck> approved =
                        checks.updates().stream().filter(UpdateCheck::isRecheck).toList();
                Sample.of(Seeds.recheck(beacon, round.task()), approved.size(), 1).segments().stream()
                        .map(approved::get)
                        .forEach(waiting::add);
            }
            var pool = new CheckerPool(progress.state(), round, slot);
            drawCheckers(
                    round,
                    waiting.stream().filter(check -> check.accuser().isEmpty()).toList(),
                    pool,
                    beacon);
            waiting.stream()
                    .filter(check -> check.accuser().isPresent())
                    .forEach(check -> drawPanel(round, check, pool, beacon));
        }
    }

    private record Assignment(UpdateCheck check, List<MemberKey> candidates, MemberKey checker) {}

    private void drawCheckers(PendingRound round, List<UpdateCheck> waiting, CheckerPool pool, Hash beacon) {
        Map<MemberKey, Integer> load = load();
        List<Assignment> assigned = new ArrayList<>();
        for (UpdateCheck check : waiting) {
            List<MemberKey> candidates = pool.order(Seeds.checkers(beacon, check.commitment()), pool.checkers(check));
            // A recheck that had to queue would hold up the third round after it.
            if (candidates.stream().anyMatch(member -> !check.isRecheck() || !load.containsKey(member))) {
                assign(check, candidates, assigned, load);
            } else if (check.isRecheck()) {
                progress.record(new ProjectEvent.CheckChanged(round.task(), check.approved()));
            }
        }
        for (Assignment each : assigned) {
            int queue = Tables.at(load, each.checker());
            var step = new CheckStep.Replaying(each.checker(), queue, context.timestampMillis(), deadline(queue));
            progress.record(
                    new ProjectEvent.CheckChanged(round.task(), each.check().at(step)));
        }
    }

    /** Picks the least loaded candidate. If only the update's own solver is idle, it trades places with an earlier checker. */
    private static void assign(
            UpdateCheck check, List<MemberKey> candidates, List<Assignment> assigned, Map<MemberKey, Integer> load) {
        Comparator<MemberKey> byLoad = Comparator.comparingInt(member -> load.getOrDefault(member, 0));
        MemberKey best = candidates.stream().sorted(byLoad).findFirst().orElseThrow();
        if (byLoad.compare(check.solver(), best) < 0) {
            for (int i = 0; i < assigned.size(); i++) {
                Assignment other = assigned.get(i);
                if (other.candidates().contains(check.solver()) && candidates.contains(other.checker())) {
                    assigned.set(i, new Assignment(other.check(), other.candidates(), check.solver()));
                    assigned.add(new Assignment(check, candidates, other.checker()));
                    load.merge(check.solver(), 1, Integer::sum);
                    return;
                }
            }
        }
        assigned.add(new Assignment(check, candidates, best));
        load.merge(best, 1, Integer::sum);
    }

    private void drawPanel(PendingRound round, UpdateCheck check, CheckerPool pool, Hash beacon) {
        int wanted = UpdateCheck.panelSeats(progress.state().terms());
        List<MemberKey> seats = pool.order(Seeds.checkers(beacon, check.commitment()), pool.judges(check)).stream()
                .limit(wanted)
                .toList();
        if (seats.size() >= TaskRules.leastSeats(wanted)) {
            Map<MemberKey, Integer> load = load();
            int queue = 1
                    + seats.stream()
                            .mapToInt(seat -> load.getOrDefault(seat, 0))
                            .max()
                            .orElseThrow();
            progress.record(new ProjectEvent.CheckChanged(
                    round.task(),
                    check.withPanel(
                            MemberKey.in(Role.COORDINATOR, seats), context.timestampMillis(), deadline(queue))));
        }
    }

    private long deadline(int queue) {
        return context.timestampMillis()
                + queue * progress.state().terms().phases().commitMillis();
    }

    /** Moves solvers with unfinished checks to the end of a draw for training. */
    List<Identity> idleFirst(List<Identity> solvers) {
        Map<MemberKey, Integer> load = load();
        return solvers.stream()
                .sorted(Comparator.comparingInt(solver -> load.getOrDefault(new MemberKey(Role.SOLVER, solver), 0)))
                .toList();
    }

    /** The number of trainings and replays that each member owes this project. */
    private Map<MemberKey, Integer> load() {
        var load = new TreeMap<MemberKey, Integer>();
        MemberKey.all(Role.SOLVER, trainers()).forEach(solver -> load.put(solver, 1));
        progress.state().checkedRounds().stream()
                .flatMap(round -> round.checked().updates().stream())
                .flatMap(check -> check.step().replaying().stream())
                .forEach(member -> load.merge(member, 1, Integer::sum));
        return load;
    }

    private List<Identity> trainers() {
        Stage stage = progress.state().stage();
        if (stage instanceof Stage.Drawing drawing) {
            return drawing.invitation()
                    .candidates()
                    .subList(0, drawing.invitation().asked());
        }
        return stage instanceof Stage.Running running && running.committees() == 0 ? running.solvers() : List.of();
    }
}
