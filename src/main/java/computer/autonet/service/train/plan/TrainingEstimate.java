package computer.autonet.service.train.plan;

import computer.autonet.base.Amount;
import computer.autonet.engine.work.training.TaskScreening;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.search.SuccessiveHalving;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The result of {@code train --estimate}. It assumes that each worker has its own machine, as fast as the owner's. */
public final class TrainingEstimate {
    /** A local run's time outside its rounds, as measured with the penguins on two 2.0 GHz cores. */
    private static final long LOCAL_START_MILLIS = 5_000;
    /** A round's messages and beacons in the same run. */
    private static final long LOCAL_ROUND_MILLIS = 400;
    /** Assumed time for a network's workers to find and join a project. */
    private static final long JOIN_MILLIS = 10_000;
    /** All workers download through one gateway, assumed to have 1 Gbit/s. */
    private static final long GATEWAY_BYTES_PER_MILLI = 125_000;
    /** A smaller predicted speed-up is within the error of the assumptions. */
    private static final double MIN_GAIN = 1.2;
    /** A fine-tuning that takes less on one machine counts as one of minutes. */
    private static final long SHORT_FINE_TUNING_MILLIS = 3_600_000;

    private final TrainingQuote quote;
    private final TrainingJob job;
    private final SuccessiveHalving schedule;
    private final RoundWork round;
    private final long embeddingMillis;
    /** The time for one proposer's set if nothing is screened. Sampling takes about half of a step. */
    private final long hiddenSetMillis;

    private final long uploadBytes;

    /** What the command trains without a network. */
    private final TrainingOrder local;

    private final long localMillis;

    /** For a command that trains the same job on this machine as on a network. */
    TrainingEstimate(TrainingQuote quote, MachineSpeed speed) {
        this(quote, speed, quote.order(), speed);
    }

    public TrainingEstimate(TrainingQuote quote, MachineSpeed speed, TrainingOrder local, MachineSpeed localSpeed) {
        this.quote = quote;
        this.job = quote.order().first();
        this.schedule = quote.order().schedule();
        this.round = roundWork(job, speed);
        this.embeddingMillis = embeddingMillis(job, speed);
        this.hiddenSetMillis = hiddenSetMillis(job, speed);
        this.local = local;
        this.localMillis = localMillis(local, localSpeed);
        var bytes = new AtomicLong(job.data().validation().toBytes().length);
        job.data().shards().forEach(shard -> bytes.addAndGet(shard.toBytes().length));
        quote.order().forEachModelBlob((model, blob) -> bytes.addAndGet(blob.length));
        this.uploadBytes = bytes.get();
    }

    private static RoundWork roundWork(TrainingJob job, MachineSpeed speed) {
        long validation =
                speed.example().multipliedBy(job.data().validation().count()).toMillis();
        return job.work(speed.step().multipliedBy(job.plan().steps()).toMillis(), validation);
    }

    private static long embeddingMillis(TrainingJob job, MachineSpeed speed) {
        return speed.embedding()
                .multipliedBy(
                        job.data().trainingCount() + job.data().validation().count())
                .toMillis();
    }

    private static long hiddenSetMillis(TrainingJob job, MachineSpeed speed) {
        return job.proposers()
                .map(terms -> speed.step().multipliedBy(terms.tasks()).toMillis()
                        / (2L * job.plan().batch()))
                .orElse(0L);
    }

    /** Embedded participants share their results, so nothing is computed twice. */
    static long localMillis(TrainingOrder order, MachineSpeed speed) {
        TrainingJob job = order.first();
        RoundWork round = roundWork(job, speed);
        return LOCAL_START_MILLIS
                + embeddingMillis(job, speed)
                + order.schedule().totalRounds()
                        * (job.solvers() * round.trainingMillis()
                                + round.validationMillis()
                                + proposers(job)
                                        * (TaskScreening.CANDIDATES_PER_TASK + 1L)
                                        * hiddenSetMillis(job, speed)
                                + LOCAL_ROUND_MILLIS);
    }

