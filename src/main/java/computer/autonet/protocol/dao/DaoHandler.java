package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Pledge;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollRows;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalRules;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles commands for an existing organisation. */
record DaoHandler(DaoState.Founded state, Context context) implements DaoCommand.Visitor<Decision<DaoEvent>> {
    private DaoTransition conduct() {
        return new DaoTransition(state, context);
    }

    private Charter charter() {
        return state.charter();
    }

    private static Decision<DaoEvent> invalid(String detail, String remedy) {
        return Decision.refuse(Code.INVALID_ARGUMENT, detail, remedy);
    }

    private Decision<DaoEvent> noMember(Identity who) {
        return Decision.refuse(
                Code.NOT_A_MEMBER,
                who.brief() + " is no member of " + state.name(),
                "see with dao show how members enter");
    }

    @Override
    public Decision<DaoEvent> on(DaoCommand.Found command) {
        return Decision.refuse(Code.ALREADY_DONE, "the organisation was founded before", "found another one");
    }

    /** DAO-02, DAO-03. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Join command) {
        Optional<Backing> backing = command.backing();
        if (backing.isEmpty() || !context.sentBy(context.accountOf(backing.get().owner()))) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " has locked nothing for a vote",
                    "join with a lock from your own account");
        }
        Optional<Deposit> deposit = charter().electorate().locks();
        if (deposit.isEmpty()) {
            return invalid("money does not count here", "see with dao show how members enter");
        }
        Backing lock = backing.get();
        if (!lock.purpose().equals(DaoCommand.Join.PURPOSE)
                || !lock.asset().equals(deposit.get().asset())
                || !lock.amount().covers(deposit.get().least())) {
            return Decision.refuse(
                    Code.STAKE_TOO_LOW,
                    lock.asset().describe(lock.amount()) + " as '" + lock.purpose() + "'",
                    "lock at least "
                            + deposit.get().asset().describe(deposit.get().least()) + " as " + DaoCommand.Join.PURPOSE);
        }
        long least = boundMillis();
        if (lock.untilMillis() < least) {
            return Decision.refuse(
                    Code.STAKE_TOO_LOW,
                    "the lock ends at " + lock.untilMillis() + ", before a vote that begins now",
                    "lock until " + least + " or later");
        }
        var member = new Identity(lock.owner());
        @Nullable Voter before = state.members().get(member);
        if (before == null && !charter().electorate().registrars().isEmpty()) {
            return Decision.refuse(
                    Code.NOT_A_MEMBER,
                    "no registrar has entered " + member.brief() + " as a person",
                    "ask one of those whom the charter names");
        }
        DaoTransition conduct = conduct();
        if (before != null) {
            conduct.release(member, before);
        }
        Voter known = before == null ? new Voter(Amount.ZERO, Optional.empty(), Tables.empty()) : before;
        conduct.record(new DaoEvent.Joined(
                member,
                known.with(
                        charter().electorate().weight(lock.amount()),
                        new Pledge(lock.lock(), lock.amount(), lock.untilMillis()))));
        return conduct.accepted();
    }

    /** DAO-03, VOTE-15: until when a proposal submitted now binds members' locks. */
    private long boundMillis() {
        long review = charter()
                .judges()
                .map(court -> NetworkCourt.reviewMillis(court, context.genesis(), context.law()))
                .orElse(0L);
        return context.timestampMillis() + charter().bindingMillis() + review;
    }

