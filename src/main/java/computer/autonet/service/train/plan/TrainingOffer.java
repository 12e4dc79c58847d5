package computer.autonet.service.train.plan;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.engine.work.training.EncryptedModels;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.port.training.BlobRef;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.SamplingBond;
import computer.autonet.protocol.project.check.CheckBond;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The conditions under which jobs are offered to a network, and the project terms that follow from them.
 *
 * @param members empty if the data is public
 * @param phases deadlines that replace those derived from the work
 * @param reference empty on the embedded network, where the models must not depend on time or chance.
 * @param confidential whether the models are encrypted to the members too
 */
public record TrainingOffer(
        Amount budget,
        List<Identity> members,
        Optional<PhaseTimes> phases,
        Optional<ReferenceMachine> reference,
        Optional<ChallengeTerms> challenges,
        boolean confidential) {
    public static final int ATTEMPTS = 3;
    private static final int FINGERPRINT_DIGITS = 16;
    private static final int COMMAND_DIGITS = 8;

    /** An offer whose models are public. */
    public TrainingOffer(
            Amount budget,
            List<Identity> members,
            Optional<PhaseTimes> phases,
            Optional<ReferenceMachine> reference,
            Optional<ChallengeTerms> challenges) {
        this(budget, members, phases, reference, challenges, false);
    }

    public boolean isLocal() {
        return reference.isEmpty();
    }

    Optional<Double> namedSpeed() {
        return reference.flatMap(ReferenceMachine::namedSpeed);
    }

    /** The rewards among which the budget is divided: one for each round, and the reserve. Local test tokens add it on top. */
    int rewards(int rounds) {
        return isLocal() ? rounds : rounds + 1;
    }

    /** The end of a project's name, by which the same command finds the project again. */
    public String tag(Hash work) {
        return Commitment.tagged(confidential ? "autonet/confidential-offer/1" : "autonet/train-offer/1")
                .with(work)
                .with(budget
                        + namedSpeed()
                                .map(speed -> " at " + Double.toHexString(speed))
                                .orElse(""))
                .with(challenges
                        .map(terms -> terms.court() + " " + terms.windowMillis())
                        .orElse(""))
                .withAll(members.stream().map(Identity::address).toList())
                .hash()
                .toHex()
                .substring(0, FINGERPRINT_DIGITS);
    }

    /** The fingerprint of a command that makes this offer, for its projects' names. */
    public String commandTag(Hash command) {
        return tag(command).substring(0, COMMAND_DIGITS);
    }

    /** Stands for the job's data before it is uploaded. The rules do not look at the ids. */
    OwnerData placeholder(TrainingJob job) {
        BlobId id = job.initial().id();
        return new OwnerData(
                Collections.nCopies(job.data().shards().size(), id),
                id,
                members.isEmpty() ? Optional.empty() : Optional.of(new NamedMembers(members, id, confidential)),
                false,
                false,
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Forging must not pay, so a large budget raises the samples (OWNED-19). With checkers the reward is limited instead (CHECK-10).
     *
     * @param paidRounds the rewards among which the budget is divided
     * @param sharing how many projects compete for each machine
     */
    public ProjectTerms terms(String name, TrainingJob job, OwnerData data, int paidRounds, int sharing, Law law) {
        return terms(name, job, data, BlobCipher.PLAIN, paidRounds, sharing, law);
    }

    /** The same for a model that is stored with this cipher. */
    ProjectTerms terms(
            String name, TrainingJob job, OwnerData data, BlobCipher cipher, int paidRounds, int sharing, Law law) {
        ProjectTerms draft = terms(name, job, data, cipher, paidRounds, sharing, Optional.empty(), law);
        // A vote's time depends on the samples, which the budget decides.
        return reference
                .map(machine -> machine.times(job))
                .map(times -> job.work(times)
                        .quorum(
                                sharing,
                                draft.phases(),
                                times.usualVoteMillis(draft),
                                namedSpeed().isPresent(),
                                law))
                .map(quorum -> terms(name, job, data, cipher, paidRounds, sharing, Optional.of(quorum), law))
                .orElse(draft);
    }

    private ProjectTerms terms(
            String name,
            TrainingJob job,
            OwnerData data,
            BlobCipher cipher,
            int paidRounds,
            int sharing,
            Optional<Quorum> quorum,
            Law law) {
        Recipe recipe =
                EncryptedModels.storedPlan(job.plan(), job.initial(), cipher).toRecipe();
        BlobId initial = EncryptedModels.storedId(job.initial().parameters(), cipher);
        Optional<DutyTimes> times = reference.map(machine -> machine.times(job));
        PhaseTimes deadlines = phases.orElseGet(() -> job.deadlines(times.orElseThrow(), sharing, law));
        OwnerData scheduled = data.withSchedule(isLocal(), job.decays()).withProposers(job.proposers());
        long joiningMillis = times.filter(time -> members.isEmpty())
                .map(time -> job.work(time)
                        .joiningMillis(
                                BlobRef.totalSize(job.initial().manifest().frozen()), law))
                .orElse(0L);
        boolean headStart = sharing == 1
                && times.filter(time -> gainsFromHeadStart(job, time)).isPresent();
        OwnerData complete = job.mode() == TrainingJob.Mode.PLAIN
                ? scheduled
                : scheduled.with(new ScalingTerms(job.plan().optimization(), job.hasCheckers(), quorum)
                        .with(job.bestRound())
                        .withJoiningTime(joiningMillis)
                        .withHeadStart(headStart));
        BiFunction<Amount, Integer, ProjectTerms> priced = (reward, samples) -> ProjectTerms.withOwnerData(
                        name,
                        recipe,
                        initial,
                        job.rounds(),
                        reward,
                        job.solvers(),
                        job.coordinators(),
                        ATTEMPTS,
                        deadlines,
                        samples,
                        complete)
                .with(new Safeguards(job.forcedErrors(), job.aggregation(), challenges, List.of()));
        ProjectTerms asked = priced.apply(budget.share(1, paidRounds), job.samples());
        if (!job.hasCheckers()) {
            return priced.apply(asked.reward(), new SamplingBond(asked, law).sufficientSamples());
        }
        Amount reward = largest(
                asked.reward().min(new CheckBond(asked, law).largestReward()),
                candidate -> isCovered(priced.apply(candidate, 0), law));
        return priced.apply(reward, 0);
    }

    /** AHEAD-07. A timed validation ignores caches, so a forward pass counts as at most a third of a timed step. */
    private static boolean gainsFromHeadStart(TrainingJob job, DutyTimes times) {
        RoundWork bound = job.work(times);
        long validation = times.step()
                .multipliedBy(job.data().validation().count())
                .dividedBy(3L * job.plan().batch())
                .toMillis();
        return job.hasCheckers()
                && job.proposers().isEmpty()
                && job.work(bound.trainingMillis(), Math.min(validation, bound.validationMillis()))
                        .gainsFromHeadStart();
    }

    /** Whether a rollback costs the owner nothing, and a solver stakes no more than a coordinator unless the law says so. */
    private static boolean isCovered(ProjectTerms terms, Law law) {
        Amount stake = terms.minimumStake(Role.SOLVER, law);
        return terms.reward().share(terms.rounds(), 1).covers(ProjectBudget.needed(terms, law))
                && (law.minimumStake(Role.COORDINATOR).covers(stake)
                        || law.minimumStake(Role.SOLVER).covers(stake));
    }

    /** Bisects for the largest amount up to {@code limit} that fits. */
    private static Amount largest(Amount limit, Predicate<Amount> fits) {
        BigInteger units = BigInteger.ZERO;
        for (int bit = limit.units().bitLength() - 1; bit >= 0; bit--) {
            var candidate = new Amount(units.setBit(bit));
            if (limit.covers(candidate) && fits.test(candidate)) {
                units = candidate.units();
            }
        }
        return new Amount(units);
    }
}
