package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.check.CheckDraws;
import computer.autonet.protocol.project.check.CheckHandler;
import computer.autonet.protocol.project.policy.DataPolicy;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TruthSeal;
import java.util.List;
import java.util.Optional;

/** Handles commands for an existing project. */
record ProjectHandler(ProjectState.Founded state, Context context)
        implements ProjectCommand.Visitor<Decision<ProjectEvent>> {
    private ProjectTransition progress() {
        return new ProjectTransition(state, context);
    }

    private static Decision<ProjectEvent> notAuthorised(String detail, String remedy) {
        return Decision.refuse(Code.NOT_AUTHORISED, detail, remedy);
    }

    private Decision<ProjectEvent> wrongPhase() {
        return Decision.refuse(
                Code.WRONG_PHASE,
                "the project is in stage " + state.stage().name(),
                "watch the project and act in its stage");
    }

    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Found command) {
        return Decision.refuse(Code.ALREADY_DONE, "the project is founded", "found another one");
    }

    /** PROJ-04: a stake is joined from the account that locked it. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Join command) {
        Optional<Backing> told = command.backing();
        if (told.isEmpty() || !context.sentBy(context.accountOf(told.get().owner()))) {
            return notAuthorised(context.origin() + " is not the account that locked a stake", "lock one in yours");
        }
        Backing stake = told.get();
        if (state.stage() instanceof Stage.Complete) {
            return Decision.refuse(
                    Code.PROJECT_COMPLETE, "all rounds are published", "join a project that has rounds left");
        }
        Optional<Refusal> unfit = command.unfit(stake, context);
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        Role role = Role.labelled(stake.purpose()).orElseThrow();
        var key = new MemberKey(role, new Identity(stake.owner()));
        DataPolicy data = RoundPolicies.data(state.terms());
        Optional<Refusal> unwanted = data.exclusion(key)
                .or(() -> role == Role.PROPOSER ? againstProposer(key.identity(), stake) : againstStake(role, stake));
        if (unwanted.isPresent()) {
            return new Decision.Refused<>(unwanted.get());
        }
        if (state.roster().containsKey(key)) {
            return Decision.refuse(
                    Code.ALREADY_JOINED,
                    key.identity().brief() + " is a " + role.label() + " here",
                    "to change the stake, leave first");
        }
        long free = context.timestampMillis()
                + context.genesis().scaledMillis(context.law().lockMillis(role));
        long least = Math.max(free, ProjectTransition.servesUntil(state, context));
        if (stake.untilMillis() < least) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the stake is locked until " + stake.untilMillis() + ", now " + context.timestampMillis(),
                    "lock it until " + least + " or later");
        }
        if (state.roster().size() >= context.law().get(Parameter.MEMBERS)) {
            return Decision.refuse(
                    Code.FULL, "the project has " + state.roster().size() + " members", "join another");
        }
        Optional<Hash> pledge = data.pledge(role, command, stake);
        Optional<Refusal> unable = data.unfitPledge(state, role, pledge);
        if (unable.isPresent()) {
            return new Decision.Refused<>(unable.get());
        }
        var progress = progress();
        progress.record(new ProjectEvent.Joined(
                key.identity(),
                stake.root(),
                pledge,
                role,
                stake.amount(),
                context.slot(),
                stake.lock(),
                free,
                stake.untilMillis()));
        recordUpgrade(progress, key);
        if (state.stage() instanceof Stage.Gathering) {
            progress.openAttempt();
        }
        return progress.accepted();
    }

    /** STAKE-12: only a program that reads the present law joins or returns. */
    private void recordUpgrade(ProjectTransition progress, MemberKey key) {
        if (MissedWork.mayBeOutdated(progress.state(), key, context.law())) {
            progress.record(new ProjectEvent.Upgraded(key));
        }
    }

    /** PROJ-26, STAKE-04. */
    private Optional<Refusal> againstProposer(Identity proposer, Backing stake) {
        if (!state.terms().mayPropose(state.owner(), proposer, stake.root())) {
            return Optional.of(new Refusal(
                    Code.NOT_AUTHORISED,
                    "the project's owner alone says who proposes here, and did not name " + proposer.brief(),
                    "join in another role, or a project that several proposers judge"));
        }
        return againstStake(Role.PROPOSER, stake);
    }

    /** STAKE-04, OWNED-19: the terms can ask for more than the law. */
    private Optional<Refusal> againstStake(Role role, Backing stake) {
        Amount least = state.terms().minimumStake(role, context.law());
        return stake.amount().covers(least)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.STAKE_TOO_LOW,
                        "stake " + stake.amount() + " ATN, minimum for a " + role.label() + " here " + least,
                        "lock " + least.minus(stake.amount()) + " ATN more and retry"));
    }

    /** PROJ-14: a stake in use is released when the attempt is over. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Leave command) {
        var key = new MemberKey(command.role(), context.signer());
        Member member = state.roster().get(key);
        if (member == null) {
            return notAMember(command.role());
        }
        if (member.leaving()) {
            return Decision.refuse(
                    Code.ALREADY_DONE, "it is leaving", "the stake is released when this attempt is over");
        }
        var progress = progress();
        progress.leave(key);
        return progress.accepted();
    }

    private Decision<ProjectEvent> notAMember(Role role) {
        return Decision.refuse(
                Code.NOT_A_MEMBER,
                context.signer().brief() + " is no " + role.label() + " here",
                "nothing is left to do");
    }

    /** PROJ-20. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Attend command) {
        var key = new MemberKey(command.role(), context.signer());
        Member member = state.roster().get(key);
        if (member == null) {
            return notAMember(command.role());
        }
        if (member.away() != command.present()) {
            return Decision.refuse(
                    Code.ALREADY_DONE, "it is " + (member.away() ? "away" : "present"), "nothing is left to do");
        }
        var progress = progress();
        progress.record(new ProjectEvent.Attending(key, command.present()));
        if (command.present()) {
            recordUpgrade(progress, key);
        }
        if (command.present() && state.stage() instanceof Stage.Gathering) {
            progress.openAttempt();
        }
        return progress.accepted();
    }

    /** PROJ-15. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Resume command) {
        if (!isFromOwner()) {
            return notYours();
        }
        if (!(state.stage() instanceof Stage.Paused)) {
            return wrongPhase();
        }
        var progress = progress();
        progress.record(new ProjectEvent.Gathering());
        long joining =
                state.terms().joiningTime(context.genesis().timeDivisor()).toMillis();
        // BOUNTY-11: otherwise the same solvers would have the next round to themselves.
        if (joining > 0 && RoundPolicies.pay(state.terms()).hasBoughtNothing(state)) {
            progress.record(new ProjectEvent.JoiningOpened(context.timestampMillis() + joining));
        }
        progress.openAttempt();
        return progress.accepted();
    }

    /** PROJ-18, PROJ-34: repeating it returns money that reached the escrow after the end. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Close command) {
        if (!isFromOwner()) {
            return notYours();
        }
        Optional<Refusal> tooEarly = RulesFeature.CANCELLATION.unlessEnacted(context.law());
        if (state.stage().hasAttempt() && tooEarly.isPresent()) {
            return new Decision.Refused<>(tooEarly.get());
        }
        var progress = progress();
        progress.close();
        return progress.accepted();
    }

    private boolean isFromOwner() {
        return context.signedBy(state.owner())
                || context.sentBy(new ProcessId(Kind.DAO, state.owner().address()));
    }

    /** PROJ-35: a report changes nothing here, so one cannot block another. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Describe command) {
        if (!context.sentByKind(Kind.COURT)) {
            return notAuthorised(context.origin() + " is not a court", "use project report");
        }
        return unlessBannable().orElseGet(() -> {
            var progress = progress();
            progress.record(new ProjectEvent.Described(state.owner(), state.terms()));
            return progress.accepted();
        });
    }

    /** PROJ-36. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Ban command) {
        if (!context.sentBy(context.owned(Kind.CONSTITUTION, context.genesis().networkId()))) {
            return notAuthorised(context.origin() + " is not the network's constitution", "use project report");
        }
        return unlessBannable().orElseGet(() -> {
            var progress = progress();
            progress.record(new ProjectEvent.Banned(command.trial()));
            JurorFees.charge(progress, command.fees());
            progress.close();
            return progress.accepted();
        });
    }

    private Optional<Decision<ProjectEvent>> unlessBannable() {
        if (!state.reportable()) {
            return Optional.of(notAuthorised(
                    "the project was created before projects could be reported, and keeps its terms",
                    "ask its owner to close it"));
        }
        return state.bannedBy()
                .map(trial -> Decision.refuse(
                        Code.ALREADY_DONE, "the project is banned by " + trial, "nothing is left to do"));
    }

    /** PROJ-28: whoever proposes relies on what the escrow has, until the reward is locked. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Keep command) {
        if (!context.signedBy(state.owner())) {
            return notYours();
        }
        if (state.stage() instanceof Stage.Proposing || state.stage() instanceof Stage.Funding) {
            return wrongPhase();
        }
        Optional<Refusal> unfit = command.terms().unfit();
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        var progress = progress();
        if (!state.escrow().awaited().isZero()) {
            // PROJ-19: from now on the escrow may have less because something was paid from it.
            progress.record(new ProjectEvent.FundsMissing());
        }
        var self = new Identity(context.self().hash());
        progress.send(
                progress.escrow(),
                new AccountCommand.Create(
                        new AgreementCommand.Found(self, command.terms()),
                        command.terms().whole(),
                        Asset.ATN));
        return progress.accepted();
    }

    /** PROJ-28: an agreement that is another's does not obey. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.EndKeeping command) {
        if (!context.signedBy(state.owner())) {
            return notYours();
        }
        if (!command.agreement().kind().equals(AgreementRules.KIND)) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT, command.agreement() + " is no agreement", "name one that the project pays");
        }
        var progress = progress();
        progress.send(command.agreement(), new AgreementCommand.End());
        return progress.accepted();
    }

    private Decision<ProjectEvent> notYours() {
        return Decision.refuse(
                Code.NOT_YOURS, "the project belongs to " + state.owner().brief(), "ask its owner");
    }

    /** PROJ-16: by the proposers in turn, for the round in turn, with the owner's recipe. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Propose command) {
        if (!(state.stage() instanceof Stage.Proposing stage)) {
            return wrongPhase();
        }
        Identity proposer = context.signer();
        if (!stage.proposers().contains(proposer)) {
            return notAuthorised(
                    "it is the turn of "
                            + String.join(
                                    ", ",
                                    stage.proposers().stream()
                                            .map(Identity::brief)
                                            .toList()),
                    "stake as a proposer and wait for your turn");
        }
        if (!stage.awaits(proposer)) {
            return Decision.refuse(
                    Code.ALREADY_DONE, proposer.brief() + " has proposed", "reveal the truth when commits are closed");
        }
        if (command.round() != state.round()) {
            return Decision.refuse(
                    Code.ROUND_MISMATCH,
                    "round " + command.round() + " was proposed, round " + state.round() + " is open",
                    "propose round " + state.round());
        }
        // With fewer steps or a smaller rate, solvers would be paid for work that teaches the model nothing.
        Recipe owners = state.terms().recipe();
        Recipe asked = command.recipe();
        if (!asked.withSeed(owners.seed()).equals(owners)) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the recipe differs from the owner's in more than its seed",
                    "propose " + owners);
        }
        var progress = progress();
        progress.propose(proposer, new Bid(new TruthSeal(command.truth(), command.truthCiphertext()), asked));
        return progress.accepted();
    }

    private Optional<Stage.Running> runningTask() {
        return state.stage() instanceof Stage.Running running && context.sentBy(running.task())
                ? Optional.of(running)
                : Optional.empty();
    }

    /** PROJ-17: what was public before the round cannot judge it. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.TruthRevealed command) {
        if (runningTask().isEmpty()) {
            return wrongPhase();
        }
        if (state.truths().contains(command.truth())) {
            return Decision.refuse(
                    Code.TRUTH_SPENT,
                    "the held-out set " + command.truth().hash().brief() + " was revealed here before",
                    "commit to a fresh set in every attempt");
        }
        var progress = progress();
        progress.record(new ProjectEvent.TruthSpent(command.truth()));
        return progress.accepted();
    }

    /** PROJ-07, PROJ-08, PROJ-09, PROJ-30. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Seed command) {
        boolean forAttempt = state.stage().seeded().equals(Optional.of(command.reference()));
        boolean forChecks = state.scalingOrInitial().beacon().equals(Optional.of(command.reference()));
        if (!context.sentBy(ProcessId.committee(context.genesis().networkId()))
                || command.beacon().isEmpty()
                || !(forAttempt || forChecks)) {
            return wrongPhase();
        }
        Hash beacon = command.beacon().get().value();
        var progress = progress();
        if (forAttempt) {
            drawAttempt(progress, beacon);
        }
        if (forChecks) {
            new CheckDraws(progress).draw(beacon, state.scalingOrInitial().beaconSlot());
        }
        return progress.accepted();
    }

    private void drawAttempt(ProjectTransition progress, Hash beacon) {
        if (state.stage() instanceof Stage.Running running) {
            new Draws(progress).drawCommittee(running, running.vacancy().orElseThrow(), beacon);
        } else if (state.stage() instanceof Stage.Gathering) {
            progress.record(new ProjectEvent.TurnsDrawn(progress.turns(beacon, state.round(), context.law())));
            progress.openAttempt(true);
        } else {
            new Draws(progress).drawSolvers(((Stage.Seeding) state.stage()).proposal(), beacon);
        }
    }

    @Override
    public Decision<ProjectEvent> on(ProjectCommand.DrawCommittee command) {
        Optional<Stage.Running> running = runningTask();
        if (running.isEmpty()
                || running.get().invitation().isPresent()
                || running.get().vacancy().isPresent()
                || running.get().committees() >= running.get().proposal().law().get(Parameter.COMMITTEES)) {
            return wrongPhase();
        }
        var progress = progress();
        new Draws(progress).wantCommittee(running.get(), command.excluded(), command.silent());
        return progress.accepted();
    }

    /** AGG-05: averaging begins; who is silent there is charged there. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Decided command) {
        Optional<Stage.Running> running = runningTask();
        if (running.isEmpty()) {
            return wrongPhase();
        }
        var progress = progress();
        progress.record(new ProjectEvent.TaskDecided(command.result()));
        Proposal proposal = running.get().proposal();
        List<Identity> seated =
                command.result().certifiers().stream().map(Seat::coordinator).toList();
        var weights = new Draws(progress).weights(running.get(), seated);
        progress.send(
                context.owned(Kind.AGGREGATOR, context.self().hash()),
                new AggregatorCommand.Aggregate(new AggregationTerms(
                        context.self(),
                        running.get().task(),
                        proposal.reference(),
                        proposal.round(),
                        proposal.recipe(),
                        command.result().averaged(),
                        command.result().certifiers(),
                        weights.keySet().stream()
                                .filter(who -> !seated.contains(who))
                                .toList(),
                        weights.values().stream().distinct().count() > 1 ? weights : Tables.empty(),
                        running.get().aggregators(),
                        state.terms().phases().aggregateMillis(),
                        state.terms().phases().openMillis(),
                        RoundPolicies.settlement(state.terms()).keepsEvidence(),
                        RoundPolicies.quorum(state.terms()))));
        return progress.accepted();
    }

    /** PROJ-12, PROJ-13. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Voided command) {
        Optional<Stage.Running> running = runningTask();
        if (running.isEmpty()) {
            return wrongPhase();
        }
        var progress = progress();
        new AttemptFinisher(progress)
                .fail(
                        running.get(),
                        command.reason(),
                        command.compensated(),
                        command.silent(),
                        command.wrong(),
                        command.appellant());
        return progress.accepted();
    }

    private Optional<Stage.Averaging> averaging(Hash reference) {
        return state.stage() instanceof Stage.Averaging averaging
                        && context.sentBy(
                                context.owned(Kind.AGGREGATOR, context.self().hash()))
                        && averaging.task().proposal().reference().equals(reference)
                ? Optional.of(averaging)
                : Optional.empty();
    }

    /** PROJ-10. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Published command) {
        Optional<Stage.Averaging> averaging = averaging(command.reference());
        if (averaging.isEmpty()) {
            return wrongPhase();
        }
        var progress = progress();
        new AttemptFinisher(progress).publish(averaging.get(), command);
        return progress.accepted();
    }

    /** AGG-04. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Unpublished command) {
        Optional<Stage.Averaging> averaging = averaging(command.reference());
        if (averaging.isEmpty()) {
            return wrongPhase();
        }
        var progress = progress();
        ProjectRules.unpublished(progress, averaging.get(), command.silent());
        return progress.accepted();
    }

    @Override
    public Decision<ProjectEvent> on(ProjectCommand.ErrorsMissed command) {
        Optional<Stage.Running> running = runningTask();
        if (running.isEmpty()) {
            return wrongPhase();
        }
        var progress = progress();
        new StakePenalties(progress).slashStampers(running.get().proposal().law(), command.missed());
        return progress.accepted();
    }

    @Override
    public Decision<ProjectEvent> on(ProjectCommand.ChallengeWork command) {
        return new RoundChallenges(progress()).admit(command);
    }

    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Adjudge command) {
        return new RoundChallenges(progress()).enforce(command);
    }

    @Override
    public Decision<ProjectEvent> on(ProjectCommand.AnswerCheck command) {
        return CheckHandler.answer(progress(), command);
    }

    /** QUORUM-02. */
    @Override
    public Decision<ProjectEvent> on(ProjectCommand.Late command) {
        if (runningTask().isEmpty() && averaging(command.reference()).isEmpty()) {
            return wrongPhase();
        }
        var progress = progress();
        progress.record(new ProjectEvent.Excused(command.members()));
        command.members().forEach(progress::markAway);
        return progress.accepted();
    }
}
