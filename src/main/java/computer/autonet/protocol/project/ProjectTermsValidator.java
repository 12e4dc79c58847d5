package computer.autonet.protocol.project;

import static computer.autonet.protocol.project.ProjectTerms.no;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.process.DistinctEntries;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.check.CheckBond;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import java.util.Optional;
import java.util.TreeSet;

/** Checks a project's terms, including which modes can be combined. Journals record the first refusal, so the order is fixed. */
public record ProjectTermsValidator(ProjectTerms terms, Law law) {
    Optional<Refusal> unfit() {
        long mostSolvers = law.get(Parameter.SOLVERS);
        long mostCoordinators = law.get(Parameter.COORDINATORS);
        if (terms.name().isBlank() || terms.name().length() > ProjectTerms.MAX_NAME) {
            return no("the name has " + terms.name().length() + " characters", "give 1 to " + ProjectTerms.MAX_NAME);
        }
        if (terms.rounds() < 1 || terms.rounds() > ProjectTerms.MAX_ROUNDS) {
            return no(terms.rounds() + " rounds", "ask for 1 to " + ProjectTerms.MAX_ROUNDS);
        }
        if (terms.solvers() < 1 || terms.solvers() > mostSolvers) {
            return no(terms.solvers() + " solvers per round", "ask for 1 to " + mostSolvers);
        }
        if (terms.coordinators() < 1 || terms.coordinators() > mostCoordinators) {
            return no(terms.coordinators() + " coordinators per committee", "ask for 1 to " + mostCoordinators);
        }
        Optional<Refusal> unfitData = terms.ownerData()
                .flatMap(data -> RulesFeature.OWNER_DATA.unlessEnacted(law).or(() -> unfitOwnerData(data)));
        if (unfitData.isPresent()) {
            return unfitData;
        }
        if (terms.ownerData().isEmpty()
                && (terms.truths() < 1 || terms.truths() > ProjectTerms.MAX_TRUTHS || terms.truths() % 2 == 0)) {
            return no(terms.truths() + " truths per round", "ask for 1, 3 or 5");
        }
        if (terms.proposers().size() > ProjectTerms.MAX_NAMED
                || !terms.proposers().isEmpty() && terms.proposers().size() < terms.truths()) {
            return no(
                    terms.proposers().size() + " proposers are named for " + terms.truths() + " truths",
                    "name " + terms.truths() + " to " + ProjectTerms.MAX_NAMED + ", or nobody");
        }
        Optional<Refusal> repeated = DistinctEntries.refusal(law, "named proposers", terms.proposers());
        if (repeated.isPresent()) {
            return repeated;
        }
        if (terms.attempts() < 1 || terms.attempts() > ProjectTerms.MAX_ATTEMPTS) {
            return no(terms.attempts() + " attempts", "allow 1 to " + ProjectTerms.MAX_ATTEMPTS);
        }
        if (!terms.phases().fit(law)) {
            return no(
                    "a phase is shorter than " + Parameter.SHORTEST_PHASE.write(law.get(Parameter.SHORTEST_PHASE))
                            + " or longer than " + Parameter.LONGEST_PHASE.write(law.get(Parameter.LONGEST_PHASE)),
                    "give each phase a length in between");
        }
        Optional<Refusal> impossible = impossible();
        if (impossible.isPresent()) {
            return impossible;
        }
        if (terms.samples() < 0 || terms.samples() > ProjectTerms.MAX_SAMPLES) {
            return no(
                    terms.samples() + " segments to repeat",
                    "ask for 1 to " + ProjectTerms.MAX_SAMPLES + ", or for 0: all");
        }
        if (terms.samples() > 0 && terms.privateData()) {
            return no("segments to repeat of a training on private data", "make data public, or ask for no samples");
        }
        return unfair().or(new SamplingBond(terms, law)::unfit)
                .or(() -> terms.safeguards().flatMap(this::unfitSafeguards))
                .or(() -> terms.ownerData().flatMap(OwnerData::scaling).flatMap(this::unfitScaling))
                .or(() -> terms.taskProposers().flatMap(this::unfitProposers));
    }