    long localMillis() {
        return localMillis;
    }

    /**
     * One machine reaches a language model's loss in fewer steps than its solvers take together. Empty where that is not measured.
     * It keeps the job's batch size, since the gain of {@link LoraScaling#FASTEST_BATCH} is only known for single short windows.
     */
    Optional<Long> oneSolverMillis() {
        if (schedule.trials() > 1 || !LoraScaling.MEASURED.covers(job)) {
            return Optional.empty();
        }
        double sparedTrainings = job.solvers() - LoraScaling.MEASURED.stepGain(job.solvers());
        return Optional.of(
                localMillis() - Math.round(sparedTrainings * schedule.totalRounds() * round.trainingMillis()));
    }

    private static int proposers(TrainingJob job) {
        return job.proposers().map(TaskProposers::proposers).orElse(0);
    }

    /** The last check overlaps with nothing. */
    long networkMillis() {
        long total = setupMillis()
                + schedule.rounds() * hiddenSetMillis * (TaskScreening.CANDIDATES_PER_TASK + proposers(job));
        int done = 0;
        for (SuccessiveHalving.Rung rung : schedule.rungs()) {
            double turns = Math.max(1, (double) busyMachines(rung.trials()) / machines());
            total += (rung.lastRound() - done) * round.expectedMillis(turns + replayedTrainings());
            if (turns == 1 && quote.draft(job).scalingOrNone().headStart()) {
                total -= (rung.lastRound() - done - 1) * round.headStartSavingMillis();
            }
            done = rung.lastRound();
        }
        return total + (job.hasCheckers() ? round.trainingMillis() : 0);
    }

    /** Shards rotate, so every solver ends up computing all of a frozen encoder's embeddings. */
    private long setupMillis() {
        return JOIN_MILLIS
                + RoundWork.uploadMillis(uploadBytes)
                + Math.max(
                        RoundWork.downloadMillis(uploadBytes),
                        (machines() + job.coordinators()) * uploadBytes / GATEWAY_BYTES_PER_MILLI)
                + embeddingMillis;
    }

    /** How many trainings a committee replays before its round can end. */
    private double replayedTrainings() {
        int segments = job.plan().toRecipe().segments();
        // A large budget raises the samples above those of the job.
        int samples = RoundPolicies.verification(quote.draft(job)).scope().shownSegments();
        double share = samples == 0 ? 1 : (double) samples / segments;
        return job.hasCheckers() ? 0 : job.solvers() * share;
    }

    private int busyMachines(int trials) {
        return trials * job.solvers() * (job.hasCheckers() ? 2 : 1);
    }

    private int machines() {
        int known = quote.workers().solvers().size();
        int useful = busyMachines(schedule.trials());
        return known == 0 ? useful : Math.min(known, useful);
    }

    private double speedup() {
        return (double) oneSolverMillis().orElseGet(this::localMillis) / networkMillis();
    }

    /** One training of a pretrained model on given examples. With rewards, more solvers also share the sampling. */
    private boolean isShortFineTuning() {
        ModelManifest model = job.initial().manifest();
        return schedule.trials() == 1
                && !model.frozen().isEmpty()
                && !model.family().equals(GrpoFamily.NAME)
                && localMillis() < SHORT_FINE_TUNING_MILLIS;
    }

    /** The same command is no fair baseline for a short fine-tuning, since one solver learns nearly as much from fewer examples. */
    private boolean networkGains() {
        return speedup() >= MIN_GAIN && (oneSolverMillis().isPresent() || !isShortFineTuning());
    }

