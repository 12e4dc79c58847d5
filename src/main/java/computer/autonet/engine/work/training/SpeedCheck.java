package computer.autonet.engine.work.training;

import computer.autonet.client.RefusedException;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Times a participant's machine before it stakes, and refuses a project if it would miss a {@link TimeLimit} (WORK-25). */
public final class SpeedCheck {
    /** A timing can be spoilt by other load or a cold JIT compiler, so a refused machine is timed again. */
    private static final int MAX_TIMINGS = 3;

    private static final long PAUSE_MILLIS = 10_000;

    /** Neither explains a miss by this factor once a step takes {@link #LONG_STEP}, and timing such steps delays other projects. */
    private static final int CLEAR_MISS = 4;

    private static final Duration LONG_STEP = Duration.ofSeconds(1);

    private final ParticipantContext context;
    private int timings;
    private long nextTimingMillis;
    private Optional<RefusedException> refusal = Optional.empty();
    private boolean decided;

    public SpeedCheck(ParticipantContext context) {
        this.context = context;
    }

    /** Whether the participant will never stake in this project. */
    public synchronized boolean hasFailed() {
        return decided && refusal.isPresent();
    }

    /** Fails with the first limit that the machine would miss. Calls must not overlap. */
    public CompletionStage<Void> check(ProjectTerms terms, DatasetSize size, int parameters) {
        checkTransfers(terms, parameters);
        CompletionStage<Void> timed = computes(terms) && isDue()
                ? measure(terms, size).thenAccept(times -> judge(terms, times))
                : Duty.NOTHING;
        return timed.thenRun(this::throwRefusal);
    }

    private synchronized void checkTransfers(ProjectTerms terms, int parameters) {
        TimeLimit.ofTransfers(terms, context.role(), parameters).stream()
                .filter(TimeLimit::isMissed)
                .findFirst()
                .ifPresent(limit -> {
                    refusal = Optional.of(
                            new RefusedException(Code.INVALID_ARGUMENT.name(), limit.cause(), "join another project"));
                    decided = true;
                });
    }

    private boolean computes(ProjectTerms terms) {
        return switch (context.role()) {
            case SOLVER -> true;
            case COORDINATOR -> terms.repeatedSteps() > 0;
            case PROPOSER -> terms.taskProposers().isPresent();
            case AGGREGATOR -> false;
        };
    }

    private synchronized boolean isDue() {
        return !decided && context.network().timer().millis() >= nextTimingMillis;
    }

    private synchronized SharedResults.TimingRun currentRun() {
        return new SharedResults.TimingRun(context.project(), timings);
    }

    private CompletionStage<DutyTimes> measure(ProjectTerms terms, DatasetSize size) {
        TrainingPlan plan = Recipes.toTrainer(terms.recipe());
        SharedResults shared = context.outcomes();
        SharedResults.TimingRun run = currentRun();
        boolean evaluates =
                size.validation() > 0 && (context.role() == Role.COORDINATOR || DutyTimes.embeds(plan.model()));
        CompletionStage<Duration> step =
                shared.stepTimes.get(run, () -> context.trainer().stepTime(plan));
        CompletionStage<Duration> example = evaluates
                ? shared.exampleTimes.get(run, () -> context.trainer().exampleTime(plan))
                : CompletableFuture.completedFuture(Duration.ZERO);
        return step.thenCombine(example, ModelTiming::new).thenApply(timing -> new DutyTimes(plan, size, timing));
    }

    private void judge(ProjectTerms terms, DutyTimes times) {
        List<TimeLimit> limits = TimeLimit.ofComputation(terms, context.role(), times);
        List<TimeLimit> missed = limits.stream().filter(TimeLimit::isMissed).toList();
        remember(missed, times);
        if (missed.isEmpty()) {
            context.tell(new WorkEvent.Timed(
                    context.project(),
                    times.speed(),
                    limits.stream()
                            .filter(TimeLimit::isAtRisk)
                            .map(TimeLimit::cause)
                            .findFirst()));
        }
    }

    private synchronized void remember(List<TimeLimit> missed, DutyTimes times) {
        boolean clear = times.timing().step().compareTo(LONG_STEP) >= 0
                && missed.stream().anyMatch(limit -> limit.neededMillis() > CLEAR_MISS * limit.allowedMillis());
        timings++;
        nextTimingMillis = context.network().timer().millis() + PAUSE_MILLIS;
        decided = missed.isEmpty() || clear || timings == MAX_TIMINGS;
        refusal = missed.stream()
                .findFirst()
                .map(limit -> new RefusedException(
                        Code.INVALID_ARGUMENT.name(),
                        limit.cause(),
                        "join another project, or ask the owner for one that allows for this machine's "
                                + DutyTimes.describe(times.speed())));
    }

    private synchronized void throwRefusal() {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }
}
