package computer.autonet.protocol.project.check;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectRules;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.ScalingState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.Workload;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Draws checkers, rechecks and panels (CHECK-03). The network's committee keeps one beacon request per process, so checks share the
 * running attempt's request, and make their own only while it has none.
 */
public final class CheckDraws {
    private final ProjectTransition progress;
    private final Context context;

    public CheckDraws(ProjectTransition progress) {
        this.progress = progress;
        this.context = progress.context();
    }

    /** Lets waiting checks use a beacon that is being requested. */
    public void share(Hash reference) {
        if (progress.state().scalingOrInitial().beacon().isPresent() || needsBeacon()) {
            progress.record(new ProjectEvent.CheckBeaconAsked(reference, context.slot()));
        }
    }

    public void askBeaconIfNeeded() {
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
    public void postpone(Hash reference) {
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
    public void planRechecks() {
        for (PendingRound round : progress.state().checkedRounds()) {
            if (round.checked().isFirstPassOver() && !round.checked().recheckPlanned()) {
                boolean wanted = !progress.state().isWithdrawn(round.round())
                        && new CheckerPool(progress.state(), round, context.slot()).hasSpareSolver();
                progress.record(new ProjectEvent.RecheckPlanned(round.task(), wanted ? context.slot() : 0));
            }
        }
    }

    /** Staffs the checks that were waiting when this beacon was requested, in {@code slot}. */
    public void draw(Hash beacon, long slot) {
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
        var load = new Workload(progress.state());
        List<Assignment> assigned = new ArrayList<>();
        // In slot order, the first slots would be certain to get the idle members.
        List<UpdateCheck> shuffled = waiting.stream()
                .sorted(Comparator.comparing(UpdateCheck::isRecheck)
                        .thenComparing(check -> Seeds.checkers(beacon, check.commitment())))
                .toList();
        for (UpdateCheck check : shuffled) {
            List<MemberKey> candidates =
                    pool.order(Seeds.checkers(beacon, check.commitment()), pool.checkers(check)).stream()
                            // A recheck that had to queue would hold up the third round after it.
                            .filter(member -> !check.isRecheck() || load.of(member) == 0)
                            .toList();
            if (!candidates.isEmpty()) {
                boolean last = check.equals(shuffled.get(shuffled.size() - 1));
                assign(check, candidates, ranking(check, last, pool, load), assigned, load);
            } else if (check.isRecheck()) {
                progress.record(new ProjectEvent.CheckChanged(round.task(), check.approved()));
            }
        }
        for (Assignment each : assigned) {
            int queue = load.of(each.checker());
            var step = new CheckStep.Replaying(each.checker(), queue, context.timestampMillis(), deadline(queue));
            progress.record(
                    new ProjectEvent.CheckChanged(round.task(), each.check().at(step)));
            restartLaterChecks(round, step);
        }
    }

    /** CHECK-04: a checker serves the oldest round first, so the checks that it interrupts get new deadlines. */
    private void restartLaterChecks(PendingRound round, CheckStep.Replaying step) {
        progress.state().checkedRounds().stream()
                .filter(later -> later.round() > round.round())
                .forEach(later -> later.checked()
                        .replayedBy(step.checker())
                        .forEach(
                                check -> progress.record(new ProjectEvent.CheckChanged(later.task(), check.at(step)))));
    }

    /** CHECK-03: a forger can foresee workloads, so they decide only where that keeps the project fast. */
    private static Comparator<MemberKey> ranking(UpdateCheck check, boolean last, CheckerPool pool, Workload load) {
        if (check.isRecheck() || !check.replaced().isEmpty()) {
            return load.soonestFirst();
        }
        if (pool.isSmall()) {
            return load.leastDrawnFirst();
        }
        // The last tie is left to chance, so that holding an old check never guarantees a new one.
        return last ? load.leastFirst() : load.soonestFirst();
    }

    /** Picks the best candidate. If the update's own solver ranks higher, it trades places with an earlier checker. */
    private static void assign(
            UpdateCheck check,
            List<MemberKey> candidates,
            Comparator<MemberKey> ranking,
            List<Assignment> assigned,
            Workload load) {
        MemberKey best = candidates.stream().sorted(ranking).findFirst().orElseThrow();
        if (ranking.compare(check.solver(), best) < 0) {
            for (int i = 0; i < assigned.size(); i++) {
                Assignment other = assigned.get(i);
                if (other.candidates().contains(check.solver()) && candidates.contains(other.checker())) {
                    assigned.set(i, new Assignment(other.check(), other.candidates(), check.solver()));
                    assigned.add(new Assignment(check, candidates, other.checker()));
                    load.add(check.solver());
                    return;
                }
            }
        }
        assigned.add(new Assignment(check, candidates, best));
        load.add(best);
    }

    private void drawPanel(PendingRound round, UpdateCheck check, CheckerPool pool, Hash beacon) {
        int wanted = UpdateCheck.panelSeats(progress.state().terms());
        List<MemberKey> seats = pool.order(Seeds.checkers(beacon, check.commitment()), pool.judges(check)).stream()
                .limit(wanted)
                .toList();
        if (seats.size() >= TaskRules.leastSeats(wanted)) {
            List<MemberKey> absent = pool.absentJudges();
            if (!absent.isEmpty()) {
                progress.record(new ProjectEvent.JudgesAbsent(round.task(), absent));
            }
            var load = new Workload(progress.state());
            int queue = 1 + seats.stream().mapToInt(load::of).max().orElseThrow();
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
    public List<Identity> idleFirst(List<Identity> solvers) {
        var load = new Workload(progress.state());
        return solvers.stream().sorted(Comparator.comparingInt(load::checksOf)).toList();
    }
}