    /** PROPOSE-01. */
    private Optional<Refusal> unfitProposers(TaskProposers proposers) {
        return RulesFeature.TASK_PROPOSERS
                .unlessEnacted(law)
                .or(proposers::unfit)
                .or(() -> terms.recipe().manifest().isEmpty()
                        ? no("proposers of tasks need a model manifest", "create the project with train --environment")
                        : Optional.empty())
                .or(() -> terms.ownerData().orElseThrow().isConfidential()
                        ? no("proposers publish their tasks, and the project is confidential", "drop one of the two")
                        : Optional.empty());
    }

    /** SCALE-01. */
    private Optional<Refusal> unfitScaling(ScalingTerms scaling) {
        return RulesFeature.SCALING
                .unlessEnacted(law)
                .or(() -> unfitOptimization(scaling.optimization()))
                .or(() -> scaling.quorum().flatMap(this::unfitQuorum))
                .or(() -> scaling.quorum()
                        .map(Quorum::votingMillis)
                        .filter(millis -> millis != 0)
                        .flatMap(this::unfitVotingTime))
                .or(() -> scaling.checkers() ? unfitCheckers() : Optional.empty())
                .or(() -> scaling.bestRound().flatMap(ProjectTermsValidator::unfitPatience))
                .or(() -> scaling.joiningMillis() == 0 ? Optional.empty() : unfitJoiningTime(scaling.joiningMillis()))
                .or(() -> scaling.headStart() ? unfitHeadStart(scaling) : Optional.empty());
    }

    /** AHEAD-01: a proposer must not know the round's seed when it commits to its tasks. */
    private Optional<Refusal> unfitHeadStart(ScalingTerms scaling) {
        boolean fits = scaling.checkers()
                && terms.ownerData().flatMap(OwnerData::taskProposers).isEmpty();
        return RulesFeature.HEAD_START
                .unlessEnacted(law)
                .or(() -> fits
                        ? Optional.empty()
                        : no(
                                "a head start needs a project with checkers and without proposers",
                                "leave out the head start"));
    }

    /** PROJ-33. */
    private Optional<Refusal> unfitJoiningTime(long millis) {
        long longest = law.get(Parameter.LONGEST_PHASE);
        return RulesFeature.JOINING_TIME
                .unlessEnacted(law)
                .or(() -> millis < 0 || millis > longest
                        ? no("the joining time is " + millis + " ms", "give at most " + longest + " ms, or 0 for none")
                        : Optional.empty());
    }

    /** BEST-01. */
    private static Optional<Refusal> unfitPatience(BestRound term) {
        return term.patience() < 0 || term.patience() > ProjectTerms.MAX_ROUNDS
                ? no(
                        "the patience is " + term.patience() + " rounds",
                        "give 1 to " + ProjectTerms.MAX_ROUNDS + ", or 0 to run all rounds")
                : Optional.empty();
    }

    private Optional<Refusal> unfitOptimization(Optimization chosen) {
        if (!chosen.isValid()) {
            return no(
                    "the outer momentum or the relative epsilon is out of range",
                    "give a momentum of 0 to " + Optimization.MAX_MOMENTUM_MICROS + " and an epsilon of 0 to "
                            + Optimization.MAX_RELATIVE_EPSILON_MICROS + " millionths");
        }
        return chosen.relativeEpsilonMicros() > 0 && terms.recipe().manifest().isEmpty()
                ? no("the built-in networks have no relative epsilon", "use a model manifest, or an epsilon of 0")
                : Optional.empty();
    }

    /** QUORUM-07. */
    private Optional<Refusal> unfitVotingTime(long millis) {
        long longest = terms.phases().sealMillis();
        return RulesFeature.VOTING_TIME
                .unlessEnacted(law)
                .or(() -> millis < 0 || millis > longest
                        ? no(
                                "the expected time for a vote is " + millis + " ms",
                                "give 0 to " + longest + " ms, the time to vote")
                        : Optional.empty());
    }

    private Optional<Refusal> unfitQuorum(Quorum quorum) {
        long shortest = law.get(Parameter.SHORTEST_PHASE);
        long longest = law.get(Parameter.LONGEST_PHASE);
        if (quorum.graceMillis() < shortest || quorum.graceMillis() > longest) {
            return no(
                    "the wait after a quorum is " + quorum.graceMillis() + " ms",
                    "give " + Unit.TIME.write(shortest) + " to " + Unit.TIME.write(longest));
        }
        return quorum.trainingMillis() < 0
                        || quorum.trainingMillis() > terms.phases().commitMillis()
                ? no(
                        "the expected training time is " + quorum.trainingMillis() + " ms",
                        "give 0 to " + terms.phases().commitMillis() + " ms, the time to commit")
                : Optional.empty();
    }

