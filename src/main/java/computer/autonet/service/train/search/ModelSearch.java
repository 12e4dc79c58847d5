package computer.autonet.service.train.search;

import computer.autonet.base.ProcessId;
import computer.autonet.client.UnreachableException;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.run.OwnerPayments;
import computer.autonet.service.train.run.ProjectFollower;
import computer.autonet.service.train.run.ProjectLauncher;
import computer.autonet.service.train.run.ReportWatch;
import computer.autonet.service.train.run.TimeLeft;
import computer.autonet.service.train.run.TrainingProgress;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Steers the projects of {@code train --search} through a {@link SuccessiveHalving}. It stores nothing: a repeated command reads the
 * results from the projects' logs, and its earlier decisions from the owner's payments.
 *
 * <p>Rungs rank published models without waiting for their checks. The winner is chosen only when every project is settled.
 */
public final class ModelSearch {
    private static final long POLL_MILLIS = 300;
    private static final Duration STALL = Duration.ofMinutes(10);

    private final Session session;
    private final TrainingListener listener;
    private final TrainingProgress progress;
    private final SuccessiveHalving schedule;
    private final List<SearchTrial> trials = new ArrayList<>();
    private final List<ReportWatch> reports = new ArrayList<>();

    /** The rounds of all trials, in sequence; absent until the first poll has read those of an earlier command. */
    private @Nullable TimeLeft timeLeft;

    private int timedRounds;

    public ModelSearch(
            ProjectLauncher launcher, TrainingOrder order, List<ProcessId> projects, TrainingProgress progress) {
        this.session = launcher.session();
        this.listener = launcher.listener();
        this.progress = progress;
        this.schedule = order.schedule();
        var payments = new OwnerPayments(session, launcher.owner().identity());
        for (int index = 0; index < projects.size(); index++) {
            ProcessId project = projects.get(index);
            trials.add(new SearchTrial(
                    index + 1, order.jobs().get(index), project, payments.paid(project), session, launcher.owner()));
            reports.add(new ReportWatch(session, project, trials.get(index).history(), listener));
        }
    }

    public SearchResult run() throws InterruptedException {
        int firstRound = 1;
        for (SuccessiveHalving.Rung rung : schedule.rungs()) {
            List<SearchTrial> promoted = promote(rung);
            if (promoted.isEmpty()) {
                break;
            }
            String rounds = (firstRound == rung.lastRound() ? "round " : "rounds " + firstRound + " to ")
                    + rung.lastRound() + " of " + schedule.rounds();
            listener.line(
                    "rung       %s, for %s: %s",
                    rounds,
                    Plural.count(promoted.size(), "trial"),
                    promoted.stream()
                            .map(SearchTrial::number)
                            .sorted()
                            .map(String::valueOf)
                            .collect(Collectors.joining(" ")));
            pollWhile(SearchTrial::isTraining, rung.lastRound(), rounds);
            firstRound = rung.lastRound() + 1;
        }
        pollWhile(trial -> !trial.history().isSettled(), schedule.rounds(), "settling");
        trials.forEach(SearchTrial::reclaim);
        return new SearchResult(trials, best(trials, 1).stream().findFirst());
    }

    /** Trials that an interrupted command has already funded keep their places. */
    private List<SearchTrial> promote(SuccessiveHalving.Rung rung) {
        List<SearchTrial> running = trials.stream()
                .filter(trial -> trial.status() == SearchTrial.Status.RUNNING)
                .toList();
        List<SearchTrial> promoted = new ArrayList<>(running.stream()
                .filter(trial -> trial.isFundedUntil(rung.lastRound()))
                .toList());
        long taken = trials.stream()
                .filter(trial -> trial.isFundedUntil(rung.lastRound()))
                .count();
        List<SearchTrial> candidates = running.stream()
                .filter(trial -> !promoted.contains(trial) && !trial.isClosed())
                .toList();
        promoted.addAll(best(candidates, (int) Math.max(0, rung.trials() - taken)));
        promoted.forEach(trial -> trial.promote(rung.lastRound()));
        running.stream().filter(trial -> !promoted.contains(trial)).forEach(SearchTrial::drop);
        return promoted;
    }

    private List<SearchTrial> best(List<SearchTrial> candidates, int count) {
        Map<Integer, Double> losses = new HashMap<>();
        candidates.forEach(trial -> trial.report().ifPresent(report -> losses.put(trial.number(), report.loss())));
        return SuccessiveHalving.best(losses, count).stream()
                .map(number -> trials.get(number - 1))
                .toList();
    }

    /** Before its first round a search waits for workers, like any project. */
    private void requireProgress() {
        List<SearchTrial> training =
                trials.stream().filter(SearchTrial::isTraining).toList();
        if (!training.isEmpty()
                && training.stream()
                        .allMatch(trial ->
                                !trial.rounds().isEmpty() && trial.isIdle() && trial.isIdleFor(STALL.toMillis()))) {
            throw CliException.ours(
                    "SEARCH_STALLED",
                    "no trial has had enough workers for " + STALL.toMinutes() + " minutes",
                    "repeat the command when workers have returned, or end the trials with project close");
        }
    }

    private String estimate() {
        long now = System.currentTimeMillis();
        int finished = trials.stream().mapToInt(trial -> trial.rounds().size()).sum();
        if (timeLeft == null) {
            timeLeft = new TimeLeft(finished + 1, 1, 0, now);
        }
        if (finished != timedRounds) {
            timedRounds = finished;
            timeLeft.update(finished + 1, schedule.totalRounds(), List.of(), now);
        }
        return timeLeft.describe(now);
    }

    private void pollWhile(Predicate<SearchTrial> isAwaited, int round, String goal) throws InterruptedException {
        while (true) {
            progress.requireWorkable();
            try {
                boolean stuck = trials.stream().filter(SearchTrial::isTraining).allMatch(SearchTrial::isIdle)
                        && trials.stream().anyMatch(trial -> trial.rounds().size() == round);
                trials.forEach(trial -> trial.poll(stuck, trials));
                reports.forEach(ReportWatch::poll);
                requireProgress();
                List<SearchTrial> awaited = trials.stream().filter(isAwaited).toList();
                if (awaited.isEmpty()) {
                    return;
                }
                listener.status(
                        "%s%s: %s left; trial %d: %s",
                        goal,
                        estimate(),
                        Plural.count(awaited.size(), "trial"),
                        awaited.get(0).number(),
                        ProjectFollower.describe(
                                session, awaited.get(0).history().state()));
            } catch (UnreachableException | CliException e) {
                if (e instanceof CliException known && !known.isUnanswered()) {
                    throw e;
                }
                listener.status("waiting for the gateway to answer again");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
