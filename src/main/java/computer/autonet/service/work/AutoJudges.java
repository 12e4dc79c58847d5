package computer.autonet.service.work;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.WorkStore;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** The part of {@code --auto} that judges with a language model. One thread opens and runs the model, and another does all else. */
public final class AutoJudges implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A download that failed may succeed later. */
    private static final Duration REOPEN_PAUSE = Duration.ofMinutes(10);

    private final JudgeModel model;
    private final List<JudgeSeats> courts;
    private final Console console;
    private final ScheduledExecutorService attending =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-court"));
    private final ScheduledExecutorService computing =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-judge"));

    /** @param judgements keeps each judgement across a restart */
    public AutoJudges(
            AutoJoiner joiner,
            ProjectWork work,
            List<ProcessId> courts,
            JudgeModel model,
            WorkStore judgements,
            Console console) {
        this.model = model;
        this.console = console;
        this.courts = courts.stream()
                .distinct()
                .map(court -> new JudgeSeats(court, joiner.stakesAt(court), work, model, judgements, console))
                .toList();
    }

    public void start() {
        // The first attempt comes before any case, so that a restarted node does not abstain while it opens the model.
        PeriodicTasks.repeat(
                computing,
                Duration.ZERO,
                REOPEN_PAUSE,
                () -> model.open(this::say),
                failure -> JudgeSeats.announce(
                        console,
                        Causes.of(failure).getMessage() + ". Without the model this node's keys do not enlist, and"
                                + " enlisted ones abstain; to resign them, empty autonet.judge-model"));
        for (JudgeSeats court : courts) {
            PeriodicTasks.repeat(attending, Duration.ZERO, PAUSE, court::attend, this::report);
            PeriodicTasks.repeat(computing, PAUSE, PAUSE, court::judge, this::report);
        }
    }

    private void report(Throwable failure) {
        // The joiner reports an outage and its end for the whole machine.
        if (!TroubleLog.isOutage(failure)) {
            say(String.valueOf(Causes.of(failure).getMessage()));
        }
    }

    private void say(String what) {
        console.say("judge", what, event -> event.with("what", what));
    }

    @Override
    public void close() {
        courts.forEach(JudgeSeats::close);
        attending.shutdownNow();
        computing.shutdownNow();
        model.close();
    }
}
