package computer.autonet.engine.work.training.timing;

import computer.autonet.client.RefusedException;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.Memoizer;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.SharedResults.Timing;
import computer.autonet.engine.work.training.SharedResults.TimingRun;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.replay.CpuConfirmation;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Times a participant's machine before it stakes, and refuses a project if it would miss a {@link TimeLimit} (WORK-25). */
public final class SpeedCheck {
    /** A machine's load changes, so an older timing neither admits nor refuses it. */
    public static final Duration TIMING_LIFETIME = Duration.ofMinutes(5);

    /** A timing can be spoilt by other load or a cold JIT compiler, so a refused machine is timed again. */
    private static final int MAX_TIMINGS = 3;

    private static final long PAUSE_MILLIS = 10_000;

    /** Neither explains a miss by this factor once a step takes {@link #LONG_STEP}, and timing such steps delays other projects. */
    private static final int CLEAR_MISS = 4;

    private static final Duration LONG_STEP = Duration.ofSeconds(1);

    /** How a participant treats the limits. */
    public enum Mode {
        /** It is not timed. */
        NONE,
        /** Its operator has named the project, and may know its data. So a limit that only the largest sets exceed is a warning. */
        CHOSEN_PROJECT,
        /** It meets every limit, or does not stake. Before rules version 6, it is treated as {@link #CHOSEN_PROJECT}. */
        ANY_PROJECT
    }

    private final ParticipantContext context;
    private final Mode mode;
    private final AtomicBoolean reported = new AtomicBoolean();
    private int misses;
    private long nextTimingMillis;
    private Optional<RefusedException> provisional = Optional.empty();

    public SpeedCheck(ParticipantContext context, Mode mode) {
        this.context = context;
        this.mode = mode;
    }

    /** Whether the machine was too slow, but will be timed again in a few seconds. */
    public synchronized boolean isUndecided() {
        return provisional.isPresent();
    }

    /** Throws or fails with the first limit that the machine would miss. Calls must not overlap. */
    public CompletionStage<Void> check(ProjectTerms terms, DatasetSize size, int parameters) {
        for (TimeLimit limit : TimeLimit.ofTransfers(terms, context.role(), parameters)) {
            if (limit.isMissed()) {
                throw new RefusedException(Code.INVALID_ARGUMENT.name(), limit.cause(), "join another project");
            }
        }
        return computes(terms)
                ? measure(terms, size, nextRun())
                        .thenCompose(times -> limits(terms, times).thenAccept(limits -> judge(limits, times)))
                : Duty.NOTHING;
    }

    private boolean computes(ProjectTerms terms) {
        return switch (context.role()) {
            case SOLVER -> true;
            case COORDINATOR ->
                terms.repeatedSteps() > 0 || TrainingSource.of(terms).fitsWeights() || scoresUpdates(terms);
            case PROPOSER -> terms.taskProposers().isPresent();
            case AGGREGATOR -> false;
        };
    }

    /** The law's {@code measuring-speed} is a safe bound only for the built-in networks, for which it was chosen. */
    private boolean scoresUpdates(ProjectTerms terms) {
        return context.role() == Role.COORDINATOR
                && TrainingSource.of(terms).scoresUpdates()
                && terms.recipe().manifest().isPresent();
    }

    private CompletionStage<List<TimeLimit>> limits(ProjectTerms terms, DutyTimes times) {
        List<TimeLimit> limits = TimeLimit.ofComputation(terms, context.role(), times);
        if (!scoresUpdates(terms) || limits.stream().anyMatch(TimeLimit::isMissed)) {
            return CompletableFuture.completedFuture(limits);
        }
        return context.network().law().thenApply(law -> {
            TimeLimit largestSets = TimeLimit.ofEvaluation(terms, law, times);
            if (mode == Mode.ANY_PROJECT && RulesFeature.HELD_OUT_SPEED_LIMIT.isEnacted(law)) {
                return Stream.concat(limits.stream(), Stream.of(largestSets)).toList();
            }
            if (largestSets.isMissed() && !reported.get()) {
                context.tell(new WorkEvent.Warned(largestSets.cause() + "; a late vote costs stake"));
            }
            return limits;
        });
    }

    /** Throws the provisional refusal during the pause between two timings. */
    private synchronized TimingRun nextRun() {
        if (provisional.isPresent() && nowMillis() < nextTimingMillis) {
            throw provisional.get();
        }
        provisional = Optional.empty();
        return new TimingRun(context.project(), misses);
    }

    /** DEVICE-05: times the processor that would do the work. */
    private CompletionStage<DutyTimes> measure(ProjectTerms terms, DatasetSize size, TimingRun run) {
        TrainingPlan plan = Recipes.toTrainer(terms.recipe());
        var processors = new CpuConfirmation(context, plan.model());
        ParticipantContext timed =
                TrainingSource.of(terms).usesDevice(context.role()) ? processors.fastest() : processors.cpu();
        boolean evaluates = DutyTimes.embeds(plan.model())
                || TrainingSource.of(terms).fitsWeights()
                || scoresUpdates(terms)
                || (size.validation() > 0 && context.role() == Role.COORDINATOR);
        CompletionStage<Duration> step =
                recent(timed.outcomes().stepTimes, run, () -> timed.trainer().stepTime(plan));
        CompletionStage<Duration> example = evaluates
                ? recent(
                        timed.outcomes().exampleTimes,
                        run,
                        () -> timed.trainer().exampleTime(plan))
                : CompletableFuture.completedFuture(Duration.ZERO);
        return step.thenCombine(example, ModelTiming::new).thenApply(timing -> new DutyTimes(plan, size, timing));
    }

    /** The engine's shared timing, which is repeated if it has expired. */
    private CompletionStage<Duration> recent(
            Memoizer<TimingRun, Timing> shared, TimingRun run, Supplier<CompletionStage<Duration>> timer) {
        return shared.get(run, () -> timer.get().thenApply(time -> new Timing(time, nowMillis())))
                .thenCompose(timing -> {
                    if (nowMillis() - timing.measuredAtMillis() < TIMING_LIFETIME.toMillis()) {
                        return CompletableFuture.completedFuture(timing.time());
                    }
                    shared.forget(run);
                    return recent(shared, run, timer);
                });
    }

    private void judge(List<TimeLimit> limits, DutyTimes times) {
        List<TimeLimit> missed = limits.stream().filter(TimeLimit::isMissed).toList();
        if (!missed.isEmpty()) {
            throw recordMiss(missed, times);
        }
        if (!reported.getAndSet(true)) {
            context.tell(new WorkEvent.Timed(context.project(), times.speed()));
        }
    }

    private synchronized RefusedException recordMiss(List<TimeLimit> missed, DutyTimes times) {
        var refusal = new RefusedException(
                Code.INVALID_ARGUMENT.name(),
                missed.get(0).cause(),
                "join another project, or ask the owner for one that allows for this machine's "
                        + DutyTimes.describe(times.speed()) + " (train --worker-speed)");
        boolean clear = times.timing().step().compareTo(LONG_STEP) >= 0
                && missed.stream().anyMatch(limit -> limit.neededMillis() > CLEAR_MISS * limit.allowedMillis());
        misses++;
        nextTimingMillis = nowMillis() + PAUSE_MILLIS;
        provisional = clear || misses >= MAX_TIMINGS ? Optional.empty() : Optional.of(refusal);
        return refusal;
    }

    private long nowMillis() {
        return context.network().timer().millis();
    }
}
