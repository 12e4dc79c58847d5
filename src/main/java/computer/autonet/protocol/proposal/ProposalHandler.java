package computer.autonet.protocol.proposal;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Pledge;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.charter.VetoRight;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.proposal.ProposalState.Adopted;
import computer.autonet.protocol.proposal.ProposalState.Discussing;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import computer.autonet.protocol.proposal.ProposalState.Put;
import computer.autonet.protocol.proposal.ProposalState.Voting;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles commands for a proposal in a given state. */
record ProposalHandler(ProposalState state, Context context)
        implements ProposalCommand.Visitor<Decision<ProposalEvent>> {
    private Motion motion() {
        return ((Put) state).motion();
    }

    private Decision<ProposalEvent> wrongPhase(String remedy) {
        String now = state instanceof Discussing discussing
                ? "members discuss it for " + left(discussing.untilMillis())
                : state instanceof ProposalState.Approving approving
                        ? "members approve it or not for " + left(approving.untilMillis())
                        : state instanceof ProposalState.Judging
                                ? "jurors decide"
                                : state instanceof Voting voting
                                        ? "members vote for " + left(voting.endsMillis())
                                        : state instanceof Adopted adopted
                                                ? "it is adopted and takes effect in " + left(adopted.effectiveMillis())
                                                : "it is decided";
        return Decision.refuse(Code.WRONG_PHASE, now, remedy);
    }

    private boolean isOpen() {
        return state instanceof Discussing
                || state instanceof ProposalState.Judging
                || state instanceof Voting
                || state instanceof ProposalState.Approving;
    }

    private String left(long untilMillis) {
        return Math.max(1, (untilMillis - context.timestampMillis()) / 1_000) + " s";
    }

    /** VOTE-01. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Open command) {
        if (state instanceof Put) {
            return Decision.refuse(Code.ALREADY_DONE, "it was put before", "propose something else");
        }
        if (!context.sentBy(command.motion().dao())) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " is not " + command.motion().dao(),
                    "let the organisation put it");
        }
        Procedure procedure = command.motion().charter().procedure();
        long discussion = command.motion().awaitsReview() ? procedure.longestMillis() : procedure.discussionMillis();
        var course = new ProposalTransition(state, context);
        course.record(new ProposalEvent.Opened(command.motion(), context.timestampMillis() + discussion));
        if (discussion == 0) {
            course.vote();
        }
        return course.accepted();
    }

    /** VOTE-02: why a row is not the signer's own in this proposal's roll. */
    private Optional<Refusal> unlessMember(RollEntry entry) {
        if (!context.signedBy(entry.member())) {
            return Optional.of(new Refusal(
                    Code.NOT_AUTHORISED,
                    "the row is that of " + entry.member().brief(),
                    "show your own row of the roll"));
        }
        return unlessExcluded(entry.member()).or(() -> unlessListed(entry));
    }

    /** VOTE-16. */
    private Optional<Refusal> unlessExcluded(Identity key) {
        return motion().excludes(key)
                ? Optional.of(new Refusal(
                        Code.NOT_A_MEMBER,
                        key.brief() + " lost its vote when its Auto ID was revoked or changed its key",
                        "have a registrar register a current key, and vote on later proposals"))
                : Optional.empty();
    }

    /** CHARTER-12: an agent shows the row of a member who has given it a mandate. */
    private boolean isAgent(RollEntry entry) {
        return motion().charter().procedure() instanceof Procedure.Vote vote
                && vote.delegation()
                && entry.voter()
                        .delegation(motion().topic(), motion().openedMillis())
                        .filter(mandate -> context.signedBy(mandate.to()))
                        .isPresent();
    }

    private Optional<Refusal> unlessListed(RollEntry entry) {
        if (!entry.standsIn(motion().roll())) {
            return Optional.of(new Refusal(
                    Code.NOT_A_MEMBER,
                    entry.member().brief() + " does not stand so in the roll of this proposal",
                    "show the row as it was before slot " + motion().slot() + " of " + motion().dao()
                            + "; who joined later votes on later proposals"));
        }
        if (entry.voter().weight().isZero()) {
            return Optional.of(new Refusal(
                    Code.NOT_A_MEMBER,
                    entry.member().brief() + " had locked nothing when it was put",
                    "lock what the charter asks for, and vote on later proposals"));
        }
        return Optional.empty();
    }

    /** VOTE-02: why a vote would outlast what is locked for it. */
    private static Optional<Refusal> unlessLocked(RollEntry entry, Voting voting) {
        return entry.voter()
                .pledge()
                .map(Pledge::untilMillis)
                .filter(until -> until < voting.latestMillis())
                .map(until -> new Refusal(
                        Code.STAKE_TOO_LOW,
                        "the lock of " + entry.member().brief() + " ends at " + until + ", before the vote may",
                        "lock anew for longer, and vote on later proposals"));
    }

    /** VOTE-03. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Post command) {
        if (!isOpen()) {
            return wrongPhase("discuss the next proposal");
        }
        Optional<Refusal> foreign = unlessMember(command.member());
        if (foreign.isPresent()) {
            return new Decision.Refused<>(foreign.get());
        }
        var remarks = ((Put) state).remarks();
        if (command.text().isBlank()
                || command.text().length() > ProposalRules.MAX_REMARK
                || command.answers() < 0
                || command.answers() > remarks.size()) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "a remark of " + command.text().length() + " characters in answer to " + command.answers(),
                    "write 1 to " + ProposalRules.MAX_REMARK + " characters, and answer a remark that is there, or 0");
        }
        long own = remarks.values().stream()
                .filter(remark -> context.signedBy(remark.author()))
                .count();
        if (own >= ProposalRules.MAX_OWN_REMARKS || remarks.size() >= ProposalRules.MAX_REMARKS) {
            return Decision.refuse(
                    Code.FULL,
                    own + " remarks of yours, " + remarks.size() + " in all",
                    "let others speak: " + ProposalRules.MAX_OWN_REMARKS + " each, " + ProposalRules.MAX_REMARKS
                            + " in all");
        }
        Optional<Refusal> outOfTurn = unlessItsTurn(command.side(), remarks);
        return outOfTurn.isPresent()
                ? new Decision.Refused<>(outOfTurn.get())
                : Acts.<ProposalEvent>in(context)
                        .event(new ProposalEvent.Posted(
                                context.signer(), command.answers(), command.text(), command.side()))
                        .accept();
    }

    /** VOTE-13: in a debate the sides take turns; when members vote, everybody speaks freely. */
    private Optional<Refusal> unlessItsTurn(Remark.Side side, SortedMap<Long, Remark> remarks) {
        boolean debate = state instanceof Discussing
                && motion().charter().procedure() instanceof Procedure.Vote vote
                && vote.debate();
        if (!debate) {
            return Optional.empty();
        }
        if (side == Remark.Side.NEITHER) {
            return Optional.of(new Refusal(
                    Code.INVALID_ARGUMENT, "the remark takes no side", "say whether you are for or against it"));
        }
        return !remarks.isEmpty() && Tables.at(remarks, remarks.lastKey()).side() == side
                ? Optional.of(
                        new Refusal(Code.WRONG_PHASE, "your side has just spoken", "let the other side answer first"))
                : Optional.empty();
    }

    /** VOTE-04. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Hide command) {
        if (!motion().charter().moderators().contains(context.signer())) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.signer().brief() + " is no moderator",
                    "ask one of those whom the charter names");
        }
        Remark remark = ((Put) state).remarks().get(command.remark());
        if (remark == null || command.reason().isBlank() || command.reason().length() > ProposalRules.MAX_REMARK) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "remark " + command.remark() + ", reason '"
                            + command.reason()
                                    .substring(0, Math.min(64, command.reason().length()))
                            + "'",
                    "name a remark that is there, and say why in at most " + ProposalRules.MAX_REMARK + " characters");
        }
        return !remark.hidden().isEmpty()
                ? Decision.refuse(Code.ALREADY_DONE, "it is hidden", "nothing is left to do")
                : Acts.<ProposalEvent>in(context)
                        .event(new ProposalEvent.Hidden(command.remark(), context.signer(), command.reason()))
                        .accept();
    }

    /** VOTE-05. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Vote command) {
        if (motion().awaitsReview() && !(state instanceof ProposalState.Closed)) {
            return Decision.refuse(
                    Code.WRONG_PHASE,
                    "judges must read it before members vote",
                    state instanceof Discussing ? "send it to them with proposal refer" : "wait for their verdict");
        }
        if (!(state instanceof Voting voting)) {
            return wrongPhase(
                    state instanceof ProposalState.Approving
                            ? "approve its number in its organisation, as in: dao approve ID " + motion().number()
                            : motion().charter().procedure() instanceof Procedure.Jury
                                    ? "have its author take it to the charter's court"
                                    : state instanceof Discussing ? "vote after that" : "vote on the next proposal");
        }
        Optional<Refusal> against = (isAgent(command.member())
                        ? unlessExcluded(context.signer()).or(() -> unlessListed(command.member()))
                        : unlessMember(command.member()))
                .or(() -> unlessLocked(command.member(), voting));
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        int alternatives = motion().alternatives().size();
        if (!Count.isRanking(command.ranking(), alternatives)) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the ranking is " + command.ranking(),
                    "name some of 0 to " + alternatives + ", each once; 0 leaves things as they are");
        }
        String pile = Count.pile(command.ranking());
        Amount weight = shared(command.weight(context.signer()));
        Ballot before = voting.ballots().get(context.signer());
        if (before != null && before.pile().equals(pile) && before.weight().equals(weight)) {
            return Decision.refuse(Code.ALREADY_DONE, "you have voted so", "nothing is left to do");
        }
        var course = new ProposalTransition(state, context);
        course.record(new ProposalEvent.Voted(context.signer(), pile, weight));
        course.counted();
        return course.accepted();
    }

    /** Where all are equal, one object serves a hundred thousand votes. */
    private static Amount shared(Amount weight) {
        return weight.equals(Electorate.VOICE) ? Electorate.VOICE : weight;
    }

    /** VOTE-06. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Represent command) {
        if (!(state instanceof Voting)) {
            return wrongPhase(state instanceof Discussing ? "wait for the vote" : "nothing is left to do");
        }
        if (!(motion().charter().procedure() instanceof Procedure.Vote vote) || !vote.delegation()) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, "the charter lets nobody vote for others", "let each member vote");
        }
        if (command.chains().isEmpty() || command.chains().size() > ProposalRules.MAX_CHAINS) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    command.chains().size() + " chains",
                    "show 1 to " + ProposalRules.MAX_CHAINS);
        }
        var course = new ProposalTransition(state, context);
        boolean changes = false;
        for (Chain chain : command.chains()) {
            var voting = (Voting) course.state();
            Followed found = follow(chain, voting);
            if (found.against().isPresent()) {
                return new Decision.Refused<>(found.against().get());
            }
            Identity member = chain.entries().get(0).member();
            Representation by = found.by().orElseThrow();
            if (!voting.ballots().containsKey(member)
                    && !by.equals(voting.represented().get(member))) {
                course.record(new ProposalEvent.Represented(member, by));
                changes = true;
            }
        }
        if (!changes) {
            return Decision.refuse(Code.ALREADY_DONE, "all of these votes are counted so", "nothing is left to do");
        }
        course.counted();
        return course.accepted();
    }

    /** Where a chain leads: to the first on it who has voted, or nowhere. */
    private record Followed(Optional<Representation> by, Optional<Refusal> against) {
        static Followed nowhere(Refusal why) {
            return new Followed(Optional.empty(), Optional.of(why));
        }

        static Followed nowhere(String detail, String remedy) {
            return nowhere(new Refusal(Code.INVALID_ARGUMENT, detail, remedy));
        }
    }

    private Followed follow(Chain chain, Voting voting) {
        if (chain.entries().isEmpty()) {
            return Followed.nowhere("a chain of nobody", "begin it with the member");
        }
        RollEntry first = chain.entries().get(0);
        Optional<Refusal> against = unlessLocked(first, voting);
        if (against.isPresent()) {
            return Followed.nowhere(against.get());
        }
        Amount weight = first.voter().weight();
        int depth = Delegation.MAX_DEPTH + 1;
        Identity at = first.member();
        for (int step = 0; step < chain.entries().size(); step++) {
            RollEntry entry = chain.entries().get(step);
            Optional<Refusal> unlisted = unlessExcluded(entry.member()).or(() -> unlessListed(entry));
            if (unlisted.isPresent()) {
                return Followed.nowhere(unlisted.get());
            }
            Optional<Delegation> next = entry.voter().delegation(motion().topic(), motion().openedMillis());
            if (!entry.member().equals(at) || next.isEmpty() || depth == 0) {
                return Followed.nowhere(
                        entry.member().brief() + " passes no vote of "
                                + first.member().brief() + " on",
                        "follow the delegations for topic '" + motion().topic() + "' in the roll");
            }
            depth = Math.min(depth - 1, next.get().depth());
            weight = weight.share(next.get().share(), Law.WHOLE);
            at = next.get().to();
            @Nullable Ballot cast = voting.ballots().get(at);
            if (cast != null && cast.byAgent() && step > 0) {
                return Followed.nowhere(
                        first.member().brief() + " has given the agent " + at.brief() + " no mandate",
                        "let it vote for those alone who have named it themselves");
            }
            if (cast != null) {
                return new Followed(Optional.of(new Representation(at, step + 1, weight)), Optional.empty());
            }
        }
        return Followed.nowhere(at.brief() + " has not voted", "wait until somebody on the chain has");
    }

    /** VOTE-16. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Exclude command) {
        if (!isOpen()) {
            return wrongPhase("nothing is left to do");
        }
        if (!context.sentBy(motion().dao())) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, "only its organisation excludes a key", "revoke the key's Auto ID");
        }
        if (motion().excludes(command.member())) {
            return Decision.refuse(Code.ALREADY_DONE, "the key is excluded", "nothing is left to do");
        }
        var transition = new ProposalTransition(state, context);
        transition.record(new ProposalEvent.Excluded(command.member()));
        if (state instanceof Voting) {
            transition.counted();
        }
        return transition.accepted();
    }

    /** VOTE-09. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Veto command) {
        if (!(state instanceof Adopted adopted)) {
            return wrongPhase("stop a proposal when it is adopted, before it takes effect");
        }
        Optional<VetoRight> right = motion().charter().veto();
        if (right.filter(veto -> veto.holders().contains(context.signer())).isEmpty()) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.signer().brief() + " has no veto here",
                    "vote, or ask one of those whom the charter names");
        }
        if (adopted.vetoes().containsKey(context.signer())) {
            return Decision.refuse(Code.ALREADY_DONE, "you oppose it already", "nothing is left to do");
        }
        if (command.reason().isBlank() || command.reason().length() > ProposalRules.MAX_REMARK) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "a reason of " + command.reason().length() + " characters",
                    "say why in 1 to " + ProposalRules.MAX_REMARK + " characters");
        }
        if (adopted.count().reaches(right.get().immune(), motion().roll().weight())) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    "so many support it that nobody can stop it",
                    "propose the opposite, and win members for that");
        }
        var course = new ProposalTransition(state, context);
        course.record(new ProposalEvent.Opposed(context.signer(), command.reason()));
        if (adopted.vetoes().size() + 1 >= right.get().needed()) {
            course.close(adopted.count(), Ending.VETOED, command.reason());
        }
        return course.accepted();
    }

    /** VOTE-10. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Cancel command) {
        if (!(state instanceof Discussing) && !(state instanceof ProposalState.Approving)) {
            return wrongPhase("let members decide");
        }
        if (!context.signedBy(motion().author())) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    "it was proposed by " + motion().author().brief(),
                    "vote against it");
        }
        var course = new ProposalTransition(state, context);
        if (state instanceof Discussing) {
            course.close(Count.NOTHING, Ending.CANCELLED, "");
        } else {
            course.giveUp(Ending.CANCELLED);
        }
        return course.accepted();
    }

    /** VOTE-11, DAO-09. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Settle command) {
        boolean awaited = state instanceof ProposalState.Carrying || state instanceof ProposalState.Approving;
        if (!awaited || !context.sentBy(motion().dao())) {
            return Decision.refuse(
                    Code.WRONG_PHASE, "no measures are taken for it", "only its organisation says how that ended");
        }
        Count count = state instanceof ProposalState.Carrying carrying
                        && !carrying.count().equals(Count.NOTHING)
                ? carrying.count()
                : new Count(1, command.support(), Amount.ZERO, Amount.ZERO);
        Ending otherwise = state instanceof ProposalState.Carrying carrying ? carrying.otherwise() : Ending.FAILED;
        return Acts.<ProposalEvent>in(context)
                .event(new ProposalEvent.Ended(
                        count,
                        command.problem().isEmpty() ? Ending.DONE : otherwise,
                        command.created()
                                .map(project -> ProposalState.Closed.CREATED + project)
                                .orElse(command.problem())))
                .accept();
    }

    private Decision<ProposalEvent> fromJudges(boolean due, Consumer<ProposalTransition> step) {
        if (!due || !motion().awaitsReview()) {
            return wrongPhase("it needs no review by language models now");
        }
        if (!context.sentBy(motion().charter().judges().orElseThrow())) {
            return Decision.refuse(Code.NOT_AUTHORISED, "the charter names other judges", "see them with dao show");
        }
        var transition = new ProposalTransition(state, context);
        step.accept(transition);
        return transition.accepted();
    }

    /** VOTE-15: payees are not excluded, or an author could remove every judge with tiny payments. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.BeginReview command) {
        return fromJudges(
                state instanceof Discussing,
                transition -> transition.record(new ProposalEvent.Referred(
                        motion().title(),
                        MotionText.of(motion().alternatives(), motion().text(), context.law()),
                        List.of(motion().author().address()),
                        motion().openedMillis())));
    }

    /** VOTE-15. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.EndReview command) {
        return fromJudges(state instanceof ProposalState.Judging, transition -> transition.reviewed(command.review()));
    }

    private Optional<Refusal> unlessCourt() {
        return motion().charter().procedure() instanceof Procedure.Jury jury && context.sentBy(jury.court())
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.NOT_AUTHORISED,
                        "the charter has no jurors of " + context.origin() + " decide",
                        "see with dao show who does"));
    }

    /** VOTE-14. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Refer command) {
        if (!(state instanceof Discussing)) {
            return wrongPhase("take the next proposal to a court while members discuss it");
        }
        // Whoever else could begin the trial would have it begin before anything was said for the proposal.
        Optional<Refusal> against = unlessCourt()
                .or(() -> command.fees().owner().equals(motion().author().address())
                        ? Optional.empty()
                        : Optional.of(new Refusal(
                                Code.NOT_AUTHORISED,
                                "it was proposed by " + motion().author().brief(),
                                "let its author take it to the court")));
        return against.isPresent()
                ? new Decision.Refused<>(against.get())
                : Acts.<ProposalEvent>in(context)
                        .event(new ProposalEvent.Referred(
                                motion().title(),
                                motion().text(),
                                motion().alternatives().stream()
                                        .flatMap(Alternative::paid)
                                        .distinct()
                                        .toList(),
                                motion().openedMillis()))
                        .accept();
    }

    /** VOTE-14. */
    @Override
    public Decision<ProposalEvent> on(ProposalCommand.Judge command) {
        if (!(state instanceof ProposalState.Judging)) {
            return wrongPhase("nothing is left to do");
        }
        Optional<Refusal> foreign = unlessCourt();
        if (foreign.isPresent()) {
            return new Decision.Refused<>(foreign.get());
        }
        var course = new ProposalTransition(state, context);
        if (command.adopted()) {
            course.adopt(Count.NOTHING);
        } else {
            course.close(Count.NOTHING, Ending.REJECTED, "jurors have not adopted it");
        }
        return course.accepted();
    }
}