    private Optional<Refusal> unfitCheckers() {
        if (terms.samples() > 0 || terms.challenges().isPresent()) {
            return no("checkers are combined with samples or a court", "choose one way to verify updates");
        }
        if (terms.stakeReserveMillis(law) > Parameter.SOLVER_LOCK.most()) {
            return no(
                    "with checkers and these phases, a stake would have to outlast a round by more than a year",
                    "shorten the phases");
        }
        Amount largest = new CheckBond(terms, law).largestReward();
        return largest.covers(terms.reward())
                ? Optional.empty()
                : no(
                        "no solver's bond could cover a dispute at a reward of " + terms.reward() + " ATN",
                        "lower the reward to " + largest + " ATN, or let the committee replay every update");
    }

    /** PROJ-32: what solvers do not earn returns to the owner, who has their updates all the same. */
    private Optional<Refusal> unfair() {
        if (terms.privateData() && terms.workPay() != 0) {
            return no(
                    "work-pay for a training on private data, which nobody repeats",
                    "make data public, or give no work-pay");
        }
        if (!terms.privateData() && terms.privateWeight() != 0) {
            return no("a private-weight where data is public", "make data private, or give no private-weight");
        }
        long share = terms.privateData() ? terms.privateWeight() : terms.workPay();
        long least = law.get(Parameter.LEAST_OFFER);
        return share < least || share > Law.WHOLE
                ? no(
                        (terms.privateData() ? "private-weight" : "work-pay") + " is " + Unit.SHARE.write(share),
                        "give " + Unit.SHARE.write(least) + " to " + Unit.SHARE.write(Law.WHOLE) + ", usually "
                                + Unit.SHARE.write(ProjectTerms.USUAL_SHARE))
                : Optional.empty();
    }

    /** PROJ-27: solvers would be charged for what nobody can do. */
    private Optional<Refusal> impossible() {
        Optional<Refusal> tooEarly =
                terms.recipe().manifest().flatMap(manifest -> RulesFeature.MODEL_MANIFESTS.unlessEnacted(law));
        if (tooEarly.isPresent()) {
            return tooEarly;
        }
        if (!terms.recipe().hasModel()) {
            return no(
                    "the recipe names no network that anybody could train",
                    "name " + String.join(" or ", new TreeSet<>(Recipe.MODELS)) + ", an input of " + Recipe.MIN_SIDE
                            + " to " + Recipe.MAX_SIDE + " rows and columns, and 2 to " + Recipe.MAX_CLASSES
                            + " classes");
        }
        if (!terms.recipe().canTrain()) {
            return no(
                    "the recipe trains nothing, or more than anybody does",
                    "give 1 to " + Recipe.MAX_STEPS + " steps, in all and per segment, a batch of 1 to "
                            + Recipe.MAX_BATCH + ", and a learning rate of 1 to " + Recipe.MICROS + " millionths");
        }
        long speed = law.get(Parameter.TRAINING_SPEED);
        long fastestMillis = (terms.recipe().steps() * 1_000L + speed - 1) / speed;
        if (terms.phases().commitMillis() < fastestMillis) {
            return no(
                    "nobody trains " + terms.recipe().steps() + " steps in "
                            + terms.phases().commitMillis() + " ms",
                    "ask for fewer steps, or give at least " + fastestMillis + " ms to commit");
        }
        return unjudgeable(speed);
    }

    /** PROJ-29: so would coordinators, who repeat each training and measure what came of it. */
    private Optional<Refusal> unjudgeable(long speed) {
        long repeated = terms.repeatedSteps();
        long fastestMillis = (repeated * 1_000L + speed - 1) / speed;
        if (terms.phases().sealMillis() < fastestMillis) {
            return no(
                    "nobody repeats " + repeated + " steps of " + terms.solvers() + " solvers in "
                            + terms.phases().sealMillis() + " ms",
                    "ask for fewer steps, solvers or samples, or give at least " + fastestMillis + " ms to seal votes");
        }
        return terms.ownerData().isEmpty()
                        && terms.phases().examples(law, terms.recipe(), terms.solvers(), terms.truths())
                                < Parameter.TRUTH_EXAMPLES.least()
                ? no(
                        "in " + terms.phases().sealMillis() + " ms not every coordinator can measure " + terms.solvers()
                                + " updates on " + terms.truths() + " sets of " + Parameter.TRUTH_EXAMPLES.least()
                                + " examples",
                        "give more time to seal votes, or ask for fewer solvers or truths")
                : Optional.empty();
    }