    /** DAO-04. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Leave command) {
        if (charter().electorate() instanceof Electorate.Members) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    "members here are those of other organisations",
                    "leave the organisation that you belong to");
        }
        return remove(context.signer());
    }

    private Decision<DaoEvent> remove(Identity who) {
        @Nullable Voter voter = state.members().get(who);
        if (voter == null) {
            return noMember(who);
        }
        if (charter().electorate() instanceof Electorate.Named) {
            int left = state.members().size() - 1;
            Optional<Refusal> few = left == 0
                    ? DaoRules.refuse("nobody would be left", "pay out the treasury first, and stay")
                    : DaoRules.enough(charter().procedure(), left);
            if (few.isPresent()) {
                return new Decision.Refused<>(few.get());
            }
        }
        DaoTransition conduct = conduct();
        conduct.release(who, voter);
        conduct.record(new DaoEvent.Left(who));
        return conduct.accepted();
    }

    private Optional<Decision<DaoEvent>> unlessRegistrar() {
        return charter().electorate().registrars().contains(context.signer())
                ? Optional.empty()
                : Optional.of(Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.signer().brief() + " is no registrar of " + state.name(),
                        "ask one of those whom the charter names"));
    }

    /** DAO-02. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Register command) {
        Optional<Decision<DaoEvent>> foreign = unlessRegistrar();
        if (foreign.isPresent()) {
            return foreign.get();
        }
        if (state.members().containsKey(command.person())) {
            return Decision.refuse(Code.ALREADY_JOINED, "the person is a member", "nothing is left to do");
        }
        Amount weight = charter().electorate().locks().isPresent() ? Amount.ZERO : Electorate.VOICE;
        DaoTransition conduct = conduct();
        conduct.record(new DaoEvent.Joined(command.person(), new Voter(weight, Optional.empty(), Tables.empty())));
        return command.tree().isPresent()
                ? new IdLinkHandler(conduct, context)
                        .link(command.person(), command.tree().get())
                : conduct.accepted();
    }

    @Override
    public Decision<DaoEvent> on(DaoCommand.Link command) {
        return new IdLinkHandler(conduct(), context).link(command.member(), command.tree());
    }

    @Override
    public Decision<DaoEvent> on(DaoCommand.EndKey command) {
        return new IdLinkHandler(conduct(), context).endKey(command.member());
    }

    @Override
    public Decision<DaoEvent> on(DaoCommand.Strike command) {
        Optional<Decision<DaoEvent>> foreign = unlessRegistrar();
        return foreign.isPresent() ? foreign.get() : remove(command.person());
    }

    /** DAO-05. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Delegate command) {
        Identity who = context.signer();
        @Nullable Voter voter = state.members().get(who);
        if (voter == null) {
            return noMember(who);
        }
        if (!(charter().procedure() instanceof Procedure.Vote vote) || !vote.delegation()) {
            return Decision.refuse(Code.NOT_AUTHORISED, "the charter lets nobody vote for others", "vote yourself");
        }
        if (!command.topic().isEmpty() && !charter().topics().contains(command.topic())) {
            return unknownTopic(command.topic());
        }
        if (command.delegation().isEmpty()) {
            if (!voter.delegations().containsKey(command.topic())) {
                return Decision.refuse(Code.ALREADY_DONE, "nobody votes for you there", "nothing is left to do");
            }
        } else {
            Optional<Refusal> unfit =
                    unfit(who, command.topic(), command.delegation().get());
            if (unfit.isPresent()) {
                return new Decision.Refused<>(unfit.get());
            }
        }
        DaoTransition conduct = conduct();
        conduct.record(new DaoEvent.Delegated(who, command.topic(), command.delegation()));
        return conduct.accepted();
    }

    private Decision<DaoEvent> unknownTopic(String topic) {
        return invalid(
                "the charter has no topic '" + topic.substring(0, Math.min(64, topic.length())) + "'",
                charter().topics().isEmpty()
                        ? "leave it out"
                        : "take one of " + charter().topics() + ", or none");
    }

    private Optional<Refusal> unfit(Identity who, String topic, Delegation next) {
        if (next.to().equals(who) || ProgramRules.KIND.marks(next.to().address())) {
            return DaoRules.refuse(
                    next.to().brief() + " cannot vote for you", "name another member, or the key of an agent");
        }
        // CHARTER-12: it could become a member later, and pass on what it was trusted with.
        if (!state.members().containsKey(next.to()) && next.depth() != 0) {
            return DaoRules.refuse(
                    next.to().brief() + " is no member, and an agent passes no vote on",
                    "name a member, or let it be passed on 0 times");
        }
        boolean whole = charter().electorate().locks().isEmpty();
        if (next.share() < 1
                || next.share() > Law.WHOLE
                || whole && next.share() != Law.WHOLE
                || next.untilMillis() <= context.timestampMillis()
                || next.depth() < 0
                || next.depth() > Delegation.MAX_DEPTH) {
            return DaoRules.refuse(
                    next.share() + " millionths until " + next.untilMillis() + ", passed on " + next.depth() + " times",
                    (whole ? "give the whole vote" : "give 1 to " + Law.WHOLE + " millionths")
                            + ", until a later time, passed on 0 to " + Delegation.MAX_DEPTH + " times");
        }
        List<String> topics = new ArrayList<>(List.of(topic));
        if (topic.isEmpty()) {
            topics.addAll(charter().topics());
        }
        return topics.stream().anyMatch(each -> returns(who, each, next.to()))
                ? DaoRules.refuse(next.to().brief() + " has delegated to you, if only through others", "vote yourself")
                : Optional.empty();
    }

    /** Whether a vote that is passed on would come back. */
    private boolean returns(Identity who, String topic, Identity to) {
        Identity at = to;
        for (int step = 0; step <= Delegation.MAX_DEPTH; step++) {
            @Nullable Voter next = state.members().get(at);
            Optional<Delegation> on =
                    next == null ? Optional.empty() : next.delegation(topic, context.timestampMillis());
            if (on.isEmpty()) {
                return false;
            }
            at = on.get().to();
            if (at.equals(who)) {
                return true;
            }
        }
        return false;
    }

