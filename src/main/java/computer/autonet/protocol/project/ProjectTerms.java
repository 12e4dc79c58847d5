package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.AggregationRule;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.rewards.Payout;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a project's owner fixes when founding it.
 *
 * @param recipe how solvers train; a proposer chooses only its seed
 * @param initialModel blob of the parameters that round 1 starts from
 * @param rounds how many models are to be published
 * @param reward what each round pays, from the project's escrow
 * @param solvers how many are drawn per round
 * @param coordinators how many are drawn per committee
 * @param truths how many proposers of different owners judge a round by their held-out sets: 1, 3 or 5
 * @param proposers who alone may propose, if anybody is named; where one set judges, else only the owner may
 * @param attempts how often a round may come to nothing before the project pauses
 * @param privateData whether solvers keep their data to themselves, so that nobody can repeat what they did (PROJ-24)
 * @param samples how many segments of each update a committee repeats (TASK-18); 0: the whole training
 * @param workPay millionths of the solvers' pay that are for work (REWARD-05); 0 where data is private
 * @param privateWeight millionths of its step and of its pay that an update on private data keeps (LEARN-07); 0 where data is public
 * @param ownerData present if the owner supplies the data; there are no truths then (OWNED-01)
 */
public record ProjectTerms(
        String name,
        Recipe recipe,
        BlobId initialModel,
        int rounds,
        Amount reward,
        int solvers,
        int coordinators,
        int truths,
        List<Identity> proposers,
        int attempts,
        PhaseTimes phases,
        boolean privateData,
        int samples,
        long workPay,
        long privateWeight,
        Optional<OwnerData> ownerData,
        Optional<Safeguards> safeguards) {
    /** PROJ-02: bounds that keep a project's state small. */
    public static final int MAX_ROUNDS = 1_000;

    public static final int MAX_ATTEMPTS = 100;
    public static final int MAX_NAME = 120;

    /** Every coordinator measures every model on each of them. */
    public static final int MAX_TRUTHS = 5;

    public static final int MAX_NAMED = 16;

    /** More would cost as much as the whole of most trainings. */
    public static final int MAX_SAMPLES = 64;

    /** Of {@link #workPay} and of {@link #privateWeight}, where the owner says nothing. */
    public static final long USUAL_SHARE = Law.WHOLE / 2;

    public ProjectTerms {
        proposers = List.copyOf(proposers);
    }

    /** With the usual shares, where committees repeat the whole training, or nothing because data is private. */
    public ProjectTerms(
            String name,
            Recipe recipe,
            BlobId initialModel,
            int rounds,
            Amount reward,
            int solvers,
            int coordinators,
            int truths,
            List<Identity> proposers,
            int attempts,
            PhaseTimes phases,
            boolean privateData) {
        this(
                name,
                recipe,
                initialModel,
                rounds,
                reward,
                solvers,
                coordinators,
                truths,
                proposers,
                attempts,
                phases,
                privateData,
                0,
                privateData ? 0 : USUAL_SHARE,
                privateData ? USUAL_SHARE : 0,
                Optional.empty(),
                Optional.empty());
    }

    /** Terms for owner-supplied data: no proposers, and all of the solvers' pay is for work. */
    public static ProjectTerms withOwnerData(
            String name,
            Recipe recipe,
            BlobId initialModel,
            int rounds,
            Amount reward,
            int solvers,
            int coordinators,
            int attempts,
            PhaseTimes phases,
            int samples,
            OwnerData data) {
        return new ProjectTerms(
                name,
                recipe,
                initialModel,
                rounds,
                reward,
                solvers,
                coordinators,
                0,
                List.of(),
                attempts,
                phases,
                false,
                samples,
                Law.WHOLE,
                0,
                Optional.of(data),
                Optional.empty());
    }

    /**
     * BOUNTY-01: the terms of a bounty that is open to all holders and pays the usual fee.
     *
     * @param solvers the most holders in one round
     */
    public static ProjectTerms withBounty(
            String name,
            Recipe recipe,
            BlobId initialModel,
            int rounds,
            int solvers,
            int coordinators,
            int attempts,
            PhaseTimes phases,
            Aggregation aggregation,
            Optional<ChallengeTerms> challenges,
            BountyTerms bounty) {
        return new ProjectTerms(
                        name,
                        recipe,
                        initialModel,
                        rounds,
                        bounty.usualFee(rounds),
                        solvers,
                        coordinators,
                        1,
                        List.of(),
                        attempts,
                        phases,
                        true,
                        0,
                        0,
                        Law.WHOLE,
                        Optional.empty(),
                        Optional.empty())
                .with(new Safeguards(false, aggregation, challenges, List.of(), Optional.of(bounty)));
    }

    /** The same terms with these safeguards. {@link Safeguards#NONE} is left out, so version 1 of the rules accepts it. */
    public ProjectTerms with(Safeguards value) {
        return new ProjectTerms(
                name,
                recipe,
                initialModel,
                rounds,
                reward,
                solvers,
                coordinators,
                truths,
                proposers,
                attempts,
                phases,
                privateData,
                samples,
                workPay,
                privateWeight,
                ownerData,
                value.equals(Safeguards.NONE) ? Optional.empty() : Optional.of(value));
    }

    public Safeguards safeguardsOrNone() {
        return safeguards.orElse(Safeguards.NONE);
    }

    public ScalingTerms scalingOrNone() {
        return ownerData.flatMap(OwnerData::scaling).orElse(ScalingTerms.NONE);
    }

    public Optional<BountyTerms> bounty() {
        return safeguardsOrNone().bounty();
    }

    public AggregationRule aggregationRule() {
        return safeguardsOrNone().aggregation().rule(weight());
    }

    public Optional<ChallengeTerms> challenges() {
        return safeguardsOrNone().challenges();
    }

    /** PROJ-33: how long the first round waits for members, on a network with this time divisor. */
    public Duration joiningTime(long timeDivisor) {
        return RoundPolicies.data(this).joiningTime(timeDivisor);
    }

    public boolean isConsortium() {
        return !safeguardsOrNone().consortium().isEmpty();
    }

    /** FORCE-05: twice a seat's pay, the least that a seat loses for a vote without a replay. */
    Amount seatBond(Law law) {
        int pays = Math.max(
                RoundPolicies.verification(this).witnesses().seatBondInPays(),
                RoundPolicies.settlement(this).seatBondInPays());
        return pays == 0
                ? Amount.ZERO
                : RoundPolicies.pay(this).committeePay(reward, law).share(pays, coordinators);
    }

    /** STAKE-03, CHAL-02: how long a stake must remain locked to serve another attempt. */
    public long stakeReserveMillis(Law law) {
        return 2 * phases.attemptMillis(law) + RoundPolicies.settlement(this).liabilityMillis(phases, law);
    }

    /** The refusal for a participant that {@link #admits} excludes. */
    public Refusal notAdmitted(MemberKey who) {
        return RoundPolicies.data(this).exclusion(who).orElseGet(() -> OwnerData.notAdmitted(who));
    }

    /** OWNED-08: what one update on owner-supplied data earns. */
    public Amount updatePay(Law law) {
        return updatePay(law, reward, solvers);
    }

    /** The same at another reward and number of solvers. The proposers' share goes to the solvers unless there are any (PROPOSE-07). */
    public Amount updatePay(Law law, Amount roundReward, int slots) {
        int parts = RoundPolicies.verification(this).paidTrainings(slots);
        return taskProposers().isPresent()
                ? law.share(Parameter.SOLVER_PAY, roundReward).share(1, parts)
                : Payout.perUpdate(law, roundReward, parts);
    }

    /** PROPOSE-01: present if proposers set hidden tasks. */
    public Optional<TaskProposers> taskProposers() {
        return RoundPolicies.data(this).taskProposers();
    }

    /** OWNED-02, OWNED-11, REWARD-07: whether the terms let this identity join in this role. */
    public boolean admits(Role role, Identity who) {
        return RoundPolicies.data(this).exclusion(new MemberKey(role, who)).isEmpty();
    }

    /** OWNED-12: the probability that one forged segment is not replayed. */
    public double escapeProbability() {
        return RoundPolicies.verification(this).escapeProbability();
    }

    /** LEARN-07: millionths of its step that the average keeps. */
    public long weight() {
        return RoundPolicies.data(this).weight();
    }

    /** REWARD-05: millionths of the solvers' pay that are for usefulness. */
    public long usefulnessPay() {
        return weight() - workPay;
    }

    /** More than half of the truths that are asked for. */
    public int leastTruths() {
        return RoundPolicies.data(this).leastTruths();
    }

    /** PROJ-26: who judges alone is the owner, or whom the owner trusts. */
    public boolean mayPropose(Identity owner, Identity proposer, Hash root) {
        return proposers.isEmpty()
                ? truths > 1 || taskProposers().isPresent() || proposer.equals(owner) || root.equals(owner.address())
                : proposers.contains(proposer);
    }

    /** STAKE-04: what a truth costs its proposer that is unlike the others'. */
    public Amount truthBond(Law law) {
        return law.share(Parameter.TRUTH_BOND, reward);
    }

    /** STAKE-01, STAKE-04, OWNED-19. */
    public Amount minimumStake(Role role, Law law) {
        Amount least = law.minimumStake(role);
        Amount bond = switch (role) {
            case PROPOSER -> truthBond(law);
            case SOLVER -> RoundPolicies.settlement(this).solverStake(this, law);
            case COORDINATOR -> seatBond(law).share(Law.WHOLE, law.get(Parameter.STAKE_LEFT));
            case AGGREGATOR -> Amount.ZERO;
        };
        return least.covers(bond) ? least : bond;
    }

    /** Why no project can run on these terms under this law, if so. */
    public Optional<Refusal> unfit(Law law) {
        return new ProjectTermsValidator(this, law).unfit();
    }

    /** How many steps a seat trains again in one round, if all solvers reveal an update (TASK-16, TASK-18). */
    public long repeatedSteps() {
        return RoundPolicies.verification(this).replayedStepsPerRound(solvers);
    }

    static Optional<Refusal> no(String detail, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, detail, remedy));
    }
}