    /** OWNED-01, OWNED-21. */
    private Optional<Refusal> unfitOwnerData(OwnerData data) {
        if (data.shards().isEmpty() || data.shards().size() > OwnerData.MAX_SHARDS) {
            return no(data.shards().size() + " shards", "divide the training set into 1 to " + OwnerData.MAX_SHARDS);
        }
        if (terms.truths() != 0
                || !terms.proposers().isEmpty()
                || terms.privateData()
                || terms.workPay() != Law.WHOLE) {
            return no(
                    "owner-supplied data is combined with terms for solver-supplied data",
                    "ask for no truths, proposers or private data, and a work-pay of 100%");
        }
        return data.membership()
                .flatMap(named -> named.unfit(terms.solvers() + terms.coordinators()))
                .or(() ->
                        RulesFeature.CONFIDENTIAL_PROJECTS.unlessEnacted(law).filter(refusal -> data.isConfidential()));
    }

    /** CHAL-01. */
    public Optional<Refusal> unfitSafeguards(Safeguards chosen) {
        return RulesFeature.SAFEGUARDS
                .unlessEnacted(law)
                .or(() -> chosen.bounty().flatMap(bounty -> unfitBounty(chosen, bounty)))
                .or(() -> chosen.aggregation().appendsTrees()
                        ? RulesFeature.BOOSTED_TREES.unlessEnacted(law).or(this::unfitForTrees)
                        : Optional.empty())
                .or(() -> unfitForData(chosen))
                .or(() -> unfitReward(terms.reward()))
                .or(() -> unfitForSolvers(chosen, terms.solvers()))
                .or(() -> chosen.challenges().flatMap(window -> unfitWindow(window, law)));
    }

    /** BOUNTY-10: an owner with a court of its own could withdraw every round, and keep the updates. */
    Optional<Refusal> unfitCourt(Genesis genesis) {
        Optional<ProcessId> court = terms.challenges().map(ChallengeTerms::court);
        boolean isNetworks = RulesFeature.NETWORK_COURT.isEnacted(genesis.law())
                && court.equals(Optional.of(ProcessId.owned(Kind.COURT, genesis.networkId(), genesis.networkId())));
        return terms.bounty().isEmpty() || court.isEmpty() || isNetworks
                ? Optional.empty()
                : no("a bounty names a court that is not the network's", "name the network's court, or none");
    }

    /** BOUNTY-01. */
    private Optional<Refusal> unfitBounty(Safeguards chosen, BountyTerms bounty) {
        return RulesFeature.BOUNTIES
                .unlessEnacted(law)
                .or(() -> unfitForBounty(chosen))
                .or(() -> unfitReward(bounty.amount()))
                .or(() -> unfitOffer(bounty))
                .or(() -> unfitJoiningTime(bounty.joiningMillis()))
                .or(() -> bounty.floor().flatMap(this::unfitFloor));
    }

    /** BOUNTY-12. */
    private Optional<Refusal> unfitFloor(BountyFloor floor) {
        return RulesFeature.BOUNTY_FLOORS
                .unlessEnacted(law)
                .or(() ->
                        floor.removedMicros() < 0 || floor.removedMicros() > BountyFloor.MAX_MICROS || floor.rows() < 1
                                ? no(
                                        "a floor of " + floor.removedMicros() + " millionths from " + floor.rows()
                                                + " rows",
                                        "give 0 to " + BountyFloor.MAX_MICROS + " millionths, and at least one row")
                                : Optional.empty());
    }

    private Optional<Refusal> unfitForBounty(Safeguards chosen) {
        if (!terms.privateData()
                || terms.privateWeight() != Law.WHOLE
                || terms.truths() != 1
                || terms.recipe().manifest().isEmpty()) {
            return no(
                    "a bounty needs a model manifest, private data at full weight and one held-out set per round",
                    "create the project with train --bounty");
        }
        if (!terms.proposers().isEmpty()
                || !chosen.consortium().isEmpty()
                || chosen.aggregation().comparesUpdates()) {
            return no(
                    "a bounty is combined with named proposers, a consortium or robust aggregation", "leave those out");
        }
        return terms.rounds() > BountyTerms.MAX_ROUNDS
                ? no("a bounty of " + terms.rounds() + " rounds", "ask for 1 to " + BountyTerms.MAX_ROUNDS)
                : Optional.empty();
    }