    /** DAO-06, DAO-07. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Propose command) {
        Identity author = context.signer();
        @Nullable Voter voter = state.members().get(author);
        if (voter == null || voter.weight().isZero()) {
            return noMember(author);
        }
        Optional<Refusal> against = unlessAssembled()
                .or(() -> unlessFree(author, voter.weight()))
                .or(() -> unfit(command))
                .or(() -> command.alternatives().stream()
                        .flatMap(alternative -> alternative.measures().stream())
                        .flatMap(measure -> measure instanceof Measure.Amend amend
                                ? amend.charter().unsupported(context.law()).stream()
                                : Stream.<Refusal>empty())
                        .findFirst())
                .or(() -> DaoRules.unfit(command.alternatives(), state, context.timestampMillis()))
                .or(() -> command.alternatives().stream()
                        .flatMap(alternative -> alternative.measures().stream())
                        .flatMap(measure -> ProjectMeasures.unfit(measure, context).stream())
                        .findFirst())
                .or(() -> command.alternatives().stream()
                        .flatMap(alternative -> new Measures(alternative.measures(), state, context.timestampMillis())
                                .repeats(context.law()).stream())
                        .findFirst());
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        if (!command.topic().isEmpty() && !charter().topics().contains(command.topic())) {
            return unknownTopic(command.topic());
        }
        DaoTransition conduct = conduct();
        ProcessId proposal = conduct.acts().nextChild(ProposalRules.KIND);
        long number = state.proposals().size() + 1L;
        conduct.record(new DaoEvent.Proposed(
                number,
                new Tabled(
                        proposal,
                        author,
                        command.title(),
                        command.alternatives(),
                        context.law().rulesVersion(),
                        charter().procedure() instanceof Procedure.Approval ? Tabled.Stage.STANDING : Tabled.Stage.OPEN,
                        Majority.NONE,
                        context.timestampMillis()),
                boundMillis()));
        conduct.acts()
                .send(
                        proposal,
                        new ProposalCommand.Open(new Motion(
                                context.self(),
                                number,
                                context.slot(),
                                author,
                                command.title(),
                                command.text(),
                                command.topic(),
                                command.alternatives(),
                                charter(),
                                RollRows.roll(state.members(), state.weight()),
                                context.timestampMillis(),
                                Optional.empty(),
                                List.of())));
        return conduct.accepted();
    }

    /** DAO-10: whoever proposes something cannot choose among the members of last year and those of today. */
    private Optional<Refusal> unlessAssembled() {
        return charter().electorate() instanceof Electorate.Members members
                        && !state.federation().isSince(context.timestampMillis() - DaoRules.ASSEMBLED_MILLIS, members)
                ? Optional.of(new Refusal(
                        Code.WRONG_PHASE,
                        "not all organisations have said within the last hour who their members are",
                        "ask them with dao assemble, and propose it then"))
                : Optional.empty();
    }

