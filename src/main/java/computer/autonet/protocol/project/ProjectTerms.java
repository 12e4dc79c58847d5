package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.learning.AggregationRule;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.rewards.Payout;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Safeguards;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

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

    /** Terms without safeguards. */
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
            boolean privateData,
            int samples,
            long workPay,
            long privateWeight,
            Optional<OwnerData> ownerData) {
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
                samples,
                workPay,
                privateWeight,
                ownerData,
                Optional.empty());
    }

    /** Terms for solver-supplied data. */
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
            boolean privateData,
            int samples,
            long workPay,
            long privateWeight) {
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
                samples,
                workPay,
                privateWeight,
                Optional.empty());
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
                privateData ? USUAL_SHARE : 0);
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
                Optional.of(data));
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

    public AggregationRule aggregationRule() {
        return safeguardsOrNone().aggregation().rule(weight());
    }

    public Optional<ChallengeTerms> challenges() {
        return safeguardsOrNone().challenges();
    }

    public boolean isConsortium() {
        return !safeguardsOrNone().consortium().isEmpty();
    }

    /** FORCE-05: twice a seat's pay, the least that a seat loses for a vote without a replay. */
    Amount seatBond(Law law) {
        return safeguardsOrNone().forcedErrors() || challenges().isPresent()
                ? law.share(Parameter.COORDINATOR_PAY, reward).share(2, coordinators)
                : Amount.ZERO;
    }

    /** STAKE-03, CHAL-02: how long a stake must remain locked to serve another attempt. */
    public long stakeReserveMillis(Law law) {
        return 2 * phases.attemptMillis(law)
                + challenges().map(ChallengeTerms::liabilityMillis).orElse(0L);
    }

    /** The refusal for a participant that {@link #admits} excludes. */
    public Refusal notAdmitted(MemberKey who) {
        return isConsortium()
                ? new Refusal(
                        Code.NOT_AUTHORISED,
                        who.identity().brief() + " is not a member of the project's consortium",
                        "join in another role, or another project")
                : OwnerData.notAdmitted(who);
    }

    /** OWNED-08: what one update on owner-supplied data earns. */
    public Amount updatePay(Law law) {
        return Payout.perUpdate(law, reward, solvers);
    }

    /** OWNED-02, OWNED-11, REWARD-07: whether the terms let this identity join in this role. */
    public boolean admits(Role role, Identity who) {
        if (isConsortium()) {
            return role != Role.SOLVER || safeguardsOrNone().consortium().contains(who);
        }
        return ownerData.isEmpty()
                || (role != Role.PROPOSER
                        && ownerData.get().membership().stream()
                                .allMatch(named -> named.members().contains(who)));
    }

    /** OWNED-12: the probability that one forged segment is not replayed. */
    public double escapeProbability() {
        return privateData ? 1 : Sampling.escapeProbability(recipe.segments(), samples, 1);
    }

    boolean isSampled() {
        return samples > 0 && samples < recipe.segments();
    }

    boolean isReproducible() {
        return ownerData.filter(OwnerData::reproducible).isPresent();
    }

    /** LEARN-07: millionths of its step that the average keeps. */
    public long weight() {
        return privateData ? privateWeight : Law.WHOLE;
    }

    /** REWARD-05: millionths of the solvers' pay that are for usefulness. */
    public long usefulnessPay() {
        return weight() - workPay;
    }

    /** More than half of the truths that are asked for. */
    public int leastTruths() {
        return ownerData.isPresent() ? 0 : truths / 2 + 1;
    }

    /** PROJ-26: who judges alone is the owner, or whom the owner trusts. */
    public boolean mayPropose(Identity owner, Identity proposer, Hash root) {
        return proposers.isEmpty()
                ? truths > 1 || proposer.equals(owner) || root.equals(owner.address())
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
            case SOLVER -> new SamplingBond(this, law).stake();
            case COORDINATOR -> seatBond(law).share(Law.WHOLE, law.get(Parameter.STAKE_LEFT));
            case AGGREGATOR -> Amount.ZERO;
        };
        return least.covers(bond) ? least : bond;
    }

    /** Why no project can run on these terms under this law, if so. */
    public Optional<Refusal> unfit(Law law) {
        long mostSolvers = law.get(Parameter.SOLVERS);
        long mostCoordinators = law.get(Parameter.COORDINATORS);
        if (name.isBlank() || name.length() > MAX_NAME) {
            return no("the name has " + name.length() + " characters", "give 1 to " + MAX_NAME);
        }
        if (rounds < 1 || rounds > MAX_ROUNDS) {
            return no(rounds + " rounds", "ask for 1 to " + MAX_ROUNDS);
        }
        if (solvers < 1 || solvers > mostSolvers) {
            return no(solvers + " solvers per round", "ask for 1 to " + mostSolvers);
        }
        if (coordinators < 1 || coordinators > mostCoordinators) {
            return no(coordinators + " coordinators per committee", "ask for 1 to " + mostCoordinators);
        }
        Optional<Refusal> unfitData = ownerData.flatMap(data -> data.unfit(this, law));
        if (unfitData.isPresent()) {
            return unfitData;
        }
        if (ownerData.isEmpty() && (truths < 1 || truths > MAX_TRUTHS || truths % 2 == 0)) {
            return no(truths + " truths per round", "ask for 1, 3 or 5");
        }
        if (proposers.size() > MAX_NAMED || !proposers.isEmpty() && proposers.size() < truths) {
            return no(
                    proposers.size() + " proposers are named for " + truths + " truths",
                    "name " + truths + " to " + MAX_NAMED + ", or nobody");
        }
        if (attempts < 1 || attempts > MAX_ATTEMPTS) {
            return no(attempts + " attempts", "allow 1 to " + MAX_ATTEMPTS);
        }
        if (!phases.fit(law)) {
            return no(
                    "a phase is shorter than " + Parameter.SHORTEST_PHASE.write(law.get(Parameter.SHORTEST_PHASE))
                            + " or longer than " + Parameter.LONGEST_PHASE.write(law.get(Parameter.LONGEST_PHASE)),
                    "give each phase a length in between");
        }
        Optional<Refusal> impossible = impossible(law);
        if (impossible.isPresent()) {
            return impossible;
        }
        if (samples < 0 || samples > MAX_SAMPLES) {
            return no(samples + " segments to repeat", "ask for 1 to " + MAX_SAMPLES + ", or for 0: all");
        }
        if (samples > 0 && privateData) {
            return no("segments to repeat of a training on private data", "make data public, or ask for no samples");
        }
        return unfair(law)
                .or(new SamplingBond(this, law)::unfit)
                .or(() -> safeguards.flatMap(chosen -> chosen.unfit(this, law)));
    }

    /** PROJ-32: what solvers do not earn returns to the owner, who has their updates all the same. */
    private Optional<Refusal> unfair(Law law) {
        if (privateData && workPay != 0) {
            return no(
                    "work-pay for a training on private data, which nobody repeats",
                    "make data public, or give no work-pay");
        }
        if (!privateData && privateWeight != 0) {
            return no("a private-weight where data is public", "make data private, or give no private-weight");
        }
        long share = privateData ? privateWeight : workPay;
        long least = law.get(Parameter.LEAST_OFFER);
        return share < least || share > Law.WHOLE
                ? no(
                        (privateData ? "private-weight" : "work-pay") + " is " + Unit.SHARE.write(share),
                        "give " + Unit.SHARE.write(least) + " to " + Unit.SHARE.write(Law.WHOLE) + ", usually "
                                + Unit.SHARE.write(USUAL_SHARE))
                : Optional.empty();
    }

    /** PROJ-27: solvers would be charged for what nobody can do. */
    private Optional<Refusal> impossible(Law law) {
        Optional<Refusal> tooEarly =
                recipe.manifest().flatMap(manifest -> RulesFeature.MODEL_MANIFESTS.unlessEnacted(law));
        if (tooEarly.isPresent()) {
            return tooEarly;
        }
        if (!recipe.hasModel()) {
            return no(
                    "the recipe names no network that anybody could train",
                    "name " + String.join(" or ", new TreeSet<>(Recipe.MODELS)) + ", an input of " + Recipe.MIN_SIDE
                            + " to " + Recipe.MAX_SIDE + " rows and columns, and 2 to " + Recipe.MAX_CLASSES
                            + " classes");
        }
        if (!recipe.canTrain()) {
            return no(
                    "the recipe trains nothing, or more than anybody does",
                    "give 1 to " + Recipe.MAX_STEPS + " steps, in all and per segment, a batch of 1 to "
                            + Recipe.MAX_BATCH + ", and a learning rate of 1 to " + Recipe.MICROS + " millionths");
        }
        long speed = law.get(Parameter.TRAINING_SPEED);
        long fastestMillis = (recipe.steps() * 1_000L + speed - 1) / speed;
        if (phases.commitMillis() < fastestMillis) {
            return no(
                    "nobody trains " + recipe.steps() + " steps in " + phases.commitMillis() + " ms",
                    "ask for fewer steps, or give at least " + fastestMillis + " ms to commit");
        }
        return unjudgeable(law, speed);
    }

    /** How many steps a seat trains again in one round, if all solvers reveal an update (TASK-16, TASK-18). */
    public long repeatedSteps() {
        // OWNED-10: a claimed divergence is replayed in full, so deadlines must allow for that.
        long ofOne = samples == 0 || ownerData.isPresent()
                ? recipe.steps()
                : Math.min(recipe.steps(), (long) samples * recipe.segmentSteps());
        return privateData ? 0 : solvers * ofOne;
    }

    /** PROJ-29: so would coordinators, who repeat each training and measure what came of it. */
    private Optional<Refusal> unjudgeable(Law law, long speed) {
        long repeated = repeatedSteps();
        long fastestMillis = (repeated * 1_000L + speed - 1) / speed;
        if (phases.sealMillis() < fastestMillis) {
            return no(
                    "nobody repeats " + repeated + " steps of " + solvers + " solvers in " + phases.sealMillis()
                            + " ms",
                    "ask for fewer steps, solvers or samples, or give at least " + fastestMillis + " ms to seal votes");
        }
        return ownerData.isEmpty() && phases.examples(law, recipe, solvers, truths) < Parameter.TRUTH_EXAMPLES.least()
                ? no(
                        "in " + phases.sealMillis() + " ms not every coordinator can measure " + solvers
                                + " updates on " + truths + " sets of " + Parameter.TRUTH_EXAMPLES.least()
                                + " examples",
                        "give more time to seal votes, or ask for fewer solvers or truths")
                : Optional.empty();
    }

    static Optional<Refusal> no(String detail, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, detail, remedy));
    }
}