    String advice() {
        if (networkGains()) {
            return String.format(
                    Locale.ROOT,
                    "the network should be about %.1f times as fast as %s on this machine",
                    speedup(),
                    oneSolverMillis().isPresent()
                            ? "one solver that reaches the same loss with the same --batch"
                            : "the same command");
        }
        if (isShortFineTuning()) {
            return "more machines hardly speed up a fine-tuning of minutes, because they only enlarge its batch; train it on this machine";
        }
        long computing = round.trainingMillis() * schedule.rounds();
        if (computing < setupMillis() + schedule.rounds() * round.expectedMillis(0)) {
            return "this job is too short to gain from a network; train it on this machine";
        }
        return machines() < busyMachines(schedule.trials())
                ? "this network has too few solvers to be faster; the job could use " + busyMachines(schedule.trials())
                : "a network is no faster with these options; it gains from more --solvers or --search, without --samples";
    }

    /** Describes the estimate to the listener, and returns it. */
    public TrainingOutcome.Estimate report(TrainingListener listener, boolean hasBudget, Optional<UserError> refusal) {
        long updates = (long) schedule.totalRounds() * job.solvers();
        Amount pay = quote.draft(job).updatePay(quote.law());
        listener.line("local      about %s on this machine, free of charge", duration(localMillis()));
        boolean sameJob = local.fingerprint().equals(quote.order().fingerprint());
        if (!sameJob) {
            listener.line(
                    "           with %s; the other lines describe a network, with %s",
                    describe(local.first()), describe(job));
        }
        oneSolverMillis()
                .ifPresent(millis -> listener.line(
                        "one solver about %s here for a similar loss, with %.1f times the steps at the same --batch (a ratio from SmolLM2-135M on short windows); a larger batch can be faster",
                        duration(millis), LoraScaling.MEASURED.stepGain(job.solvers())));
        listener.line(
                "network    about %s, with --gateway and %s like this one on 20/100 Mbit links%s",
                duration(networkMillis()),
                Plural.count(machines(), "solver machine"),
                job.hasCheckers() ? "; half of their work is checking" : "");
        listener.line(
                "cost       on a network at most %s ATN, of which a solver gets %s for each of %s%s",
                quote.cost().briefUp(),
                pay.brief(),
                Plural.count(updates, "update"),
                hasBudget ? "" : "; this is an example, and --budget sets the price");
        if (job.bestRound().filter(best -> best.patience() > 0).isPresent()) {
            listener.note(
                    "these figures are for all %s; training may stop sooner",
                    sameJob ? job.rounds() + " rounds" : "rounds");
        }
        quote.reportProposerPay(listener);
        quote.reportReserve(listener);
        quote.reportStake(listener);
        quote.reportSpeed(listener);
        listener.line("upload     %,d bytes to a network", uploadBytes);
        listener.line("advice     %s", advice());
        if (!networkGains()) {
            listener.line(
                    "           a network is for checked work, others' data (--bounty), searches (--search), and labels or features bought as a batch job (infer)");
        }
        refusal.map(UserError::getMessage)
                .ifPresent(why -> listener.warning("the network would refuse this job: %s", why));
        listener.endStatus();
        return new TrainingOutcome.Estimate(
                Duration.ofSeconds(localMillis() / 1_000),
                Duration.ofSeconds(networkMillis() / 1_000),
                quote.cost(),
                uploadBytes,
                refusal.map(UserError::getMessage),
                new TrainingOutcome.ProjectDetails(
                        oneSolverMillis().map(Duration::ofMillis),
                        machines(),
                        quote.reserve(),
                        updates,
                        pay,
                        quote.proposerPay(),
                        quote.solverStake(),
                        quote.ownSpeed(),
                        networkGains(),
                        advice()));
    }

    private static String describe(TrainingJob job) {
        return Plural.count(job.solvers(), "solver") + " and " + Plural.count(job.rounds(), "round") + " of "
                + Plural.count(job.plan().steps(), "step");
    }

    public static String duration(long millis) {
        long seconds = millis / 1_000;
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7_200 ? seconds / 60 + " min" : String.format(Locale.ROOT, "%.1f h", seconds / 3_600.0);
    }
}