    /** DAO-10: an organisation cannot take the place of the others by taking members. */
    private boolean isCrowdedOut(Identity author, Electorate.Members members) {
        int places = DaoRules.MAX_OPEN / members.organisations().size();
        return state.federation().contingents().values().stream()
                .filter(contingent -> contingent.has(author))
                .allMatch(contingent -> state.authors().keySet().stream()
                                .filter(contingent::has)
                                .count()
                        >= places);
    }

    /**
     * DAO-06: nobody can tire voters with proposals, and nobody can take the place of others. Whoever locks for its votes needs a
     * thousandth of all weight to propose, so that no more than a thousand can.
     */
    private Optional<Refusal> unlessFree(Identity author, Amount weight) {
        if (state.authors().containsKey(author)) {
            return Optional.of(new Refusal(
                    Code.FULL,
                    "members have not decided yet about number "
                            + state.authors().get(author) + ", which you proposed",
                    "wait until they have"));
        }
        if (charter().electorate().locks().isPresent()) {
            boolean enough = weight.units()
                            .multiply(BigInteger.valueOf(DaoRules.MAX_OPEN))
                            .compareTo(state.weight().units())
                    >= 0;
            return enough
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.STAKE_TOO_LOW,
                            "you have less than a thousandth of all votes",
                            "lock more, or ask a member who has more to propose it"));
        }
        if (charter().electorate() instanceof Electorate.Members members && isCrowdedOut(author, members)) {
            return Optional.of(new Refusal(
                    Code.FULL,
                    "members of your organisation have as many open proposals as they may",
                    "wait until some are decided"));
        }
        return state.authors().size() < DaoRules.MAX_OPEN
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.FULL, DaoRules.MAX_OPEN + " proposals are open", "wait until some are decided"));
    }

    private Optional<Refusal> unfit(DaoCommand.Propose command) {
        if (command.title().isBlank()
                || command.title().length() > DaoRules.MAX_NAME
                || command.text().length() > DaoRules.MAX_TEXT) {
            return DaoRules.refuse(
                    "a title of " + command.title().length() + " characters, a text of "
                            + command.text().length(),
                    "write a title of 1 to " + DaoRules.MAX_NAME + " characters, and at most " + DaoRules.MAX_TEXT
                            + " more");
        }
        int most = charter().procedure() instanceof Procedure.Vote ? Count.MAX_ALTERNATIVES : 1;
        long texts = command.alternatives().stream()
                .map(Alternative::text)
                .filter(text -> !text.isBlank() && text.length() <= DaoRules.MAX_NAME)
                .distinct()
                .count();
        int count = command.alternatives().size();
        long paid = command.alternatives().stream()
                .flatMap(Alternative::paid)
                .distinct()
                .count();
        if (charter().procedure() instanceof Procedure.Jury && paid > Procedure.Jury.MOST_PAID) {
            return DaoRules.refuse(
                    paid + " would be paid, and cannot judge it",
                    "pay at most " + Procedure.Jury.MOST_PAID + " at once");
        }
        return count < 1 || count > most || count > 1 && texts != count
                ? DaoRules.refuse(
                        count + " alternatives",
                        "offer 1 to " + most + "; if there are several, tell them apart in at most " + DaoRules.MAX_NAME
                                + " characters each")
                : Optional.empty();
    }

    /** DAO-08. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Conclude command) {
        @Nullable Tabled tabled = state.proposals().get(command.number());
        if (tabled != null && context.sentBy(tabled.proposal()) && !tabled.isOpen() && command.adopted() == 0) {
            // It gave up waiting when members had approved it long enough: it hears of that anyhow.
            return Acts.<DaoEvent>in(context).accept();
        }
        if (tabled == null || !context.sentBy(tabled.proposal()) || !tabled.isOpen()) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " does not decide about number " + command.number(),
                    "let the proposal itself say how it ended");
        }
        DaoTransition conduct = conduct();
        conduct.conclude(command);
        return conduct.accepted();
    }

    /** DAO-09. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Approve command) {
        Identity who = context.signer();
        @Nullable Voter voter = state.members().get(who);
        if (voter == null || voter.weight().isZero()) {
            return noMember(who);
        }
        if (!(charter().procedure() instanceof Procedure.Approval)) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, "members vote on each proposal here", "vote on it when it is time");
        }
        List<Long> numbers = command.numbers();
        boolean known = numbers.stream()
                .allMatch(number -> number == 0
                        || number == state.standing().leading()
                        || state.proposals().containsKey(number)
                                && Tables.at(state.proposals(), number).stage() == Tabled.Stage.STANDING);
        if (!known
                || numbers.size() > DaoRules.MAX_APPROVED
                || numbers.stream().distinct().count() != numbers.size()) {
            return invalid(
                    "you approve "
                            + numbers.stream().limit(DaoRules.MAX_APPROVED).toList(),
                    "name at most " + DaoRules.MAX_APPROVED
                            + " proposals that are open, each once; 0 leaves things as they are");
        }
        Standing.@Nullable Slate before = state.standing().slates().get(who);
        if (numbers.equals(before == null ? List.of() : before.numbers())) {
            return Decision.refuse(Code.ALREADY_DONE, "you approve these already", "nothing is left to do");
        }
        DaoTransition conduct = conduct();
        conduct.record(new DaoEvent.Approved(who, numbers));
        return conduct.accepted();
    }

    /** DAO-10. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Assemble command) {
        if (!(charter().electorate() instanceof Electorate.Members)) {
            return invalid("members here are not those of other organisations", "see with dao show how members enter");
        }
        long again = state.federation().askedMillis() + DaoRules.ASK_AGAIN_MILLIS;
        if (context.timestampMillis() < again) {
            return Decision.refuse(Code.ALREADY_DONE, "they were asked just now", "ask again after " + again);
        }
        DaoTransition conduct = conduct();
        conduct.assemble();
        return conduct.accepted();
    }

    /** DAO-10. */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Enrol command) {
        @Nullable Contingent contingent = state.federation().contingents().get(command.organisation());
        if (contingent == null) {
            return invalid(
                    command.organisation().brief() + " has not said who its members are, or they do not vote here",
                    "see with dao show whose members vote, and ask them with dao assemble");
        }
        if (contingent.listed()) {
            return Decision.refuse(Code.ALREADY_DONE, "its members are listed", "nothing is left to do");
        }
        if (!Contingent.digest(command.members()).equals(contingent.digest())) {
            return invalid(
                    "these are not the members that " + command.organisation().brief() + " has",
                    "list all of them in ascending order; if they have changed, ask it again with dao assemble");
        }
        DaoTransition conduct = conduct();
        conduct.record(new DaoEvent.Enrolled(command.organisation(), command.members()));
        return conduct.accepted();
    }

    /**
     * DAO-10: where a vote costs money, many small stakes of one person would be many members elsewhere. Anybody can found
     * organisations that ask, so the answer is short, however many members there are.
     */
    @Override
    public Decision<DaoEvent> on(DaoCommand.Name command) {
        boolean equal = charter().electorate() instanceof Electorate.Named
                || charter().electorate() instanceof Electorate.People;
        if (!equal || state.members().size() > DaoRules.MAX_NAMED) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    state.name() + " has " + state.members().size() + (equal ? "" : " unequal") + " members",
                    "name organisations of at most " + DaoRules.MAX_NAMED + " equal members in the charter");
        }
        DaoTransition conduct = conduct();
        conduct.record(new DaoEvent.Named(Contingent.digest(state.members().keySet())));
        return conduct.accepted();
    }
}