    private Optional<Refusal> unfitOffer(BountyTerms bounty) {
        Amount maxFee = bounty.maxFee(terms.rounds());
        if (!maxFee.covers(terms.reward())) {
            return no(
                    "the fees exceed a tenth of the bounty",
                    "raise the bounty, or lower a round's fee to " + maxFee + " ATN");
        }
        if (bounty.minHolders() < 1 || bounty.minHolders() > terms.solvers()) {
            return no("the bounty waits for " + bounty.minHolders() + " holders", "ask for 1 to " + terms.solvers());
        }
        return bounty.columns().size() > BountyTerms.MAX_COLUMNS
                        || bounty.label().length() > BountyTerms.MAX_NAME
                        || bounty.columns().stream().anyMatch(name -> name.length() > BountyTerms.MAX_NAME)
                ? no(
                        "the bounty's list of columns is too long",
                        "list at most " + BountyTerms.MAX_COLUMNS + " names of " + BountyTerms.MAX_NAME + " characters")
                : Optional.empty();
    }

    /** LEARN-14: scoring, momentum and rounding treat parameters as coordinates, and a sampled point could hold malformed trees. */
    private Optional<Refusal> unfitForTrees() {
        if ((terms.ownerData().isEmpty() && terms.bounty().isEmpty())
                || terms.recipe().manifest().isEmpty()) {
            return no(
                    "appending trees needs a model manifest and owner-supplied data",
                    "create the project with train --model trees");
        }
        if (!terms.scalingOrNone().optimization().equals(Optimization.PLAIN)) {
            return no("trees are combined with an outer optimiser or eight-bit updates", "ask for neither");
        }
        return terms.samples() > 0
                ? no("trees are combined with sampled replay", "ask for 0 samples, which replays every step")
                : Optional.empty();
    }

    private Optional<Refusal> unfitForData(Safeguards chosen) {
        if (chosen.forcedErrors() && terms.privateData()) {
            return no("forced errors need replay, and the data is private", "drop one of the two");
        }
        if (chosen.openData() && (terms.privateData() || terms.ownerData().isPresent())) {
            return no("open data applies only to solver-supplied data that is replayed", "do not ask for open data");
        }
        return chosen.consortium().isEmpty() || terms.privateData()
                ? Optional.empty()
                : no("a consortium applies only to private data", "make the data private, or list no members");
    }

    /** A seat's stake is a multiple of the reward, and must not overflow. */
    private static Optional<Refusal> unfitReward(Amount reward) {
        return reward.units().bitLength() > Amount.MAX_BITS - Byte.SIZE
                ? no("no stake could cover a reward of " + reward + " ATN", "lower the reward")
                : Optional.empty();
    }

    private Optional<Refusal> unfitForSolvers(Safeguards chosen, int solvers) {
        if (solvers < chosen.aggregation().minSolvers()) {
            return no(
                    chosen.aggregation().label() + " cannot discard an outlier among " + solvers + " updates",
                    "draw at least " + chosen.aggregation().minSolvers() + " solvers, or use fedavg");
        }
        long members = chosen.consortium().stream().distinct().count();
        return chosen.consortium().isEmpty()
                        || (members >= solvers && chosen.consortium().size() <= NamedMembers.MAX_MEMBERS)
                ? Optional.empty()
                : no(
                        "the consortium has " + members + " different members, and a round needs " + solvers
                                + " solvers",
                        "list " + solvers + " to " + NamedMembers.MAX_MEMBERS + " members");
    }

    private static Optional<Refusal> unfitWindow(ChallengeTerms terms, Law law) {
        if (!terms.court().kind().equals(Kind.COURT)) {
            return no(terms.court() + " is not a court", "name one that court list shows");
        }
        long shortest = law.get(Parameter.SHORTEST_PHASE);
        long longest = law.get(Parameter.LONGEST_PHASE);
        return terms.windowMillis() >= shortest && terms.windowMillis() <= longest
                ? Optional.empty()
                : no(
                        "the challenge window is " + terms.windowMillis() + " ms",
                        "give " + Unit.TIME.write(shortest) + " to " + Unit.TIME.write(longest));
    }
}
